import { FEATURE_SET } from '../../cib/document/empty.js';
import { serialize } from '../../cib/xml/serialize.js';
import type { Member, MembershipView } from '../clients/membership/membership.js';
import type { ClusterEvent } from '../host/logging/events.js';
import type { LogLevel } from '../host/logging/log.js';
import type { Machine, Tick } from '../host/machine.js';
import { PANIC } from '../host/processes/panic.js';
import { Coordinator } from './coordinator.js';
import { Departure } from './departure.js';
import type { ControllerEffect, ControllerEvent, ControllerMessage, ControllerState } from './effects.js';
import { type Candidate, Electorate, elect } from './election.js';
import { fencingText } from './fencing.js';
import { ClusterNodes, type NodeRecord, tellPresence } from './nodes.js';
import type { Answer, OperationEvent } from './operations/effects.js';
import { addHistory, replaceHistory } from './operations/history.js';
import { OperationEffects } from './operations/local.js';
import { NodeOperations } from './operations/operations.js';
import { RemoteNodes } from './operations/remote.js';
import { ControllerOptions, type ControllerSetup } from './options.js';
import { Recall } from './recall.js';
import { ClientRequests } from './requests.js';
import type { GraphAction } from './transition/graph.js';

/**
 * The controller of a node: it looks after the node's resources, agrees with the others on who
 * coordinates the cluster, and does that if it is the one. All it knows comes as events; what it
 * wants done are effects.
 */
export class Controller implements Machine<ControllerEvent, ControllerEffect> {
  state: ControllerState = 'S_STARTING';
  readonly nodes: ClusterNodes;
  readonly self: NodeRecord;
  readonly operations: NodeOperations;
  private readonly local: OperationEffects;
  private readonly remotes: RemoteNodes;
  private readonly requests = new ClientRequests(this);
  readonly options: ControllerOptions;
  private effects: ControllerEffect[] = [];
  private now = 0;
  private startedAt: number | undefined;
  private view: MembershipView;
  private readonly electorate = new Electorate();
  private coordinator: Coordinator | undefined;
  private dc: number | undefined;
  /** The coordinator that has taken this node in. */
  private follows: string | undefined;
  private flushes = 0;
  private readonly departure: Departure;
  private readonly recall: Recall;

  constructor(private readonly setup: ControllerSetup) {
    const { self, time, loads } = setup;
    this.options = new ControllerOptions(loads);
    this.nodes = new ClusterNodes(time);
    this.view = { sequence: 0, members: [self], quorate: false };
    this.nodes.see(this.view);
    this.self = this.nodes.get(self.id) as NodeRecord;
    this.operations = new NodeOperations({ id: String(self.id), name: self.name }, false, time);
    const answer = (told: Answer) => this.answer(told);
    let writes = FIRST_WRITE;
    const nextWrite = () => writes++;
    this.local = new OperationEffects(this.operations, this.emit, answer, nextWrite);
    this.remotes = new RemoteNodes(this, time, answer, nextWrite);
    const { nodes, options, operations, remotes, emit, enter } = this;
    this.departure = new Departure({
      ...{ nodes, self: this.self, options, operations, emit, enter, time },
      isQuorate: () => this.isQuorate(),
      role: () => (this.coordinator ? 'coordinator' : this.follows === undefined ? undefined : 'follower'),
    });
    this.recall = new Recall({
      ...{ self: self.id, emit, nextWrite },
      history: () => [
        ...replaceHistory(operations.history(), options.keepsLocks),
        ...remotes.histories().map(addHistory),
      ],
      completed: () => this.coordinator?.cibReplaced(),
    });
  }

  /** Name of the node that coordinates the cluster. */
  get dcName(): string | undefined {
    return this.dc === undefined ? undefined : this.nodes.get(this.dc)?.name;
  }

