import { CibError } from '../../cib/result/error.js';
import type { DeviceResult, FencingDevice, FencingEvent } from '../clients/fencer/fencer.js';
import type { FencerRequest } from '../clients/fencer/live.js';
import { PRESENCE_GROUP } from '../clients/launcher/presence.js';
import type { GroupMember, Membership, MembershipView } from '../clients/membership/membership.js';
import { MessageGroup } from '../clients/membership/messages.js';
import type { Log } from '../host/logging/log.js';
import { type Running, runMachine } from '../host/machine.js';
import type { Clock } from '../host/time/clock.js';
import type { Caller, Service } from '../ipc/service.js';
import { checkRequest } from '../ipc/shape.js';
import type { Configuration } from './configuration.js';
import { FencerCore } from './core.js';
import { type AgentTraits, UNKNOWN_AGENT } from './device.js';
import type { FencerEffect, FencerEvent } from './events.js';
import type { AgentRun } from './local.js';
import { FENCER_REQUESTS } from './request.js';
import { FENCER_PROTOCOL } from './wire.js';

/** The fencer's I/O. */
export interface FencerHost {
  readonly membership: Membership;
  /** Identifies this boot of the node. */
  readonly boot?: string | undefined;
  readonly clock: Clock;
  readonly log: Log;
  random(): number;
  /** Unique in the cluster. */
  uuid(): string;
  run(run: AgentRun): Promise<DeviceResult>;
  /** Read an agent's metadata; undefined if that fails. */
  describe(agent: string): Promise<AgentTraits | undefined>;
  /** Reset this host at once. */
  panic(): void;
}

/** The first and the longest wait before unreadable metadata is read again. */
const METADATA_RETRY_MS = 10_000;
const MAX_METADATA_RETRY_MS = 160_000;
/** How long fencing waits for a changed configuration. */
const CONFIGURATION_TIMEOUT_MS = 2000;

/** Runs the fencer's state machine, and performs its effects. */
export class FencerDriver implements Service {
  private readonly running: Running<FencerEvent>;
  private readonly core: FencerCore;
  private readonly tickets = new Map<number, (value: unknown) => void>();
  /** A client's listener is stored under its connection. */
  private readonly listeners = new Map<object, (event: FencingEvent) => void>();
  private readonly names = new Map<number, string>();
  /** Configurations that are being read, and the group's events that wait for them. */
  private readonly readings = new Set<Promise<unknown>>();
  private readonly held: FencerEvent[] = [];
  /** Agents whose metadata is being requested again. */
  private readonly undescribed = new Set<string>();
  /** Numbers of the newest configuration, and of the one in effect. */
  private configurations = 0;
  private applied = 0;
  private nextTicket = 1;
  private readonly group = new MessageGroup(FENCER_PROTOCOL);

  private constructor(private readonly host: FencerHost) {
    const { membership, boot, clock, random } = host;
    this.core = new FencerCore({ node: membership.self.name, boot, now: () => clock.now(), random });
    this.running = runMachine(this.core, clock, (effect) => this.execute(effect));
  }

  /** Join the other nodes' fencers. */
  static async start(host: FencerHost): Promise<FencerDriver> {
    const driver = new FencerDriver(host);
    const { membership } = host;
    for (const { id, name } of await membership.nodes()) driver.names.set(id, name);
    const deliverQuorum = ({ quorate }: MembershipView) => driver.deliver({ kind: 'quorum', quorate });
    membership.onView(deliverQuorum);
    deliverQuorum(membership.view);
    await membership.join(PRESENCE_GROUP, {
      changed: (members) => driver.deliver({ kind: 'launchers', nodes: driver.namesOf(members) }),
      received() {},
    });
    await driver.group.join(membership, host.log, {
      changed: (members, joined, left) =>
        driver.deliver({
          kind: 'group',
          nodes: driver.namesOf(members),
          joined: driver.namesOf(joined),
          left: driver.namesOf(left),
        }),
      received: (message, from) => {
        const [name = ''] = driver.namesOf([from]);
        driver.deliver({ kind: 'message', from: name, message });
      },
    });
    return driver;
  }

  private deliver(event: FencerEvent): void {
    if (this.readings.size > 0) this.held.push(event);
    else this.running.post(event);
  }

