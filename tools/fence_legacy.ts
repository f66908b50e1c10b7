import { CibError } from '../cib/result/error.js';
import { fenceAgent } from '../lib/command/fence-agent.js';
import { startProgram } from '../lib/os/processes/program.js';

/** Actions by the names that cluster-glue has for them. */
const OLD_NAMES: Readonly<Record<string, string>> = { reboot: 'reset', poweron: 'on', poweroff: 'off' };
/** Parameters that are not the plugin's. */
const OWN: ReadonlySet<string> = new Set(['plugin', 'option', 'action', 'nodename', 'stonith', 'agent']);
const PLUGIN_TIMEOUT_MS = 600_000;

/** The way from fence agents to the older plugins of cluster-glue, which its `stonith` command runs. */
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
    const what = OLD_NAMES[action] ?? action;
    const asked = /^(?:list|hostlist)$/.test(what) ? ['-l'] : /^(?:monitor|status)$/.test(what) ? ['-S'] : undefined;
    if (!asked && node === '') throw new CibError('EINVAL', 'The parameter nodename is missing');
    const program = given.get('stonith') ?? 'stonith';
    const parameters = Object.fromEntries([...given].filter(([name]) => !OWN.has(name)));
    const ended = await startProgram(program, ['-t', plugin, '-E', ...(asked ?? ['-T', what, node])], {
      env: { ...env, ...parameters },
      timeout: PLUGIN_TIMEOUT_MS,
    }).ended;
    if (ended.kind === 'refused') throw new CibError('ENOENT', `${program} cannot be run: ${ended.code}`);
    const isGood = ended.kind === 'exited' && ended.status === 0;
    const errors = ended.stderr.split('\n').filter(Boolean);
    return { value: { text: ended.stdout }, errors, ...(isGood ? {} : { exit: 'ERROR' }) };
  },
});
