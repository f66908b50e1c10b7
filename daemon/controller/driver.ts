import { PACEMAKER_VERSION, PRODUCT_BUILD } from '../../cib/document/product.js';
import type { Request } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { withRootAttribute } from '../../cib/xml/root-attribute.js';
import type { Attributes } from '../../lib/clients/attributes/attributes.js';
import type { LiveClient, Notification } from '../../lib/clients/cib/client.js';
import { touches } from '../../lib/clients/cib/touches.js';
import type { Executor } from '../../lib/clients/executor/executor.js';
import type { Fencer } from '../../lib/clients/fencer/fencer.js';
import type { StartKind } from '../../lib/clients/launcher/launcher.js';
import type { Membership } from '../../lib/clients/membership/membership.js';
import { MessageGroup, type MessageListener } from '../../lib/clients/membership/messages.js';
import type { Scheduler } from '../../lib/clients/scheduler/scheduler.js';
import type { Caller, DaemonService } from '../../lib/ipc/service.js';
import type { Log } from '../../lib/os/logging/log.js';
import { type Running, runMachine } from '../../lib/os/machine.js';
import { FATAL, PANIC } from '../../lib/os/processes/panic.js';
import type { Clock } from '../../lib/os/time/clock.js';
import { AlertSender } from './alerts.js';
import { AttributeQueue } from './attribute-queue.js';
import { withChanges } from './cib/assumptions.js';
import { mentionsLegacyAgent, usesLegacyAgent } from './cib/legacy-agents.js';
import { type OptionHost, OptionReader } from './cib/option-reader.js';
import { isOverwriting } from './cib/overwritten.js';
import { CibProgress } from './cib/progress.js';
import { readStandby } from './cib/read-standby.js';
import { readRequest } from './clients/permission.js';
import { type RequestResult, resultOf } from './clients/requests.js';
import { Controller } from './core.js';
import type { AttributeEffect, ControllerEffect, ControllerEvent, Ticket } from './effects.js';
import { EventRelay, type RelayHost } from './events/relay.js';
import { FencerLink } from './fencing/link.js';
import { type LoopFactsHost, readLoopFacts, wakeHeld } from './fencing/loop-facts.js';
import type { Mark } from './mark.js';
import { changesNodeList, readConfiguredNodes } from './nodes/configured.js';
import { type LoadHost, LoadMonitor } from './nodes/load-monitor.js';
import { type StartStateEffect, standbyFor } from './nodes/start-state.js';
import { UnclaimedResources } from './operations/unclaimed.js';
import type { ControllerMessage } from './protocol/messages.js';
import { CONTROLLER_PROTOCOL, isAskForOther } from './protocol/wire.js';
import { readGraph } from './transition/graph.js';
import { readKey } from './transition/key.js';

/** The controller's I/O. */
export interface ControllerHost extends LoadHost, OptionHost, LoopFactsHost {
  readonly clock: Clock;
  readonly log: Log;
  readonly uuid: () => string;
  readonly membership: Membership;
  readonly cib: LiveClient;
  readonly executor: Executor;
  /** These daemons can respawn, so they are connected on demand. */
  readonly scheduler: () => Promise<Scheduler>;
  readonly fencer: () => Promise<Fencer>;
  readonly attributes: () => Promise<Attributes>;
  /** Identifies this boot of the node. */
  readonly boot: string;
  /** Set while this node is fenced in its current boot. */
  readonly fencedMark?: Mark;
  /** `PCMK_node_start_state`. */
  readonly startState?: string | undefined;
  /** Set once the start state has been applied in this start of the node. */
  readonly startedMark?: Mark;
  /** The launcher has respawned the controller after a failure. */
  readonly isRespawned?: boolean;
  /** No operator has started this node. */
  readonly startKind?: StartKind;
  /** Without it, clients get no events. */
  readonly eventLog?: Pick<RelayHost, 'file' | 'clock' | 'inputDirectory'>;
  exit(status: number): void;
}

const toError = (error: unknown): CibError => {
  if (error instanceof CibError) return error;
  throw error;
};

const ticketOf = ({ term, id }: Ticket): Ticket => ({ term, id });

