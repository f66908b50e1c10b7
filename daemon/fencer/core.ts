import { toSeconds } from '../../cib/cluster/interval.js';
import {
  type FencingAction,
  type FencingEvent,
  type FencingRequest,
  HUMAN,
  type PendingFencing,
  UNSEEN_BOOT,
} from '../../lib/clients/fencer/fencer.js';
import { isSameName } from '../../lib/clients/membership/registry.js';
import type { Configuration } from '../../lib/fencing/configuration.js';
import { includesName } from '../../lib/fencing/device.js';
import { Topology, targetText } from '../../lib/fencing/topology.js';
import { invariant } from '../../lib/os/invariant.js';
import type { ClusterEvent } from '../../lib/os/logging/events.js';
import type { LogLevel } from '../../lib/os/logging/log.js';
import { earliest, type Machine, type Tick } from '../../lib/os/machine.js';
import { Delegate } from './delegate.js';
import type { FencerEffect, FencerEvent, FencerSettings, Voters } from './events.js';
import { Heartbeat } from './heartbeat.js';
import { type Entry, FencingHistory, pendingAction } from './history.js';
import { LocalDevices } from './local.js';
import type { Message, Operation, Order } from './messages.js';
import { type FencingResult, OwnedOperation } from './operation.js';
import { Peers } from './peers.js';
import { Races } from './races.js';
import { Readiness } from './readiness.js';
import { endEvent, endText } from './texts.js';

/** A local client that waits for the result of an operation. */
interface Client {
  readonly ticket: number;
  readonly request?: FencingRequest;
  readonly voters?: Voters | undefined;
}

/**
 * The fencer's state machine. Every node keeps the pending and finished operations. Each operation has one owner,
 * which queries all nodes for capable devices, orders one of them to fence, and announces the result.
 */
export class FencerCore implements Machine<FencerEvent, FencerEffect> {
  readonly local: LocalDevices;
  readonly topology = new Topology();
  readonly history = new FencingHistory();
  /** From the CIB: which nodes self-fence, their permanent attributes, and the delays of a race. */
  configuration: Pick<Configuration, 'watchdog' | 'hasAttribute' | 'race' | 'previousDelays' | 'banned' | 'nodes'> = {
    watchdog: undefined,
    hasAttribute: () => false,
  };
  private readonly peers: Peers;
  private readonly readiness: Readiness;
  private readonly delegate: Delegate;
  private readonly heartbeat: Heartbeat;
  private readonly owned = new Map<string, OwnedOperation>();
  private readonly races: Races;
  /** By node in lower case, whether it has stopped cleanly with active resources. */
  private readonly leftRunning = new Map<string, boolean>();
  private readonly clients = new Map<string, Client>();
  /** Clients that wait for the list of pending actions. */
  private readonly pendingTickets: number[] = [];
  /** The time of the current step, for searches that began in an earlier one. */
  private now = 0;
  private isQuorate = false;
  private effects: FencerEffect[] = [];

  constructor(private readonly settings: FencerSettings) {
    this.peers = new Peers(settings.node);
    this.local = new LocalDevices(settings.node, {
      effect: (effect) => this.effects.push(effect),
      log: this.log,
      random: settings.random,
    });
    this.local.site = () => this.topology.siteOf(this.configuration);
    this.races = new Races({
      settings,
      local: this.local,
      peers: this.peers,
      owned: this.owned,
      configuration: () => this.configuration,
      clientOf: (id) => this.clients.get(id),
      now: () => this.now,
      log: this.log,
      notify: (event) => this.notify(event),
    });
    this.heartbeat = new Heartbeat({
      boot: settings.boot,
      local: this.local,
      peers: this.peers,
      history: this.history,
      owned: this.owned,
      races: this.races,
      now: () => this.now,
      send: (message) => this.send(message),
      log: this.log,
      lost: (fencers) => this.handleLostPeers(fencers),
    });
    this.readiness = new Readiness(!settings.followsCib);
    this.delegate = new Delegate(this.local, this.readiness, {
      node: settings.node,
      log: this.log,
      now: () => this.now,
      send: (message) => this.send(message),
      levels: (target) => this.topology.levelsOf(target, this.configuration.hasAttribute),
    });
  }

  get deadline(): number | undefined {
    return earliest(this.local.deadline, this.delegate.searches.deadline, this.heartbeat.deadline, this.races.deadline);
  }

