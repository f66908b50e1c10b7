import { unblockQuorum } from '../../../lib/hosts/unblock.js';
import { requireYes } from '../cli/confirm.js';
import type { PcsContext } from '../cli/context.js';
import { membersOf } from '../corosync/facts.js';
import { readCorosync } from '../corosync/file.js';
import { listed } from '../output/text.js';
import { runTool } from '../system/tool.js';

/**
 * `pcs quorum unblock`: cancels wait_for_all. The missing nodes are confirmed as fenced, so the operator must have
 * checked that they are powered off.
 */
export async function unblock(context: PcsContext): Promise<void> {
  const { reports } = context;
  await unblockQuorum({
    run: (program, args) => runTool(context, program, args),
    members: () => membersOf(readCorosync(context)),
    confirm: (missing) =>
      requireYes(
        context,
        `If node(s) ${listed(missing)} are not powered off or they do have access to shared resources, data corruption and/or cluster failure may occur; if you then change the configuration, any later changes on them will be dropped`,
      ),
    cib: () => context.cib(),
    note: (text) => reports.info(text),
    votesCommand: 'pcs quorum expected-votes',
  });
  reports.info('Waiting for nodes canceled');
}
