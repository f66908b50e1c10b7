import { CibError } from '../../cib/result/error.js';
import {
  type ConnectReply,
  encodeSender,
  type MembershipEvent,
  type MembershipRequest,
} from '../../lib/clients/membership/embedded.js';
import type { Member, MembershipView } from '../../lib/clients/membership/membership.js';
import type { EngineEffect, EngineEvent } from './core.js';
import type { GroupChange } from './groups.js';
import { MAX_GROUP_NAME_BYTES } from './message.js';
import type { Quorum } from './quorum.js';

/** A local client process. */
export interface HubClient {
  readonly pid: number;
  send(event: MembershipEvent): void;
  sendData(channel: number, ...parts: readonly Buffer[]): void;
}

/** The configuration data that clients can query. */
export interface ClientConfiguration {
  readonly self: Member;
  readonly nodes: readonly Member[];
  value(key: string): string | undefined;
}

interface ClientState {
  /** Channels of groups, by the group's name. */
  readonly channels: Map<string, number>;
  /** Groups for which the client's own join has been delivered, and whose messages it receives. */
  readonly joined: Set<string>;
  vetoesShutdown?: boolean;
}

/** Routes requests and events between the engine and its local clients. */
export class Hub {
  private readonly clients = new Map<HubClient, ClientState>();
  private view: MembershipView | undefined;
  /** Clients that connected before the first view. */
  private readonly waiting: ((reply: ConnectReply) => void)[] = [];

  constructor(
    public clientConfiguration: ClientConfiguration,
    private readonly post: (event: EngineEvent) => void,
  ) {}

  /** @throws CibError */
  request(request: MembershipRequest, client: HubClient): unknown {
    if (request.kind === 'value') return this.clientConfiguration.value(String(request.key)) ?? null;
    if (request.kind === 'nodes') return this.clientConfiguration.nodes;
    if (request.kind === 'connect') return this.connect(client);
    const attached = this.clients.get(client);
    if (!attached) throw new CibError('EINVAL', 'not connected');
    if (request.kind === 'join') this.join(request.group, request.channel, client, attached);
    else if (request.kind === 'leave') this.leave(groupOf(attached, request.channel), client, attached);
    else if (request.kind === 'veto-shutdown') attached.vetoesShutdown = true;
    else throw new CibError('EPROTO', 'unknown request');
    return null;
  }

  get isShutdownVetoed(): boolean {
    return [...this.clients.values()].some(({ vetoesShutdown }) => vetoesShutdown);
  }

  data(channel: number, message: Buffer, client: HubClient): void {
    const attached = this.clients.get(client);
    const group = attached && groupOf(attached, channel);
    if (group !== undefined) this.post({ kind: 'send', group, pid: client.pid, message });
  }

  gone(client: HubClient): void {
    const attached = this.clients.get(client);
    if (!attached) return;
    for (const group of [...attached.channels.keys()]) this.leave(group, client, attached);
    this.clients.delete(client);
  }

  /** Forward an engine effect to the clients that it concerns. */
  publish(effect: Extract<EngineEffect, { kind: 'view' | 'change' | 'message' }>): void {
    if (effect.kind === 'view') this.publishView(effect.quorum);
    else if (effect.kind === 'change') this.publishChange(effect);
    else {
      const sender = encodeSender(effect.from);
      for (const [client, { channels, joined }] of this.clients) {
        const channel = channels.get(effect.group);
        if (channel !== undefined && joined.has(effect.group)) client.sendData(channel, sender, effect.message);
      }
    }
  }

  private connect(client: HubClient): ConnectReply | Promise<ConnectReply> {
    this.clients.set(client, { channels: new Map(), joined: new Set() });
    if (this.view) return { self: this.clientConfiguration.self, view: this.view };
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  private join(group: string, channel: number, { pid }: HubClient, { channels }: ClientState): void {
    if (typeof group !== 'string' || group === '' || Buffer.byteLength(group) > MAX_GROUP_NAME_BYTES) {
      throw new CibError('EINVAL', 'invalid group name');
    }
    const isMember = [...this.clients].some(([client, attached]) => client.pid === pid && attached.channels.has(group));
    if (isMember) throw new CibError('EEXIST', `process ${pid} is in group ${group} already`);
    channels.set(group, channel);
    this.post({ kind: 'join', group, pid });
  }

  private leave(group: string | undefined, { pid }: HubClient, { channels, joined }: ClientState): void {
    if (group === undefined) return;
    channels.delete(group);
    joined.delete(group);
    this.post({ kind: 'leave', group, pid });
  }

  private publishView({ partition, quorate }: Quorum): void {
    const { self, nodes } = this.clientConfiguration;
    const members = partition.members.map((id) => nodes.find((node) => node.id === id) ?? { id, name: `node${id}` });
    const view = { sequence: partition.sequence, members, quorate };
    this.view = view;
    for (const client of this.clients.keys()) client.send({ kind: 'view', view });
    for (const reply of this.waiting.splice(0)) reply({ self, view });
  }

  private publishChange({ group, members, joined, left }: GroupChange): void {
    const isOwn = ({ node, pid }: { node: number; pid: number }, client: HubClient) =>
      node === this.clientConfiguration.self.id && pid === client.pid;
    for (const [client, attached] of this.clients) {
      const channel = attached.channels.get(group);
      // A client that rejoins receives nothing until its new join is delivered.
      const isMember = attached.joined.has(group) || joined.some((member) => isOwn(member, client));
      if (channel === undefined || !isMember) continue;
      attached.joined.add(group);
      client.send({ kind: 'change', channel, members, joined, left });
    }
  }
}

const groupOf = ({ channels }: ClientState, channel: number): string | undefined =>
  [...channels].find(([, number]) => number === channel)?.[0];
