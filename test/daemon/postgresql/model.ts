/**
 * Servers, disks and a network for the agent's core. A record is a unique number, and an LSN counts records. The
 * servers check nothing that PostgreSQL would, and know no timelines.
 */
import {
  decide,
  failureOf,
  type Replication,
  replicationOf,
  reportOf,
} from '../../../daemon/postgresql/core/decide.js';
import { isRefused } from '../../../daemon/postgresql/core/election.js';
import { standingOf } from '../../../daemon/postgresql/core/standing.js';
import type { Fetch, Repair, Step } from '../../../daemon/postgresql/core/step.js';
import {
  hasWon,
  type Ledger,
  type Policy,
  type Report,
  type Server,
  SILENT,
  type View,
  type Wal,
} from '../../../daemon/postgresql/core/view.js';

interface Files {
  readonly database: string;
  readonly wal: number[];
  isStamped: boolean;
  readonly wasPrimary?: boolean;
  /** An operator has put it there. */
  isReplaced?: boolean;
  /** A primary has been shut down cleanly. */
  isShutDown?: boolean;
  /** The server accepts no session before it has replayed this much. */
  readonly consistentAt: number;
  /** The control file's value of a setting such as max_connections. */
  limit?: number;
}

interface WalSender {
  flushed: number;
  /** A sender loads new settings later than its server. */
  commits: Replication['commits'];
  isFresh: boolean;
}

interface Process {
  readonly id: string;
  isPrimary: boolean;
  replayed: number;
  readonly limit: number;
  loaded: Replication;
  /** A query blocks the replay, so the startup process loads no settings. */
  isHeld?: boolean;
  /** The source of the WAL receiver. */
  source: Replication['source'];
  /** It accepts no session before it gets a further record. */
  readonly silentUpTo: number;
  unsealedTurns: number;
  readonly slots: Set<string>;
  readonly senders: Map<string, WalSender>;
}

/** The turns that a keeper waits for the proof of a seal. */
const PROOF_TURNS = 5;

const slotOf = (node: string, term: object): string => JSON.stringify([node, term]);
const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
export const startsWith = (wal: readonly number[], prefix: readonly number[]): boolean =>
  prefix.every((record, lsn) => wal[lsn] === record);

export class World {
  readonly nodes: ModelNode[];
  policy: Policy = { initialPrimary: 'n0', waitsForStandby: true, excluded: [] };
  /** The nodes on one side of a partition. */
  isolated = new Set<ModelNode>();
  /** The oracle: the WAL up to the last acknowledged write. */
  acknowledged: readonly number[] = [];
  /** The kinds of steps that were taken. */
  readonly taken = new Set<string>();
  /** Whether each server starts with a higher limit than any before it. Otherwise it has its control file's. */
  raisesLimits = false;
  /** The records that announce a primary's limit. */
  readonly limits = new Map<number, number>();
  /** Whether a transaction is open that keeps a starting standby from accepting sessions. */
  hasBatchJob = false;
  asksForCopies = true;
  private serial = 0;

  /** @param isFenced whether the cluster lets only one node at a time be promoted */
  constructor(
    count: number,
    readonly isFenced: boolean,
  ) {
    this.nodes = Array.from({ length: count }, (_, index) => new ModelNode(this, `n${index}`));
  }

  unique = (): number => ++this.serial;

  reaches = (a: ModelNode, b: ModelNode): boolean => this.isolated.has(a) === this.isolated.has(b);

  acknowledge(wal: readonly number[]): void {
    if (startsWith(wal, this.acknowledged)) this.acknowledged = wal;
    else if (!startsWith(this.acknowledged, wal)) throw new Error('two primaries have acknowledged conflicting writes');
  }
}

export class ModelNode {
  ledger: Ledger | undefined;
  files: Files | undefined;
  server: Process | undefined;
  isStarted = true;
  /** The cluster does not promote it. */
  isBanned = false;
  /** Other nodes can connect to its server. */
  isListening = true;
  /** As a keeper of the previous release, it offers no WAL, and gives no verdicts. */
  isOld = false;
  private verdicts: Record<string, boolean> = {};
  /** The records that it receives in a round. */
  bandwidth = Number.POSITIVE_INFINITY;
  attempt: { id: string; isOverdue: boolean } | undefined;
  acceptedLoss: string | undefined;
  wasFounded = false;
  published: Report | undefined;
  readonly inbox = new Map<string, Report>();
  /** The step in progress. It yields between any two writes. */
  private work: Generator<void> | undefined;
  private wanted: Replication | undefined;

