/** The state of a predicted cluster: its CIB, and the facts that no CIB records. */
import type { Cluster, RunOptions } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { isMember } from '../../../cib/cluster/node-state.js';
import { SNAPSHOT_ELEMENT } from '../../../cib/document/snapshot.js';
import { Element } from '../../../cib/xml/element.js';
import { defaultVotes, hasQuorum, type QuorumVotes } from '../../protection/votes.js';
import { schedule } from '../../scheduler/schedule.js';
import { SimulatedCluster } from '../simulated-cluster.js';

export interface FencingAnswer {
  readonly isPossible: boolean;
  readonly assumption?: string | undefined;
}

/** What the membership layer and the fencer would decide. */
export interface Infrastructure {
  /** Undefined if they are unknown. */
  readonly votes: QuorumVotes | undefined;
  /** With diskless SBD, a node that loses quorum self-fences. */
  isDiskless(): boolean;
  fencing(target: string, survivors: readonly string[]): FencingAnswer;
}

/** An operation that fails whenever the cluster runs it. */
export interface Fault {
  /** The ID of a primitive in the configuration. */
  readonly resource: string;
  readonly task: string;
  /** Undefined for all nodes. */
  readonly node: string | undefined;
}

export interface Facts {
  faults: readonly Fault[];
  /** Nodes that are powered off, with the transient attributes that they will set again. */
  readonly off: Map<string, ReadonlyMap<string, string>>;
  /** Instances that have crashed and were not stopped since, by `instanceKey`. */
  readonly crashed: Set<string>;
  /** All cluster nodes were down, and `wait_for_all` withholds quorum. */
  awaitsAll: boolean;
}

export interface WorldState {
  readonly cib: Element;
  readonly run: RunOptions;
  readonly infrastructure: Infrastructure;
  readonly facts: Readonly<Facts>;
  /** Where the outcome depends on facts that are not in the CIB. */
  readonly assumptions: readonly string[];
}

export const instanceKey = ({ unique, id, xml }: Resource, node: Node): string =>
  `${unique ? id : xml.id} ${node.name}`;

/** Transient attributes that the cluster itself maintains, and promotion scores. */
const NOT_RESTORED = /^(?:fail-count-|last-failure-|master-|#(?!health)|shutdown$|terminate$)/;

export const transientPairs = (state: Element): Element[] =>
  [...(state.child('transient_attributes')?.walk() ?? [])].filter(({ name }) => name === 'nvpair');

/** A private copy of a state. The configuration is shared with the original, and is never changed. */
export class World {
  readonly cib: Element;
  readonly infrastructure: Infrastructure;
  readonly facts: Facts;
  readonly assumptions: Set<string>;
  readonly fenced = new Set<string>();
  run: RunOptions;
  simulated: SimulatedCluster;

  constructor(
    { cib, run, infrastructure, facts, assumptions }: WorldState,
    readonly nodes: readonly Node[],
  ) {
    this.cib = cib.cloneShallow();
    this.cib.children.push(...cib.elements('configuration'));
    const status = this.cib.append(new Element('status'));
    for (const each of cib.child('status')?.elements() ?? [])
      if (each.name !== SNAPSHOT_ELEMENT) status.append(each.clone());
    this.run = run;
    this.infrastructure = infrastructure;
    this.facts = { ...facts, off: new Map(facts.off), crashed: new Set(facts.crashed) };
    this.assumptions = new Set(assumptions);
    this.simulated = new SimulatedCluster(this.cib, Math.floor(run.now / 1000));
  }

  schedule(): Cluster {
    return schedule(this.cib, this.run);
  }

  setTime(now: number): void {
    this.run = { ...this.run, now };
    this.simulated = new SimulatedCluster(this.cib, Math.floor(now / 1000));
  }

  stateOf({ name, id, kind }: Node): Element {
    const state = this.simulated.nodeState(name, id);
    return kind === 'cluster' ? state : state.set('remote_node', 'true');
  }

  /** Sets a transient attribute, which overrides a permanent one. */
  setAttribute(node: Node, name: string, value: string): void {
    this.deleteAttributes(node, (each) => each === name);
    this.simulated.setAttribute(this.stateOf(node), name, value);
  }

  deleteAttributes(node: Node, matches: (name: string) => boolean): void {
    for (const pair of transientPairs(this.stateOf(node))) if (matches(pair.get('name') ?? '')) pair.remove();
  }

  get members(): Node[] {
    return this.nodes.filter((node) => node.kind === 'cluster' && isMember(this.stateOf(node)));
  }

  /** The node stops without notice. The cluster still expects it, and believes that its resources are active. */
  powerOff(node: Node): void {
    if (this.facts.off.has(node.name)) return;
    const state = this.stateOf(node);
    const pairs = transientPairs(state).map((pair) => [pair.get('name') ?? '', pair.get('value') ?? ''] as const);
    this.facts.off.set(node.name, new Map(pairs.filter(([name]) => !NOT_RESTORED.test(name))));
    if (node.kind !== 'cluster' || !isMember(state)) return;
    state.set('in_ccm', 'false').set('crmd', 'offline').set('join', 'down').set('expected', 'member');
    state.child('transient_attributes')?.remove();
    if (this.updateQuorum() || !this.infrastructure.isDiskless()) return;
    for (const member of this.members) {
      this.fenced.add(member.name);
      this.powerOff(member);
    }
  }

  /** The cluster knows that the node is down. */
  confirmDown(node: Node): void {
    this.powerOff(node);
    const state = this.stateOf(node);
    if (node.kind === 'cluster') this.simulated.setOnline(state, false);
    else state.set('in_ccm', 'false').set('node_fenced', String(this.simulated.now));
    this.simulated.forget(state);
  }

  /** The node boots. A remote node is online only when its connection has started. */
  powerOn(node: Node): void {
    const state = this.stateOf(node);
    this.simulated.forget(state);
    for (const [name, value] of this.facts.off.get(node.name) ?? []) this.setAttribute(node, name, value);
    this.facts.off.delete(node.name);
    if (node.kind !== 'cluster') return;
    this.simulated.setOnline(state, true);
    this.updateQuorum();
  }

  /** @returns whether the members have quorum */
  private updateQuorum(): boolean {
    const { cib, facts, infrastructure, members } = this;
    const all = this.nodes.filter(({ kind }) => kind === 'cluster').map(({ name }) => name);
    const votes = infrastructure.votes ?? defaultVotes(all);
    if (!infrastructure.votes)
      this.assumptions.add(`each node has one vote${votes.twoNode ? ', and two_node is set' : ''}`);
    if (members.length === 0) facts.awaitsAll = votes.waitForAll;
    if (members.length === all.length) facts.awaitsAll = false;
    const names = members.map(({ name }) => name);
    const isQuorate = !facts.awaitsAll && hasQuorum(votes, names);
    cib.set('have-quorum', isQuorate ? '1' : '0');
    if (members[0] && !members.some(({ id }) => id === cib.get('dc-uuid'))) cib.set('dc-uuid', members[0].id);
    return isQuorate;
  }
}