  step(event: FencerEvent | Tick, now: number): readonly FencerEffect[] {
    this.effects = [];
    this.now = now;
    this.handle(event, now);
    this.readiness.release();
    this.races.review(now);
    this.heartbeat.announceSwitching(now);
    for (const operation of [...this.owned.values()]) operation.review(now);
    const pending = this.history.pending.map(({ action }): PendingFencing => {
      const race = this.races.get(action.id)?.wait;
      return race ? { ...action, race } : action;
    });
    this.peers.schedule(pending.length > 0, now);
    if (this.peers.haveSentHistory) for (const ticket of this.pendingTickets.splice(0)) this.reply(ticket, pending);
    for (const [id, { deadline }] of this.owned) {
      invariant(this.history.get(id)?.action.state === 'pending', 'only a pending operation is driven');
      invariant(deadline !== undefined, 'every operation has a deadline');
    }
    return this.effects;
  }

  private handle(event: FencerEvent | Tick, now: number): void {
    switch (event.kind) {
      case 'tick':
        this.tick(now);
        break;
      case 'fence':
        this.requestFencing(event);
        break;
      case 'confirm':
        this.confirm(event);
        break;
      case 'find': {
        const { ticket, target, timeout } = event;
        this.delegate.find({ target, action: 'off', timeout: toSeconds(timeout) }, (devices) =>
          this.reply(ticket, devices),
        );
        break;
      }
      case 'use':
        this.runDeviceAction(event, now);
        break;
      case 'list-pending':
        this.pendingTickets.push(event.ticket);
        break;
      case 'forget-history':
        this.send({ kind: 'forget-history', target: event.target });
        break;
      case 'register':
        this.register(event);
        break;
      case 'deregister':
        this.local.deregister(event.device, 'client', now);
        this.notify({ kind: 'device', change: 'removed', id: event.device });
        break;
      case 'level':
        this.changeLevel(event);
        break;
      case 'described':
        this.local.described(event.agent, event.traits, now);
        break;
      case 'reading-began':
        this.readiness.readingBegan();
        break;
      case 'reading-ended':
        this.readiness.readingEnded();
        break;
      case 'configured':
        this.configure(event.configuration);
        break;
      case 'left-running':
        this.leftRunning.set(event.target.toLowerCase(), event.isSo);
        break;
      case 'quorum':
        this.changeQuorum(event.quorate);
        break;
      case 'launchers':
        this.peers.launchers = event.nodes;
        break;
      case 'group':
        this.handleGroupChange(event);
        break;
      case 'message':
        this.receive(event.message, event.from, now);
        break;
      case 'ran':
        this.local.ended(event.run, event.result, now);
    }
  }

  private tick(now: number): void {
    this.heartbeat.tick(now);
    this.local.tick(now);
    this.races.outage.tick(now);
    this.delegate.searches.tick(now);
  }

  private changeQuorum(isQuorate: boolean): void {
    if (isQuorate) this.heartbeat.interrupted = [];
    else if (this.isQuorate) {
      this.heartbeat.interrupted = this.history.pending.map(({ operation }) => operation.id);
      for (const operation of this.owned.values()) operation.hasLostQuorum = true;
    }
    this.isQuorate = isQuorate;
  }

  private register({ ticket, device }: FencerEvent & { kind: 'register' }): void {
    this.local.register(device, 'client');
    this.notify({ kind: 'device', change: 'added', id: device.id });
    this.local.agents.read(device.agent, () => this.reply(ticket, undefined));
  }

  private changeLevel({ change, level }: FencerEvent & { kind: 'level' }): void {
    const id = targetText(level.target);
    if (change === 'added') {
      const count = this.topology.add(level);
      this.log('info', `Target ${id} has ${count} active fencing level${count === 1 ? '' : 's'}`);
    } else this.topology.remove(level.target, level.index);
    this.notify({ kind: 'level', change, id });
  }

  private configure(configuration: Configuration): void {
    this.configuration = configuration;
    this.readiness.isConfigured = true;
    this.local.nodes = configuration.nodes ?? [];
    for (const device of configuration.devices) this.local.register(device, 'cib');
    const known = new Set(configuration.devices.map(({ id }) => id));
    for (const { id, inCib } of this.local.devices.values())
      if (inCib && !known.has(id)) this.local.deregister(id, 'cib', this.now);
    this.local.setBanned(configuration.bannedDevices ?? [], this.now);
    this.topology.configure(configuration.levels);
  }