  constructor(
    private readonly world: World,
    readonly name: string,
  ) {
    this.reinstall();
  }

  reinstall(): void {
    this.wasFounded = false;
    this.ledger = undefined;
    this.files = { database: `db${this.world.unique()}`, wal: [0], isStamped: false, consistentAt: 0 };
  }

  /** A clean stop. */
  stop(): void {
    if (this.server?.isPrimary && this.files) {
      this.write();
      this.files.isShutDown = true;
    }
    this.crash();
  }

  /** A power cut. */
  crash(): void {
    this.isStarted = false;
    this.server = undefined;
    this.attempt = undefined;
    this.work = undefined;
    this.published = undefined;
    this.inbox.clear();
    this.verdicts = {};
  }

  receive(from: ModelNode): void {
    if (from.published && this.world.reaches(this, from)) this.inbox.set(from.name, from.published);
    else this.inbox.delete(from.name);
  }

  /** The server that has this node's slot, if it can be reached. */
  private upstream(source: Replication['source']): ModelNode | undefined {
    const node = this.world.nodes.find(({ name }) => name === source?.host);
    const hasSlot = source && node?.server?.slots.has(slotOf(this.name, source.term));
    return node && hasSlot && this.connectsTo(node) ? node : undefined;
  }

  private connectsTo = (node: ModelNode): boolean => node.isListening && this.world.reaches(this, node);

  private probe(): void {
    for (const node of this.world.nodes) {
      const report = this.inbox.get(node.name);
      if (!report?.verdicts || this.isOld) delete this.verdicts[node.name];
      else if (report.listener) this.verdicts[node.name] = this.connectsTo(node);
    }
  }

  private observe(): Server {
    const { server, files } = this;
    if (!server || !files) return { kind: 'stopped' };
    const isConfigured = isSame(server.loaded, this.wanted);
    const lsn = files.wal.length;
    if (server.isPrimary) {
      const senders = [...server.senders].map(([node, { flushed, isFresh }]) => ({ node, flushed, isFresh }));
      const slots = [...server.slots].map((slot) => JSON.parse(slot)[0] as string);
      return { kind: 'primary', lsn, oldest: 0, checkpoint: lsn, isConfigured, senders, slots, isBlocked: false };
    }
    const { replayed, isHeld = false } = server;
    const needsRestart = server.limit < (files.limit ?? 0) || server.unsealedTurns > PROOF_TURNS;
    const replay = { isReplayed: replayed === lsn && lsn >= files.consistentAt, needsRestart };
    if (this.isSilent()) return { ...SILENT, ...replay };
    const isStreaming = this.upstream(server.source) !== undefined;
    return { kind: 'standby', ...replay, isStreaming, isConfigured, received: lsn, replayed, isHeld };
  }

  private isSilent = (): boolean =>
    !!this.server && this.server.replayed < Math.max(this.files?.consistentAt ?? 0, this.server.silentUpTo + 1);

  private readWal(): Wal {
    const { server, files } = this;
    if (!files || server?.isPrimary) return { isSealed: false };
    const isSealed = !server || (!server.source && !this.wanted?.source);
    const isConsistent = files.wal.length >= files.consistentAt;
    return { isSealed, end: isConsistent ? files.wal.length : undefined, isShutDown: files.isShutDown };
  }

  view(): View {
    const { files, world } = this;
    return {
      node: this.name,
      policy: world.policy,
      nodes: world.nodes.map(({ name }) => name),
      ledger: this.ledger,
      data: files && {
        database: files.database,
        timeline: 1,
        isStamped: files.isStamped,
        isReplaced: files.isReplaced === true,
        isUnfinished: false,
        wasPrimary: files.wasPrimary === true,
      },
      server: this.observe(),
      wal: this.readWal(),
      wasFounded: this.wasFounded,
      peers: [...this.inbox.values()],
      verdicts: { ...this.verdicts },
      attempt: this.attempt && { ...this.attempt },
      acceptedLoss: this.acceptedLoss,
    };
  }

