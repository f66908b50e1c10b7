/** Collects a prediction's inputs other than the CIB. It only reads, and contacts no other node. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { ignoreCibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../clients/cib/client.js';
import { openVoteReader } from '../clients/membership/open.js';
import { withClient } from '../clients/with-client.js';
import type { QuorumVotes } from '../corosync/votes.js';
import type { Environment } from '../os/environment.js';
import type { AgentModel } from '../player/agent-model.js';
import { hasNeverRun } from '../player/player.js';
import { membersOf } from '../protection/protection.js';
import { quorumVotes, savedVotes } from '../protection/read-votes.js';
import { schedule } from '../scheduler/schedule.js';
import { baseline, NO_STATUS, type Prediction } from './engine/predict.js';
import { infrastructureOf } from './infrastructure.js';

export interface PredictionContext {
  readonly env: Record<string, string | undefined>;
  readonly now: () => Date;
  cib(): Promise<CibClient>;
}

/** The votes of a snapshot, or of the running cluster, also for a shadow copy of it. Undefined if they cannot be read. */
export async function votesOf(
  context: { readonly env: Environment },
  cluster: Cluster,
): Promise<QuorumVotes | undefined> {
  const saved = savedVotes(cluster.cib);
  if (saved || context.env['CIB_file']) return saved;
  return withClient(openVoteReader(context.env, 'crm'), async (engine) => {
    // A shadow copy may have been imported from another cluster.
    const members = membersOf(cluster);
    const isSameCluster = (await engine.quorum()).members.every((id) => members.some((node) => Number(node.id) === id));
    return isSameCluster ? await quorumVotes(engine, members) : undefined;
  }).catch(ignoreCibError);
}

export async function baselineFor(context: PredictionContext, cib: Element, agents?: AgentModel): Promise<Prediction> {
  const cluster = schedule(cib, { now: context.now().getTime() });
  return baseline(cluster, infrastructureOf(cluster, await votesOf(context, cluster)), agents);
}

/** For a file or a shadow copy that has nodes but no status: the CIB once they have started, and a note that says so. */
export async function asIfStarted(context: PredictionContext, cib: Element): Promise<{ cib: Element; note?: string }> {
  const hasNodes = cib.child('configuration')?.child('nodes')?.child('node') !== undefined;
  if (!hasNeverRun(cib) || !hasNodes || (await context.cib()).backend === 'live') return { cib };
  return { cib: (await baselineFor(context, cib)).cib.clone(), note: `assuming that ${NO_STATUS}` };
}
