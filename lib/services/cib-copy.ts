/** A copy of the CIB in which obstacles are lifted, and which is then played until the cluster is idle. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { cloneOf, primitivesOf, printableId, within } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { isReachable } from '../../cib/cluster/placement/instances.js';
import { overrideMeta, resourcesIn, sectionEntries } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { playUntilIdle } from '../player/player.js';
import { schedule } from '../scheduler/schedule.js';
import { SimulatedCluster } from '../simulation/simulated-cluster.js';

/** A harmless reason for an instance to be down, such as a standby, and the edit that ends it. */
export interface Excuse {
  /** Completes "down while", as in `node1 is in standby`. */
  readonly text: string;
  /** The only service that it concerns directly. */
  readonly service?: string;
  /** It counts only for a clone that keeps some of its instances. */
  readonly isPartial?: boolean;
  /** It does not excuse an instance that has run. */
  readonly isForNew?: boolean;
  /** A start that waits for it has not missed its goal. */
  readonly defersStart?: boolean;
  /** The maintenance mode of a node. If it begins after a change, it leaves that change untested. */
  readonly suspends?: boolean;
  apply(copy: Copy): void;
}

/** The attributes that the cluster sets for one node. */
const OWN_ATTRIBUTE = /^(?:#|fail-count-|last-failure-|(?:standby|maintenance|shutdown|terminate)$)/;

export class Copy extends SimulatedCluster {
  /** Milliseconds since 1970. */
  time: number;
  private elements: Map<string | undefined, Element> | undefined;

  constructor(
    readonly original: Cluster,
    start: Cluster,
  ) {
    super(start.cib.clone(), Math.floor(original.run.now / 1000));
    this.time = original.run.now;
  }

  /** A resource or constraint. */
  element(id: string | undefined): Element | undefined {
    const objects = (): Element[] => [
      ...resourcesIn(this.cib).map(({ element }) => element),
      ...sectionEntries(this.cib, 'constraints'),
    ];
    this.elements ??= new Map(objects().map((each) => [each.id, each]));
    return this.elements.get(id);
  }

  /** Also for its members. */
  setMeta(resource: Resource, values: Readonly<Record<string, string>>): void {
    for (const element of new Set([...within(resource)].map(({ xml }) => this.element(xml.id))))
      if (element) overrideMeta(element, values);
  }

  /** Ends a node's standby or maintenance mode. A node that runs no agent gets the attributes that it alone lacks. */
  release(node: Node, attribute?: 'standby' | 'maintenance'): void {
    const state = this.nodeState(node.name, node.id);
    if (attribute) this.setAttribute(state, attribute, 'false');
    if (attribute && node.running.length > 0) return;
    const peers = this.original.nodes.filter(
      (each) => each !== node && isReachable(each) && !each.standby && each.kind === 'cluster',
    );
    const states = peers.map(({ name, id }) => this.nodeState(name, id));
    for (const [name, value] of peers[0]?.attributes ?? [])
      if (
        !(attribute && node.attributes.has(name)) &&
        !OWN_ATTRIBUTE.test(name) &&
        states.every((each) => this.attribute(each, name) !== undefined)
      )
        this.setAttribute(state, name, value);
  }

  /** Lets every node promote every promotable primitive, as its agent can. */
  score(): void {
    const chosen = primitivesOf(this.original).filter((each) => cloneOf(each)?.promotable);
    for (const name of new Set(chosen.map((each) => `master-${printableId(each)}`)))
      for (const node of this.original.nodes)
        if ((node.seen || node.remote) && !(Number(node.attributes.get(name)) > 0))
          this.setAttribute(this.nodeState(node.name, node.id), name, '10');
  }
}

/**
 * The scheduler's result once the cluster is idle, if every action succeeds.
 * @param start the state in which the excuses apply: the cluster, or an earlier result for it
 */
export function idleWith(cluster: Cluster, excuses: readonly Pick<Excuse, 'apply'>[], start = cluster): Cluster {
  const copy = new Copy(cluster, start);
  for (const { apply } of excuses) apply(copy);
  const first = schedule(copy.cib, { now: copy.time, noCounts: true });
  return first.graph?.synapses.length ? playUntilIdle(first, { origin: cluster }).result() : first;
}
