/** Keeps a server's state under observation, and its settings, role and slots as they should be. */
import { randomUUID } from 'node:crypto';
import { CibError } from '../../../cib/result/error.js';
import type { Replication } from '../core/decide.js';
import type { Server } from '../core/view.js';
import { type RunFiles, type Settings, sinceBoot } from '../run-files.js';
import { allowReplication, Configuration } from '../server/configuration.js';
import { slotName } from '../server/names.js';
import { type Observation, observe } from '../server/observe.js';
import { cpuTicks, findPostmaster, isSuspended, type Postmaster, signal } from '../server/processes.js';
import { roleStatement, slotStatements } from '../server/provision.js';
import { Session } from '../server/session.js';
import { hasRecordAfter } from '../server/wal.js';

/** A session that stays open would not show that the postmaster hangs. */
const RECONNECT_INTERVAL_MS = 5000;
/** A server is frozen if it has not answered for this long, and has not worked either. */
const FROZEN_AFTER_MS = 20_000;
const MIN_WORK_TICKS = 20;
const BLOCKED_AFTER_MS = 10_000;
const STATEMENT_TIMEOUT_MS = 10_000;
/** PostgreSQL's code for a server that is starting or stopping. */
const CANNOT_CONNECT_NOW = '57P03';

export class Watch {
  readonly configuration: Configuration;
  /** Why the server accepts no session, or ignores our settings. */
  problem: string | undefined;
  private readonly session: Session;
  private connectedAt = 0;
  private silence: { readonly since: number; readonly ticks: number } | undefined;
  private waitingSince = new Map<string, number>();
  private lastCheck = { key: '', isReplayed: false };
  /** The password that the role got from this keeper. */
  private password: string | undefined;

  constructor(
    private readonly files: RunFiles,
    private readonly user: string,
  ) {
    this.configuration = new Configuration(files, randomUUID);
    this.session = new Session(user);
  }

  /** @throws */
  async execute({ layout }: Settings, sql: string, timeoutMs = STATEMENT_TIMEOUT_MS): Promise<void> {
    const postmaster = findPostmaster(layout.datadir);
    if (!postmaster) throw new Error('the server does not run');
    await this.session.query(postmaster, timeoutMs, sql);
  }

  /**
   * Observes a server that has been launched.
   * @param needsPosition also while it streams
   */
  async look(settings: Settings, replication: Replication, nodes: string[], needsPosition: boolean): Promise<Server> {
    this.problem = undefined;
    const postmaster = findPostmaster(settings.layout.datadir);
    if (!postmaster?.socketDirectory) return { kind: 'silent' };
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
    } catch (error) {
      return this.withoutAnswer(settings, postmaster, error as Error);
    }
    const { server } = seen;
    if (server.kind === 'standby') {
      const isReplayed = (needsPosition || !server.isStreaming) && (await this.isReplayed(settings, server));
      return { ...server, isReplayed };
    }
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
    try {
      if (needsReload) this.configuration.removeOverrides(settings.layout);
      if (allowReplication(seen.accessFile)) needsReload = true;
      if (needsReload) signal(postmaster.pid, 'SIGHUP');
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
      return { kind: 'silent' };
    }
    const now = { since: sinceBoot(), ticks: cpuTicks(layout.datadir) };
    if (!this.silence || (now.ticks - this.silence.ticks > MIN_WORK_TICKS && !isSuspended(pid))) this.silence = now;
    return { kind: now.since - this.silence.since > FROZEN_AFTER_MS ? 'frozen' : 'silent' };
  }

  private async isReplayed({ layout }: Settings, server: { received: number; replayed: number; isSealed: boolean }) {
    const { received, replayed, isSealed } = server;
    const key = `${received} ${replayed} ${isSealed} ${this.configuration.wanted['metronome.revision']}`;
    if (key !== this.lastCheck.key) this.lastCheck = { key, isReplayed: !(await hasRecordAfter(layout, replayed)) };
    return this.lastCheck.isReplayed;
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
    this.lastCheck = { key: '', isReplayed: false };
  }
}
