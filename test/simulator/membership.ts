import type {
  Group,
  GroupListener,
  GroupMember,
  Member,
  Membership,
  MembershipView,
} from '../../lib/clients/membership/membership.js';
import type { Host } from './host.js';
import type { Random } from './random.js';
import type { Timeline } from './timeline.js';

/** An entry in a configuration's total order. */
type Entry =
  | { readonly kind: 'join' | 'leave'; readonly group: string; readonly from: GroupMember }
  | { readonly kind: 'message'; readonly group: string; readonly from: GroupMember; readonly message: Buffer };

interface Configuration {
  readonly nodes: ReadonlySet<Node>;
  readonly log: Entry[];
  /** The membership is changing, so new messages wait for the next configuration. */
  isOver: boolean;
}

/** A process that uses the membership. */
class Client {
  readonly groups = new Map<string, GroupListener>();
  readonly views: ((view: MembershipView) => void)[] = [];
  readonly ends: (() => void)[] = [];
  /** A number is a pause, in milliseconds. */
  private readonly told: ((() => void) | number)[] = [];
  private isWaiting = false;

  constructor(
    readonly pid: number,
    readonly host: Host,
    private readonly random: Random,
    public view: MembershipView,
  ) {}

  /** Events that arrive while the process is busy are delivered in one batch, before any of their consequences. */
  tell(news: (() => void) | number): void {
    this.told.push(news);
    if (!this.isWaiting) this.wait(this.random.chance(0.1) ? this.random.between(0, 50) : 0);
  }

  private wait(pause: number): void {
    this.isWaiting = true;
    this.host.after(pause, () => {
      for (let next = this.told.shift(); next !== undefined; next = this.told.shift()) {
        if (typeof next === 'number') return this.wait(next);
        next();
      }
      this.isWaiting = false;
    });
  }
}

const isSame = (a: GroupMember, b: GroupMember): boolean => a.node === b.node && a.pid === b.pid;

/** The engine of one node, as long as it runs. */
class Node {
  readonly clients = new Set<Client>();
  readonly groups = new Map<string, readonly GroupMember[]>();
  /** Sent, but not ordered yet. */
  outbox: Entry[] = [];
  isSending = false;
  /** It has announced its stop, so no peer waits for it. */
  hasLeft = false;
  /** How much of the order has reached this node. */
  reached = 0;

  constructor(
    readonly self: Member,
    readonly host: Host,
    public configuration: Configuration,
    public view: MembershipView,
  ) {}

  /** Deliver the ordered entries up to a position. */
  reach(end: number): void {
    while (this.reached < end) this.deliver(this.configuration.log[this.reached++] as Entry);
  }

  deliver(entry: Entry): void {
    const members = this.groups.get(entry.group) ?? [];
    if (entry.kind === 'message') {
      // Only current members receive it.
      this.tell(entry.group, members, (listener) => listener.received(Buffer.from(entry.message), entry.from));
      return;
    }
    const others = members.filter((member) => !isSame(member, entry.from));
    const [next, joined, left] =
      entry.kind === 'join' ? [[...others, entry.from], [entry.from], []] : [others, [], [entry.from]];
    this.groups.set(entry.group, next);
    this.tell(entry.group, next, (listener) => listener.changed(next, joined, left));
  }

  /** Install a configuration, given the nodes that came from the old one and the current group members. */
  install(
    view: MembershipView,
    together: ReadonlySet<number>,
    groups: ReadonlyMap<string, readonly GroupMember[]>,
    lag?: () => number,
  ) {
    this.view = view;
    for (const client of this.clients) {
      if (lag) client.tell(lag());
      client.tell(() => {
        client.view = view;
        for (const listener of client.views) listener(view);
      });
      if (lag) client.tell(lag());
    }
    for (const group of new Set([...this.groups.keys(), ...groups.keys()])) {
      const before = this.groups.get(group) ?? [];
      const now = groups.get(group) ?? [];
      // A process from another partition leaves and joins again, even if it is already back.
      const stayed = (member: GroupMember) => together.has(member.node) && before.some((one) => isSame(one, member));
      const joined = now.filter((member) => !stayed(member));
      const left = before.filter((member) => !together.has(member.node));
      this.groups.set(group, now);
      if (joined.length + left.length > 0) this.tell(group, now, (listener) => listener.changed(now, joined, left));
    }
  }

