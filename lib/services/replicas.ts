/** What `ocf:metronome:PostgreSQL` reports about each of its instances. */
import { recordedId } from '../../cib/cluster/find.js';
import { primitivesIn } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { instancesWithin, isReachable } from '../../cib/cluster/placement/instances.js';
import { replicaAttributes } from '../../cib/cluster/replica-attributes.js';
import { maybe, object, text, type ValueOf } from '../shape/shape.js';

export const REPLICA = object({
  node: text(),
  state: text('Such as primary, streaming or copying'),
  lag: maybe(text('The WAL that it has not replayed, such as "under 4 MiB"')),
  reason: maybe(text('What is wrong, or what it waits for')),
});
export type ReplicaReport = ValueOf<typeof REPLICA>;

export function replicasOf(resources: readonly Resource[]): ReplicaReport[] {
  return primitivesIn(resources)
    .filter(({ agent }) => agent.provider === 'metronome' && agent.type === 'PostgreSQL')
    .flatMap(instancesWithin)
    .flatMap(({ primitive, place, node }) => {
      const names = replicaAttributes(recordedId(primitive));
      const state = isReachable(place) ? place.attributes.get(names.state) : undefined;
      const lag = place.attributes.get(names.lag);
      const reason = place.attributes.get(names.reason);
      return state ? { node, state, ...(lag && { lag }), ...(reason && { reason }) } : [];
    })
    .sort((a, b) => (a.node < b.node ? -1 : 1));
}

export const replicaText = ({ state, lag, reason }: ReplicaReport): string =>
  `${state}${lag ? `, lag ${lag}` : ''}${reason ? `: ${reason}` : ''}`;
