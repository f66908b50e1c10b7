import { CibError } from '../../../cib/result/error.js';
import { votersIn } from '../../../lib/corosync/votes.js';
import { askFencer } from '../../../lib/hosts/controller.js';
import { readConfiguration } from '../../../lib/hosts/corosync/file.js';
import { unblockQuorum } from '../../../lib/hosts/unblock.js';
import { withOptions } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { COMMON_OPTIONS } from './setup.js';

export const UNBLOCK = command({
  name: 'unblock',
  later: true,
  summary: 'Take quorum without the nodes that have not started',
  help: 'With `wait_for_all`, which `two_node` implies, a node that starts alone has no quorum until it has seen the others. This ends that wait, confirms the missing nodes as fenced, and accepts this configuration, as `cib accept` does: its next change gives up any later changes that they have. Power them off first, or resources can run twice.',
  examples: ['unblock'],
  effect: 'acts',
  grammar: withOptions({ yes: COMMON_OPTIONS.yes }),
  skill: 'administrator',
  async run({ options }, session): Promise<CommandResult<never>> {
    const runner = await session.runner();
    await unblockQuorum({
      async run(program, args) {
        if (program === 'stonith_admin') return askFencer(session, args, 'confirming that a node is down');
        const { status, stdout, stderr } = await runner.run(undefined, [program, ...args]);
        return { status, output: stdout, errorOutput: stderr };
      },
      members: () => votersIn(readConfiguration(session.env)).map(({ id, name }) => ({ id: String(id), name })),
      async confirm(missing) {
        const warning = `Resources can run twice unless these nodes are powered off: ${missing.join(', ')}. If you then change the configuration, any later changes on them will be dropped`;
        if (options.yes || (await session.ask(`${warning}. Continue?`))) return;
        throw new CibError('EPERM', `${warning}. Check that, and then add --yes`);
      },
      cib: () => session.cib(),
      note: (text) => session.say('info', text),
      votesCommand: 'corosync-quorumtool -e VOTES',
    });
    return {};
  },
});