/** Runs the controller's state machine, and performs its effects. */
export class ControllerDriver implements DaemonService {
  readonly controller: Controller;
  readonly relay: EventRelay | undefined;
  private readonly machine: Running<ControllerEvent>;
  private readonly group = new MessageGroup(CONTROLLER_PROTOCOL);
  /** The CIB writes in flight. */
  private readonly writes = new Set<Promise<void>>();
  private readonly fencer: FencerLink;
  private readonly attributes: AttributeQueue;
  private readonly alerts: AlertSender;
  /** The clients that wait for a reply, by request id. */
  private readonly clients = new Map<number, (outcome: RequestResult) => void>();
  private requests = 0;
  private readonly progress = new CibProgress();
  private hadQuorum = false;
  private readonly options: OptionReader;
  private readonly load: LoadMonitor;
  private readonly unclaimed: UnclaimedResources;

  private constructor(
    private readonly host: ControllerHost,
    controller: Controller,
  ) {
    this.controller = controller;
    this.relay = host.eventLog && new EventRelay({ ...host, ...host.eventLog, group: this.group });
    this.alerts = new AlertSender(host);
    this.unclaimed = new UnclaimedResources(host, (node, actions) =>
      this.machine.post({ kind: 'operation', event: { kind: 'unreported', actions }, node }),
    );
    this.load = new LoadMonitor(host, controller.options, (load) => this.group.send({ kind: 'load', load }));
    this.options = new OptionReader(host, controller.options, (options) => {
      this.machine.post({ kind: 'options', options });
      this.load.optionsChanged();
    });
    this.attributes = new AttributeQueue(host, (effect) => this.isObsolete(effect));
    this.fencer = new FencerLink(host, {
      ended: (action) => {
        this.machine.post({ kind: 'fencing', action });
        this.alerts.nodeFenced(action);
      },
      reachable: () => this.machine.post({ kind: 'fence-device-reachable' }),
      pending: (actions) => this.machine.post({ kind: 'fencing-pending', actions }),
    });
    this.machine = runMachine(controller, host.clock, (effect) => this.execute(effect));
  }

  /** Starts a controller, and joins the controllers' process group. */
  static async start(host: ControllerHost): Promise<ControllerDriver> {
    const { membership, clock, uuid, executor, cib, boot, isRespawned } = host;
    const time = () => Math.floor(clock.now() / 1000);
    const configured = await membership.nodes();
    const properties = {
      'cluster-infrastructure': 'corosync',
      'cluster-name': (await membership.value('totem.cluster_name')) ?? '',
      'have-watchdog': String(host.watchdog !== undefined),
      'dc-version': `${PACEMAKER_VERSION}-${PRODUCT_BUILD}`,
    };
    const controller = new Controller({
      self: membership.self,
      boot,
      configured,
      time,
      uuid,
      properties,
      isRespawned,
      startKind: host.startKind,
      isFenced: host.fencedMark?.isSet(),
      standby: host.startedMark?.isSet() ? undefined : standbyFor(host.startState, membership.self.name, host.log),
    });
    const driver = new ControllerDriver(host, controller);
    const { machine } = driver;
    await cib.subscribe(driver.handleCibChange, { skipsRoutine: true });
    await Promise.all([
      driver.options.read(),
      driver.readLegacyAgents(),
      driver.readNodes(),
      driver.alerts.readConfiguration(),
    ]);
    executor.onResult((result) => {
      // Other clients also run actions.
      if (readKey(result.request.userData))
        machine.post({ kind: 'operation', event: { kind: 'ended', result }, node: result.request.node });
      driver.alerts.operationEnded(result);
    });
    driver.listUnreported();
    executor.onQueued(({ userData, waitMs }) => machine.post({ kind: 'queued', key: userData, waitMs }));
    executor.onRemoteEvent((node, event) =>
      machine.post({ kind: event === 'leaving' ? 'remote-leaves' : 'remote-lost', node }),
    );
    membership.onView((view) => {
      driver.hadQuorum ||= view.quorate;
      machine.post({ kind: 'view', view });
      driver.alerts.membersChanged(view.members);
      driver.background(driver.readNodes());
    });
    driver.hadQuorum = membership.view.quorate;
    driver.background(driver.fencer.keepConnected());
    machine.post({ kind: 'view', view: membership.view });
    const listener: MessageListener<ControllerMessage> = {
      changed: (members, joined, left) => {
        if (joined.length > 0) driver.load.announce();
        machine.post({ kind: 'group', members, left });
      },
      received: (message, { node: from }) => machine.post({ kind: 'message', from, message }),
      echoed: () => machine.post({ kind: 'echoed' }),
      skips: (body) => isAskForOther(body, membership.self.id),
    };
    await driver.group.join(membership, host.log, driver.relay?.listening(listener) ?? listener);
    driver.load.start();
    return driver;
  }