  private tell(group: string, members: readonly GroupMember[], call: (listener: GroupListener) => void): void {
    for (const client of this.clients) {
      if (!members.some((member) => member.node === this.self.id && member.pid === client.pid)) continue;
      client.tell(() => {
        const listener = client.groups.get(group);
        if (listener) call(listener);
      });
    }
  }
}

export interface FakeMembershipOptions {
  /** Milliseconds from a change of connectivity to the new configuration. */
  readonly detection?: number;
  /** Milliseconds for which nothing is delivered after a node is lost, unless it returns sooner. */
  readonly stall?: number;
  /**
   * Behave as Corosync does: a booting node works alone until the merge, and each process learns of a new view, and
   * then of its groups, up to so many milliseconds late.
   */
  readonly synchronisation?: number;
  /** The maximum message latency, in milliseconds. */
  readonly latency?: number;
  /** Whether these nodes are quorate; by default, a majority is. */
  readonly isQuorate?: (members: readonly Member[]) => boolean;
  /** Whether the configuration names a quorum device; by default, if `isQuorate` is given. */
  readonly hasDevice?: boolean;
}

/**
 * An in-process fake of a cluster's membership. It keeps the contract of the real engines: total order and virtual
 * synchrony. Latencies are random, as is the number of pending messages that each side of a split still receives.
 */
export class FakeMembership {
  private readonly running = new Map<number, Node>();
  /** Which nodes reach each other. */
  private sides: readonly ReadonlySet<number>[];
  private sequence = 0;
  private changes = 0;
  private readonly detection: number;
  private readonly stall: number;
  /** By `NODE PEER`, since when a node has missed a member of its configuration. */
  private missedSince = new Map<string, number>();
  private readonly latency: number;
  private readonly lag: (() => number) | undefined;
  private readonly values: Readonly<Record<string, string>>;
  private readonly isQuorate: (members: readonly Member[]) => boolean;

  constructor(
    private readonly timeline: Timeline,
    private readonly random: Random,
    private readonly nodes: readonly Member[],
    {
      detection = 500,
      stall = 0,
      latency = 2,
      synchronisation,
      isQuorate,
      hasDevice = isQuorate !== undefined,
    }: FakeMembershipOptions = {},
  ) {
    this.sides = [new Set(nodes.map(({ id }) => id))];
    this.detection = detection;
    this.stall = stall;
    this.latency = latency;
    this.lag = synchronisation === undefined ? undefined : () => random.next() ** 2 * synchronisation;
    this.values = { 'totem.cluster_name': 'simulated', ...(hasDevice && { 'quorum.device.model': 'net' }) };
    this.isQuorate = isQuorate ?? (({ length }) => length > nodes.length / 2);
  }

  /** Start the engine of a node. It is alone until the others have found it. */
  start(id: number, host: Host): void {
    const self = this.nodes.find((node) => node.id === id);
    if (!self || this.running.has(id)) throw new Error(`node ${id} cannot be started`);
    const configuration = { nodes: new Set<Node>(), log: [], isOver: true };
    const node = new Node(self, host, configuration, { sequence: 0, members: [self], quorate: false });
    this.running.set(id, node);
    this.install([node]);
    this.rearrange();
  }

  /** Stop a node's engine, or its whole machine. */
  stop(id: number, isOrderly = false): void {
    const node = this.running.get(id);
    if (!node) return;
    node.hasLeft = isOrderly;
    this.running.delete(id);
    for (const { host, ends } of node.clients) for (const listener of ends) host.after(0, listener);
    this.rearrange();
  }

