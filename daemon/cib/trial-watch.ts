/** Notices that a trial has lost its owner, and has it rolled back at its deadline. See docs/design/outcome.md. */
import type { TrialRequest } from '../../cib/operations/request.js';
import type { PendingConfirmation } from '../../lib/store/pending-confirmation.js';
import { versionText } from '../../lib/store/record.js';
import type { Ordering } from './ordering.js';

/** For how many ticks the owner's CIB manager may be absent, and how many pass before an attempt is repeated. */
const PAUSE_TICKS = 5;
const MAX_ATTEMPTS = 5;

/** A step to submit, or the start of the process that rolls back. */
export type WatchEffect = { readonly kind: 'step'; readonly trial: TrialRequest } | { readonly kind: 'start' };

type Cluster = Pick<Ordering, 'node' | 'leads' | 'hasReplica'>;

export class TrialWatch {
  /** The names of the local connections that can own a trial. */
  private readonly owners = new Map<number, string>();
  private revision: string | undefined;
  private absentTicks = 0;
  private pauseTicks = 0;
  private attempts = 0;
  private isRunning = false;

  /** @param run distinguishes this daemon from earlier ones of its node */
  constructor(private readonly run: number) {}

  nameOf(client: number, node: string): string {
    const name = `${this.run}-${client}@${node}`;
    this.owners.set(client, name);
    return name;
  }

  /** @returns whether the client could own a trial */
  gone(client: number): boolean {
    return this.owners.delete(client);
  }

  /** The process that rolls back has exited. */
  ended(): void {
    this.isRunning = false;
    this.pauseTicks = PAUSE_TICKS;
  }

  /** The step that reports the loss of an owner on this node, if one is due. */
  localLoss({ owner, version }: PendingConfirmation, node: string): TrialRequest | undefined {
    if (owner === undefined || nodeOf(owner) !== node || [...this.owners.values()].includes(owner)) return undefined;
    return { step: 'abandon', revision: versionText(version), owner };
  }

  tick(pending: PendingConfirmation, cluster: Cluster, now: number): WatchEffect | undefined {
    const { owner, deadline } = pending;
    const revision = versionText(pending.version);
    if (revision !== this.revision) {
      this.attempts = 0;
      this.pauseTicks = 0;
    }
    this.revision = revision;
    const isAbsent = owner !== undefined && !cluster.hasReplica(nodeOf(owner));
    this.absentTicks = isAbsent ? this.absentTicks + 1 : 0;
    if (this.pauseTicks > 0 && --this.pauseTicks > 0) return undefined;
    const isLost = cluster.leads && this.absentTicks >= PAUSE_TICKS;
    const loss = isLost ? ({ step: 'abandon', revision, owner } as const) : this.localLoss(pending, cluster.node);
    if (loss) return this.submit(loss);
    if (!cluster.leads || now < deadline || this.isRunning) return undefined;
    if (this.attempts >= MAX_ATTEMPTS)
      return this.submit({ step: 'fail', revision, reason: `${MAX_ATTEMPTS} attempts did not finish` });
    this.attempts++;
    this.isRunning = true;
    return { kind: 'start' };
  }

  /** A step is refused without quorum, and is then submitted again. */
  private submit(trial: TrialRequest): WatchEffect {
    this.pauseTicks = PAUSE_TICKS;
    return { kind: 'step', trial };
  }
}

const nodeOf = (owner: string): string => owner.slice(owner.indexOf('@') + 1);