  private requestFencing({ ticket, client, id, request, voters }: FencerEvent & { kind: 'fence' }): void {
    const {
      target,
      action,
      timeout,
      tolerance = 0,
      delay = 0,
      boot = this.peers.bootOf(target) ?? UNSEEN_BOOT,
    } = request;
    const { node } = this.settings;
    const requestText = `Client ${client} wants to fence (${action}) ${target} using any device`;
    this.log('notice', requestText, { kind: 'fencing', target, action, client });
    const done = tolerance > 0 && this.history.findDone(target, action, this.settings.now() - tolerance);
    if (done) {
      const text = `Target ${target} was fenced (${action}) less than ${toSeconds(tolerance)}s ago by ${done.delegate}`;
      this.log('notice', `${text} on behalf of ${done.origin}`);
      this.reply(ticket, done);
      return;
    }
    const operation: Operation = {
      id,
      target,
      action,
      boot,
      client,
      origin: node,
      timeout: toSeconds(timeout),
      delay: delay < 0 ? -1 : toSeconds(delay),
    };
    this.clients.set(id, { ticket, request, voters });
    this.send({ kind: 'operate', operation, owner: this.ownerFor(target) });
  }

  /** The target could not report its own fencing, so a peer owns the operation. */
  private ownerFor(target: string): string {
    const { node } = this.settings;
    if (!isSameName(target, node)) return node;
    const other = this.peers.fencers.find((peer) => peer !== node);
    if (other === undefined) this.log('warning', 'Will handle own fencing because no peer can');
    else this.log('notice', `Forwarding self-fencing request to ${other}`);
    return other ?? node;
  }

  private confirm({ ticket, client, id, target }: FencerEvent & { kind: 'confirm' }): void {
    this.log('notice', `Received manual confirmation that ${target} has been fenced`);
    this.clients.set(id, { ticket });
    const { node: origin } = this.settings;
    const action = { id, target, origin, client, action: 'off' as const, state: 'success' as const };
    const end = { status: 'done' as const, delegate: HUMAN, completedAt: this.settings.now() };
    this.send({ kind: 'finished', action: { ...action, ...end } });
  }

  private runDeviceAction({ ticket, device, ...fields }: FencerEvent & { kind: 'use' }, now: number): void {
    const known = this.local.devices.get(device);
    if (!known || (fields.action === 'monitor' && !known.byClient)) {
      const reason = `'${device}' not ${known ? 'active' : 'found'}`;
      this.reply(ticket, { status: 'noFenceDevice', exitStatus: 1, reason, output: '' });
      return;
    }
    const request = { ...fields, timeout: toSeconds(fields.timeout), delay: 0 };
    this.local.start(request, [device], (result) => this.reply(ticket, result), now);
  }

  private handleGroupChange({ nodes, joined, left }: FencerEvent & { kind: 'group' }): void {
    const { node } = this.settings;
    this.peers.regroup(nodes, joined);
    this.races.outage.regrouped(left.length > 0);
    // One member sends the finished operations. All send the pending ones, in case that member fails first.
    const reporter = nodes.find((peer) => !joined.includes(peer)) ?? nodes[0];
    if (joined.length > 0)
      this.heartbeat.send(reporter === node || joined.includes(node) ? this.history.export() : this.history.pending);
    else this.heartbeat.renew();
    this.handleLostPeers(left);
  }

  private handleLostPeers(fencers: readonly string[]): void {
    for (const operation of [...this.owned.values()]) operation.lost(fencers, this.now);
    this.concludeUnowned();
  }

  /**
   * End the operations that no fencer drives: those whose owner is lost, and those merged into one that has ended. The
   * first announcement counts, so all nodes see the result at one place in the message order.
   */
  private concludeUnowned(): void {
    const { node } = this.settings;
    for (const entry of this.history.pending) {
      const { operation, owner, mergedInto } = entry;
      const fail = (reason: string) => {
        // While an agent may still act, the target must not rejoin after a fencing, nor be fenced after an unfencing.
        const mayStillSwitch = !this.peers.areInSync || this.peers.isSwitching(operation.id);
        if (!mayStillSwitch) this.conclude(operation, { isSuccess: false, status: 'invalid', reason });
      };
      if (!this.peers.fencers.includes(owner)) fail(`Fencer of ${owner} was lost`);
      else if (owner !== node) continue;
      else if (mergedInto !== undefined) this.concludeMerged(entry, this.history.get(mergedInto)?.action);
      else if (!this.owned.has(operation.id)) fail('Initiated by earlier fencer process and presumed failed');
    }
  }

