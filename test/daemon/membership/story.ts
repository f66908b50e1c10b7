/** Simulates ten minutes of a cluster's engines under random faults, and records their events. */
import type { EngineEffect } from '../../../daemon/membership/core.js';
import type { GroupChange } from '../../../daemon/membership/groups.js';
import type { Quorum, QuorumOptions } from '../../../daemon/membership/quorum.js';
import { EmbeddedCluster } from '../../simulator/embedded.js';
import { Host } from '../../simulator/host.js';
import { FAIR, Network } from '../../simulator/network.js';
import { Random } from '../../simulator/random.js';
import { Timeline } from '../../simulator/timeline.js';

/** The events that a node delivers during one view. */
export interface Chapter {
  quorum: Quorum;
  readonly begin: number;
  end: number;
  /** Messages in order, each with its group's members at delivery. */
  readonly lines: string[];
  /** The nodes that came from the previous view, according to the first group change. */
  readonly companions: Set<number>;
}

/** One incarnation of a node's engine. */
export interface Run {
  readonly node: number;
  readonly number: number;
  readonly host: Host;
  readonly sent: string[];
  readonly chapters: Chapter[];
  readonly groups: Map<string, string>;
  /** The nodes with a process in the common group. */
  present: readonly number[];
  /** The changes of that group. */
  readonly changes: GroupChange[];
}

const GROUPS = ['a', 'b', 'c'];
/** The common group, in which every node always has a process. */
const ALL = 'all';
const EVER = Number.POSITIVE_INFINITY;

/** Quorum settings that guarantee at most one quorate partition. */
const POLICIES: readonly Partial<QuorumOptions>[] = [
  {},
  { waitForAll: true },
  { waitForAll: true, autoTieBreaker: 'lowest' },
  { waitForAll: true, autoTieBreaker: 'highest' },
  { waitForAll: true, autoTieBreaker: [2, 1, 3] },
  { waitForAll: true, lastManStanding: true, lastManStandingWindow: 3000 },
];

export class Story {
  readonly timeline = new Timeline();
  readonly runs: Run[] = [];
  private readonly running = new Map<number, Run>();
  private readonly random: Random;
  private readonly network: Network;
  private readonly cluster: EmbeddedCluster;
  private readonly nodes: readonly number[];

  constructor(seed: number) {
    this.random = new Random(seed);
    this.network = new Network(this.timeline, this.random);
    this.nodes = [1, 2, 3, 4, 5].slice(0, 2 + this.random.below(4));
    this.cluster = new EmbeddedCluster(
      this.network,
      this.nodes.map((id) => ({ id, name: `node${id}` })),
      {
        // Many messages are larger than a packet.
        payload: 200,
        quorum: this.random.pick(POLICIES),
        observe: (node, effect) => this.note(node, effect),
      },
    );
    for (const node of this.nodes) this.start(node);
  }

  /** Advance the simulation by some minutes. */
  tell(minutes: number): void {
    const { timeline, random } = this;
    for (const end = timeline.now + minutes * 60_000; timeline.now < end; ) {
      timeline.run(random.between(0, 5000));
      for (let count = random.below(4); count > 0; count--) this.disturb();
      for (let count = random.below(100); count > 0; count--) {
        this.act(random.pick(this.nodes));
        if (random.chance(0.5)) timeline.run(random.between(0, 5));
      }
    }
  }

  /**
   * End all faults, and wait until all running nodes share a view.
   * @returns false at a timeout
   */
  settle(timeoutMs: number): boolean {
    const { timeline, network } = this;
    network.heal();
    network.weather = FAIR;
    for (const { host, node } of this.running.values()) {
      host.thaw();
      // A ring with unequal timeouts may break under packet loss.
      this.cluster.post(node, { kind: 'configure', settings: this.cluster.settings(node) });
    }
    const end = timeline.now + timeoutMs;
    do {
      for (; !this.isWhole; timeline.run(10)) if (timeline.now > end) return false;
      // Let pending messages arrive, and pending failure detections complete.
      timeline.run(5000);
    } while (!this.isWhole);
    return true;
  }

  /** Whether a ring with some packet loss stays intact and delivers promptly. */
  isSteady(): boolean {
    const views = this.views;
    this.network.weather = { ...FAIR, loss: 0.05 };
    for (let count = 0; count < 50; count++) this.act(this.random.pick([...this.running.keys()]));
    this.timeline.run(1500);
    this.network.weather = FAIR;
    const isHeard = ({ sent, chapters }: Run) =>
      chapters.at(-1)?.lines.some((line) => line.startsWith(`${sent.at(-1)} `));
    return views === this.views && [...this.running.values()].every((run) => run.sent.length === 0 || isHeard(run));
  }