  /** Partition the network. A node that is on no side is isolated. */
  partition(...sides: readonly (readonly number[])[]): void {
    const named = new Set(sides.flat());
    const alone = this.nodes.filter(({ id }) => !named.has(id)).map(({ id }) => [id]);
    this.sides = [...sides, ...alone].map((side) => new Set(side));
    this.rearrange();
  }

  /** As Corosync can: a node installs a configuration of its own and returns, and the others see no change. */
  stray(id: number): void {
    const node = this.running.get(id);
    if (!node || node.configuration.isOver || this.changed().length > 0) return;
    const { view, self } = node;
    node.reach(node.configuration.log.length);
    const groups = new Map(node.groups);
    const own = new Map([...groups].map(([name, members]) => [name, members.filter((member) => member.node === id)]));
    node.install({ sequence: ++this.sequence, members: [self], quorate: this.isQuorate([self]) }, new Set([id]), own);
    node.install({ ...view, sequence: ++this.sequence }, new Set([id]), groups, this.lag);
  }

  /** Votes have changed, but no membership. */
  recount(): void {
    for (const node of this.running.values()) {
      const { view, groups, configuration } = node;
      const quorate = configuration.isOver ? view.quorate : this.isQuorate(view.members);
      if (quorate !== view.quorate)
        node.install({ ...view, quorate }, new Set(view.members.map(({ id }) => id)), groups);
    }
  }

  /** Whether all that a node has sent has reached the others of its configuration. */
  isDrained(id: number): boolean {
    const { outbox, configuration } = this.running.get(id) as Node;
    return outbox.length === 0 && [...configuration.nodes].every(({ reached }) => reached === configuration.log.length);
  }

  heal(): void {
    this.partition(this.nodes.map(({ id }) => id));
  }

  /** Open a client connection on a node whose engine runs. */
  connect(id: number, pid: number, process?: Host): Membership {
    const node = this.running.get(id);
    if (!node) throw new Error(`the engine of node ${id} does not run`);
    const { self, host, view } = node;
    const client = new Client(pid, process ?? host, this.random, view);
    node.clients.add(client);
    return {
      self,
      get view() {
        return client.view;
      },
      onView: (listener) => void client.views.push(listener),
      onClosed: (listener) => void client.ends.push(listener),
      value: async (key) => this.values[key],
      nodes: async () => [...this.nodes],
      join: async (name, listener) => this.join(node, client, name, listener),
      close: () => {
        for (const group of client.groups.keys()) this.send(node, { kind: 'leave', group, from: { node: id, pid } });
        node.clients.delete(client);
      },
    };
  }

  private join(node: Node, client: Client, group: string, listener: GroupListener): Group {
    const from: GroupMember = { node: node.self.id, pid: client.pid };
    client.groups.set(group, listener);
    if (!client.host.hasCrashed) this.send(node, { kind: 'join', group, from });
    return {
      get backlog() {
        return node.outbox.reduce((sum, entry) => sum + (entry.kind === 'message' ? entry.message.length : 0), 0);
      },
      send: (message) => {
        if (!client.host.hasCrashed) this.send(node, { kind: 'message', group, from, message: Buffer.from(message) });
      },
      leave: () => {
        client.groups.delete(group);
        this.send(node, { kind: 'leave', group, from });
      },
    };
  }

  private delay(): number {
    return this.random.between(0.05, this.latency);
  }

  private send(node: Node, entry: Entry): void {
    node.outbox.push(entry);
    this.order(node);
  }

  /** Order a node's pending messages, and deliver them to each node with its own latency. */
  private order(node: Node): void {
    if (node.isSending || node.outbox.length === 0) return;
    node.isSending = true;
    node.host.after(this.delay(), () => {
      node.isSending = false;
      const { configuration } = node;
      if (configuration.isOver) return;
      configuration.log.push(...node.outbox);
      node.outbox = [];
      const end = configuration.log.length;
      for (const member of configuration.nodes) {
        this.timeline.after(this.delay(), () => {
          if (member.configuration === configuration && !configuration.isOver) member.reach(end);
        });
      }
    });
  }

