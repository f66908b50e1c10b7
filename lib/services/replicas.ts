/** What `ocf:metronome:PostgreSQL` reports about each of its instances. */
import { databasePrimitives } from '../../cib/cluster/databases.js';
import { recordedId } from '../../cib/cluster/find.js';
import type { Node } from '../../cib/cluster/model/node.js';
import type { Primitive, Resource } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import { type Instance, instancesWithin, isReachable } from '../../cib/cluster/placement/instances.js';
import { wantedRole } from '../../cib/cluster/placement/services.js';
import { type LossOutcome, parseOutcomes, replicaAttributes } from '../../cib/cluster/replica-attributes.js';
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

/** The instances of each primitive that has this agent, by its id. */
export const databasesIn = (resources: readonly Resource[]): Map<string, Instance[]> =>
  groupBy(databasePrimitives(resources).flatMap(instancesWithin), ({ primitive }) => recordedId(primitive));

/** Also those of the nodes on which the service is stopped, such as a former primary that owes the archive WAL. */
export function warningsOf(service: Resource): { node: string; warning: string }[] {
  const ids = [...new Set(databasePrimitives([service]).map(recordedId))];
  return service.cluster.nodes.filter(isReachable).flatMap(({ name: node, attributes }) =>
    ids.flatMap((id) => {
      const warning = attributes.get(replicaAttributes(id).warning);
      return warning ? { node, warning } : [];
    }),
  );
}

type Key = keyof ReturnType<typeof replicaAttributes>;

export const publishedOn = (node: Node, id: string, key: Key): string | undefined =>
  isReachable(node) ? node.attributes.get(replicaAttributes(id)[key]) : undefined;

const published = ({ primitive, place }: Instance, key: Key) => publishedOn(place, recordedId(primitive), key);

/** Whether a standby's server answers with the database's data. */
export const servesReaders = (instance: Instance): boolean =>
  published(instance, 'readable') !== undefined ||
  ['streaming', 'catching-up', 'candidate'].includes(published(instance, 'state') ?? '');

/** Each database that should have a primary, by its id, with the reason if it cannot commit. */
export function writeProblems(resources: readonly Resource[]): Map<string, string | undefined> {
  const wanted = databasePrimitives(resources).filter((each) => !each.removed && wantedRole(each) === Role.promoted);
  const problemOf = (primitives: readonly Primitive[]): string | undefined => {
    const primary = primitives
      .flatMap(instancesWithin)
      .find(({ isPromoted, place }) => isPromoted && isReachable(place));
    if (!primary) return 'it has no primary';
    const isDown = published(primary, 'commits') === 'waiting' || published(primary, 'state') === 'failed';
    return isDown ? `its primary on ${primary.node} reports: ${published(primary, 'reason')}` : undefined;
  };
  return new Map([...groupBy(wanted, recordedId)].map(([id, primitives]) => [id, problemOf(primitives)]));
}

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
  /** All that are up to date, whether they count or not. */
  readonly current: readonly string[];
  /** What the agent expects after the loss of each node, if it has said so. */
  readonly ifLost: ReadonlyMap<string, LossOutcome> | undefined;
  /** By node. */
  readonly warnings: ReadonlyMap<string, string>;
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
    const standbys = instances.filter((each) => each !== primary);
    const ifLost = published(primary, 'ifLost');
    return {
      id,
      primary: primary.node,
      nodes: instances.map(({ node }) => node),
      required: Number(published(primary, 'requiredStandbys') ?? 1),
      standbys: standbys.flatMap((each) => (acknowledges(each) ? each.node : [])),
      current: standbys.flatMap((each) => (published(each, 'state') === 'streaming' ? each.node : [])),
      ifLost: ifLost === undefined ? undefined : parseOutcomes(ifLost),
      warnings: new Map(
        standbys.flatMap((each) => {
          const warning = published(each, 'warning');
          return warning ? [[each.node, warning]] : [];
        }),
      ),
      logicalSlots: published(primary, 'logicalSlots'),
    };
  });
}

/**
 * What follows while these nodes are away. If the primary is among them, a standby takes its place. The agent judges
 * only single losses, and ignores the lag, so enough standbys must also be up to date.
 */
export function outcomeWithout(database: Replication, nodes: readonly string[]): LossOutcome {
  const { primary, standbys, current, required, ifLost } = database;
  const away = database.nodes.filter((node) => nodes.includes(node));
  const outcomes = away.map((node) => ifLost?.get(node));
  if (outcomes.includes('no-primary')) return 'no-primary';
  const counted = ifLost && away.length === 1 ? current : standbys;
  const remaining = [primary, ...counted].filter((node) => !away.includes(node));
  const areTooFew = away.length > 0 && required > 0 && remaining.length <= required;
  return areTooFew || outcomes.includes('waiting') ? 'waiting' : 'writable';
}

export const targetWarningText = (id: string, node: string, warning: string): string =>
  `${node} may become the primary of ${id}, but reports: ${warning}`;

export const lostSlotsText = (slots: string): string => `loses the logical replication slots ${slots}`;

/** Without the warnings. */
export const replicaState = ({ state, lag, reason }: ReplicaReport): string =>
  `${state}${lag ? `, lag ${lag}` : ''}${reason ? `: ${reason}` : ''}`;

export const replicaText = (replica: ReplicaReport): string =>
  `${replicaState(replica)}${replica.warning ? `; warning: ${replica.warning}` : ''}`;
