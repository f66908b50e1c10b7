import { clusterOptions } from '../../../cib/view/view.js';
import { forced } from '../../../lib/clients/cib/forced.js';
import { ConfigurationEditor, changeCib } from '../../../lib/editing/workspace.js';
import { unblockQuorum } from '../../../lib/hosts/unblock.js';
import { requireYes } from '../cli/confirm.js';
import type { PcsContext } from '../cli/context.js';
import { membersOf } from '../corosync/facts.js';
import { readCorosync } from '../corosync/file.js';
import { listed } from '../output/text.js';
import { setProperties } from '../property/edit.js';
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
        `If node(s) ${listed(missing)} are not powered off or they do have access to shared resources, data corruption and/or cluster failure may occur`,
      ),
    cib: () => context.cib(),
    note: (text) => reports.info(text),
    votesCommand: 'pcs quorum expected-votes',
  });
  await triggerTransition(context);
  reports.info('Waiting for nodes canceled');
}

/** Triggers a new transition by toggling a cluster property and restoring it. */
async function triggerTransition(context: PcsContext): Promise<void> {
  const name = 'startup-fencing';
  const before = clusterOptions((await context.workspace()).cib).usual(name) ?? '';
  const toggled = ['false', 'off', 'no', 'n', '0'].includes(before.toLowerCase()) ? 'true' : 'false';
  for (const value of [toggled, before]) {
    // The CIB manager may not have been notified of quorum yet.
    await changeCib(forced(await context.cib()), (cib) =>
      setProperties(new ConfigurationEditor(cib), new Map([[name, value]])),
    );
  }
}