  private get views(): number {
    return this.runs.reduce((sum, { chapters }) => sum + chapters.length, 0);
  }

  private get isWhole(): boolean {
    const views = [...this.running.values()].map(({ chapters }) => chapters.at(-1)?.quorum.partition);
    const running = [...this.running.keys()].sort().join(' ');
    return views.every((view) => view?.sequence === views[0]?.sequence && view?.members.join(' ') === running);
  }

  private start(node: number): void {
    if (this.running.has(node)) return;
    const run: Run = {
      node,
      number: this.runs.length,
      host: new Host(this.timeline),
      sent: [],
      chapters: [],
      groups: new Map(),
      present: [],
      changes: [],
    };
    this.runs.push(run);
    this.running.set(node, run);
    this.cluster.start(node, run.host);
    for (const group of [...GROUPS, ALL]) this.cluster.post(node, { kind: 'join', group, pid: run.number });
  }

  private crash(node: number): void {
    const run = this.running.get(node);
    if (!run) return;
    run.host.crash();
    this.cluster.stop(node);
    this.running.delete(node);
    this.close(run);
  }

  /** Timeouts that may differ from the other nodes', as after a partial update of corosync.conf. */
  private configure(node: number): void {
    const settings = this.cluster.settings(node, { token: this.random.between(500, 1500) });
    this.cluster.post(node, { kind: 'configure', settings });
  }

  private close({ chapters }: Run): void {
    const last = chapters.at(-1);
    if (last) last.end = Math.min(last.end, this.timeline.now);
  }

  /** A process sends a message, or joins or leaves a group. */
  private act(node: number): void {
    const run = this.running.get(node);
    if (!run?.host.isRunning) return;
    const { random } = this;
    const group = random.pick(GROUPS);
    const pid = run.number;
    if (random.chance(0.05)) this.cluster.post(node, { kind: random.pick(['join', 'leave']), group, pid });
    const text = `${node}.${run.number}.${run.sent.length}`;
    run.sent.push(text);
    const message = Buffer.from(text.padEnd(random.chance(0.1) ? random.below(2000) : 0));
    this.cluster.post(node, { kind: 'send', group, pid, message });
  }

  private note(node: number, effect: EngineEffect): void {
    const run = this.running.get(node);
    if (!run) return;
    const now = this.timeline.now;
    if (effect.kind === 'stopped') this.crash(node);
    else if (effect.kind === 'view') {
      const last = run.chapters.at(-1);
      if (last?.quorum.partition === effect.quorum.partition) {
        // Only the expected votes have changed.
        last.quorum = effect.quorum;
        return;
      }
      this.close(run);
      run.chapters.push({ quorum: effect.quorum, begin: now, end: EVER, lines: [], companions: new Set(run.present) });
    } else if (effect.kind === 'message') {
      run.chapters
        .at(-1)
        ?.lines.push(`${effect.message.toString().trimEnd()} to ${run.groups.get(effect.group) ?? ''}`);
    } else if (effect.kind === 'change') {
      const names = effect.members.map((member) => `${member.node}:${member.pid}`);
      run.groups.set(effect.group, names.sort().join(' '));
      if (effect.group !== ALL) return;
      run.changes.push(effect);
      run.present = effect.members.map((member) => member.node);
      const chapter = run.chapters.at(-1);
      if (chapter?.begin !== now) return;
      for (const member of [...effect.joined, ...effect.left]) chapter.companions.delete(member.node);
    } else if (effect.kind === 'log' && process.env['STORY']) {
      console.log(`${now.toFixed(1)} node ${node}: ${effect.text}`);
    }
  }

  /** Inject or repair one fault. */
  private disturb(): void {
    const { random, network, nodes } = this;
    const node = random.pick(nodes);
    const host = this.running.get(node)?.host;
    const events = [
      () => this.crash(node),
      () => this.cluster.post(node, { kind: 'shutdown' }),
      () => this.start(node),
      () => this.start(node),
      () => this.start(node),
      () => this.configure(node),
      () => {
        host?.freeze();
        this.timeline.after(random.between(1, 4000), () => host?.thaw());
      },
      () => {
        const mixed = random.shuffle(nodes);
        const at = random.below(nodes.length);
        network.heal();
        network.split([mixed.slice(0, at), mixed.slice(at)]);
      },
      () => network.close(node, random.pick(nodes)),
      () => network.heal(),
      () => network.heal(),
      () => {
        const delay = random.next() ** 3 * 20;
        network.weather = { loss: random.next() ** 4 / 2, duplication: random.next() / 10, delay };
      },
      () => {
        network.weather = FAIR;
      },
    ];
    random.pick(events)();
  }
}
