/**
 * Decides when the login sessions that agents open with `su` get their drop-in. That reloads systemd, so the brief
 * sessions in which agents check their services must not get one.
 */
import { isProbe } from '../../cib/cluster/operations/key.js';
import type { ResourceAction } from '../../lib/clients/executor/executor.js';
import type { LoginSession } from '../../lib/os/processes/login-sessions.js';
import type { Clock } from '../../lib/os/time/clock.js';

export interface SessionHost {
  /** Changes when a session opens. It is read after every action, so it must be cheap. */
  version(): number | undefined;
  unprotected(): Pick<LoginSession, 'scope' | 'openedAt'>[];
  protect(scopes: readonly string[]): void;
}

const SCAN_INTERVAL_MS = 1000;
const STARTING_ACTIONS: readonly string[] = ['start', 'promote', 'demote', 'reload', 'migrate_from'];

export class SessionWatch {
  private readonly running = new Set<{ readonly isStart: boolean; readonly begunAt: number }>();
  /** How many scans have found each unprotected session. */
  private sightings = new Map<string, number>();
  private version: number | undefined;
  private cancelScan: (() => void) | undefined;
  private isClosed = false;

  constructor(
    private readonly host: SessionHost,
    private readonly clock: Clock,
  ) {}

  /** @returns the function to call when the action has ended */
  begin({ action, interval }: Pick<ResourceAction, 'action' | 'interval'>): () => void {
    const run = { isStart: STARTING_ACTIONS.includes(action), begunAt: this.clock.now() };
    this.running.add(run);
    if (run.isStart) this.scheduleScan();
    return () => {
      this.running.delete(run);
      // A probe may find a service that Pacemaker or an earlier release has started.
      if (run.isStart || isProbe(action, interval))
        this.host.protect(this.host.unprotected().map(({ scope }) => scope));
      else if (!this.cancelScan && this.host.version() !== this.version) this.scheduleScan();
    };
  }

  close(): void {
    this.isClosed = true;
    this.cancelScan?.();
  }

  private scheduleScan(): void {
    if (!this.isClosed) this.cancelScan ??= this.clock.after(SCAN_INTERVAL_MS, () => this.scan());
  }

  /** Protects the sessions that the previous scan found too. */
  private scan(): void {
    this.cancelScan = undefined;
    this.version = this.host.version();
    const runs = [...this.running];
    const counted = this.host.unprotected().map(({ scope, openedAt }): [string, number] => {
      const possibleOwners = runs.filter(({ begunAt }) => begunAt <= openedAt);
      const mayBeCheck = possibleOwners.length > 0 && !possibleOwners.some(({ isStart }) => isStart);
      return [scope, mayBeCheck ? 0 : (this.sightings.get(scope) ?? 0) + 1];
    });
    this.sightings = new Map(counted);
    this.host.protect(counted.flatMap(([scope, count]) => (count === 2 ? scope : [])));
    if (runs.some(({ isStart }) => isStart) || counted.some(([, count]) => count < 2)) this.scheduleScan();
  }
}
