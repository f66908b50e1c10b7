/** Which outages are faults: those that follow a failure, and those that last once the cluster is idle. */

import { withoutInstance } from '../../cib/cluster/find.js';
import { isMaskedProbe } from '../../cib/cluster/history/operation.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import {
  configuredIdOf,
  type Outages,
  outagesIn,
  outagesOf,
  servesClients,
} from '../../cib/cluster/placement/services.js';
import { isInFencedBoot } from '../../cib/document/boots.js';
import { groupBy } from '../../cib/order/lists.js';
import { hasNeverRun } from '../player/player.js';
import { dependencyGraph } from '../scheduler/dependencies/dependencies.js';
import { relationsIn } from '../scheduler/dependencies/relations.js';
import { type Account, accountOf, nodesOutOfSight } from '../services/account.js';
import { isSettled } from '../services/states.js';
import type { Prediction } from './engine/predict.js';

export interface ServiceFaults {
  /** By configured id. */
  readonly accounts: ReadonlyMap<string, Account>;
  /** Present outages that follow a fault, or that the pending actions do not end. A planned move is none. */
  readonly present: Outages;
  /** Instead of those, the services that may still work on an unfenced node, or in a partition with quorum. */
  readonly unknown: readonly string[];
  /** Services that work now, and that the pending actions take down. */
  readonly coming: Outages;
}

const NONE: Outages = { down: [], unpromoted: [] };

/** The outages that last once the cluster is idle. */
export const lastingOutages = ({ cluster, placement }: Prediction): Outages => outagesOf(cluster, placement);

/** @param idle the baseline of that cluster */
export function serviceFaults(cluster: PresentCluster, idle: Prediction): ServiceFaults {
  const lasting = lastingOutages(idle);
  if (hasNeverRun(cluster.cib)) return { accounts: new Map(), present: lasting, unknown: [], coming: NONE };
  const primitives = primitivesOf(cluster).filter((each) => servesClients(each) && !each.removed);
  const accounts = new Map([...groupBy(primitives, configuredIdOf)].map(([id, same]) => [id, accountOf(same)]));
  const faulty = new Set([...outagesIn(lasting), ...hitByFaults(cluster, primitives, accounts).map(configuredIdOf)]);
  const now = [...accounts].flatMap(([id, account]) => (faulty.has(id) ? account : []));
  const present = { down: now.flatMap(({ down }) => down), unpromoted: now.flatMap(({ unpromoted }) => unpromoted) };
  const absent = new Set(outagesIn(present));
  const isBlind = nodesOutOfSight(cluster).length > 0;
  const unknown = [...absent].filter((id) => isBlind || wasLost(accounts.get(id)));
  return { accounts, present: without(present, new Set(unknown)), unknown, coming: without(lasting, absent) };
}

function without({ down, unpromoted }: Outages, ids: ReadonlySet<string>): Outages {
  return { down: down.filter((id) => !ids.has(id)), unpromoted: unpromoted.filter((id) => !ids.has(id)) };
}

/** Whether the instance that it lacks was on an unreachable node. */
const wasLost = ({ instances = [], down = [] }: Partial<Account> = {}): boolean =>
  instances.some(({ state, isPromoted }) => state === 'unreachable' && (down.length > 0 || isPromoted));

/** The primitives whose outage an unrecovered failure or a lost node can explain. */
function hitByFaults(
  cluster: PresentCluster,
  primitives: readonly Primitive[],
  accounts: ServiceFaults['accounts'],
): Primitive[] {
  // A resource that awaits its probes is new, or may well be running after a cleanup.
  const known = primitives.filter(({ probed, activeNodes }) => probed.size + activeNodes.length > 0);
  // Fencing erases what ran on the node.
  if (hasLostNode(cluster)) return known;
  const failures = cluster.failedOperations.filter((entry) => !isMaskedProbe(entry));
  // A failure stays in the history after its recovery.
  const unrecovered = [...new Set(failures.map((entry) => withoutInstance(entry.get('rsc-id') ?? '')))].filter(
    (id) => !isSettled(accounts.get(id)?.state ?? 'running'),
  );
  if (unrecovered.length === 0) return [];
  const relationsOf = relationsIn(dependencyGraph(cluster));
  const ids = new Set(unrecovered.flatMap((id) => [id, ...relationsOf(id).stopsWith]));
  return known.filter(({ xml }) => ids.has(xml.id ?? ''));
}

const hasLostNode = ({ nodes, cib }: PresentCluster): boolean =>
  nodes.some(({ id, online, unclean }) => {
    const state = cib.child('status')?.child('node_state', id);
    return unclean || (!online && state !== undefined && isInFencedBoot(state));
  });
