/** The state of a predicted cluster: its CIB, and the facts that no CIB records. */

import type { Cluster, RunOptions } from '../../cib/cluster/model/cluster.js';
import { ConfigurationCache } from '../../cib/cluster/model/configuration-cache.js';
import type { Node } from '../../cib/cluster/model/node.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import type { PredictedCib, PredictedCluster } from '../../cib/cluster/model/tense.js';
import { isControllerOnline, isMember } from '../../cib/cluster/node-state.js';
import type { Instance } from '../../cib/cluster/placement/instances.js';
import { DESTINATIONS, type Destination, destinationsXml } from '../../cib/document/destinations.js';
import { SNAPSHOT_ELEMENT } from '../../cib/document/snapshot.js';
import { Element } from '../../cib/xml/element.js';
import { defaultVotes, disklessSbdResets, type QuorumVotes } from '../corosync/votes.js';
import { schedule } from '../scheduler/schedule.js';
import type { ActionTimes } from '../simulation/execute.js';
import { SimulatedCluster } from '../simulation/simulated-cluster.js';
import type { AgentModel } from './agent-model.js';
import { scheduleWithLoads } from './loads.js';
import { nextQuorum, type QuorumState } from './quorum.js';

export interface FencingAnswer {
  /** `nothing`: a device reports success, and the target keeps running. */
  readonly effect: 'fences' | 'nothing' | 'impossible';
  /** The target runs the device itself, so the DC gets no result. */
  readonly isUnconfirmed?: boolean;
  /** The reason, if `effect` is not `fences`. */
  readonly reason?: string | undefined;
  /** Seconds until the target is fenced. */
  readonly delay: { readonly min: number; readonly max: number };
  readonly assumption?: string | undefined;
}

/** A model of the membership layer and the fencer. */
export interface Infrastructure {
  /** Undefined if they are unknown. */
  readonly votes: QuorumVotes | undefined;
  /** sbd runs without a disk, or has lost it. */
  isDiskless(works: World['works']): boolean;
  /** With sbd and `no-quorum-policy=fence`, a node that loses quorum resets at once. */
  readonly panics: boolean;
  /** @param works whether a configured device works on a node */
  fencing(
    target: string,
    survivors: readonly string[],
    works: (device: string, node: string) => boolean,
  ): FencingAnswer;
  /** The IDs of the devices that must all succeed to unfence a node. Without any, unfencing fails. */
  unfencingDevices(target: string): string[];
  /** The model after the fencers have read a changed configuration. */
  reconfigured(cib: Element): Infrastructure;
}

/** An operation that fails whenever the cluster runs it. */
export interface Fault {
  /** The ID of a primitive in the configuration. */
  readonly resource: string;
  readonly task: string;
  /** Undefined for all nodes. */
  readonly node: string | undefined;
  /** Set if the real cluster has recorded that the node cannot run the resource. */
  readonly exit?: number;
}

export interface Facts {
  faults: readonly Fault[];
  /** Nodes that are powered off or on another side of a split, with the transient attributes that they will set again. */
  readonly off: Map<string, ReadonlyMap<string, string>>;
  /** Instances that have crashed and were not started since, by `instanceKey`. */
  readonly crashed: Set<string>;
  /** Instances that keep running whatever the cluster believes: on a lost node, or (`failed`) after a failed role change. */
  strays: readonly Instance[];
  /** Remote nodes that run, but cannot be reached. */
  isolated: readonly string[];
  /** The nodes that `fencing-loop-limit` holds, and that a call would reach. */
  held: readonly string[];
  /** The values that ping resources will find when they start, by node and attribute. */
  readonly connectivity: Map<string, string>;
  quorum: QuorumState;
}

export interface WorldState {
  readonly cib: Element;
  readonly run: RunOptions;
  readonly infrastructure: Infrastructure;
  readonly facts: Readonly<Facts>;
  /** The assumptions made about facts that are not in the CIB. */
  readonly assumptions: readonly string[];
  /** For the next prediction from this state. Without them, actions end in the order of their graph. */
  readonly times?: ActionTimes;
}

/** Schedules only some of the resources. Undefined if the result reaches beyond them. */
export type PartialRun = (cib: Element, run: RunOptions) => PredictedCluster | undefined;

export const instanceKey = ({ unique, id, xml }: Resource, node: Node): string =>
  `${unique ? id : xml.id} ${node.name}`;

