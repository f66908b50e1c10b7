/** `pacemaker-remoted` as the first process of a bundle's container. */
import { existsSync, readFileSync } from 'node:fs';
import { parseEnv } from 'node:util';
import { loadLibc } from '../../lib/os/ffi/libc.js';
import { startDaemon } from '../../lib/os/processes/subdaemon.js';

/** Settings that differ between hosts, which a bundle's options cannot express. */
const SETTINGS_FILE = '/etc/pacemaker/pcmk-init.env';
const FORWARDED_SIGNALS = ['SIGTERM', 'SIGINT'] as const;
const ANY_CHILD = -1;
const WNOHANG = 1;

/** Adds the variables of the settings file to an environment, whose own values take precedence. */
export function loadContainerSettings(env: NodeJS.ProcessEnv, file = SETTINGS_FILE): void {
  if (!existsSync(file)) return;
  const settings = parseEnv(readFileSync(file, 'utf8').trim());
  for (const [name, value] of Object.entries(settings)) env[name] ??= value;
}

/** Decodes a waitpid(2) status. Termination by a signal gives 1. */
const exitStatus = (status: number): number => ((status & 0x7f) === 0 ? status >> 8 : 1);

/**
 * Runs the daemon as a child, and reaps the orphans that PID 1 inherits: to an agent that checks a process id, a zombie
 * is a running service. The daemon cannot do this itself, as it would take exit statuses from its own runtime.
 * @returns the daemon's exit status
 */
export async function runContainerInit(name: string, args: readonly string[]): Promise<number> {
  const libc = await loadLibc();
  return new Promise((resolve) => {
    const status = new Int32Array(1);
    const reap = () => libc.waitpid(ANY_CHILD, status, WNOHANG);
    // Either this handler or the runtime sees the daemon's exit, whichever comes first.
    process.on('SIGCHLD', () => {
      for (let pid = reap(); pid > 0; pid = reap()) if (pid === daemon.pid) resolve(exitStatus(status[0] as number));
    });
    for (const signal of FORWARDED_SIGNALS) process.on(signal, () => daemon.kill(signal));
    const daemon = startDaemon(name, (end) => resolve(end.kind === 'exited' ? end.status : 1), {
      args,
      output: 1,
    });
  });
}
