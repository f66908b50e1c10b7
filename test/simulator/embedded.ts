import { Engine, type EngineEffect, type EngineEvent, type EngineSettings } from '../../daemon/membership/core.js';
import { Hub, type HubClient } from '../../daemon/membership/hub.js';
import type { QuorumOptions } from '../../daemon/membership/quorum.js';
import type { Connection } from '../../lib/clients/connection.js';
import {
  embeddedMembership,
  type MembershipEvent,
  type MembershipRequest,
} from '../../lib/clients/membership/embedded.js';
import type { Member, Membership } from '../../lib/clients/membership/membership.js';
import { totemSettings } from '../../lib/corosync/totem-settings.js';
import { type Running, runMachine } from '../../lib/os/machine.js';
import type { Host } from './host.js';
import type { Network } from './network.js';

export const MAJORITY: Omit<QuorumOptions, 'expectedVotes'> = {
  twoNode: false,
  waitForAll: false,
  lastManStanding: false,
  lastManStandingWindow: 10_000,
  autoTieBreaker: undefined,
  allowDownscale: false,
  deviceVotes: 0,
};

interface SimulatedEngine {
  readonly host: Host;
  readonly hub: Hub;
  readonly running: Running<EngineEvent>;
  readonly ends: (() => void)[];
}

export interface EmbeddedOptions {
  readonly quorum?: Partial<QuorumOptions>;
  /** Bytes in a packet. */
  readonly payload?: number;
  /** Sees all that the engines do. */
  readonly observe?: (node: number, effect: EngineEffect) => void;
}

/** The embedded engines of all nodes, as they are, in a simulated network. */
export class EmbeddedCluster {
  private readonly engines = new Map<number, SimulatedEngine>();
  private started = 0;

  constructor(
    private readonly network: Network,
    private readonly nodes: readonly Member[],
    private readonly options: EmbeddedOptions = {},
  ) {}

  start(id: number, host: Host): void {
    const self = this.nodes.find((node) => node.id === id);
    if (!self || this.engines.has(id)) throw new Error(`node ${id} cannot be started`);
    const engine = new Engine(this.settings(id), ++this.started, host.clock.monotonic());
    const known = {
      self,
      nodes: this.nodes,
      value: (key: string) => (key === 'totem.cluster_name' ? 'simulated' : undefined),
    };
    const hub = new Hub(known, (event) => running.post(event));
    const running = runMachine<EngineEvent, EngineEffect>(engine, host.clock, (effect) =>
      this.execute(id, hub, effect),
    );
    this.engines.set(id, { host, hub, running, ends: [] });
  }

  /** The engine ends without a word to the others; its machine may go on. */
  stop(id: number): void {
    const engine = this.engines.get(id);
    engine?.running.stop();
    this.engines.delete(id);
    for (const listener of engine?.ends ?? []) engine?.host.after(0, listener);
  }

  /**
   * The way in for a process on a node whose engine runs.
   * @param process if it can hang without the engine
   */
  connect(id: number, pid: number, process?: Host): Promise<Membership> {
    const engine = this.engines.get(id);
    if (!engine) throw new Error(`the engine of node ${id} does not run`);
    return embeddedMembership(connectionTo(engine, pid, process), pid);
  }

  /** What a node's corosync.conf says. */
  settings(self: number, { token = 1000 } = {}): EngineSettings {
    const nodes = this.nodes.map(({ id }) => id);
    const payload = this.options.payload ?? 1400;
    const totem = totemSettings(nodes.length, { token, tokenCoefficient: 0, payload });
    const quorum = { ...MAJORITY, expectedVotes: nodes.length, ...this.options.quorum };
    return { self, nodes, votes: 1, quorum, totem };
  }

  /** Something that a process of the node, or its administrator, wants. */
  post(id: number, event: EngineEvent): void {
    const engine = this.engines.get(id);
    if (engine?.host.isRunning) engine.running.post(event);
  }

  private execute(id: number, hub: Hub, effect: EngineEffect): void {
    this.options.observe?.(id, effect);
    if (effect.kind === 'send') {
      for (const to of effect.to)
        this.network.send(id, to, () => {
          const engine = this.engines.get(to);
          engine?.host.after(0, () => engine.running.post({ kind: 'packet', packet: effect.packet }));
        });
    } else if (effect.kind === 'stopped') this.stop(id);
    else if (effect.kind !== 'log' && effect.kind !== 'reload') hub.publish(effect);
  }
}

/** What the socket of the daemon is, without one. */
function connectionTo({ host, hub, ends }: SimulatedEngine, pid: number, process: Host = host): Connection {
  let tell: (event: unknown) => void = () => {};
  let take: (channel: number, data: Buffer) => void = () => {};
  let closed = false;
  const later = (action: () => void) => void host.after(0, () => closed || action());
  // A thawed process reads its backlog before anything that arrives in the same moment.
  const inbox: (() => void)[] = [];
  const deliver = (action: () => void) => {
    inbox.push(action);
    process.after(0, () => closed || inbox.shift()?.());
  };
  const client: HubClient = {
    pid,
    send: (event: MembershipEvent) => deliver(() => tell(event)),
    sendData: (channel, ...parts) => {
      const data = Buffer.concat(parts);
      deliver(() => take(channel, data));
    },
  };
  return {
    request: <Reply>(body: object) =>
      new Promise<Reply>((resolve, reject) => {
        later(async () => {
          try {
            resolve((await hub.request(body as MembershipRequest, client)) as Reply);
          } catch (error) {
            reject(error);
          }
        });
      }),
    onEvent: (listener) => {
      tell = listener;
    },
    send: (channel, data) => {
      const copy = Buffer.from(data);
      later(() => hub.data(channel, copy, client));
    },
    onData: (listener) => {
      take = listener;
    },
    onClosed: (listener) => void ends.push(listener),
    close: () => {
      later(() => hub.gone(client));
      later(() => {
        closed = true;
      });
    },
  };
}