  private readonly handleCibChange = (change: Notification): void => {
    const { patch } = change;
    this.progress.note(patch);
    const isMerge = change.isTakeover === true;
    this.machine.post(isOverwriting(change) ? { kind: 'cib-replaced', patch, isMerge } : { kind: 'cib', patch });
    if (isMerge || changesNodeList(patch)) this.background(this.readNodes());
    if (this.concernsLegacyAgents(patch)) this.background(this.readLegacyAgents());
    if (touches(patch, ['configuration/resources'])) this.background(this.unclaimed.probeDeleted());
    if (this.options.isAffectedBy(patch)) this.background(this.options.read());
    if (touches(patch, ['configuration/alerts'])) this.background(this.alerts.readConfiguration());
  };

  /**
   * Answer a client.
   * @throws CibError
   */
  async request(body: unknown, caller?: Caller): Promise<unknown> {
    const request = readRequest(body);
    const id = ++this.requests;
    const outcome = await new Promise<RequestResult>((resolve) => {
      this.clients.set(id, resolve);
      this.machine.post({ kind: 'client', id, request, remote: caller?.remoteNode });
    });
    this.clients.delete(id);
    return resultOf(outcome);
  }

  /** Moves the node's resources away, then exits. */
  shutDown(): void {
    this.machine.post({ kind: 'shutdown' });
  }

  stop(): void {
    this.machine.stop();
  }

  /**
   * Exits after the loss of an essential connection, so that the launcher respawns the controller. It logs Pacemaker's
   * messages, which operators search for.
   * @param origin the function that Pacemaker's messages name
   */
  handleConnectionLoss(what: string, origin: string): void {
    const { log, exit } = this.host;
    const { state } = this.controller;
    this.machine.stop();
    if (state === 'S_STOPPING') return;
    log('error', `Lost connection to ${what}`);
    log('error', `Input I_ERROR received in state ${state} from ${origin}`);
    log('warning', `State transition ${state} -> S_RECOVERY | input=I_ERROR origin=${origin}`);
    log('warning', 'Input I_TERMINATE received in state S_RECOVERY from do_recover');
    log('error', 'Could not recover from internal error');
    exit(1);
  }

  /** Run work in the background. A rejection is a bug. */
  private background(work: Promise<unknown>): void {
    work.catch(this.crash);
  }

  private readonly crash = (error: unknown): void => {
    this.host.log('error', `internal error: ${(error as Error).stack}`);
    this.host.exit(70);
  };

  private concernsLegacyAgents(patch: Element): boolean {
    if (!touches(patch, ['configuration/resources'])) return false;
    return this.controller.options.hasLegacyAgents || mentionsLegacyAgent(patch);
  }

  private readLegacyAgents(): Promise<void> {
    return this.attempt('read the configured agents', async () => {
      this.machine.post({ kind: 'legacy-agents', areConfigured: await usesLegacyAgent(this.host.cib) });
    });
  }

  private readNodes(): Promise<void> {
    const { membership, cib } = this.host;
    return this.attempt('read the configured nodes', async () => {
      this.machine.post({ kind: 'nodes', nodes: await readConfiguredNodes(membership, cib) });
      // The token timeout depends on the number of nodes.
      const token = await membership.value('runtime.config.totem.token');
      this.machine.post({ kind: 'token', milliseconds: Number(token ?? 0) });
    });
  }

  /** Once a fenced node has rejoined, its attributes are new and must not be erased. */
  private isObsolete(effect: AttributeEffect): boolean {
    return effect.kind === 'forget-attributes' && this.controller.nodes.byName(effect.node)?.controller === 'joined';
  }