  standing() {
    const circumstances = {
      resource: 'db',
      isLowOnSpace: false,
      isStalled: false,
      error: undefined,
      repair: undefined,
    };
    return standingOf(this.view(), circumstances);
  }

  hasFailed = (): boolean => failureOf(this.view()) !== undefined;

  /** One turn of the keeper, or one write of its step. */
  turn(): void {
    if (!this.isStarted) return;
    if (this.work) {
      if (this.work.next().done) this.work = undefined;
      return;
    }
    this.wanted = replicationOf(this.view());
    this.wasFounded ||= this.ledger !== undefined;
    if (this.server)
      this.server.unsealedTurns = this.server.source && !this.wanted.source ? this.server.unsealedTurns + 1 : 0;
    const { slots } = this.wanted;
    if (slots && this.server?.isPrimary)
      for (const node of slots.nodes) this.server.slots.add(slotOf(node, slots.term));
    if (this.attempt && !hasWon(this.view()) && isRefused(this.view())) this.attempt = undefined;
    this.probe();
    const view = this.view();
    const report = reportOf(view, { host: this.name, port: 0, id: this.server?.id ?? '' });
    this.published = this.isOld ? { ...report, listener: undefined, isDonor: undefined, verdicts: undefined } : report;
    const step = decide(view);
    if (step) this.world.taken.add(step.kind);
    this.work = step && this.perform(step);
  }

  private *perform(step: Step): Generator<void> {
    const { server } = this;
    if (step.kind === 'rewind' || step.kind === 'copy') yield* this.repair(step);
    else if (step.kind === 'join') yield* this.join(step);
    else if (step.kind === 'fetch') yield* this.fetch(step);
    else if (step.kind === 'store') this.ledger = step.ledger;
    else if (step.kind === 'claim') yield* this.claim(step.ledger);
    else if (step.kind === 'restart-senders') server?.senders.clear();
    else if (step.kind === 'halt') this.server = undefined;
    else if (step.kind === 'retract') {
      this.server = undefined;
      yield;
      this.ledger = step.ledger;
    } else if (step.kind === 'promote') this.becomePrimary();
    else this.launch(step.kind === 'resume');
  }

  private launch(isPrimary: boolean): void {
    const { files, wanted, world } = this;
    if (!files || !wanted) return;
    if (isPrimary && !files.isShutDown) throw new Error(`${this.name} starts as a primary without a clean shutdown`);
    files.isShutDown = false;
    this.server = {
      id: String(world.unique()),
      isPrimary: false,
      replayed: 0,
      limit: world.raisesLimits ? world.unique() : (files.limit ?? 0),
      loaded: wanted,
      source: wanted.source,
      silentUpTo: world.hasBatchJob ? files.wal.length : 0,
      unsealedTurns: 0,
      slots: new Set(),
      senders: new Map(),
    };
    if (isPrimary) this.becomePrimary();
  }

  private becomePrimary(): void {
    const { server, files, world } = this;
    if (!server || !files) return;
    if (world.isFenced && !startsWith(files.wal, world.acknowledged))
      throw new Error(`${this.name} is promoted without an acknowledged write`);
    if (files.wal.length !== this.ledger?.lineage.at(-1)?.begin)
      throw new Error(`${this.name} has WAL after its position`);
    server.isPrimary = true;
    server.replayed = Number.POSITIVE_INFINITY;
    // A start as a primary writes no record of its own.
    if (!this.ledger.opening?.resumes) files.wal.push(world.unique());
    if (server.limit === (files.limit ?? 0)) return;
    const record = world.unique();
    files.wal.push(record);
    files.limit = server.limit;
    world.limits.set(record, server.limit);
  }

  private *claim(ledger: Ledger): Generator<void> {
    if (!this.ledger && this.files) this.files.isStamped = true;
    if (this.files) this.files.isReplaced = false;
    yield;
    this.ledger = ledger;
    yield;
    if (this.files) this.files.isStamped = true;
  }

