/** Keeps a server's state under observation, and its settings, role and slots as they should be. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import type { ProcessId } from '../../../lib/os/processes/process.js';
import { type Replication, replicationOf } from '../core/decide.js';
import { isFollowing, isIntact, type Server, SILENT, type Standby, type View, type Wal } from '../core/view.js';
import { type RunFiles, type Settings, sinceBoot } from '../run-files.js';
import { AccessRules } from '../server/access.js';
import { Configuration, readerOf } from '../server/configuration.js';
import { readControl } from '../server/control.js';
import { Fallback } from '../server/fallback.js';
import type { SettingReader } from '../server/limits.js';
import { slotName } from '../server/names.js';
import { type Observation, observe } from '../server/observe.js';
import {
  cpuTicks,
  findPostmaster,
  isSuspended,
  type Postmaster,
  serverProcesses,
  signal,
} from '../server/processes.js';
import { roleStatement, slotStatements } from '../server/provision.js';
import { isReplayingAt, WalScan } from '../server/records.js';
import { Seal } from '../server/seal.js';
import { type Query, Session } from '../server/session.js';
import { UserFiles } from '../server/user-files.js';
import { releaseTimelines } from '../server/wal.js';

/** A session that stays open would not show that the postmaster hangs. */
const RECONNECT_INTERVAL_MS = 5000;
/** A server is frozen if it has not answered for this long, and has not worked either. */
const FROZEN_AFTER_MS = 20_000;
const MIN_WORK_TICKS = 20;
const BLOCKED_AFTER_MS = 10_000;
const HELD_AFTER_MS = 1000;
const STATEMENT_TIMEOUT_MS = 10_000;
/** PostgreSQL's code for a server that is starting or stopping. */
const CANNOT_CONNECT_NOW = '57P03';

export class Watch {
  readonly configuration: Configuration;
  readonly userFiles: UserFiles;
  readonly access: AccessRules;
  readonly fallback: Fallback;
  readonly configured: SettingReader;
  /** Why the server accepts no session, or ignores our settings. */
  problem: string | undefined;
  private readonly user: string;
  private readonly session: Session;
  private connectedAt = 0;
  private silence: { readonly since: number; readonly ticks: number } | undefined;
  private waitingSince = new Map<string, number>();
  private held: { readonly since: number; readonly at: number } | undefined;
  private readonly seal: Seal;
  private readonly scan = new WalScan();
  /** The settings after which the server was last signalled. */
  private reloaded: object | undefined;
  /** The password that the role got from this keeper. */
  private password: string | undefined;

  constructor(
    private readonly files: RunFiles,
    { user, layout }: Settings,
  ) {
    this.user = user;
    this.configuration = new Configuration(files);
    this.configured = readerOf(layout, this.configuration.path);
    this.userFiles = new UserFiles(layout, files);
    this.access = new AccessRules(user);
    this.fallback = new Fallback(layout, files);
    this.seal = new Seal(files, this.configuration.unsourcedSince);
    this.session = new Session(user);
  }

  launched(server: ProcessId): void {
    this.reset();
    this.seal.record(server);
  }

  /** @throws */
  async execute({ layout }: Settings, sql: string, timeoutMs = STATEMENT_TIMEOUT_MS): Promise<void> {
    const postmaster = findPostmaster(layout.datadir);
    if (!postmaster) throw new Error('the server does not run');
    await this.session.query(postmaster, timeoutMs, sql);
  }

  /**
   * Writes the settings that a view calls for, and then observes the server and its WAL.
   * @param running the postmaster that the keeper has launched
   */
  async look(settings: Settings, view: View, running: ProcessId | undefined): Promise<Pick<View, 'server' | 'wal'>> {
    const { layout } = settings;
    const replication = replicationOf(view);
    this.problem = undefined;
    if (isIntact(view)) await this.userFiles.check();
    this.configuration.write(settings, replication, this.userFiles.path, this.userFiles.applied);
    if (isIntact(view) && this.configuration.removeOverrides(layout) && running) signal(running.pid, 'SIGHUP');
    if (replication.source) this.seal.reset();
    if (!running) {
      const isStopped = view.data !== undefined && serverProcesses(layout.datadir).length === 0;
      return {
        server: { kind: 'stopped' },
        wal: isStopped ? await this.readWal(settings, view, true) : { isSealed: false },
      };
    }
    const server = await this.ask(settings, replication, view.nodes, running);
    if (server.kind !== 'standby' && server.kind !== 'silent') return { server, wal: { isSealed: false } };
    if (replication.slots) return { server, wal: { isSealed: false } };
    const standby = server.kind === 'standby' ? server : undefined;
    const isSealed = this.seal.holds(running) && !standby?.isStreaming;
    if (isSealed && !replication.isReadOnly) releaseTimelines(layout);
    if (standby?.isStreaming && isFollowing(view)) return { server, wal: { isSealed } };
    const wal = await this.readWal(settings, view, isSealed, standby);
    const { end } = wal;
    const isReplayed =
      end !== undefined && (standby ? standby.replayed === end : await isReplayingAt(layout, running, end));
    const isOverdue = !isSealed && !replication.source && this.seal.isOverdue();
    return { server: { ...server, isReplayed, needsRestart: server.needsRestart || isOverdue }, wal };
  }