  private execute(effect: ControllerEffect): void {
    const { host, machine } = this;
    switch (effect.kind) {
      case 'log':
        host.log(effect.level, effect.text, effect.event);
        this.relay?.noteLogged(effect.event);
        return;
      case 'send':
        this.group.send(effect.message);
        return;
      case 'echo':
        this.group.echo();
        return;
      case 'reply':
        this.clients.get(effect.id)?.(effect.outcome);
        return;
      case 'write':
        this.write(effect.request, (error) => {
          if (error || effect.id !== undefined) machine.post({ kind: 'written', id: effect.id, error });
        });
        return;
      case 'flush':
        this.background(this.flush(effect));
        return;
      case 'call-held':
        host.callHeld?.(host.membership.self.id, effect.nodes);
        return;
      case 'wake-held':
        this.background(wakeHeld(host, effect));
        return;
      case 'watch-status':
        this.background(this.watchStatus(effect.isOn));
        return;
      case 'dc-write':
      case 'ping':
      case 'schedule':
      case 'fence':
        this.executeForDc(effect);
        return;
      case 'attributes':
      case 'clear-failures':
      case 'forget-attributes':
        this.background(this.attributes.add(effect));
        return;
      case 'remote-alert':
        this.alerts.remoteChanged(effect.node, effect.state);
        return;
      case 'failure-alert':
        this.alerts.failureSynthesized(effect.result, effect.node);
        return;
      case 'mark-fenced':
        host.fencedMark?.set(effect.isFenced);
        return;
      case 'write-standby':
      case 'read-standby':
      case 'mark-started':
        this.applyStartState(effect);
        return;
      case 'exit':
        this.background(this.exit(effect.status));
        return;
      default:
        this.callExecutor(effect);
    }
  }

  private executeForDc(effect: Extract<ControllerEffect, Ticket>): void {
    const { post } = this.machine;
    if (effect.kind === 'dc-write')
      this.write(effect.request, (error) => post({ kind: 'dc-written', ...ticketOf(effect), error }));
    else if (effect.kind === 'ping')
      void Promise.allSettled([this.pingCib(), this.fencer.ping()]).then(() =>
        post({ kind: 'pinged', ...ticketOf(effect) }),
      );
    else if (effect.kind === 'schedule') this.background(this.schedule(ticketOf(effect), effect.assumed));
    else this.background(this.fence(effect));
  }

  private applyStartState(effect: StartStateEffect): void {
    const { cib, membership, startedMark } = this.host;
    const { post } = this.machine;
    if (effect.kind === 'mark-started') startedMark?.set(true);
    else if (effect.kind === 'write-standby')
      this.write(effect.request, (error) => post({ kind: 'standby-written', stamp: effect.stamp, error }));
    else
      this.background(
        this.attempt("read this node's standby attribute", async () => {
          post({ kind: 'standby-read', stamp: effect.stamp, ...(await readStandby(cib, membership.self.id)) });
        }),
      );
  }

  private listUnreported(node?: string): void {
    this.host.executor.unreported(node).then(
      (actions) =>
        actions.length > 0 && this.machine.post({ kind: 'operation', event: { kind: 'unreported', actions }, node }),
      // The connection was lost, which is handled elsewhere.
      () => {},
    );
  }

  private callExecutor(
    effect: Extract<
      ControllerEffect,
      { kind: 'list-unreported' | 'report-failure' | 'execute' | 'cancel' | 'forget' | 'describe' }
    >,
  ): void {
    const { machine } = this;
    const { executor } = this.host;
    switch (effect.kind) {
      case 'list-unreported':
        this.listUnreported(effect.node);
        this.background(this.unclaimed.connected(effect.node));
        return;
      case 'report-failure': {
        const { failure, node } = effect;
        const post = (call?: number) =>
          machine.post({ kind: 'operation', event: { kind: 'fail', ...failure, call }, node });
        // A remote node of the previous release gives none.
        executor.takeCallId(node).then(post, () => post());
        return;
      }
      case 'execute':
        this.unclaimed.claim(effect.action.node, effect.action.resource);
        executor.execute(effect.action).catch((error) => {
          const event = { kind: 'refused', action: effect.action, reason: toError(error).message } as const;
          machine.post({ kind: 'operation', event, node: effect.action.node });
        });
        return;
      case 'cancel': {
        const { node, request } = effect;
        const { resource, action, interval } = request;
        const reply = (found: boolean) =>
          machine.post({ kind: 'operation', event: { kind: 'cancelled', request, found }, node });
        executor.cancel(resource, action, interval, node).then(reply, () => reply(false));
        return;
      }
      case 'forget':
        this.unclaimed.claim(effect.node, effect.resource);
        this.background(
          this.attempt('remove a resource from the executor', () =>
            executor.forget(effect.resource, effect.node, effect.isStopped),
          ),
        );
        return;
      case 'describe': {
        const { agent, node } = effect;
        const reply = (metadata: string | undefined) =>
          machine.post({ kind: 'operation', event: { kind: 'described', agent, metadata }, node });
        executor.metadata(agent, node).then(reply, () => reply(undefined));
        return;
      }
    }
  }