  private *fetch({ donor, from, to }: Fetch): Generator<void> {
    const node = this.world.nodes.find(({ name }) => name === donor.host);
    for (const end of [Math.ceil((from + to) / 2), to]) {
      if (!node?.files || node.server?.id !== donor.id || !this.connectsTo(node) || !this.files) return;
      const theirs = node.files.wal.slice(0, end);
      yield;
      this.server = undefined;
      yield;
      const { wal } = this.files;
      if (!startsWith(theirs, wal)) throw new Error(`${this.name} fetches WAL that does not continue its own`);
      wal.push(...theirs.slice(wal.length));
    }
  }

  private *join(step: Repair & { kind: 'join' }): Generator<void> {
    const theirs = this.upstream(step.office)?.files?.wal;
    if (theirs && startsWith(theirs, this.files?.wal ?? [])) yield* this.claim(step.ledger);
    else yield* this.repair({ ...step, kind: 'copy', keepsOld: true });
  }

  private *repair(step: Repair): Generator<void> {
    const source = (): Files | undefined => this.upstream({ ...step.office })?.files;
    if (!source()) return;
    this.world.taken.add(step.kind);
    const old = this.files?.wal ?? [];
    this.server = undefined;
    yield;
    if (step.kind === 'rewind') {
      this.ledger = { ...step.before, repair: 'damaged' };
      this.files = { database: step.ledger.database, wal: [-1], isStamped: true, consistentAt: 0 };
      yield;
    }
    const found = source();
    if (!found) return;
    const shared = this.world.acknowledged.filter((record) => old.includes(record));
    if (!(step.kind === 'copy' && step.keepsOld) && !startsWith(found.wal, shared))
      throw new Error(`${this.name} discards an acknowledged write that its source lacks`);
    const wal = step.kind === 'rewind' ? old.slice(0, step.fork) : [...found.wal];
    const consistentAt = found.wal.length;
    const { limit = 0 } = found;
    yield;
    if (this.files && step.kind === 'copy') Object.assign(this.files, { isStamped: false, isReplaced: false });
    yield;
    this.files = { database: found.database, wal, isStamped: step.kind === 'rewind', consistentAt, limit };
    yield;
    yield* this.claim(step.ledger);
  }

  reload(): void {
    if (!this.server || !this.wanted) return;
    if (!this.server.isHeld && !(this.isSilent() && !this.wanted.source)) this.server.source = this.wanted.source;
    if (isSame(this.server.loaded, this.wanted)) return;
    this.server.loaded = this.wanted;
    for (const sender of this.server.senders.values()) sender.isFresh = false;
  }

  /** It pauses at a record that announces a higher limit than the server's. */
  replay(records: number): void {
    const { server, files } = this;
    if (!server || !files || server.isPrimary || server.isHeld) return;
    for (const record of files.wal.slice(server.replayed, server.replayed + records)) {
      files.limit = Math.max(files.limit ?? 0, this.world.limits.get(record) ?? 0);
      if (server.limit < files.limit) return;
      server.replayed++;
    }
  }

  /** Starts a query that blocks the replay for good. Without a source, the server cancels it. */
  hold(): void {
    if (this.server?.source && !this.isSilent()) this.server.isHeld = true;
  }

  write(): void {
    if (this.server?.isPrimary) this.files?.wal.push(this.world.unique());
  }

  /** Receives WAL, and acknowledges it. */
  stream(records: number, senderReloads: boolean): void {
    const from = this.upstream(this.server?.source);
    if (!from?.server || !from.files || !this.files) return;
    const { wal } = this.files;
    if (!startsWith(from.files.wal, wal)) throw new Error(`${this.name} streams onto WAL that ${from.name} lacks`);
    wal.push(...from.files.wal.slice(wal.length, wal.length + records));
    const { senders, loaded } = from.server;
    const sender = senders.get(this.name) ?? { flushed: 0, commits: loaded.commits, isFresh: true };
    senders.set(this.name, sender);
    sender.flushed = wal.length;
    if (senderReloads) sender.commits = loaded.commits;
    const { count, standbys } = sender.commits;
    const flushed = standbys.map((name) => senders.get(name)?.flushed ?? 0).sort((a, b) => b - a);
    this.world.acknowledge(from.files.wal.slice(0, flushed[count - 1] ?? 0));
  }

  /** The primary notices the connections that have ended. */
  dropSenders(): void {
    for (const node of this.world.nodes)
      if (node.upstream(node.server?.source) !== this) this.server?.senders.delete(node.name);
  }
}