  step(event: ControllerEvent | Tick, now: number): readonly ControllerEffect[] {
    this.now = now;
    this.startedAt ??= now;
    this.effects = [];
    this.take(event);
    return this.effects;
  }

  get deadline(): number | undefined {
    const due = [this.departure.deadline, this.coordinator?.deadline].filter((at) => at !== undefined);
    return due.length > 0 ? Math.min(...due) : undefined;
  }

  private take(event: ControllerEvent | Tick): void {
    const { coordinator, now } = this;
    switch (event.kind) {
      case 'tick':
        this.departure.tick(now);
        coordinator?.tick();
        return;
      case 'view':
        this.takeView(event.view);
        return;
      case 'group':
        this.takeGroup(event);
        return;
      case 'message':
        this.receive(event.message, event.from);
        return;
      case 'options':
        this.options.update(event.options);
        return;
      case 'cib':
        coordinator?.observe(event.patch);
        return;
      case 'cib-replaced':
        if (coordinator) this.recall.begin(this.electorate.nodes);
        coordinator?.cibReplaced();
        return;
      case 'written':
        if (![this.local, this.remotes, this.recall].some((writer) => writer.written(event.id, event.error)))
          coordinator?.written(event.id, event.error);
        return;
      case 'flushed':
        if (--this.flushes === 0) this.join();
        return;
      case 'client':
        this.requests.ask(event.id, event.request, event.remote);
        return;
      case 'queried':
        coordinator?.queried(event.id);
        return;
      case 'scheduled':
        coordinator?.scheduled(event.id, event.graph, event.inputFile);
        return;
      case 'unscheduled':
        coordinator?.unscheduled(event.id, event.error);
        return;
      case 'fenced':
        coordinator?.fenced(event.id, event.result);
        return;
      case 'fencing':
        this.takeFencing(event.action);
        return;
      case 'fencer-lost':
        coordinator?.fencerLost();
        return;
      case 'operation':
        this.operate(event.event, event.node);
        return;
      case 'remote-leaves':
        this.remotes.leave(event.node);
        return;
      case 'shutdown':
        this.leave();
    }
  }

  readonly emit = (effect: ControllerEffect): void => void this.effects.push(effect);

  private log(level: LogLevel, text: string, event?: ClusterEvent): void {
    this.emit({ kind: 'log', level, text, event });
  }

  private send(message: ControllerMessage): void {
    this.emit({ kind: 'send', message });
  }

  private enter = (state: ControllerState, input: string): void => {
    if (state === this.state) return;
    this.log('notice', `State transition ${this.state} -> ${state} | input=${input}`);
    this.state = state;
  };

  private takeView(view: MembershipView): void {
    const { quorate, sequence } = this.view;
    this.view = view;
    // This node has been known from the start, but nobody was told.
    const changed = [...(sequence === 0 ? [this.self] : []), ...this.nodes.see(view)];
    for (const node of changed) this.emit(tellPresence(node));
    this.coordinator?.nodesChanged(changed, []);
    if (quorate !== view.quorate) {
      this.log('notice', `Quorum ${view.quorate ? 'acquired' : 'lost'}`, { kind: 'quorum', quorate: view.quorate });
      this.coordinator?.quorumChanged();
      const hasWatchdog = this.setup.about?.['have-watchdog'] === 'true';
      if (hasWatchdog && !view.quorate && this.options.fencesWithoutQuorum) this.emit({ kind: 'exit', status: PANIC });
    }
  }