  /**
   * A changed configuration is on its way to `configure`. The DC may already request unfencing because of that
   * change, which must not use the old devices.
   */
  awaitConfiguration(reading: Promise<unknown>): void {
    const resume = () => {
      cancel();
      if (this.readings.delete(reading)) for (const event of this.held.splice(0)) this.running.post(event);
    };
    const cancel = this.host.clock.after(CONFIGURATION_TIMEOUT_MS, resume);
    this.readings.add(reading);
    void reading.finally(resume);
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
        void this.host
          .run(effect)
          .catch(
            ({ message }: Error): DeviceResult => ({ status: 'error', exitStatus: 1, reason: message, output: '' }),
          )
          .then((result) => this.running.post({ kind: 'ran', run: effect.run, result }));
        break;
      case 'panic':
        this.host.panic();
    }
  }

  request(body: unknown, caller: Caller): unknown {
    const request = checkRequest<FencerRequest>(body, FENCER_REQUESTS);
    if (!caller.privileged && CONFIGURING.has(request.kind)) {
      throw new CibError('EACCES', 'Unprivileged users must configure fencing by the CIB');
    }
    if (request.kind === 'listen') {
      this.listeners.set(caller, (event) => caller.send(event));
      return undefined;
    }
    return this.ask(request, `${caller.program || 'unknown'}.${caller.pid}`);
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
    const answered = (event: (ticket: number) => FencerEvent): Promise<unknown> =>
      new Promise((resolve) => {
        const ticket = this.nextTicket++;
        this.tickets.set(ticket, resolve);
        this.running.post(event(ticket));
      });
    switch (request.kind) {
      case 'fence':
        return answered((ticket) => ({ ...request, kind: 'fence', ticket, client, id: this.host.uuid() }));
      case 'confirm':
        return answered((ticket) => ({ ...request, kind: 'confirm', ticket, client, id: this.host.uuid() }));
      case 'run':
        return answered((ticket) => ({ ...request, kind: 'use', ticket, client }));
      case 'devices':
        if (request.target === undefined) return [...core.local.devices.keys()];
        return answered((ticket) => ({ kind: 'find', ticket, target: request.target ?? '', timeout: 60_000 }));
      case 'history':
        return core.history.list(request.target);
      case 'pending':
        return answered((ticket) => ({ kind: 'list-pending', ticket }));
      case 'forget-history':
        this.running.post({ kind: 'forget-history', target: request.target });
        return undefined;
      case 'register':
        return this.host
          .describe(request.device.agent)
          .then((traits) => this.register(request.device, traits, 'client'));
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

  private register(device: FencingDevice, traits: AgentTraits | undefined, from: 'client' | 'cib'): void {
    this.running.post({ kind: 'register', device, traits: traits ?? UNKNOWN_AGENT, from });
    if (!traits) this.retryMetadata(device.agent, METADATA_RETRY_MS);
  }

  /** Without the agent's metadata, `reboot` would be remapped to `off`. */
  private retryMetadata(agent: string, delay: number): void {
    if (this.undescribed.has(agent)) return;
    this.undescribed.add(agent);
    this.host.clock.after(delay, async () => {
      this.undescribed.delete(agent);
      if (![...this.core.local.devices.values()].some((device) => device.agent === agent)) return;
      const traits = await this.host.describe(agent);
      if (traits) this.running.post({ kind: 'learnt', agent, traits });
      else this.retryMetadata(agent, Math.min(2 * delay, MAX_METADATA_RETRY_MS));
    });
  }

  /** The CIB has changed. Devices and levels take effect together: without its level, a device would fence alone. */
  async configure(configuration: Configuration): Promise<void> {
    const { devices } = configuration;
    const number = ++this.configurations;
    const agents = [...new Set(devices.map(({ agent }) => agent))];
    const traits = await Promise.all(agents.map((agent) => this.host.describe(agent)));
    if (number < this.applied) return;
    this.applied = number;
    for (const device of devices) this.register(device, traits[agents.indexOf(device.agent)], 'cib');
    this.running.post({ kind: 'configured', configuration });
  }

  stop(): void {
    this.running.stop();
  }
}

const CONFIGURING: ReadonlySet<FencerRequest['kind']> = new Set([
  ...(['register', 'deregister', 'register-level', 'deregister-level'] as const),
]);
