import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { DeviceResult, FencingEvent } from '../../lib/clients/fencer/fencer.js';
import { FENCER_REQUEST, type FencerRequest } from '../../lib/clients/fencer/live.js';
import { PRESENCE_GROUP } from '../../lib/clients/launcher/presence.js';
import type { GroupMember, Membership, MembershipView } from '../../lib/clients/membership/membership.js';
import { MessageGroup } from '../../lib/clients/membership/messages.js';
import { isSameName } from '../../lib/clients/membership/registry.js';
import type { Configuration } from '../../lib/fencing/configuration.js';
import type { AgentRun, AgentTraits } from '../../lib/fencing/device.js';
import type { Caller, DaemonService } from '../../lib/ipc/service.js';
import type { Log } from '../../lib/os/logging/log.js';
import { type Running, runMachine } from '../../lib/os/machine.js';
import type { Clock } from '../../lib/os/time/clock.js';
import { checkRequest } from '../../lib/shape/request.js';
import { FencerCore } from './core.js';
import type { FencerEffect, FencerEvent, FencerSettings, Voters } from './events.js';
import { FENCER_PROTOCOL } from './messages.js';

/** The fencer's I/O. */
export interface FencerHost extends Pick<FencerSettings, 'boot' | 'followsCib'> {
  readonly membership: Membership;
  readonly clock: Clock;
  readonly log: Log;
  random(): number;
  /** Unique in the cluster. */
  uuid(): string;
  /** @param signal terminates the agent. The promise still waits for its end. */
  run(run: AgentRun, signal: AbortSignal): Promise<DeviceResult>;
  /** Read an agent's metadata; undefined if that fails. */
  describe(agent: string): Promise<AgentTraits | undefined>;
  /** Whether a node has stopped cleanly with active resources. Without a CIB, none has. */
  hasLeftResourcesRunning?(target: string): Promise<boolean>;
  /** Reset this host at once. */
  panic(): void;
}

/** The timeout of each local `list` or `status` action when a client asks which devices can fence a target. */
const DEVICE_QUERY_TIMEOUT_MS = 60_000;

/** Runs the fencer's state machine, and performs its effects. */
export class FencerDriver implements DaemonService {
  private readonly running: Running<FencerEvent>;
  private readonly core: FencerCore;
  private readonly tickets = new Map<number, (value: unknown) => void>();
  /** A client's listener is stored under its connection. */
  private readonly listeners = new Map<object, (event: FencingEvent) => void>();
  private readonly names = new Map<number, string>();
  private readonly runs = new Map<number, AbortController>();
  private nextTicket = 1;
  private voters: Voters | undefined;
  private readings: Promise<unknown> = Promise.resolve();
  private mayUseWatchdog = true;
  private readonly group = new MessageGroup(FENCER_PROTOCOL);

  private constructor(private readonly host: FencerHost) {
    const { membership, boot, followsCib, clock, random } = host;
    this.core = new FencerCore({ node: membership.self.name, boot, followsCib, now: () => clock.now(), random });
    this.running = runMachine(this.core, clock, (effect) => this.execute(effect));
  }

  /** Join the other nodes' fencers. */
  static async start(host: FencerHost): Promise<FencerDriver> {
    const driver = new FencerDriver(host);
    const { membership } = host;
    for (const { id, name } of await membership.nodes()) driver.names.set(id, name);
    await driver.readVoters();
    const deliverQuorum = ({ quorate }: MembershipView) => driver.running.post({ kind: 'quorum', quorate });
    membership.onView(deliverQuorum);
    deliverQuorum(membership.view);
    await membership.join(PRESENCE_GROUP, {
      changed: (members) => driver.running.post({ kind: 'launchers', nodes: driver.namesOf(members) }),
      received() {},
    });
    await driver.group.join(membership, host.log, {
      changed: (members, joined, left) =>
        driver.running.post({
          kind: 'group',
          nodes: driver.namesOf(members),
          joined: driver.namesOf(joined),
          left: driver.namesOf(left),
        }),
      received: (message, from) => {
        const [name = ''] = driver.namesOf([from]);
        driver.running.post({ kind: 'message', from: name, message });
      },
    });
    return driver;
  }

  /** Defers fencing while a changed configuration is being read. */
  awaitConfiguration(reading: Promise<unknown>): void {
    this.running.post({ kind: 'reading-began' });
    // The core counts them, so they must end in order.
    this.readings = Promise.all([this.readings, reading]);
    void this.readings.finally(() => this.running.post({ kind: 'reading-ended' }));
  }

  configure(configuration: Configuration): void {
    this.mayUseWatchdog = configuration.watchdog !== undefined;
    this.running.post({ kind: 'configured', configuration });
  }

  /** The request's plan waits for the result, within its own timeout. */
  private readTargetState(target: string): void {
    const reading = this.mayUseWatchdog ? this.host.hasLeftResourcesRunning?.(target) : undefined;
    // The fencer exits when it loses the CIB manager.
    const result = reading?.catch(ignoreCibError);
    const post = (isSo = true): void => this.running.post({ kind: 'left-running', target, isSo });
    if (result) this.awaitConfiguration(result.then(post));
  }

