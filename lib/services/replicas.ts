/** What `ocf:metronome:PostgreSQL` reports about each of its instances. */
import { recordedId } from '../../cib/cluster/find.js';
import { primitivesIn } from '../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../cib/cluster/model/resource.js';
import { type Instance, instancesWithin, isReachable } from '../../cib/cluster/placement/instances.js';
import { replicaAttributes } from '../../cib/cluster/replica-attributes.js';
import { groupBy } from '../../cib/order/lists.js';
import { maybe, object, text, type ValueOf } from '../shape/shape.js';

export const REPLICA = object({
  node: text(),
  state: text('Such as primary, streaming or copying'),
  lag: maybe(text('The WAL that it has not replayed, such as "under 4 MiB"')),
  reason: maybe(text('What is wrong, or what it waits for')),
  warning: maybe(text('What needs attention although the node works, such as settings that await a restart')),
  logicalSlots: maybe(text("The primary's logical replication slots, which a failover loses")),
});
export type ReplicaReport = ValueOf<typeof REPLICA>;

const withThisAgent = (resources: readonly Resource[]): Primitive[] =>
  primitivesIn(resources).filter(({ agent }) => agent.provider === 'metronome' && agent.type === 'PostgreSQL');

/** The instances of each primitive that has this agent, by its id. */
export const databasesIn = (resources: readonly Resource[]): Map<string, Instance[]> =>
  groupBy(withThisAgent(resources).flatMap(instancesWithin), ({ primitive }) => recordedId(primitive));

/** Also those of the nodes on which the service is stopped, such as a former primary that owes the archive WAL. */
export function warningsOf(service: Resource): { node: string; warning: string }[] {
  const ids = [...new Set(withThisAgent([service]).map(recordedId))];
  return service.cluster.nodes.filter(isReachable).flatMap(({ name: node, attributes }) =>
    ids.flatMap((id) => {
      const warning = attributes.get(replicaAttributes(id).warning);
      return warning ? { node, warning } : [];
    }),
  );
}

const published = ({ primitive, place }: Instance, key: keyof ReturnType<typeof replicaAttributes>) =>
  isReachable(place) ? place.attributes.get(replicaAttributes(recordedId(primitive))[key]) : undefined;

export function replicasOf(resources: readonly Resource[]): ReplicaReport[] {
  return [...databasesIn(resources).values()]
    .flat()
    .flatMap((instance) => {
      const state = published(instance, 'state');
      const lag = published(instance, 'lag');
      const reason = published(instance, 'reason');
      const warning = published(instance, 'warning');
      const logicalSlots = published(instance, 'logicalSlots');
      const details = { ...(lag && { lag }), ...(reason && { reason }), ...(warning && { warning }) };
      return state ? { node: instance.node, state, ...details, ...(logicalSlots && { logicalSlots }) } : [];
    })
    .sort((a, b) => (a.node < b.node ? -1 : 1));
}

/** A database that has a primary. */
export interface Replication {
  /** The primitive's id. */
  readonly id: string;
  readonly primary: string;
  /** All that run an instance. */
  readonly nodes: readonly string[];
  /** A commit waits for this many standbys. */
  readonly required: number;
  /** The standbys whose acknowledgements count, and that are up to date. */
  readonly standbys: readonly string[];
  readonly logicalSlots: string | undefined;
}

/** The agent gives a standby a negative score if commits do not wait for it. */
const acknowledges = (instance: Instance): boolean =>
  published(instance, 'state') === 'streaming' &&
  Number(instance.place.attributes.get(`master-${recordedId(instance.primitive)}`)) > 0;

export function replicationsOf(resources: readonly Resource[]): Replication[] {
  return [...databasesIn(resources)].flatMap(([id, instances]) => {
    const primary = instances.find((each) => each.isPromoted && published(each, 'state'));
    if (!primary) return [];
    return {
      id,
      primary: primary.node,
      nodes: instances.map(({ node }) => node),
      required: Number(published(primary, 'requiredStandbys') ?? 1),
      standbys: instances.flatMap((each) => (each !== primary && acknowledges(each) ? each.node : [])),
      logicalSlots: published(primary, 'logicalSlots'),
    };
  });
}

/** Whether commits wait while these nodes are away. If the primary is among them, a standby takes its place. */
export function commitsWaitWithout(database: Replication, away: readonly string[]): boolean {
  const { primary, nodes, standbys, required } = database;
  const remaining = [primary, ...standbys].filter((node) => !away.includes(node));
  return required > 0 && remaining.length <= required && nodes.some((node) => away.includes(node));
}

export const lostSlotsText = (slots: string): string => `loses the logical replication slots ${slots}`;

/** Without the warnings. */
export const replicaState = ({ state, lag, reason }: ReplicaReport): string =>
  `${state}${lag ? `, lag ${lag}` : ''}${reason ? `: ${reason}` : ''}`;

export const replicaText = (replica: ReplicaReport): string =>
  `${replicaState(replica)}${replica.warning ? `; warning: ${replica.warning}` : ''}`;