  private async readWal({ layout }: Settings, view: View, isSealed: boolean, standby?: Standby): Promise<Wal> {
    if (view.data?.isUnfinished || existsSync(join(layout.datadir, 'backup_label'))) return { isSealed };
    try {
      const control = await readControl(layout);
      const { end, isDamaged } = this.scan.read(layout, control, standby);
      // While WAL arrives or is being recovered, its files change during the read.
      const isSettled = isSealed && !view.ledger?.repair && control === (await readControl(layout));
      return { isSealed, end, isDamaged: isDamaged && isSettled, isShutDown: control.state === 'shut down' };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EIO') throw error;
      this.problem = (error as Error).message;
      return { isSealed, isDamaged: !isIntact(view) };
    }
  }

  private async ask(
    settings: Settings,
    replication: Replication,
    nodes: readonly string[],
    running: ProcessId,
  ): Promise<Server> {
    const postmaster = findPostmaster(settings.layout.datadir);
    if (postmaster?.isStopping) return replication.slots ? { kind: 'stopping' } : { ...SILENT, isHeld: true };
    if (!postmaster?.socketDirectory) return SILENT;
    const needsProof = !replication.source && !replication.slots && !this.seal.holds(running);
    if (sinceBoot() > this.connectedAt + RECONNECT_INTERVAL_MS) {
      this.session.close();
      this.connectedAt = sinceBoot();
    }
    const again = () => observe(this.session, postmaster, settings.layout, this.configuration.wanted, nodes);
    let seen: Observation;
    try {
      seen = await again();
      this.silence = undefined;
      if (await this.correct(settings, replication, postmaster, seen)) seen = await again();
      if (needsProof && seen.isConfigured) {
        this.session.close();
        seen = await again();
        this.seal.examine(running, seen);
      }
    } catch (error) {
      // A server that accepts no session must still get its source.
      if (this.reloaded !== this.configuration.wanted) await this.reload(postmaster);
      return this.withoutAnswer(settings, postmaster, error as Error);
    }
    const { server } = seen;
    if (server.kind === 'standby') return { ...server, isReplayed: false, isHeld: this.isHeld(server) };
    const { term, nodes: users = [] } = replication.slots ?? {};
    const slots = users.filter((node) =>
      seen.slots.some(({ name, isLost }) => !isLost && term && name === slotName(node, term)),
    );
    return { ...server, slots, isBlocked: this.isBlocked(seen.waiting) };
  }

  /** @returns whether it has changed anything */
  private async correct(settings: Settings, { slots }: Replication, postmaster: Postmaster, seen: Observation) {
    let needsReload = !seen.isConfigured;
    const statements: string[] = [];
    const query: Query = (sql) => this.session.query(postmaster, STATEMENT_TIMEOUT_MS, sql);
    try {
      const revision = seen.isConfigured && this.configuration.wanted;
      if (await this.access.apply(seen.accessFile, this.files.parameters().access ?? '', revision, query))
        needsReload = true;
      if (needsReload) await this.reload(postmaster);
      // A full disk or a busy server leaves the earlier copies.
      await this.fallback.learn(postmaster.pid, seen.accessFile, query).catch(() => {});
      if (seen.server.kind === 'primary' && slots) {
        await this.provideRole(settings, postmaster);
        statements.push(
          ...slotStatements(
            slots.nodes.map((node) => slotName(node, slots.term)),
            seen.slots,
          ),
        );
      }
      for (const statement of statements) await this.execute(settings, statement);
    } catch (error) {
      this.problem = (error as Error).message;
    }
    return needsReload || statements.length > 0;
  }

  private async reload({ pid }: Postmaster): Promise<void> {
    await this.userFiles.makeLoadable();
    signal(pid, 'SIGHUP');
    this.reloaded = this.configuration.wanted;
  }

  private async provideRole(settings: Settings, postmaster: Postmaster): Promise<void> {
    const password = this.files.password();
    if (password === this.password) return;
    await this.execute(settings, roleStatement(password));
    if (this.password === undefined) {
      // The checkpoint that a promotion begins is spread over minutes, and a rewind has to wait for it.
      const session = new Session(this.user);
      void session.query(postmaster, 0, 'CHECKPOINT').then(
        () => session.close(),
        () => {},
      );
    }
    this.password = password;
  }

  private withoutAnswer({ layout }: Settings, { pid }: Postmaster, error: Error): Server {
    if ((error as { code?: string }).code !== CANNOT_CONNECT_NOW) this.problem = error.message;
    if (!(error instanceof CibError)) {
      this.silence = undefined;
      return SILENT;
    }
    const now = { since: sinceBoot(), ticks: cpuTicks(layout.datadir) };
    if (!this.silence || (now.ticks - this.silence.ticks > MIN_WORK_TICKS && !isSuspended(pid))) this.silence = now;
    return now.since - this.silence.since > FROZEN_AFTER_MS ? { kind: 'frozen' } : SILENT;
  }

  private isHeld({ isHeld, replayed }: Pick<Standby, 'isHeld' | 'replayed'>): boolean {
    if (!isHeld) this.held = undefined;
    else if (this.held?.at !== replayed) this.held = { since: sinceBoot(), at: replayed };
    return this.held !== undefined && sinceBoot() > this.held.since + HELD_AFTER_MS;
  }

  private isBlocked(waiting: readonly string[]): boolean {
    const now = sinceBoot();
    this.waitingSince = new Map(waiting.map((commit) => [commit, this.waitingSince.get(commit) ?? now]));
    return [...this.waitingSince.values()].some((since) => now - since > BLOCKED_AFTER_MS);
  }

  /** Call it when the server is stopped. */
  reset(): void {
    this.session.close();
    this.silence = undefined;
    this.held = undefined;
    this.seal.reset();
  }
}