  /** Install the new configurations after the detection delay. */
  private rearrange(): void {
    for (const nodes of this.changed())
      for (const { configuration } of nodes)
        if (!this.lag || [...configuration.nodes].some((node) => !nodes.includes(node))) configuration.isOver = true;
    const change = ++this.changes;
    this.timeline.after(Math.max(this.detection * this.random.between(0.8, 1.2), this.remainingStall()), () => {
      // Otherwise connectivity has changed again, and detection restarts.
      if (change !== this.changes) return;
      this.missedSince.clear();
      for (const nodes of this.changed()) this.install(nodes);
    });
  }

  /** Each further loss starts the timeouts again. A node that has rebooted answers in the place of its former boot. */
  private remainingStall(): number {
    const { now } = this.timeline;
    const missed = this.changed().flatMap((side) =>
      side.flatMap(({ self, configuration }) =>
        [...configuration.nodes]
          .filter((peer) => !peer.hasLeft && !side.some((node) => node.self === peer.self))
          .map((peer) => `${self.id} ${peer.self.id}`),
      ),
    );
    this.missedSince = new Map(missed.map((key) => [key, this.missedSince.get(key) ?? now]));
    return Math.max(...this.missedSince.values()) + this.stall - now;
  }

  /** Whether some node receives nothing, because it waits for a new configuration. */
  get isStalled(): boolean {
    return [...this.running.values()].some(({ configuration }) => configuration.isOver);
  }

  /** Nodes that reach each other and are not in a configuration of exactly these. */
  private changed(): Node[][] {
    return this.sides
      .map((side) => [...this.running.values()].filter(({ self }) => side.has(self.id)))
      .filter((nodes) =>
        nodes.some(({ configuration }) => configuration.isOver || !isExactly(configuration.nodes, nodes)),
      );
  }

  private install(nodes: readonly Node[]): void {
    for (const old of new Set(nodes.map(({ configuration }) => configuration))) this.finish(old, nodes);
    const members = nodes.map(({ self }) => self).sort((a, b) => a.id - b.id);
    const view = { sequence: ++this.sequence, members, quorate: this.isQuorate(members) };
    const groups = new Map<string, GroupMember[]>();
    for (const { self, groups: theirs } of nodes) {
      for (const [group, processes] of theirs) {
        const own = processes.filter(({ node }) => node === self.id);
        groups.set(group, [...(groups.get(group) ?? []), ...own]);
      }
    }
    const configuration: Configuration = { nodes: new Set(nodes), log: [], isOver: false };
    const before = new Map(nodes.map((node) => [node, node.configuration]));
    for (const node of nodes) {
      const together = nodes.filter((other) => before.get(other) === before.get(node)).map(({ self }) => self.id);
      node.configuration = configuration;
      node.reached = 0;
      node.install(view, new Set(together), groups, this.lag);
      this.order(node);
    }
  }

  /**
   * Nodes that leave a configuration together deliver the same messages: at least those that any of them has received
   * or sent.
   */
  private finish({ log, nodes }: Configuration, present: readonly Node[]): void {
    const together = present.filter((node) => nodes.has(node));
    const known = Math.max(0, ...together.map(({ reached }) => reached));
    const end = known + this.random.below(log.length - known + 1);
    const own = new Set(together.map(({ self }) => self.id));
    const rest = log.slice(end).filter(({ from }) => own.has(from.node));
    for (const node of together) {
      node.reach(end);
      for (const entry of rest) node.deliver(entry);
    }
  }
}

const isExactly = (set: ReadonlySet<Node>, nodes: readonly Node[]): boolean =>
  set.size === nodes.length && nodes.every((node) => set.has(node));
