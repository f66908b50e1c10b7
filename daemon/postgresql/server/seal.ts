/** The proof that no WAL receiver of a running server can start. See docs/design/postgresql.md. */
import { join } from 'node:path';
import { readIfReadable } from '../../../lib/os/fs/read.js';
import type { ProcessId } from '../../../lib/os/processes/process.js';
import { type RunFiles, replace, sinceBoot } from '../run-files.js';
import type { Observation } from './observe.js';
import { childrenOf, signal } from './processes.js';

const PROOF_TIMEOUT_MS = 3000;
/** The startup process loads new settings between two records. */
const RECORDS_NEEDED = 2;

export class Seal {
  private readonly path: string;
  private wantedSince: number | undefined;
  /** The replayed positions that were seen since the settings were loaded. */
  private readonly replayed = new Set<number>();

  /** @param period names the time since the server's settings last had a source */
  constructor(
    files: RunFiles,
    private readonly period: () => string,
  ) {
    this.path = join(files.own, 'seal');
  }

  private textFor = ({ pid, start }: ProcessId): string => `${pid} ${start} ${this.period()}`;

  holds = (server: ProcessId): boolean => this.period() !== '' && readIfReadable(this.path) === this.textFor(server);

  /** Call it for a server that was launched without a source. */
  record(server: ProcessId): void {
    replace(this.path, this.textFor(server));
    this.wantedSince = undefined;
  }

  /** Call it while the server has a source, and when it stops. */
  reset(): void {
    this.wantedSince = undefined;
    this.replayed.clear();
  }

  /** @param seen in a session that began after the postmaster had loaded the settings */
  examine(server: ProcessId, seen: Observation): void {
    if (seen.server.kind !== 'standby' || !seen.isConfigured) return;
    this.replayed.add(seen.server.replayed);
    if (!seen.isIdle && this.replayed.size <= RECORDS_NEEDED) return;
    const receivers = childrenOf(server).filter(({ title }) => title.startsWith('walreceiver'));
    for (const { pid } of receivers) signal(pid, 'SIGTERM');
    if (receivers.length === 0 && !seen.hasReceiver) this.record(server);
  }

  /** Call it at each observation of a server that should be sealed, and is not. */
  isOverdue(): boolean {
    this.wantedSince ??= sinceBoot();
    return sinceBoot() > this.wantedSince + PROOF_TIMEOUT_MS;
  }
}