  /**
   * Gives a duplicate operation the result of the operation that it was merged into. Only the duplicate's owner
   * announces this, because nodes may disagree on which operations were merged after a partition heals.
   */
  private concludeMerged({ operation }: Entry, other: FencingAction | undefined): void {
    if (other?.state === 'pending') return;
    const { state, status, reason, completedAt, delegate, device, assumed } = other ?? LOST;
    // Report the boot id of the operation that ran, which may have learned it after the request.
    const { boot } = other ?? operation;
    const end = { state, status, reason, completedAt, delegate, device, assumed, boot, merged: true };
    this.send({ kind: 'finished', action: { ...pendingAction(operation), ...end } });
  }

  private receive(message: Message, from: string, now: number): void {
    this.peers.heardFrom(from);
    switch (message.kind) {
      case 'operate':
        this.record(message.operation, message.owner, now);
        break;
      case 'capable':
        this.owned.get(message.id)?.answer(from, message.devices, now);
        break;
      case 'perform':
        // A new order cancels earlier ones: a peer that the owner considers lost may still have a delayed order queued.
        this.delegate.cancel(message.id);
        if (message.to === this.settings.node) this.perform(message);
        break;
      case 'performed':
        this.owned.get(message.id)?.performed(from, message.device, message.result, now);
        break;
      case 'finished':
        this.handleFinished(message.action, message.output);
        break;
      case 'history':
        this.peers.historyReceived(from, message);
        this.mergeHistory(message.entries);
        if (from === this.settings.node) this.heartbeat.returned(message.serial, now);
        break;
      case 'forget-history':
        this.history.forget(message.target);
        this.notify({ kind: 'history' });
    }
  }

  private record(operation: Operation, owner: string, now: number): void {
    const { id, target, action, client } = operation;
    const equal = this.history.findEqual(operation, this.peers.fencers)?.operation;
    this.races.operationRecorded(id);
    this.history.add({ operation, owner, mergedInto: equal?.id, action: pendingAction(operation) });
    this.notify({ kind: 'history' });
    if (equal) {
      const text = `Merging fencing action '${action}' targeting ${target} originating from client ${client}`;
      const other = `${equal.client}@${equal.origin}`;
      this.log('notice', `${text} with identical request from ${other} | original=${id} duplicate=${equal.id}`);
    } else if (owner === this.settings.node) this.launch(operation, now);
    // Answer even if the operation was merged on this node: its owner may not know yet that it is a duplicate.
    this.delegate.answerQuery(operation);
  }

  private launch(operation: Operation, now: number): void {
    const { id, target, action } = operation;
    const own: OwnedOperation = new OwnedOperation(operation, {
      log: this.log,
      order: (order, level) => {
        race.level = level;
        this.send({ kind: 'perform', ...order });
      },
      finish: (outcome) => this.conclude({ ...operation, boot: own.boot }, outcome),
      hasOppositePending: () =>
        this.history.pending.some(
          ({ operation: other }) => isSameName(other.target, target) && (other.action === 'on') !== (action === 'on'),
        ),
      targetBoot: () => this.peers.bootOf(target),
      peers: () => this.peers.fencers,
      isTargetPresent: () => this.peers.isPresent(target),
      levels: () => this.topology.levelsOf(target, this.configuration.hasAttribute),
      device: (device) => this.local.describe(device, action, target),
      watchdog: () => (this.hasLeftRunning(target) ? undefined : this.watchdogTimeoutOf(target)),
      hasLeftRunning: () => this.hasLeftRunning(target),
      yieldsToTarget: () => this.races.yieldsToTarget(operation, race, this.history.pending),
    });
    const race = this.races.begin(own);
    own.hasLostQuorum = this.clients.get(id)?.request?.hadQuorum === true && !this.isQuorate;
    this.owned.set(id, own);
    own.begin(now);
    if (this.races.isOutdated(own)) own.withdraw();
    this.readiness.whenCurrent(() => this.owned.has(id) && own.makePlan(this.now));
  }