  /** The group has changed: all its members say anew who they are, and agree on a coordinator. */
  private takeGroup({ members, left }: Extract<ControllerEvent, { kind: 'group' }>): void {
    const group = this.electorate.begin(members);
    const gone = this.nodes.vanish(left);
    for (const { name } of gone) this.log('info', `Node ${name} is no longer a peer`);
    const come = this.nodes.appear(members);
    this.coordinator?.nodesChanged([...come, ...gone], gone, come);
    for (const { node } of left) this.recall.excuse(node);
    if (this.state === 'S_STARTING') {
      this.log('notice', 'Pacemaker controller successfully started and accepting connections');
      this.enter('S_PENDING', 'I_PENDING');
    }
    if (gone.some(({ id }) => id === this.dc)) {
      this.log('notice', `Our peer on the DC (${this.dcName}) is dead`);
      // If it is back already, it has to take this node in anew
      [this.dc, this.follows] = [undefined, undefined];
      this.enter('S_ELECTION', 'I_ELECTION');
    }
    this.send({ kind: 'hello', group, candidate: this.candidate });
  }

  private get candidate(): Candidate {
    return {
      node: this.self.id,
      name: this.self.name,
      featureSet: this.setup.featureSet ?? FEATURE_SET,
      uptime: this.now - (this.startedAt ?? this.now),
      coordinates: this.coordinator?.name,
      follows: this.follows,
      isLeaving: this.departure.isLeaving,
    };
  }

  private receive(message: ControllerMessage, from: number): void {
    switch (message.kind) {
      case 'hello':
        this.settle(this.electorate.hear(message.group, from, message.candidate) ?? []);
        return;
      case 'join':
        if (message.to === this.self.id) this.coordinator?.join(from, message.history);
        return;
      case 'invite':
        if (message.to === this.self.id && from === this.dc) this.join();
        return;
      case 'welcome':
        if (from === this.dc && message.nodes.includes(this.self.id)) this.beWelcomed(message.coordinator);
        return;
      case 'recall':
      case 'recalled':
        this.recall.receive(message, from);
        return;
      case 'maintenance':
        this.remotes.maintain(message.node, message.isOn);
        return;
      case 'ask':
        // One that stood still may go on with its transition before it hears that this node has been elsewhere.
        if (message.to === this.self.id && from === this.dc) this.begin(message.action, message.key);
        return;
      case 'answer':
        if (message.to === this.self.id) this.coordinator?.answer(message.answer);
        return;
      case 'request':
        if (message.to === this.self.id) this.requests.perform(message.request, from, message.id);
        return;
      case 'response':
        if (message.to === this.self.id) this.emit({ kind: 'reply', id: message.id, outcome: message.outcome });
        return;
      case 'leave':
        if (this.coordinator) this.departure.letGo(from);
        return;
      case 'stop': {
        const node = this.nodes.get(message.node);
        if (node) node.expected = 'down';
        if (node === this.self) this.departure.stop();
      }
    }
  }

  /** Everybody has spoken: all controllers come to the same end here. */
  private settle(candidates: readonly Candidate[]): void {
    const chosen = elect(candidates);
    if (!chosen) return;
    const isNew = chosen.node !== this.dc;
    this.dc = chosen.node;
    if (chosen.node === this.self.id) {
      if (!this.coordinator) this.takeOver();
      const others = candidates.filter(({ node }) => node !== this.self.id);
      const strangers = others.filter(({ follows }) => follows === undefined || follows !== chosen.coordinates);
      const awaited = strangers.map(({ node }) => node);
      this.coordinator?.await(awaited);
      return;
    }
    if (this.coordinator) {
      this.log('notice', `Another DC detected: ${chosen.name}`);
      this.coordinator = undefined;
    }
    if (isNew) this.log('info', `Set DC to ${chosen.name} (${chosen.featureSet})`);
    // As this node has told it: the coordinator counts by that, whatever came meanwhile
    const told = candidates.find(({ node }) => node === this.self.id)?.follows;
    if (told !== undefined && told === chosen.coordinates) return;
    this.follows = undefined;
    this.enter('S_PENDING', 'I_JOIN_OFFER');
    this.flushes++;
    this.emit({ kind: 'flush' });
  }

