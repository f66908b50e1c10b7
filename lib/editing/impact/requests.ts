/** What `ocf:metronome:PostgreSQL` does on an operator's request, of which the scheduler knows nothing. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Instance } from '../../../cib/cluster/placement/instances.js';
import { replicaAttributes } from '../../../cib/cluster/replica-attributes.js';
import type { Element } from '../../../cib/xml/element.js';
import { databasesIn } from '../../services/replicas.js';
import { setTransient } from '../operations/transient.js';
import type { Effect } from './impact.js';
import { withCause } from './summary.js';

const KINDS = ['acceptLoss', 'copyAgain'] as const;

export interface AgentRequest {
  readonly kind: (typeof KINDS)[number];
  /** The primitive's id. */
  readonly id: string;
  readonly node: Node;
  readonly instances: readonly Instance[];
}

/** The requests that a change makes. Only the agent can judge their values, so each counts as valid, except on a primary. */
export function requestsIn(after: Cluster, before: () => Cluster): AgentRequest[] {
  return [...databasesIn(after.resources)].flatMap(([id, instances]) =>
    after.nodes.flatMap((node) =>
      KINDS.filter((kind) => {
        const name = replicaAttributes(id)[kind];
        const value = node.attributes.get(name);
        if (!value || instances.some(({ place, isPromoted }) => place === node && isPromoted)) return false;
        const earlier = before().nodes.find((each) => each.name === node.name);
        return value !== earlier?.attributes.get(name);
      }).map((kind) => ({ kind, id, node, instances })),
    ),
  );
}

/** Adds the promotion scores that follow an accepted loss, so that the scheduler finds the switchover and its dependants. */
export function withScores(changed: Element, requests: readonly AgentRequest[]): Element {
  let cib = changed;
  for (const { kind, id, node, instances } of requests)
    for (const { place } of kind === 'acceptLoss' ? instances : []) {
      const score = new Map([[`master-${id}`, place === node ? 'INFINITY' : '-INFINITY']]);
      cib = setTransient(cib, { id: place.id, name: place.name, remote: false }, score, undefined, []).cib ?? cib;
    }
  return cib;
}

/** The agent stops each server whose database it replaces. */
export const requestedRestarts = ({ kind, node, instances }: AgentRequest): Effect[] =>
  instances
    .filter(({ place }) => (place === node) === (kind === 'copyAgain'))
    .map(({ primitive, node: on }) =>
      withCause(
        { what: 'Restart', subject: primitive.id, from: on, to: on, blocked: false, interrupts: true },
        `the agent replaces its database with ${kind === 'copyAgain' ? 'a new copy' : `that of ${node.name}`}`,
      ),
    );

export const requestNotice = ({ kind, id, node: { name } }: AgentRequest): string =>
  kind === 'copyAgain'
    ? `the agent replaces the database of ${id} on ${name} with a copy of the primary's`
    : `the agent replaces the database of ${id} on all other nodes with that of ${name}: writes that ${name} lacks are lost`;
