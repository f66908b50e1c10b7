import { CibError } from '../../../cib/result/error.js';
import { installPrefix } from '../../../lib/os/processes/subdaemon.js';
import { OLDEST_UPGRADABLE } from '../../../lib/setup/upgrade/builds.js';
import { upgradeStatus } from '../../../lib/setup/upgrade/status.js';
import { upgrade } from '../../../lib/setup/upgrade/upgrade.js';
import { withOptions } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { remarks } from '../../result.js';
import { NODE } from '../arguments.js';
import { setupFor } from './host-engine.js';
import { COMMON_OPTIONS } from './setup.js';

const OPTIONS = {
  ...COMMON_OPTIONS,
  status: { flags: ['--status'], summary: 'show the running and the installed build of each node' },
  dryRun: { flags: ['--dry-run'], summary: 'run the checks and show the plan' },
  back: { flags: ['--back'], summary: 'return to the build that ran before the last upgrade' },
} as const;

export const UPGRADE = command({
  name: 'upgrade',
  later: true,
  summary: 'Upgrade the running daemons to the installed build',
  help: `Restarts the daemons of all nodes, or of the named ones, one node at a time. Resources keep running where they are: the cluster is in maintenance mode during each restart, and leaves it only if that interrupts nothing. It refuses nodes that run a release before ${OLDEST_UPGRADABLE}: stop that cluster, install the package, and start it. It also refuses to restart a node that hosts the connection to a remote or guest node, and to start while one of those is online that could not talk to the new build.

Install the package first. All nodes must be online and reachable by SSH. After an interruption, run the command again on any node.`,
  examples: ['upgrade', 'upgrade -y alpha', 'upgrade --status', 'upgrade --back'],
  effect: ({ options }) => (options.dryRun || options.status ? 'inspects' : 'acts'),
  grammar: withOptions(OPTIONS, NODE),
  usageExitStatus: 2,
  skill: 'administrator',
  async run({ options, words }, session): Promise<CommandResult<never>> {
    const { status, back } = options;
    const prefix = installPrefix();
    if (prefix === undefined)
      throw new CibError('EINVAL', 'This crm is not part of an installation; install a package and run its crm');
    const setup = await setupFor(session, { ...options, yes: options.yes || status });
    if (status) return remarks(...(await upgradeStatus(setup, prefix)));
    await upgrade(setup, { prefix, nodes: words, isBack: back });
    await session.disconnect();
    return {};
  },
});