  /** After what this node wrote. It is awaited even if a welcome to the group as it was has come meanwhile. */
  private join(): void {
    if (this.dc === undefined || (this.state !== 'S_PENDING' && this.state !== 'S_NOT_DC')) return;
    this.send({ kind: 'join', to: this.dc, history: serialize(this.operations.tell()) });
  }

  private takeOver(): void {
    this.follows = undefined;
    this.enter('S_ELECTION', 'I_ELECTION');
    const { nodes, self, options, setup } = this;
    this.coordinator = new Coordinator(setup.uuid(), {
      ...{ nodes, self, options, emit: this.emit, enter: this.enter, time: setup.time, about: setup.about ?? {} },
      ask: (node, action, key) => this.ask(node, action, key),
      history: () => this.operations.tell(),
      isQuorate: () => this.isQuorate(),
      unseen: () => this.unseen,
      startEnds: () => (this.unseen.length > 0 ? (this.startedAt ?? 0) + this.options.startPatience : undefined),
      now: () => this.now,
      isRecalling: () => this.recall.isUnderWay,
      stop: () => this.departure.stop(),
    });
    this.enter('S_INTEGRATION', 'I_ELECTION_DC');
    this.coordinator.takeOver();
    this.departure.ask();
  }

  private get unseen(): readonly Member[] {
    return this.setup.configured.filter((node) => !this.nodes.isAccountedFor(node));
  }

  private beWelcomed(coordinator: string): void {
    this.operate({ kind: 'admitted' });
    const update = { node: this.self.name, name: '#feature-set', value: this.candidate.featureSet };
    this.emit({ kind: 'attributes', updates: [update] });
    if (this.dc === this.self.id) return;
    this.follows = coordinator;
    this.enter('S_NOT_DC', 'I_NOT_DC');
    this.departure.ask();
  }

  private ask(node: NodeRecord, action: GraphAction, key: string): void {
    if (node === this.self) this.begin(action, key);
    else {
      this.log('notice', `Asking ${node.name} to execute ${action.key} on ${action.node?.name}`);
      this.send({ kind: 'ask', to: node.id, action, key });
    }
  }

  private begin(action: GraphAction, key: string): void {
    this.operate({ kind: 'asked', action, key }, action.router === undefined ? undefined : action.node?.name);
  }

  /** @param remote node behind this one */
  operate(event: OperationEvent, remote?: string): void {
    if (remote !== undefined) {
      this.remotes.step(remote, event);
      return;
    }
    this.remotes.watch(event);
    this.local.step(event);
    this.departure.exitIfQuiet();
  }

  private answer(answer: Answer): void {
    if (this.requests.answered(answer)) return;
    // Whoever wants a start from a node that is leaving does not know that: the request was lost
    if (answer.refused !== undefined) this.departure.ask();
    if (this.coordinator) this.coordinator.answer(answer);
    else if (this.dc !== undefined) this.send({ kind: 'answer', to: this.dc, answer });
  }

  private takeFencing(action: Extract<ControllerEvent, { kind: 'fencing' }>['action']): void {
    const { target, delegate, origin, state } = action;
    this.log('notice', fencingText(action));
    const isDown = state === 'success' && action.action !== 'on';
    if (isDown && target === this.self.name) {
      this.log('error', `We were allegedly just fenced by ${delegate ?? 'the cluster'} for ${origin}!`);
      this.emit({ kind: 'exit', status: this.options.statusOfFenced });
      return;
    }
    const node = this.nodes.byName(target);
    // Whoever coordinates next must know that it need not be fenced again
    if (isDown && node) Object.assign(node, { join: 'down', expected: 'down' });
    this.coordinator?.fencingTold(action);
    if (isDown) this.remotes.fenced(target);
  }

  isQuorate(): boolean {
    return this.view.quorate;
  }

  /** This node is to stop: first its resources are moved away, as the coordinator decides. */
  leave(): void {
    this.departure.begin(this.now);
  }
}

/** Numbers of writes below belong to the coordinator. */
const FIRST_WRITE = 1000;
