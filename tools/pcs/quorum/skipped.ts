import type { Section } from '../../../lib/corosync/document.js';
import { afterAllJoined, hasQuorum, totalVotes, votesIn } from '../../../lib/corosync/votes.js';
import { deviceSyncSeconds } from '../../../lib/hosts/corosync/timing.js';
import { nodesWhere } from '../../../lib/hosts/fanout.js';
import { viewsOf } from '../../../lib/hosts/quorum.js';
import { readCorosync } from '../corosync/file.js';
import { listed } from '../output/text.js';
import type { PcsdEngine } from '../pcsd/engine.js';

/**
 * Nodes that --skip-offline leaves out keep the old votes, so a change of the votes could give quorum to both sides.
 * @param reachable the nodes that get the change
 * @param planned corosync.conf after a change of the nodes or the quorum device
 * @throws Refused unless forced
 */
export async function checkSkipped(engine: PcsdEngine, reachable: readonly string[], planned?: Section): Promise<void> {
  const { reports } = engine.pcs;
  const votes = afterAllJoined(votesIn(readCorosync(engine.pcs)));
  const absent = votes.nodes.filter(({ name }) => !reachable.includes(name));
  if (absent.length === 0) return;
  const skipped = absent.map(({ name }) => name);
  const reached = reachable.filter((node) => votes.nodes.some(({ name }) => name === node));
  const views = [...(await viewsOf(engine, reached)).values()];
  const member = views.flatMap(({ members }) => members).find(({ name }) => skipped.includes(name));
  const mayHaveQuorum = 2 * totalVotes(absent) >= totalVotes(votes.nodes) || hasQuorum(votes, skipped);
  // With two_node, both sides of a split have quorum.
  const hasSoleQuorum = views.some(({ isQuorate, isTwoNode }) => isQuorate && !isTwoNode);
  // The skipped nodes could win the quorum device's vote. That is safe only if the reachable nodes also need this vote
  // for quorum.
  const allowsTwoQuorums =
    planned &&
    votes.device > 0 &&
    hasQuorum(votes, skipped) &&
    hasQuorum({ ...afterAllJoined(votesIn(planned)), device: 0 }, reachable);
  if (member)
    reports.forceableError(`'${member.name}' is still a Corosync member, and would keep the old votes: start its pcsd`);
  else if ((mayHaveQuorum && !hasSoleQuorum) || allowsTwoQuorums)
    reports.forceableError(`Unless powered off, ${listed(skipped)} may have quorum and may still run resources`);
  const waitsLonger = planned && deviceSyncSeconds(planned) > deviceSyncSeconds(readCorosync(engine.pcs));
  const isDiskless = async (node: string): Promise<boolean> =>
    (await engine.hosts.readSbd(node)).configured?.disks.length === 0;
  if (waitsLonger && (await nodesWhere(reached, isDiskless)).length > 0)
    reports.forceableError(
      `Cannot check that SBD_WATCHDOG_TIMEOUT on ${listed(skipped)} exceeds the qdevice's sync_timeout`,
    );
  reports.check();
  reports.warning(
    `corosync.conf will be outdated on ${listed(skipped)}: before the cluster starts there, run 'pcs cluster sync' here, or 'pcs cluster destroy' on a removed node`,
  );
}
