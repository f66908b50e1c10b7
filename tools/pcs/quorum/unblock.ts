import { clusterOptions } from '../../../cib/view/view.js';
import { forced, overruleAbsent } from '../../../lib/clients/cib/forced.js';
import { ConfigurationEditor, changeCib } from '../../../lib/editing/workspace.js';
import { requireYes } from '../cli/confirm.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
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
  const waitStatus = await runTool(context, 'corosync-cmapctl', ['-g', 'runtime.votequorum.wait_for_all_status']);
  const isUnknown =
    waitStatus.status === 1 && `${waitStatus.output}${waitStatus.errorOutput}`.includes('CS_ERR_NOT_EXIST');
  if (isUnknown || (waitStatus.status === 0 && waitStatus.output.split('=').at(-1)?.trim() !== '1')) {
    const { output } = await runTool(context, 'corosync-quorumtool', ['-s']);
    const advice = /^Quorate: +No/m.test(output)
      ? "\nIf the missing nodes are powered off, lower the expected votes with 'pcs quorum expected-votes'"
      : '';
    throw new Refused(`cluster is not waiting for nodes to establish quorum${advice}`);
  }
  if (waitStatus.status !== 0) throw new Refused('unable to check quorum status');
  const missing = await missingNodes(context);
  if (missing.length === 0) throw new Refused('no unjoined nodes found');
  requireYes(
    context,
    `If node(s) ${listed(missing)} are not powered off or they do have access to shared resources, data corruption and/or cluster failure may occur`,
  );
  for (const name of missing) {
    const { status, errorOutput } = await runTool(context, 'stonith_admin', ['-C', name]);
    if (status !== 0) throw new Refused(`unable to confirm fencing of node '${name}'\n${errorOutput}`);
    reports.info(`Node: ${name} confirmed fenced`);
  }
  const cancelled = await runTool(context, 'corosync-cmapctl', ['-s', 'quorum.cancel_wait_for_all', 'u8', '1']);
  if (cancelled.status !== 0) throw new Refused('unable to cancel waiting for nodes');
  reports.info('Quorum unblocked');
  await overruleAbsent(await context.cib());
  await triggerTransition(context);
  reports.info('Waiting for nodes canceled');
}

/** Nodes that are configured, and have not joined. */
async function missingNodes(context: PcsContext): Promise<string[]> {
  const { output } = await runTool(context, 'corosync-cmapctl', []);
  const joined = new Set([...output.matchAll(/^runtime\.members\.(\d+)\.status .*= joined$/gm)].map(([, id]) => id));
  // Without these checks, a running node would be confirmed as fenced too.
  if (joined.size === 0) throw new Refused('unable to check quorum status');
  const members = membersOf(readCorosync(context));
  const unlisted = [...joined].find((id) => !members.some((member) => member.id === id));
  if (unlisted !== undefined)
    throw new Refused(`unable to identify the missing nodes: member '${unlisted}' has no nodeid in corosync.conf`);
  return members.flatMap(({ name, id }) => (name === undefined || joined.has(id) ? [] : name));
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