  private hasLeftRunning(target: string): boolean {
    const isAbsent = !this.peers.isPresent(target);
    return (
      isAbsent && this.watchdogTimeoutOf(target) !== undefined && this.leftRunning.get(target.toLowerCase()) === true
    );
  }

  private watchdogTimeoutOf(target: string): number | undefined {
    const { watchdog } = this.configuration;
    const selfFences = watchdog && includesName(watchdog.nodes, target);
    return selfFences ? watchdog.timeout : undefined;
  }

  private perform(order: Order): void {
    const { state = 'pending', client = 'unknown', action } = this.history.get(order.id)?.action ?? {};
    const gate = order.action === 'on' ? undefined : this.races.raceOf(order.id);
    if (state === 'pending' || (order.action === 'on' && action === 'reboot'))
      this.delegate.perform(order, { client, isUnfencing: action === 'on', gate });
  }

  private conclude(operation: Operation, outcome: FencingResult): void {
    const { isSuccess, status, reason, delegate, device, output, assumed } = outcome;
    this.owned.delete(operation.id);
    const end = {
      status,
      completedAt: this.settings.now(),
      ...(reason && { reason }),
      ...(delegate && { delegate }),
      ...(device && { device }),
      ...(assumed && { assumed }),
    };
    const action: FencingAction = { ...pendingAction(operation), state: isSuccess ? 'success' : 'failed', ...end };
    this.send({ kind: 'finished', action, output });
  }

  private handleFinished(action: FencingAction, output: string | undefined): void {
    const { id, target, client, origin, delegate } = action;
    const entry = this.history.get(id);
    if (entry && entry.action.state !== 'pending') return;
    const operation = { id, target, client, origin, action: action.action, timeout: 0, delay: 0 };
    if (entry) entry.action = action;
    else this.history.add({ operation, owner: origin, mergedInto: undefined, action });
    const isOurs = origin === this.settings.node;
    const level = action.state === 'failed' && isOurs && !action.merged ? 'error' : 'notice';
    const own = this.local.lastFencing.get(target);
    const times = own?.operation === id ? own : undefined;
    this.log(level, endText(action), action.merged ? undefined : endEvent(action, times, output));
    this.races.operationEnded(action, entry?.operation);
    this.notify({ kind: 'fenced', action });
    this.close(action);
    if (action.state === 'failed') this.history.dropOldFailures(action);
    this.concludeUnowned();
    if (delegate !== HUMAN) return;
    for (const own of [...this.owned.values()])
      if (isSameName(own.operation.target, target) && own.operation.action !== 'on') own.confirmed();
  }

  /**
   * Stops a finished operation and replies to its client. The result may come from a peer that presumed this fencer
   * lost.
   */
  private close(action: FencingAction): void {
    invariant(action.state !== 'pending', 'a client is answered only with a final result');
    const ticket = this.clients.get(action.id)?.ticket;
    this.clients.delete(action.id);
    this.owned.delete(action.id);
    this.delegate.cancel(action.id, action.action !== 'on');
    if (ticket !== undefined) this.reply(ticket, action);
  }

  private mergeHistory(entries: readonly Entry[]): void {
    const learnt = this.history.learn(entries);
    if (learnt.length > 0) this.notify({ kind: 'history' });
    for (const { operation, action } of learnt) {
      // Its owner may have queried this node while the fencer restarted.
      if (action.state === 'pending') this.delegate.answerQuery(operation);
      else this.close(action);
    }
    this.concludeUnowned();
  }

  private send(message: Message): void {
    this.effects.push({ kind: 'send', message });
  }

  private reply(ticket: number, value: unknown): void {
    this.effects.push({ kind: 'reply', ticket, value });
  }

  private notify(event: FencingEvent): void {
    this.effects.push({ kind: 'notify', event });
  }

  private log = (level: LogLevel, text: string, event?: ClusterEvent): void => {
    this.effects.push({ kind: 'log', level, text, event });
  };
}

/** The result of an operation that is no longer in the history. */
const LOST: Partial<FencingAction> & Pick<FencingAction, 'state'> = {
  state: 'failed',
  status: 'invalid',
  reason: 'The result of the operation it was merged with is unknown',
};
