/** Collects a prediction's inputs other than the CIB. It only reads, and contacts no other node. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../clients/cib/client.js';
import { openAdministration } from '../clients/membership/open.js';
import { withClient } from '../clients/with-client.js';
import type { QuorumVotes } from '../corosync/votes.js';
import { ChangeComparison, installedChanges, scheduleConfigured, withStatus } from '../editing/impact.js';
import { heldCopy, resourcesToStop } from '../editing/live.js';
import { removedIds } from '../editing/workspace.js';
import type { SetupContext } from '../hosts/context.js';
import { membersOf } from '../protection/protection.js';
import { quorumVotes, savedVotes } from '../protection/read-votes.js';
import { schedule } from '../scheduler/schedule.js';
import { baseline, hasNeverRun, NO_STATUS, type Outcome } from './engine/predict.js';
import { infrastructureOf } from './infrastructure.js';

/** The votes of a snapshot, or of the running cluster, also for a shadow copy of it. Undefined if they cannot be read. */
export async function votesOf(context: SetupContext, cluster: Cluster): Promise<QuorumVotes | undefined> {
  const saved = savedVotes(cluster.cib);
  if (saved || context.env['CIB_file']) return saved;
  return withClient(openAdministration(context.env, 'crm'), async (engine) => {
    // A shadow copy may have been imported from another cluster.
    const members = membersOf(cluster);
    const isSameCluster = (await engine.quorum()).members.every((id) => members.some((node) => Number(node.id) === id));
    return isSameCluster ? await quorumVotes(engine, members) : undefined;
  }).catch(ignoreCibError);
}

export async function baselineFor(context: SetupContext, cib: Element): Promise<Outcome> {
  const cluster = schedule(cib, { now: context.now().getTime() });
  return baseline(cluster, infrastructureOf(cluster, await votesOf(context, cluster)));
}

/** For a file or a shadow copy that has nodes but no status: the CIB once they have started, and a note that says so. */
export async function asIfStarted(context: SetupContext, cib: Element): Promise<{ cib: Element; note?: string }> {
  const hasNodes = cib.child('configuration')?.child('nodes')?.child('node') !== undefined;
  if (!hasNeverRun(cib) || !hasNodes || (await context.cib()).backend === 'live') return { cib };
  return { cib: (await baselineFor(context, cib)).cib.clone(), note: `assuming that ${NO_STATUS}` };
}

/** The baseline after a commit, which first stops the running resources that it removes. Both CIBs have the status. */
export async function baselineAfterCommit(context: SetupContext, base: Element, cib: Element): Promise<Outcome> {
  const removed = removedIds({ base, cib });
  const ids = removed.length > 0 ? await resourcesToStop(removed, base, cib, context.now().getTime()) : [];
  if (ids.length === 0) return baselineFor(context, cib);
  const stopped = await baselineFor(context, (await upgradeConfigured(heldCopy(base, ids))).root);
  const changed = await baselineFor(context, withStatus(cib, stopped.cib.child('status')));
  return { ...changed, before: stopped.before, transitions: [...stopped.transitions, ...changed.transitions] };
}

/** A warning if the cluster runs a Pacemaker whose scheduler already plans other actions than ours does. */
export async function schedulerWarning(
  client: Pick<CibClient, 'call' | 'installedScheduler'>,
  now: number,
): Promise<string | undefined> {
  const installed = await client.installedScheduler?.();
  const cib = installed && (await client.call({ operation: 'query' })).output;
  if (!cib) return undefined;
  try {
    const ours = await scheduleConfigured(cib, now);
    if (new ChangeComparison(ours).areSame(await installedChanges(installed, cib, { now }), ours.changes))
      return undefined;
    return "the prediction may be wrong: metronome's scheduler and the installed Pacemaker's disagree about the current placement (see `cluster migrate --check`)";
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return `cannot compare with the installed Pacemaker's scheduler: ${error.message}`;
  }
}
