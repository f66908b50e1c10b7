import { CibError } from '../../../cib/result/error.js';
import { isLab } from '../../../lib/os/lab.js';
import { free } from '../../grammar/expectation.js';
import { withOptions } from '../../grammar/options.js';
import { positiveDuration } from '../../grammar/time.js';
import { type CommandResult, command } from '../../level.js';
import { remarks } from '../../result.js';
import { setupFor } from './host-engine.js';
import { COMMON_OPTIONS } from './setup.js';

const DEFAULT_TIMEOUT_SECONDS = 1800;

const OPTIONS = {
  ...COMMON_OPTIONS,
  reboot: { flags: ['--reboot'], summary: 'reboot each node after the command' },
  dryRun: { flags: ['--dry-run'], summary: 'run the checks, and show the order and the predicted interruptions' },
  timeout: {
    flags: ['--timeout'],
    value: 'DURATION',
    type: positiveDuration('seconds'),
    summary: `limit for each step except the command (default: ${DEFAULT_TIMEOUT_SECONDS}s)`,
  },
  ready: {
    flags: ['--ready'],
    value: 'RSC=COMMAND',
    many: true,
    summary: 'a replica of RSC may be promoted only if COMMAND succeeds on its node',
  },
  status: { flags: ['--status'], summary: 'show the progress of an unfinished run' },
  abort: { flags: ['--abort'], summary: 'end an unfinished run, and return its current node to service' },
} as const;

export function readyCommands(values: readonly string[]): Map<string, string> {
  const commands = new Map<string, string>();
  for (const given of values) {
    const [, resource, line] = /^\s*([^\s=]+)=(.*\S.*)$/s.exec(given) ?? [];
    if (!resource || !line) throw new CibError('EINVAL', `Invalid --ready '${given}': expected RESOURCE=COMMAND`);
    if (commands.has(resource))
      throw new CibError('EINVAL', `Duplicate --ready for '${resource}': join the commands with &&`);
    commands.set(resource, line);
  }
  return commands;
}

export const PATCH = command({
  name: 'patch',
  later: true,
  summary: 'Run a command on one drained node at a time',
  help: `For each cluster and remote node: checks that the others keep quorum and can run its resources, puts it in standby, stops the cluster there, runs the shell command as root, reboots it if asked, starts the cluster, restores its standby state, and waits until all resources and replicas are back. The order is chosen to interrupt services as seldom as possible. A primary is drained only when its replicas are ready; the plan says how that is checked.

Quote the command; it gets no input. All nodes must be online and reachable as root by SSH. The run stops at the first failure. To resume, run the same command again on any node.`,
  examples: ["patch --reboot 'apt-get -y upgrade'", 'patch --dry-run true', 'patch --status', 'patch --abort'],
  effect: ({ options }) => (options.dryRun || options.status ? 'inspects' : 'acts'),
  grammar: { ...withOptions(OPTIONS, free('<command>')), usage: '[<option> ...] [<command>]' },
  usageExitStatus: 2,
  skill: 'expert',
  async run({ options, words }, session): Promise<CommandResult<never>> {
    const { status, abort, reboot } = options;
    const [line = ''] = words;
    const { env } = session;
    const timeoutSeconds = options.timeout === undefined ? DEFAULT_TIMEOUT_SECONDS : Math.ceil(options.timeout / 1000);
    if ((status || abort) && (words.length > 0 || reboot || status === abort))
      throw new CibError('EINVAL', '--status and --abort cannot be combined with a command, --reboot or each other');
    if (!status && !abort && (words.length !== 1 || line.trim() === ''))
      throw new CibError('EINVAL', "Expected one command, in quotes: crm cluster patch 'apt-get -y upgrade'");
    if (env['CIB_file'] || env['CIB_shadow'])
      throw new CibError('ENOTSUP', 'Patching works on the live cluster, not on a shadow copy or a CIB file');
    if (isLab(env) && !env['METRONOME_LAB'])
      throw new CibError('ENOTSUP', 'METRONOME_DIR is set without METRONOME_LAB, so the nodes cannot be reached');
    const { patchCluster, patchStatus } = await import('../../../lib/patching/patch.js');
    const setup = await setupFor(session, { ...options, yes: options.yes || status, inLab: true });
    if (status) return remarks(...(await patchStatus(setup)));
    const patch = abort ? undefined : { command: line, isReboot: reboot, ready: readyCommands(options.ready) };
    await patchCluster(setup, { patch, timeoutSeconds });
    await session.disconnect();
    return {};
  },
});
