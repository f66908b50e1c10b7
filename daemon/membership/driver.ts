import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import type { Log } from '../../lib/os/logging/log.js';
import { type Running, runMachine } from '../../lib/os/machine.js';
import { type Datagrams, type Endpoint, openDatagrams } from '../../lib/os/net/datagrams.js';
import type { Clock } from '../../lib/os/time/clock.js';
import type { Configuration, ConfiguredNode } from './configuration.js';
import { Engine, type EngineEffect, type EngineEvent } from './core.js';
import type { Process } from './groups.js';
import { type ClientConfiguration, Hub } from './hub.js';
import type { Quorum } from './quorum.js';
import type { NodeId, Packet } from './totem/packet.js';
import { decodePacket, encodePacket } from './wire/codec.js';
import { Sessions } from './wire/sessions.js';

export interface MembershipHost {
  readonly clock: Clock;
  readonly log: Log;
  /** Cryptographically secure random bytes. */
  readonly random: (size: number) => Buffer;
}

const RESOLVE_RETRY_MS = 1000;

const addressOf = ({ address, port }: Endpoint): string => `${address} ${port}`;

/** Connects the engine to the network and to local clients. */
export class Driver {
  readonly hub: Hub;
  /** Resolves when the node has announced that it leaves. */
  readonly stopped: Promise<void>;
  /** Packets from these nodes are dropped, to simulate a network failure. */
  ignored: ReadonlySet<NodeId> = new Set();
  private readonly running: Running<EngineEvent>;
  private readonly sessions: Sessions;
  private datagrams: Datagrams | undefined;
  private byId = new Map<NodeId, ConfiguredNode>();
  private byAddress = new Map<string, NodeId>();
  private previousQuorum: Quorum | undefined;
  private readonly machine: Engine;
  private viewWaiters: (() => void)[] = [];
  private finish = () => {};

  private constructor(
    { engine, nodes }: Configuration,
    clientConfiguration: ClientConfiguration,
    authkey: Buffer,
    private readonly host: MembershipHost,
    private readonly reload: () => void,
  ) {
    const { clock, random } = host;
    this.setNodes(nodes);
    this.sessions = new Sessions(engine.self, authkey, random);
    this.stopped = new Promise((resolve) => {
      this.finish = resolve;
    });
    this.machine = new Engine(engine, random(4).readUInt32LE(), clock.monotonic());
    this.hub = new Hub(clientConfiguration, (event) => this.post(event));
    this.running = runMachine<EngineEvent, EngineEffect>(this.machine, clock, (effect) => this.execute(effect));
  }

  static async start(
    configuration: Configuration,
    clientConfiguration: ClientConfiguration,
    authkey: Buffer,
    host: MembershipHost,
    reload: () => void = () => {},
  ): Promise<Driver> {
    const driver = new Driver(configuration, clientConfiguration, authkey, host, reload);
    driver.datagrams = await openDatagrams(configuration.self, (from, data) => driver.receive(from, data));
    return driver;
  }

  get quorum(): Quorum {
    return this.machine.quorum;
  }

  get processes(): readonly Process[] {
    return this.machine.processes;
  }

  /** Settles at the next view. */
  changed(): Promise<void> {
    return new Promise((resolve) => this.viewWaiters.push(resolve));
  }

  post(event: EngineEvent): void {
    this.running.post(event);
  }

  configure({ engine, nodes }: Configuration, clientConfiguration: ClientConfiguration): void {
    this.setNodes(nodes);
    this.hub.clientConfiguration = clientConfiguration;
    this.post({ kind: 'configure', settings: engine });
  }

  close(): void {
    this.running.stop();
    this.datagrams?.close();
  }

  private setNodes(nodes: readonly ConfiguredNode[]): void {
    this.byId = new Map(nodes.map((node) => [node.id, node]));
    this.byAddress = new Map(nodes.map((node) => [addressOf(node), node.id]));
    for (const node of nodes) if (!isIP(node.address)) void this.resolveAddress(node);
  }

  /** Resolve a node that is configured by name, because datagrams are matched by source address. */
  private async resolveAddress(node: ConfiguredNode): Promise<void> {
    const isGone = () => this.byId.get(node.id) !== node;
    if (isGone()) return;
    try {
      const { address } = await lookup(node.address, 4);
      if (isGone()) return;
      this.byId.set(node.id, { ...node, address });
      this.byAddress.set(addressOf({ ...node, address }), node.id);
    } catch (error) {
      this.host.log('warning', `[TOTEM ] cannot resolve ${node.name} yet: ${(error as Error).message}`);
      this.host.clock.after(RESOLVE_RETRY_MS, () => void this.resolveAddress(node));
    }
  }

  private receive(from: Endpoint, datagram: Buffer): void {
    const node = this.byAddress.get(addressOf(from));
    // Drop packets from unknown senders before decrypting them.
    if (node === undefined || this.ignored.has(node)) return;
    const { content, reply } = this.sessions.open(node, datagram, this.host.clock.monotonic());
    if (reply) this.datagrams?.send(from, reply);
    const packet = content && decodePacket(content);
    if (packet) this.post({ kind: 'packet', packet });
  }

  private send(to: readonly NodeId[], packet: Packet): void {
    const datagram = this.sessions.seal(encodePacket(packet));
    for (const id of to) {
      const node = this.byId.get(id);
      if (node) this.datagrams?.send(node, datagram);
    }
  }

  private execute(effect: EngineEffect): void {
    if (effect.kind === 'send') this.send(effect.to, effect.packet);
    else if (effect.kind === 'log') this.host.log(effect.level, `[TOTEM ] ${effect.text}`);
    else if (effect.kind === 'stopped') this.finish();
    else if (effect.kind === 'reload') this.reload();
    else {
      if (effect.kind === 'view') this.logView(effect.quorum);
      this.hub.publish(effect);
      if (effect.kind === 'view') for (const resolve of this.viewWaiters.splice(0)) resolve();
    }
  }

  /** Log a view in Corosync's wording, which operators and scripts search for. */
  private logView(quorum: Quorum): void {
    const { log } = this.host;
    const { members, sequence } = quorum.partition;
    const before = this.previousQuorum?.partition.members ?? [];
    if (sequence !== this.previousQuorum?.partition.sequence) {
      const list = (title: string, nodes: readonly NodeId[]) =>
        nodes.length > 0 ? ` ${title}: ${nodes.join(' ')}` : '';
      const joined = members.filter((node) => !before.includes(node));
      const left = before.filter((node) => !members.includes(node));
      const ring = `${(members[0] as number).toString(16)}.${sequence.toString(16)}`;
      log(
        'notice',
        `[TOTEM ] A new membership (${ring}) was formed. Members${list('joined', joined)}${list('left', left)}`,
      );
    }
    if (quorum.quorate !== (this.previousQuorum?.quorate ?? false)) {
      const within = quorum.quorate
        ? 'within the primary component and will provide service'
        : 'within the non-primary component and will NOT provide any service';
      log('notice', `[QUORUM] This node is ${within}.`);
    }
    log('notice', `[QUORUM] Members[${members.length}]: ${members.join(' ')}`);
    this.previousQuorum = quorum;
  }
}
