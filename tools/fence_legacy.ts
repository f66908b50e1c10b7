import { CibError } from '../cib/result/error.js';
import { fenceAgent } from '../lib/command/fence-agent.js';
import { endText, startProgram } from '../lib/os/processes/program.js';

/** cluster-glue's action names. */
const OLD_NAMES: Readonly<Record<string, string>> = { reboot: 'reset', poweron: 'on', poweroff: 'off' };
/** Parameters that are not passed to the plugin. */
const AGENT_PARAMETERS: ReadonlySet<string> = new Set(['plugin', 'option', 'action', 'nodename', 'stonith', 'agent']);
const PLUGIN_TIMEOUT_MS = 600_000;

/** Adapts cluster-glue's legacy plugins to the fence agent interface, through its `stonith` command. */
export const fenceLegacy = fenceAgent({
  name: 'fence_legacy',
  summary: 'run a cluster-glue stonith plugin (fence agent)',
  short: 'Fence agent for cluster-glue plugins',
  long:
    'Runs the plugin that the parameter "plugin" names, such as external/ssh, with the stonith command of ' +
    'cluster-glue.',
  actions: ['on', 'off', 'reboot', 'status', 'list', 'monitor'],
  default: 'reboot',
  async act(action, target, given, { env }) {
    const plugin = given.get('plugin');
    if (plugin === undefined) throw new CibError('EINVAL', 'The parameter plugin is missing');
    const node = given.get('nodename') ?? target;
    const legacyAction = OLD_NAMES[action] ?? action;
    const queryArgs = /^(?:list|hostlist)$/.test(legacyAction)
      ? ['-l']
      : /^(?:monitor|status)$/.test(legacyAction)
        ? ['-S']
        : undefined;
    if (!queryArgs && node === '') throw new CibError('EINVAL', 'The parameter nodename is missing');
    const program = given.get('stonith') ?? 'stonith';
    const parameters = Object.fromEntries([...given].filter(([name]) => !AGENT_PARAMETERS.has(name)));
    const ended = await startProgram(program, ['-t', plugin, '-E', ...(queryArgs ?? ['-T', legacyAction, node])], {
      env: { ...env, ...parameters },
      timeout: PLUGIN_TIMEOUT_MS,
      stdout: queryArgs?.[0] === '-l' ? 'data' : 'diagnostics',
      // The fencer kills this process group at a timeout. A surviving plugin could fence a node that has rejoined.
      sharesGroup: true,
      spareGroup: true,
    }).ended;
    if (ended.kind === 'refused') throw new CibError('ENOENT', `${program} cannot be run: ${ended.code}`);
    if (ended.kind === 'overflow') throw new CibError('EFBIG', `${program} ${endText(ended)}`);
    const succeeded = ended.kind === 'exited' && ended.status === 0;
    const errors = ended.stderr.split('\n').filter(Boolean);
    return { value: { text: ended.stdout }, errors, ...(succeeded ? {} : { exit: 'ERROR' }) };
  },
});
