/** Which services are failed or down now, and which will be once the cluster is idle. */
import { withoutInstance } from '../../cib/cluster/find.js';
import { isMaskedProbe } from '../../cib/cluster/history/operation.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import { type Instance, type InstanceState, instancesWithin } from '../../cib/cluster/placement/instances.js';
import {
  configuredIdOf,
  type Outages,
  outagesIn,
  outagesOf,
  placementOf,
  servesClients,
} from '../../cib/cluster/placement/services.js';
import { isInFencedBoot } from '../../cib/document/boots.js';
import { dependencyGraph } from '../scheduler/dependencies/dependencies.js';
import { relationsIn } from '../scheduler/dependencies/relations.js';
import { hasNeverRun, type Prediction } from './engine/predict.js';

export interface ServiceFaults {
  /** The nodes on which a service is failed now. */
  readonly failed: ReadonlyMap<string, readonly string[]>;
  /** The lost nodes on which a service may still be running. */
  readonly unreachable: ReadonlyMap<string, readonly string[]>;
  /** Present outages that follow a fault, or that the pending actions do not end. A planned move is none. */
  readonly present: Outages;
  /** Services that work now, and that the pending actions take down. */
  readonly coming: Outages;
}

/** The outages that last once the cluster is idle. */
export const lastingOutages = ({ cluster, placement }: Prediction): Outages => outagesOf(cluster, placement);

/** @param idle the baseline of that cluster */
export function serviceFaults(cluster: PresentCluster, idle: Prediction): ServiceFaults {
  const lasting = lastingOutages(idle);
  if (hasNeverRun(cluster.cib))
    return { failed: new Map(), unreachable: new Map(), present: lasting, coming: { down: [], unpromoted: [] } };
  const now = outagesOf(
    cluster,
    placementOf(cluster, (primitive) => instancesWithin(primitive).filter(works)),
  );
  const absent = new Set(outagesIn(now));
  const unplanned = new Set([...outagesIn(lasting), ...(absent.size > 0 ? hitByFaults(cluster, absent) : [])]);
  return {
    failed: nodesInState(cluster, 'failed'),
    unreachable: nodesInState(cluster, 'unreachable'),
    present: selected(now, (service) => unplanned.has(service)),
    coming: selected(lasting, (service) => !absent.has(service)),
  };
}

const selected = ({ down, unpromoted }: Outages, isSelected: (service: string) => boolean): Outages => ({
  down: down.filter(isSelected),
  unpromoted: unpromoted.filter(isSelected),
});

const works = ({ state, primitive }: Instance): boolean =>
  state === 'active' || (state === 'changing' && primitive.pendingAction !== 'start');

function nodesInState(cluster: PresentCluster, wanted: InstanceState): Map<string, string[]> {
  const placement = placementOf(cluster, (primitive) =>
    servesClients(primitive) ? instancesWithin(primitive).filter(({ state }) => state === wanted) : [],
  );
  const found = [...placement].filter(([, instances]) => instances.length > 0);
  return new Map(found.map(([service, instances]) => [service, [...new Set(instances.map(({ node }) => node))]]));
}

/**
 * The services whose outage an unrecovered failure or a lost node can explain.
 * @param absent the services that are down or unpromoted now
 */
function hitByFaults(cluster: PresentCluster, absent: ReadonlySet<string>): string[] {
  const servicesOf = (primitives: readonly Primitive[]): string[] =>
    primitives.flatMap((each) => configuredIdOf(each) ?? []);
  const primitives = primitivesOf(cluster);
  // A resource that awaits its probes is new, or may well be running after a cleanup.
  const known = primitives.filter(({ probed, activeNodes }) => probed.size + activeNodes.length > 0);
  // Fencing erases what ran on the node.
  if (hasLostNode(cluster)) return servicesOf(known);
  const failures = cluster.failedOperations.filter((entry) => !isMaskedProbe(entry));
  const failed = new Set(failures.map((entry) => withoutInstance(entry.get('rsc-id') ?? '')));
  // A failure stays in the history after its recovery.
  const isUnrecovered = (each: Primitive): boolean => each.failed || absent.has(configuredIdOf(each) ?? '');
  const own = servicesOf(primitives.filter((each) => failed.has(withoutInstance(each.id)) && isUnrecovered(each)));
  if (own.length === 0) return [];
  const relationsOf = relationsIn(dependencyGraph(cluster));
  const ids = new Set(own.flatMap((service) => [service, ...relationsOf(service).stopsWith]));
  return [
    ...own,
    ...servicesOf(known.filter((each) => ids.has(configuredIdOf(each) ?? '') || ids.has(each.xml.id ?? ''))),
  ];
}

const hasLostNode = ({ nodes, cib }: PresentCluster): boolean =>
  nodes.some(({ id, online, unclean }) => {
    const state = cib.child('status')?.child('node_state', id);
    return unclean || (!online && state !== undefined && isInFencedBoot(state));
  });
