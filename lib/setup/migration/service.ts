/**
 * Which stack a node's `pacemaker` and `pcsd` services start. Only the program is overridden, never the environment:
 * the executor itself puts its build's commands first in the agents' PATH.
 */
import { dirname, join } from 'node:path';
import { runOrThrow, type Setup } from '../../hosts/setup.js';
import type { Stack } from './stack.js';

const dropIn = (service: string): string => `/etc/systemd/system/${service}.service.d/stack.conf`;
/** Login shells find the commands that match the daemons. */
const PROFILE = '/etc/profile.d/cluster-stack.sh';
/** Without systemd, the init script reads this file and then finds pacemakerd in PATH. */
const DEFAULTS = '/etc/default/pacemaker';
const INIT_SCRIPT_DIRECTORIES = ['/usr/sbin', '/sbin'];
const LINE_MARKER = ' # set by crm cluster migrate';

/** Selects the stack persistently. If it is the service's default, all overrides are removed. */
export async function selectStack(setup: Setup, node: string, { directory }: Stack): Promise<void> {
  const hasSystemd = (await setup.runner.run(node, ['test', '-d', '/run/systemd/system'])).status === 0;
  const isDefault = hasSystemd
    ? (await unitProgram(setup, node)) === join(directory, 'pacemakerd')
    : INIT_SCRIPT_DIRECTORIES.includes(directory);
  const override = isDefault ? undefined : directory;
  await (hasSystemd ? overrideUnits : overrideInitScript)(setup, node, override);
  if (isDefault) await runOrThrow(setup, node, ['rm', '-f', PROFILE]);
  else await setup.runner.write(node, PROFILE, `PATH=${directory}:$PATH\n`);
}

/** The program that pacemaker.service starts without our drop-in. */
async function unitProgram({ runner }: Setup, node: string): Promise<string | undefined> {
  const { stdout } = await runner.run(node, ['systemctl', 'cat', 'pacemaker.service']);
  // Each file follows a comment with its path.
  const files = stdout.split(/^# (?=\/\S+\.(?:service|conf)$)/m);
  const others = files.filter((file) => !file.startsWith(`${dropIn('pacemaker')}\n`)).join('');
  return [...others.matchAll(/^ExecStart=(\S*)/gm)].at(-1)?.[1];
}

async function overrideUnits(setup: Setup, node: string, directory: string | undefined): Promise<void> {
  const { runner } = setup;
  for (const [service, name] of Object.entries({ pacemaker: 'pacemakerd', pcsd: 'pcsd' })) {
    const program = directory && join(directory, name);
    if (program && (service === 'pacemaker' || (await runner.run(node, ['test', '-x', program])).status === 0)) {
      // Debian's pcsd.service has Type=notify, which our pcsd does not support.
      await runner.write(node, dropIn(service), `[Service]\nType=simple\nExecStart=\nExecStart=${program}\n`);
    } else {
      await runOrThrow(setup, node, ['rm', '-f', dropIn(service)]);
      // This fails, as intended, if the administrator has other drop-ins.
      await runner.run(node, ['rmdir', dirname(dropIn(service))]);
    }
  }
  await runOrThrow(setup, node, ['systemctl', 'daemon-reload']);
}

async function overrideInitScript({ runner }: Setup, node: string, directory: string | undefined): Promise<void> {
  const before = (await runner.read(node, DEFAULTS))?.toString() ?? '';
  const kept = before
    .split(/^/m)
    .filter((line) => !line.trimEnd().endsWith(LINE_MARKER))
    .join('');
  const after =
    directory === undefined ? kept : `${kept.replace(/[^\n]$/, '$&\n')}PATH=${directory}:$PATH${LINE_MARKER}\n`;
  if (after !== before) await runner.write(node, DEFAULTS, after);
}

/** pcsd must match the daemons. Debian's pcsd takes 90 s to stop, so call this outside maintenance mode. */
export async function restartPcsd({ runner }: Setup, node: string): Promise<void> {
  // Ignore failure: pcsd may not be installed or running.
  await runner.run(node, ['systemctl', 'try-restart', 'pcsd.service']);
}