  private namesOf(members: readonly GroupMember[]): string[] {
    for (const { id, name } of this.host.membership.view.members) this.names.set(id, name);
    return members.map(({ node }) => this.names.get(node) ?? String(node));
  }

  private execute(effect: FencerEffect): void {
    switch (effect.kind) {
      case 'send':
        this.group.send(effect.message);
        break;
      case 'log':
        this.host.log(effect.level, effect.text, effect.event);
        break;
      case 'reply':
        this.tickets.get(effect.ticket)?.(effect.value);
        this.tickets.delete(effect.ticket);
        break;
      case 'notify':
        for (const listener of this.listeners.values()) listener(effect.event);
        break;
      case 'run':
        void this.runAgent(effect);
        break;
      case 'cancel-run':
        this.runs.get(effect.run)?.abort();
        break;
      case 'describe':
        void this.host
          .describe(effect.agent)
          .then((traits) => this.running.post({ kind: 'described', agent: effect.agent, traits }));
        break;
      case 'panic':
        this.host.panic();
    }
  }

  private async runAgent(effect: AgentRun): Promise<void> {
    const { run } = effect;
    const controller = new AbortController();
    this.runs.set(run, controller);
    const result = await this.host
      .run(this.withNodeId(effect), controller.signal)
      .catch(({ message }: Error): DeviceResult => ({ status: 'error', exitStatus: 1, reason: message, output: '' }));
    this.runs.delete(run);
    this.running.post({ kind: 'ran', run, result });
  }

  private withNodeId(run: AgentRun): AgentRun {
    const [id] = (run.takesNodeId && [...this.names].find(([, name]) => isSameName(name, run.target ?? ''))) || [];
    return id === undefined ? run : { ...run, parameters: { nodeid: String(id), ...run.parameters } };
  }

  /** A reload changes them without an event, so each request reads them. A failure must not prevent the fencing. */
  private async readVoters(): Promise<Voters | undefined> {
    const { membership, log } = this.host;
    try {
      const [nodes, twoNode] = await Promise.all([membership.nodes(), membership.value('quorum.two_node')]);
      this.voters = {
        pair: nodes.toSorted((a, b) => a.id - b.id).map(({ name }) => name),
        hasTwoNode: twoNode === '1',
      };
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      log('warning', `Could not read the node list: ${error.message}`);
    }
    return this.voters;
  }

  request(body: unknown, caller: Caller): unknown {
    const request = checkRequest(body, FENCER_REQUEST);
    if (!caller.privileged && PRIVILEGED_REQUESTS.has(request.kind)) {
      throw new CibError('EACCES', 'Unprivileged users must configure fencing by the CIB');
    }
    if (request.kind === 'listen') {
      this.listeners.set(caller, (event) => caller.send(event));
      return undefined;
    }
    const reply = this.ask(request, `${caller.program || 'unknown'}.${caller.pid}`);
    if (request.kind !== 'run' || caller.privileged) return reply;
    return (reply as Promise<DeviceResult>).then(({ diagnostics: _, ...result }) => result);
  }

  gone(caller: Caller): void {
    this.listeners.delete(caller);
  }

  onEvent(listener: (event: FencingEvent) => void): void {
    this.listeners.set(listener, listener);
  }

  /** @returns the reply to the client, or its promise */
  ask(request: Exclude<FencerRequest, { kind: 'listen' }>, client: string): unknown {
    const { core } = this;
    const awaitReply = (event: (ticket: number) => FencerEvent): Promise<unknown> =>
      new Promise((resolve) => {
        const ticket = this.nextTicket++;
        this.tickets.set(ticket, resolve);
        this.running.post(event(ticket));
      });
    switch (request.kind) {
      case 'fence':
        this.readTargetState(request.request.target);
        return this.readVoters().then((voters) =>
          awaitReply((ticket) => ({ ...request, kind: 'fence', ticket, client, id: this.host.uuid(), voters })),
        );
      case 'confirm':
        return awaitReply((ticket) => ({ ...request, kind: 'confirm', ticket, client, id: this.host.uuid() }));
      case 'run':
        return awaitReply((ticket) => ({ ...request, kind: 'use', ticket, client }));
      case 'devices':
        if (request.target === undefined) return [...core.local.devices.keys()];
        return awaitReply((ticket) => ({
          kind: 'find',
          ticket,
          target: request.target ?? '',
          timeout: DEVICE_QUERY_TIMEOUT_MS,
        }));
      case 'history':
        return core.history.list(request.target);
      case 'pending':
        return awaitReply((ticket) => ({ kind: 'list-pending', ticket }));
      case 'forget-history':
        this.running.post({ kind: 'forget-history', target: request.target });
        return undefined;
      case 'register':
        return awaitReply((ticket) => ({ ...request, ticket }));
      case 'deregister':
        return this.running.post({ kind: 'deregister', device: request.device });
      case 'register-level':
        return this.running.post({ kind: 'level', change: 'added', level: request.level });
      case 'deregister-level': {
        const { target, index } = request;
        return this.running.post({ kind: 'level', change: 'removed', level: { target, index, devices: [] } });
      }
    }
  }

  stop(): void {
    this.running.stop();
  }
}

const PRIVILEGED_REQUESTS: ReadonlySet<FencerRequest['kind']> = new Set([
  ...(['register', 'deregister', 'register-level', 'deregister-level'] as const),
]);