  /** Subscribing fails only if the connection is lost, in which case the controller exits. */
  private watchStatus(isOn: boolean): Promise<void> {
    return this.attempt('subscribe to the CIB', async () => {
      await this.host.cib.subscribe(this.handleCibChange, { skipsRoutine: !isOn, replaces: true });
    });
  }

  private async attempt(what: string, work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      this.host.log('error', `Could not ${what}: ${toError(error).message}`);
    }
  }

  private write(request: Request, written: (error: CibError | undefined) => void): void {
    const ended = (error?: unknown) => {
      this.writes.delete(writing);
      written(error === undefined ? undefined : toError(error));
    };
    const writing: Promise<void> = this.host.cib
      .call(request)
      .then(() => ended(), ended)
      .catch(this.crash);
    this.writes.add(writing);
  }

  private async flush({ id, readsLoopFacts }: Extract<ControllerEffect, { kind: 'flush' }>): Promise<void> {
    // A node whose CIB manager hangs must not join, even if it has nothing to write.
    await Promise.all([...this.writes, this.pingCib()]);
    this.machine.post({ kind: 'flushed', id, loopFacts: readsLoopFacts ? await readLoopFacts(this.host) : undefined });
  }

  /** An error reply also shows that the CIB manager is responsive. */
  private pingCib(): Promise<unknown> {
    return this.host.cib.call({ operation: 'query', xpath: '/cib', options: { noChildren: true } }).catch(toError);
  }

  private async schedule(ticket: Ticket, assumed: readonly Request[]): Promise<void> {
    const { cib, clock } = this.host;
    try {
      await Promise.all(this.writes);
      const text = this.markLostQuorum(await cib.queryText({ operation: 'query', options: { omitsAbandoned: true } }));
      // Notifications from before this reply are processed first; later ones start another calculation.
      await new Promise<void>((resolve) => clock.after(0, resolve));
      if (this.progress.isIncludedIn(text)) this.machine.post({ kind: 'queried', ...ticket });
      const scheduler = await this.host.scheduler();
      const input = await withChanges(text, assumed, clock.now());
      const { graph, inputFile } = await scheduler.schedule({ cib: input, now: clock.now(), transition: ticket.id });
      this.machine.post({ kind: 'scheduled', ...ticket, graph: readGraph(parseXml(graph)), inputFile });
    } catch (error) {
      this.machine.post({ kind: 'unscheduled', ...ticket, error: toError(error) });
    }
  }

  /** The scheduler applies `no-quorum-policy=fence` only if the partition has had quorum before. */
  private markLostQuorum(cib: string): string {
    return withRootAttribute(cib, 'no-quorum-panic', this.hadQuorum && !this.controller.isQuorate() ? 1 : undefined);
  }

  private async fence(effect: Extract<ControllerEffect, { kind: 'fence' }>): Promise<void> {
    const result = await this.fencer.fence(effect.request).catch(toError);
    this.machine.post({ kind: 'fenced', ...ticketOf(effect), result });
  }

  /** Flushes pending writes, alerts and messages first, unless the exit is fatal. */
  private async exit(status: number): Promise<void> {
    this.machine.stop();
    if (status === FATAL || status === PANIC) {
      this.host.exit(status);
      return;
    }
    await Promise.all([...this.writes, this.alerts.flush()]);
    while (this.group.backlog > 0) await new Promise<void>((next) => this.host.clock.after(1, next));
    this.group.leave();
    this.host.exit(status);
  }
}