/** Transient attributes that the cluster itself maintains, promotion scores, and modes that end with a reboot. */
export const NOT_RESTORED =
  /^(?:fail-count-|last-failure-|master-|#(?!health)|shutdown$|terminate$|standby$|maintenance$)/;

export const transientPairs = (state: Element): Element[] =>
  [...(state.child('transient_attributes')?.walk() ?? [])].filter(({ name }) => name === 'nvpair');

/** A private copy of a state. The configuration is shared with the original, and is never changed. */
export class World {
  readonly cib: PredictedCib;
  readonly facts: Facts;
  readonly times: ActionTimes | undefined;
  readonly assumptions: Set<string>;
  readonly fenced = new Set<string>();
  readonly twice = new Map<string, readonly string[]>();
  /** Why fencing left these nodes running. */
  readonly fencingProblems = new Map<string, string>();
  /** No fencing completes, as in the first seconds after a split. */
  isFencingPending = false;
  /** The votes are not known, so a node's loss leaves the quorum as it is. */
  keepsQuorum = false;
  /** Its idle state will be audited, which needs the nodes' loads. */
  recordsLoads = false;
  /** Serves until it first declines. */
  partialRun: PartialRun | undefined;
  infrastructure: Infrastructure;
  run: RunOptions;
  simulated: SimulatedCluster;
  private hasNewMembers = false;

  constructor(
    { cib, run, infrastructure, facts, assumptions, times }: WorldState,
    readonly nodes: readonly Node[],
    /** Set while a change of the configuration is played. */
    readonly agents?: AgentModel,
  ) {
    this.cib = cib.cloneShallow() as PredictedCib;
    this.cib.children.push(...cib.elements('configuration'));
    const status = this.cib.append(new Element('status'));
    for (const each of cib.child('status')?.elements() ?? [])
      if (each.name !== SNAPSHOT_ELEMENT) status.append(each.clone());
    this.run = run;
    this.times = agents ?? times;
    this.infrastructure = infrastructure;
    this.facts = {
      ...facts,
      off: new Map(facts.off),
      crashed: new Set(facts.crashed),
      connectivity: new Map(facts.connectivity),
    };
    this.assumptions = new Set(assumptions);
    this.simulated = new SimulatedCluster(this.cib, Math.floor(run.now / 1000));
  }

  schedule(): PredictedCluster {
    // `startup-fencing` applies to a node that has no state.
    for (const state of this.cib.child('status')?.elements('node_state') ?? [])
      if (this.facts.off.has(state.get('uname') ?? '') && !state.has('in_ccm') && state.children.length === 0)
        state.remove();
    const part = this.partialRun?.(this.cib, this.run);
    if (!part) this.partialRun = undefined;
    return part ?? (this.recordsLoads ? scheduleWithLoads : schedule)(this.cib, this.run);
  }

  scheduleWhole(): PredictedCluster {
    this.partialRun = undefined;
    return this.schedule();
  }

  setConfiguration(configuration: Element): void {
    this.cib.children[0] = configuration;
    this.run = { ...this.run, configurationCache: new ConfigurationCache() };
    this.infrastructure = this.infrastructure.reconfigured(this.cib);
  }

  setTime(now: number): void {
    this.run = { ...this.run, now };
    this.simulated = new SimulatedCluster(this.cib, Math.floor(now / 1000));
  }

  setDestinations(destinations: readonly Destination[]): void {
    const status = this.cib.child('status');
    status?.child(DESTINATIONS)?.remove();
    if (destinations.length > 0) status?.append(destinationsXml(destinations));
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

  /** A node on which a fence device cannot start cannot use it either. */
  readonly works = (device: string, host: string): boolean =>
    !this.facts.faults.some(
      ({ resource, task, node = host }) => resource === device && task === 'start' && node === host,
    );

  get members(): Node[] {
    return this.nodes.filter((node) => node.kind === 'cluster' && isMember(this.stateOf(node)));
  }

  /** The members that run Pacemaker. The others only vote. */
  get controllers(): Node[] {
    return this.members.filter((node) => isControllerOnline(this.stateOf(node)));
  }

  /** The node stops without notice. The cluster still expects it, and believes that its resources are active. */
  powerOff(node: Node): void {
    if (this.facts.off.has(node.name)) return;
    const state = this.stateOf(node);
    const pairs = transientPairs(state).map((pair) => [pair.get('name') ?? '', pair.get('value') ?? ''] as const);
    this.facts.off.set(node.name, new Map(pairs.filter(([name]) => !NOT_RESTORED.test(name))));
    if (node.kind !== 'cluster' || !isMember(state)) return;
    if (isControllerOnline(state)) state.set('expected', 'member');
    state.set('in_ccm', 'false').set('crmd', 'offline').set('join', 'down');
    state.child('transient_attributes')?.remove();
    this.hasNewMembers = true;
  }

  /** Removes the instances that still ran on a lost node. */
  endStrays({ name }: Node): void {
    const { facts } = this;
    facts.strays = facts.strays.filter(({ place }) => place.name !== name && machineOf(place).name !== name);
    facts.isolated = facts.isolated.filter((node) => node !== name);
  }

  /** The cluster believes that the node is down. */
  confirmDown(node: Node): void {
    this.powerOff(node);
    const state = this.stateOf(node);
    if (node.kind === 'cluster') this.simulated.setOnline(state, false);
    else state.set('in_ccm', 'false').set('node_fenced', String(this.simulated.now));
    this.eraseUnlockedHistory(state);
    this.updateQuorum();
  }

  /** A cluster node leaves cleanly. Its history stays, and may still show unmanaged resources as active. */
  shutDown(node: Node): void {
    this.powerOff(node);
    this.simulated.setOnline(this.stateOf(node), false);
    this.updateQuorum();
  }

  /** A cluster node joins the membership, without its controller. */
  startVoting(node: Node): void {
    if (node.kind !== 'cluster') return;
    this.simulated.setOnline(this.stateOf(node), false, { member: true });
    this.hasNewMembers = true;
  }

  /** The node boots. A remote node is online only when its connection has started. */
  powerOn(node: Node): void {
    const isFirst = this.facts.off.has(node.name) && this.members.length === 0;
    const state = this.stateOf(node);
    this.eraseUnlockedHistory(state);
    this.endStrays(node);
    for (const [name, value] of this.facts.off.get(node.name) ?? []) this.setAttribute(node, name, value);
    this.facts.off.delete(node.name);
    this.facts.held = this.facts.held.filter((name) => name !== node.name);
    if (node.kind !== 'cluster') return;
    if (isFirst) this.eraseStatus();
    this.simulated.setOnline(state, true);
    this.hasNewMembers = true;
  }

  /** A controller without quorum calls the held nodes. Returns whether one has joined. */
  callHeldNodes(): boolean {
    const { held, quorum } = this.facts;
    if (held.length === 0 || quorum.isQuorate || this.controllers.length === 0) return false;
    for (const node of this.nodes.filter(({ name }) => held.includes(name))) {
      this.assumptions.add(`${node.name}, which is held out by fencing-loop-limit, joins when the others lose quorum`);
      this.powerOn(node);
    }
    this.updateQuorum();
    return true;
  }

  /** The status is not stored, so the first node of a stopped cluster knows no tickets and no other node. */
  private eraseStatus(): void {
    this.cib.child('status')?.child('tickets')?.remove();
    for (const node of this.nodes.filter(({ kind }) => kind === 'cluster')) {
      const state = this.stateOf(node);
      const attributes = state.child('transient_attributes');
      this.simulated.forget(state);
      if (attributes) state.append(attributes);
      for (const name of ['in_ccm', 'crmd', 'join', 'expected']) state.unset(name);
    }
  }

  /** With `shutdown-lock`, the history of a locked resource outlasts the node's absence. */
  private eraseUnlockedHistory(state: Element): void {
    const histories = state.child('lrm')?.child('lrm_resources')?.elements() ?? [];
    this.simulated.forget(state);
    for (const locked of histories.filter((history) => Number(history.get('shutdown-lock')) > 0)) {
      const kept = this.simulated.addHistory(state, locked.id ?? '', {});
      for (const name of ['class', 'provider', 'type', 'shutdown-lock'])
        if (locked.has(name)) kept.set(name, locked.get(name) as string);
      for (const entry of locked.elements()) if (entry.get('operation') === 'stop') kept.append(entry.clone());
    }
  }

  changeQuorum(change: Partial<QuorumState>): void {
    this.facts.quorum = { ...this.facts.quorum, ...change };
    this.hasNewMembers = true;
  }

  /** Applies all changes of the membership since the last call as one. */
  updateQuorum(): void {
    if (!this.hasNewMembers) return;
    this.hasNewMembers = false;
    const { cib, facts, infrastructure, members, controllers } = this;
    const names = members.map(({ name }) => name);
    const before = facts.quorum;
    facts.quorum = this.keepsQuorum ? before : nextQuorum(before, names);
    const { votes, isQuorate } = facts.quorum;
    if (!infrastructure.votes)
      this.assumptions.add(`each node has one vote${votes.twoNode ? ', and two_node is set' : ''}`);
    if (votes.lastManStanding) this.assumptions.add('last_man_standing_window passes between two events');
    cib.set('have-quorum', isQuorate ? '1' : '0');
    if (isQuorate || members.length === 0) cib.unset('no-quorum-panic');
    else if (before.isQuorate) cib.set('no-quorum-panic', '1');
    if (controllers[0] && !controllers.some(({ id }) => id === cib.get('dc-uuid')))
      cib.set('dc-uuid', controllers[0].id);
    if (!before.isQuorate || !disklessSbdResets(votes, names, isQuorate)) return;
    if (!infrastructure.isDiskless(this.works) && (isQuorate || !infrastructure.panics)) return;
    for (const member of members) {
      this.fenced.add(member.name);
      this.powerOff(member);
    }
    this.updateQuorum();
  }
}

export function worldOf(cluster: Cluster, infrastructure: Infrastructure, agents?: AgentModel): World {
  const { cib, safeguards, configurationCache, nodes } = cluster;
  const members = nodes.filter(({ kind }) => kind === 'cluster');
  const votes = infrastructure.votes ?? defaultVotes(members.map(({ name }) => name));
  const quorum = { votes, isQuorate: cluster.quorate, isDeviceDown: false, deviceVote: 'granted' as const };
  const facts = {
    faults: [],
    off: new Map(),
    crashed: new Set<string>(),
    strays: [],
    isolated: [],
    held: [],
    connectivity: new Map(),
    quorum,
  };
  const run = { now: cluster.run.now, safeguards, configurationCache, noCounts: true };
  return new World({ cib, run, infrastructure, facts, assumptions: [] }, nodes, agents);
}

/** The node whose power a node depends on. */
export function machineOf(node: Node): Node {
  const host = node.remote?.container?.activeNodes[0];
  return host ? machineOf(host) : node;
}
