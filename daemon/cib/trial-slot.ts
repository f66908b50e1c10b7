/** The core's state of the one pending trial: a change that awaits confirmation. See docs/design/outcome.md. */
import { failedRollback } from '../../cib/document/trial.js';
import { isPrivileged } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import { invariant } from '../../lib/os/invariant.js';
import { overlapNotes, type PendingConfirmation } from '../../lib/store/pending-confirmation.js';
import { versionText } from '../../lib/store/record.js';
import type { Reply } from './acknowledgements.js';
import { type Effect, fail, log, type Performed } from './effects.js';
import type { Job, RequestEntry } from './ordering.js';
import { afterStep, continues, isFinalWrite, whyNotConfirmed, whyNotReverted, whyNotThis } from './trial-steps.js';

const NOT_CONFIRMED = 'This partition has no quorum: confirm on a node with quorum, or the change will be rolled back';

const NOT_REVERTED = 'This partition has no quorum: roll back on a node with quorum';

const NO_TRIAL = 'no change is awaiting confirmation';

const RESERVATION_MS = 60_000;

export class TrialSlot {
  /** When an administrator last requested a trial while an unprivileged user's was pending. */
  private reservedAt: number | undefined;

  /** @param acknowledge answers a confirmation */
  constructor(
    private pending: PendingConfirmation | undefined,
    private readonly acknowledge: (reply: Reply) => Effect[],
  ) {}

  get trial(): PendingConfirmation | undefined {
    return this.pending;
  }

  /**
   * Whether to refuse an unprivileged user's trial because an administrator is waiting to start one. This is checked
   * before the request is ordered, because a node that has just joined does not know of the reservation.
   */
  isReserved({ request, now }: Job): boolean {
    if (request.confirmWithin === undefined || this.reservedAt === undefined) return false;
    return !isPrivileged(request.origin?.user) && Math.abs(now - this.reservedAt) < RESERVATION_MS;
  }

  /** Adopts the cluster's trial along with its CIB, because any node may have to roll it back. */
  install(trial: PendingConfirmation | undefined, sequence: number, effects: Effect[]): void {
    if (!this.pending && !trial) return;
    // A stored trial with a sequence number beyond the journal is deleted after a crash, as if it had been confirmed.
    const known = this.pending?.deadline === trial?.deadline ? this.pending : undefined;
    this.store(trial && { ...trial, sequence: known?.sequence ?? sequence }, effects);
  }

  /**
   * Answers a request that the trial's state alone decides.
   * @returns whether it was such a request
   */
  answer(entry: RequestEntry, effects: Effect[]): boolean {
    const { job } = entry;
    const { operation, confirmWithin } = job.request;
    const refusal = isFinalWrite(job.request) ? whyNotReverted(this.pending, job.request) : undefined;
    if (refusal) fail(job, refusal, effects);
    else if (operation === 'confirm') this.confirm(entry, effects);
    else if (operation === 'rollback') this.recordStep(entry, effects);
    else if (confirmWithin !== undefined && this.pending && !continues(this.pending, job.request))
      this.rejectSecond(job, this.pending, effects);
    else return false;
    return true;
  }

  /** Records a change that needs confirmation, before it reaches the journal. */
  record({ request, now }: Job, sequence: number, result: Performed, effects: Effect[]): void {
    if (request.confirmWithin === undefined || result.kind !== 'ok' || !result.change?.inverse) return;
    const { version, change } = result;
    const deadline = now + request.confirmWithin;
    const user = request.origin?.user ?? 'root';
    const earlier = this.pending;
    invariant(!earlier || continues(earlier, request), 'at most one change awaits confirmation');
    if (isPrivileged(user)) this.reservedAt = undefined;
    const trial = { sequence, version, deadline, inverse: change.inverse as string, after: change.after, user };
    const owner = request.trial?.owner;
    if (owner === undefined) this.store(trial, effects);
    else this.store({ ...trial, stage: 'followed', owner, status: earlier?.status ?? change.status }, effects);
  }

  /** Ends the trial if a performed change was its rollback. */
  conclude({ request }: Job, result: Performed, effects: Effect[]): void {
    const { pending } = this;
    const isWritten = result.kind === 'ok' && result.change !== undefined && isFinalWrite(request);
    if (!pending || !isWritten) return;
    log(effects, 'notice', `Rolled back the ${subjectOf(pending)}${overlapNotes(pending, request.origin)}`);
    this.clear(effects);
  }

  clear(effects: Effect[]): void {
    this.store(undefined, effects);
  }

  private store(pending: PendingConfirmation | undefined, effects: Effect[]): void {
    this.pending = pending;
    effects.push({ kind: 'pending', pending });
  }

  /** A privileged user's request for a trial has an unprivileged user's trial rolled back at the next tick. */
  private rejectSecond(job: Job, pending: PendingConfirmation, effects: Effect[]): void {
    if (!isPrivileged(job.request.origin?.user) || isPrivileged(pending.user)) {
      fail(job, new CibError('EBUSY', 'another change is awaiting confirmation'), effects);
      return;
    }
    this.reservedAt = job.now;
    this.store({ ...pending, deadline: Math.min(pending.deadline, job.now) }, effects);
    const problem = `the unconfirmed change of ${pending.user} is being rolled back: try again`;
    fail(job, new CibError('EBUSY', problem), effects);
  }

  private confirm({ job, quorate }: RequestEntry, effects: Effect[]): void {
    const { pending } = this;
    const { request } = job;
    const refusal = pending && (whyNotThis(pending, request) ?? whyNotConfirmed(pending, request));
    if (!pending) fail(job, new CibError('ENXIO', NO_TRIAL), effects);
    else if (refusal) fail(job, refusal, effects);
    else if (!quorate && !request.options?.withoutQuorum) fail(job, new CibError('no_quorum', NOT_CONFIRMED), effects);
    else {
      this.clear(effects);
      const result = { kind: 'ok', version: pending.version, output: undefined, change: undefined } as const;
      effects.push(...this.acknowledge({ job, result }));
    }
  }

  /** Records a step of a rollback that a client or the leader's child process makes. */
  private recordStep({ job, quorate }: RequestEntry, effects: Effect[]): void {
    const { pending } = this;
    const { request, client, id, now } = job;
    const next = pending && (whyNotThis(pending, request) ?? afterStep(pending, job));
    if (!pending) fail(job, new CibError('ENXIO', NO_TRIAL), effects);
    else if (!quorate && !request.options?.withoutQuorum) fail(job, new CibError('no_quorum', NOT_REVERTED), effects);
    else if (next instanceof CibError) fail(job, next, effects);
    else {
      const { step, reason = '' } = request.trial ?? {};
      const { version, user, deadline } = pending;
      const subject = subjectOf(pending);
      if (step === 'abandon') log(effects, 'notice', `The ${subject} has lost its client, and will be rolled back`);
      if (step === 'fail') {
        log(effects, 'error', `Could not roll back the ${subject}: ${reason}`);
        effects.push({
          kind: 'rollback-failed',
          failure: failedRollback({ revision: versionText(version), user, deadline }, reason, now),
        });
      }
      this.store(next, effects);
      effects.push({ kind: 'reply', client, id, version, output: undefined });
    }
  }
}

const subjectOf = ({ version }: PendingConfirmation): string => `unconfirmed change to ${versionText(version)}`;
