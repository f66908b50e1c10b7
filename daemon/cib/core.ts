import { isPrivileged } from '../../cib/operations/request.js';
import { isChange } from '../../cib/operations/table.js';
import { CibError } from '../../cib/result/error.js';
import { invariant } from '../../lib/os/invariant.js';
import { overlapNotes, type PendingConfirmation } from '../../lib/store/pending-confirmation.js';
import { RECORD, termPayload, versionText } from '../../lib/store/record.js';
import { Acknowledgements, doubtfulReplyTo, replyTo, unstoredReplyTo } from './acknowledgements.js';
import type { CommittedUpdate, Effect, Event, Performed, Settings } from './effects.js';
import { type Entry, type Job, NO_CLIENT } from './ordering.js';
import { failureOf, isOutdated } from './rollback.js';
import { ALREADY_REVERTING, afterStep, continues, whyNotConfirmed, whyNotThis } from './trial-steps.js';

/** A result that a standalone daemon withholds until the journal is synced up to `sequence`. */
interface WithheldResult {
  readonly sequence: number;
  readonly job: Job;
  readonly result: Exclude<Performed, { kind: 'early' }>;
}

type Performing = Extract<Entry, { kind: 'request' | 'install' }>;

const CONFIRMED_LOCALLY =
  'Confirmed only in this partition, which has no quorum: confirm on a node with quorum, or the change may be rolled back';

const NOT_CONFIRMED = 'This partition has no quorum: confirm on a node with quorum, or the change will be rolled back';

const NOT_REVERTED = 'This partition has no quorum: roll back on a node with quorum';

const SLOT_RESERVATION_MS = 60_000;

/** If the leader has not rolled a change back this long after its deadline, any node does. */
const LEADER_TIMEOUT_MS = 10_000;

/** The internal job that replaces the local CIB with the cluster's. */
const INSTALLATION: Job = { client: NO_CLIENT, id: 0, request: { operation: 'sync' }, now: 0, isTakeover: true };

/**
 * The CIB manager's deterministic state machine: it schedules requests, releases replies and handles disk failures. It
 * takes events and returns effects, which the driver executes in order.
 *
 * Entries are performed one at a time on the document in memory. A change is then appended to the journal, and
 * acknowledged when it is committed: synced locally or, in a cluster, on enough nodes. A standalone daemon undoes a
 * change that it cannot store, so it publishes none before that. A replica undoes nothing and publishes each change at
 * once, so that no disk can block the cluster.
 */
export class Core {
  /** Delivered entries. The entries from index `next` on have not been performed yet. */
  private queue: Entry[] = [];
  private next = 0;
  private performing: Performing | undefined;
  private waiting: WithheldResult[] = [];
  private readonly subscribers = new Set<number>();
  /** Why changes are refused. */
  private writeError: CibError | undefined;
  /** The disk failed during a request, so unstored changes must be undone when it ends. */
  private failing = false;
  private appended: number;
  private durable: number;
  private readonly acknowledgements: Acknowledgements;
  /** The sequence number of the last change that must be stored before it is acknowledged. */
  private lastHeld = 0;
  /** Why a replica's journal is not complete. */
  private failure: string | undefined;
  /**
   * Whether the journal holds all changes. After a disk failure a replica resumes it with a checkpoint, and it is
   * complete again when that checkpoint is on disk.
   */
  private journal: 'complete' | 'interrupted' | 'resumed' = 'complete';
  private checkpointing = false;
  /** The sequence number of the checkpoint in progress. */
  private checkpointSequence = 0;
  private unsavedBytes = 0;
  /** When the configuration first differed from the file; undefined if it does not. */
  private unsavedSince: number | undefined;
  /** A rollback of the unconfirmed change is in progress. */
  private reverting = false;
  /** When an administrator last requested a commit with confirmation while an unprivileged user's was pending. */
  private reservedAt: number | undefined;

  constructor(
    private readonly settings: Settings,
    /** Sequence up to which the journal is on disk. */
    sequence: number,
    /** The change that awaits confirmation. */
    private pending?: PendingConfirmation,
  ) {
    this.appended = sequence;
    this.durable = sequence;
    this.acknowledgements = new Acknowledgements(sequence);
  }

  step(event: Event): Effect[] {
    const effects: Effect[] = [];
    switch (event.kind) {
      case 'entry':
        this.queue.push(event.entry);
        break;
      case 'committed':
        effects.push(...this.acknowledgements.commit(event.sequence));
        this.releaseReplies(effects);
        break;
      case 'doubtful':
        this.doubt(event.sequence, effects);
        break;
      case 'uncertain':
        if (event.job.rollback) this.reverting = false;
        fail(
          event.job,
          new CibError('ECOMM', 'Membership changed during the request: the change may have been applied'),
          effects,
        );
        break;
      case 'rollback-deferred':
        this.reverting = false;
        break;
      case 'performed':
        this.handleResult(event.result, event.now, effects);
        break;
      case 'flushed':
        this.durable = event.sequence;
        if (this.journal === 'complete') effects.push({ kind: 'stored', sequence: event.sequence });
        break;
      case 'failed':
        this.handleJournalFailure(event.error, effects);
        break;
      case 'writable':
        this.writeError = undefined;
        if (!this.settings.replicated) log(effects, 'notice', 'Journal is writable again; accepting changes');
        this.resumeJournal(effects);
        break;
      case 'started':
        this.journal = 'interrupted';
        this.resumeJournal(effects);
        break;
      case 'checkpointed':
        this.handleCheckpointResult(event, effects);
        break;
      case 'subscribe':
        this.subscribers.add(event.client);
        break;
      case 'gone':
        this.removeClient(event.client);
        break;
      case 'tick':
        this.tick(event, effects);
    }
    this.processQueue(effects);
    return effects;
  }

  get idle(): boolean {
    const isAnswering = this.waiting.length > 0 || !this.acknowledgements.isEmpty;
    return !this.performing && this.next === this.queue.length && !isAnswering && !this.checkpointing;
  }

  get trial(): PendingConfirmation | undefined {
    return this.pending;
  }

  /** Why this replica cannot store the CIB; undefined if it can. */
  get storageFailure(): string | undefined {
    return this.failure;
  }

  /** Perform the next entries, unless one is being performed. */
  private processQueue(effects: Effect[]): void {
    while (!this.performing && this.next < this.queue.length) {
      const entry = this.queue[this.next++] as Entry;
      if (this.next === this.queue.length || this.next > 4096) {
        this.queue = this.queue.slice(this.next);
        this.next = 0;
      }
      if (entry.kind === 'begin') {
        this.begin(entry.sequence, entry.term, effects);
        continue;
      }
      if (entry.kind === 'confirmed') {
        this.clearPending(effects);
        continue;
      }
      if (entry.kind === 'request' && this.answerDirectly(entry, effects)) continue;
      if (entry.kind === 'install') this.install(entry, effects);
      if (entry.kind === 'request' || entry.kind === 'install') this.performing = entry;
      const { pending } = this;
      effects.push(pending ? { kind: 'perform', entry, pending } : { kind: 'perform', entry });
    }
  }

  /** Adopts the cluster's unconfirmed change along with its CIB, because any node may have to roll it back. */
  private install({ document, sequence, term }: Extract<Entry, { kind: 'install' }>, effects: Effect[]): void {
    this.begin(sequence - 1, term, effects);
    if (!this.pending && !document.pending) return;
    // A stored trial with a sequence number beyond the journal is deleted after a crash, as if it had been confirmed.
    const known = this.pending?.deadline === document.pending?.deadline ? this.pending : undefined;
    this.pending = document.pending && { ...document.pending, sequence: known?.sequence ?? sequence };
    this.reverting = false;
    effects.push({ kind: 'pending', pending: this.pending });
  }

  private begin(sequence: number, term: number, effects: Effect[]): void {
    this.appended = sequence;
    effects.push({ kind: 'begin', sequence, term });
    if (this.journal !== 'interrupted')
      effects.push({ kind: 'append', record: RECORD.term, sequence, payload: termPayload(term) });
  }

  /** Answer a request that does not need the document. @returns whether it was such a request */
  private answerDirectly(entry: Extract<Entry, { kind: 'request' }>, effects: Effect[]): boolean {
    const { job } = entry;
    const { operation, confirmWithin } = job.request;
    if (operation === 'confirm') this.confirm(entry, effects);
    else if (operation === 'rollback') this.recordStep(entry, effects);
    // A confirmation was ordered before this rollback.
    else if (job.rollback && !this.isOverdue(job.now)) this.reverting = false;
    else if (confirmWithin !== undefined && this.pending && !continues(this.pending, job.request))
      this.rejectSecondTrial(job, this.pending, effects);
    else if (this.writeError && isChange(operation) && !this.settings.replicated) this.refuse(job, effects);
    else return false;
    return true;
  }

  /**
   * Only one trial (a change that awaits confirmation) can be pending. If a privileged user requests a trial while an
   * unprivileged user's trial is pending, the pending one is rolled back at the next tick.
   */
  private rejectSecondTrial(job: Job, pending: PendingConfirmation, effects: Effect[]): void {
    if (!isPrivileged(job.request.origin?.user) || isPrivileged(pending.user)) {
      fail(job, new CibError('EBUSY', 'another change is awaiting confirmation'), effects);
      return;
    }
    this.reservedAt = job.now;
    this.pending = { ...pending, deadline: Math.min(pending.deadline, job.now) };
    effects.push({ kind: 'pending', pending: this.pending });
    fail(
      job,
      new CibError('EBUSY', `the unconfirmed change of ${pending.user} is being rolled back: try again`),
      effects,
    );
  }

  /**
   * Whether to refuse an unprivileged user's trial because an administrator is waiting to start one. This is checked
   * before the request is ordered, because a node that has just joined does not know of the reservation.
   */
  isSlotReserved({ request, now }: Job): boolean {
    if (request.confirmWithin === undefined || this.reservedAt === undefined) return false;
    return !isPrivileged(request.origin?.user) && Math.abs(now - this.reservedAt) < SLOT_RESERVATION_MS;
  }

  private isOverdue(now: number): boolean {
    return this.pending !== undefined && now >= this.pending.deadline;
  }

  private handleResult(result: Performed, now: number, effects: Effect[]): void {
    const entry = this.performing;
    invariant(entry, 'a result belongs to the entry being performed');
    this.performing = undefined;
    const job = entry.kind === 'request' ? entry.job : INSTALLATION;
    if (result.kind === 'early') {
      this.postpone(job, effects);
      if (this.failing) this.undoUnstored(effects);
      return;
    }
    const { replicated = false } = this.settings;
    const sequence = entry.sequence ?? this.appended;
    const change = result.kind === 'ok' ? result.change : undefined;
    if (change && this.failing) {
      effects.push({ kind: 'undo', change });
      this.refuse(job, effects);
    } else {
      if (change) {
        this.appended = sequence;
        this.unsavedBytes += change.payload.length;
        if (change.configuration) this.unsavedSince ??= now;
        this.recordTrial(job, sequence, result, effects);
        const kind = replicated && !change.configuration && change.isRoutine ? 'defer' : 'append';
        if (this.journal !== 'interrupted') effects.push({ kind, sequence, payload: change.payload });
      }
      if (replicated) this.publish(entry, job, result, effects);
      else this.waiting.push({ sequence: this.appended, job, result });
    }
    // End the trial now, at the same position in the message order on all nodes. The time of the commit varies by node.
    if (job.rollback && replicated) this.handleRollbackResult(job, result, effects);
    this.releaseReplies(effects);
    if (this.failing) this.undoUnstored(effects);
    if (this.isCheckpointDue(now)) this.checkpoint(effects);
  }

  private postpone(job: Job, effects: Effect[]): void {
    // A rollback is recalculated at the next tick.
    if (job.rollback) this.reverting = false;
    else if (job.client !== NO_CLIENT) effects.push({ kind: 'resubmit', job });
  }

  /** Send the withheld replies whose changes are committed, in order. */
  private releaseReplies(effects: Effect[]): void {
    const blocked = this.waiting.findIndex(({ sequence }) => !this.acknowledgements.isCommitted(sequence));
    for (const { job, result } of this.waiting.splice(0, blocked < 0 ? this.waiting.length : blocked)) {
      if (job.rollback) this.handleRollbackResult(job, result, effects);
      else if (result.kind === 'error') fail(job, result.error, effects);
      else effects.push(replyTo(job, result));
      this.notify(job, result, effects);
    }
  }

  /**
   * Replies to the client and notifies subscribers. Configuration changes are acknowledged only once they are stored.
   * So are ticket changes, because booth grants a ticket to another site as soon as its revocation is acknowledged.
   */
  private publish(entry: Performing, job: Job, result: WithheldResult['result'], effects: Effect[]): void {
    const { isDoubtful = false, isProvisional = false } = entry.kind === 'request' ? entry : {};
    const change = result.kind === 'ok' ? result.change : undefined;
    if (change?.configuration || change?.changesTickets) this.lastHeld = this.appended;
    if (job.client !== NO_CLIENT) {
      if (result.kind === 'error') fail(job, result.error, effects);
      else if (!requiresDurability(job, change)) effects.push(replyTo(job, result));
      else if (isDoubtful) effects.push(doubtfulReplyTo(job));
      else if (isProvisional && change?.configuration) effects.push(unstoredReplyTo(job, result));
      else effects.push(...this.acknowledgements.hold(this.lastHeld, job, result));
    }
    this.notify(job, result, effects);
  }

  /**
   * The cluster has split, so clients are told that their uncommitted changes may be lost. That includes changes that
   * are ordered but not yet performed.
   */
  private doubt(sequence: number, effects: Effect[]): void {
    const isDoubtful = (number: number) => !this.acknowledgements.isCommitted(number) && number <= sequence;
    const mark = <Kind extends Entry>(entry: Kind): Kind =>
      entry.kind === 'request' && isDoubtful(entry.sequence ?? 0) ? { ...entry, isDoubtful: true } : entry;
    if (this.performing) this.performing = mark(this.performing);
    this.queue = this.queue.slice(this.next).map(mark);
    this.next = 0;
    effects.push(...this.acknowledgements.doubt(sequence));
  }

  /** Notify subscribers of a change from any node. */
  private notify(job: Job, result: WithheldResult['result'], effects: Effect[]): void {
    const change = result.kind === 'ok' ? result.change : undefined;
    if (change && this.subscribers.size > 0) {
      effects.push({ kind: 'notify', clients: [...this.subscribers], change, job });
    }
  }

  private refuse(job: Job, effects: Effect[]): void {
    // A later tick retries the rollback, once the disk works.
    if (job.rollback) this.reverting = false;
    else fail(job, this.writeError as CibError, effects);
  }

  /** Record a change that needs confirmation, before it reaches the journal. */
  private recordTrial({ request, now }: Job, sequence: number, result: Performed, effects: Effect[]): void {
    if (request.confirmWithin === undefined || result.kind !== 'ok' || !result.change?.inverse) return;
    const { version, change } = result;
    const deadline = now + request.confirmWithin;
    const user = request.origin?.user ?? 'root';
    const earlier = this.pending;
    invariant(!earlier || continues(earlier, request), 'at most one change awaits confirmation');
    if (isPrivileged(user)) this.reservedAt = undefined;
    this.pending = { sequence, version, deadline, inverse: change.inverse as string, after: change.after, user };
    const owner = request.trial?.owner;
    if (owner !== undefined)
      this.pending = { ...this.pending, stage: 'followed', owner, status: earlier?.status ?? change.status };
    effects.push({ kind: 'pending', pending: this.pending });
  }

  private confirm(entry: Extract<Entry, { kind: 'request' }>, effects: Effect[]): void {
    const { job, quorate, semantics, ignoresOwners } = entry;
    const { pending } = this;
    const lacksQuorum = !quorate && !job.request.options?.withoutQuorum;
    const refusal =
      pending &&
      (whyNotThis(pending, job.request) ?? (ignoresOwners ? undefined : whyNotConfirmed(pending, job.request)));
    if (!pending) fail(job, new CibError('ENXIO', 'no change is awaiting confirmation'), effects);
    // In a cluster only the leader knows that a rollback is in flight, so the message order decides which comes first.
    else if (this.reverting && !this.settings.replicated) fail(job, new CibError('ETIME', ALREADY_REVERTING), effects);
    else if (refusal) fail(job, refusal, effects);
    else if (lacksQuorum && semantics !== 'legacy') fail(job, new CibError('no_quorum', NOT_CONFIRMED), effects);
    else {
      this.clearPending(effects);
      // Older releases apply a confirmation without quorum, so this replica must too. Only the reply may differ.
      if (lacksQuorum) fail(job, new CibError('no_quorum', CONFIRMED_LOCALLY), effects);
      else effects.push({ kind: 'reply', client: job.client, id: job.id, version: pending.version, output: undefined });
    }
  }

  /** Records a step of a rollback that a client or the leader's child process makes. */
  private recordStep({ job, quorate, ignoresOwners }: Extract<Entry, { kind: 'request' }>, effects: Effect[]): void {
    const { pending } = this;
    const { request, client, id, now } = job;
    const next = pending && (whyNotThis(pending, request) ?? afterStep(pending, job));
    if (ignoresOwners) fail(job, new CibError('ENOTSUP', 'a node runs an older release'), effects);
    else if (!pending) fail(job, new CibError('ENXIO', 'no change is awaiting confirmation'), effects);
    else if (!quorate && !request.options?.withoutQuorum) fail(job, new CibError('no_quorum', NOT_REVERTED), effects);
    else if (next instanceof CibError) fail(job, next, effects);
    else {
      const { step, reason = '' } = request.trial ?? {};
      const subject = `unconfirmed change to ${versionText(pending.version)}`;
      if (step === 'abandon') log(effects, 'notice', `The ${subject} has lost its client, and will be rolled back`);
      if (step === 'fail') {
        log(effects, 'error', `Could not roll back the ${subject}: ${reason}`);
        effects.push({ kind: 'rollback-failed', failure: failureOf(pending, reason, now) });
      }
      this.pending = next;
      this.reverting = false;
      effects.push({ kind: 'pending', pending: next });
      effects.push({ kind: 'reply', client, id, version: pending.version, output: undefined });
    }
  }

  private clearPending(effects: Effect[]): void {
    this.pending = undefined;
    this.reverting = false;
    effects.push({ kind: 'pending', pending: undefined });
  }

  private handleRollbackResult({ request, now }: Job, result: Performed, effects: Effect[]): void {
    const error = result.kind === 'error' ? result.error : undefined;
    const { pending } = this;
    if (!pending) return;
    if (error && (isOutdated(request, error) || error.code === 'no_quorum')) {
      // Another change came in between, or quorum may return: the next tick tries again.
      this.reverting = false;
      return;
    }
    const version = Object.values(pending.version).join('.');
    if (error) {
      const reason = [error.message, ...error.details].join('; ');
      log(effects, 'error', `Could not roll back the unconfirmed change to ${version}: ${reason}`);
      effects.push({ kind: 'rollback-failed', failure: failureOf(pending, new CibError(error.code).message, now) });
    } else {
      log(
        effects,
        'notice',
        `Rolled back the unconfirmed change to ${version}${overlapNotes(pending, request.origin)}`,
      );
    }
    this.clearPending(effects);
  }

  /** Handle a failed journal write. */
  private handleJournalFailure(error: CibError, effects: Effect[]): void {
    this.writeError = new CibError(error.code, `the CIB is read-only: ${error.message}`);
    if (this.settings.replicated) {
      this.journal = 'interrupted';
      if (this.failure === undefined)
        log(effects, 'error', `cannot write the journal (${error.message}): changes are stored on peer nodes only`);
      this.failure ??= error.message;
      return;
    }
    log(effects, 'error', `cannot write the journal (${error.message}): changes are refused until it can be written`);
    this.failing = true;
    if (!this.performing) this.undoUnstored(effects);
  }

  private undoUnstored(effects: Effect[]): void {
    invariant(!this.settings.replicated, 'a replica never undoes an ordered change');
    invariant(!this.performing, 'changes are undone only between requests');
    this.failing = false;
    const lost = this.waiting;
    this.waiting = [];
    for (const { result } of [...lost].reverse()) {
      if (result.kind === 'ok' && result.change) effects.push({ kind: 'undo', change: result.change });
    }
    for (const { job } of lost) this.refuse(job, effects);
    this.appended = this.durable;
    if (this.pending && this.pending.sequence > this.durable) this.clearPending(effects);
  }

  /** Resumes an interrupted journal with a checkpoint. Retried at each tick until it succeeds. */
  private resumeJournal(effects: Effect[]): void {
    if (this.journal !== 'interrupted' || this.writeError || this.checkpointing || this.performing) return;
    this.journal = 'resumed';
    // Rewrite the stored unconfirmed change, which may have been confirmed during the interruption.
    effects.push({ kind: 'pending', pending: this.pending });
    this.checkpoint(effects);
  }

  private handleCheckpointResult(
    { ok, now, error }: Extract<Event, { kind: 'checkpointed' }>,
    effects: Effect[],
  ): void {
    this.checkpointing = false;
    if (!ok) this.unsavedSince ??= now;
    if (this.journal !== 'resumed') return;
    this.journal = ok ? 'complete' : 'interrupted';
    if (!ok) {
      this.failure ??= error;
      return;
    }
    if (this.failure !== undefined) log(effects, 'notice', 'Journal is writable again');
    this.failure = undefined;
    effects.push({ kind: 'stored', sequence: Math.max(this.checkpointSequence, this.durable) });
  }

  private tick({ now, leads, isStalled, isWatched }: Extract<Event, { kind: 'tick' }>, effects: Effect[]): void {
    if (this.writeError && !this.failing)
      effects.push({ kind: 'probe', after: this.settings.replicated ? this.appended : this.durable });
    this.resumeJournal(effects);
    if (this.settings.replicated && !isStalled) effects.push(...this.acknowledgements.tick(this.appended));
    // While a request is being performed, the document may hold edits that validation will refuse.
    const canRevert = !this.performing && !isWatched && (!this.writeError || this.settings.replicated);
    if (canRevert && this.pending && this.isOverdue(leads ? now : now - LEADER_TIMEOUT_MS) && !this.reverting) {
      this.reverting = true;
      effects.push({ kind: 'revert', pending: this.pending });
    }
    if (!this.performing && this.isCheckpointDue(now)) this.checkpoint(effects);
  }

  private isCheckpointDue(now: number): boolean {
    if (this.checkpointing || this.writeError) return false;
    const { checkpointBytes, checkpointDelay } = this.settings;
    if (this.unsavedBytes >= checkpointBytes) return true;
    if (this.unsavedSince === undefined) return false;
    // If the clock was set back, the elapsed time is unknown, so checkpoint now.
    return now - this.unsavedSince >= checkpointDelay || now < this.unsavedSince;
  }

  private checkpoint(effects: Effect[]): void {
    invariant(!this.checkpointing && !this.performing, 'checkpoints are taken one at a time, between requests');
    this.checkpointing = true;
    this.checkpointSequence = this.appended;
    this.unsavedBytes = 0;
    this.unsavedSince = undefined;
    effects.push({ kind: 'checkpoint', sequence: this.appended });
  }

  /** Drop a disconnected client's queries. Its ordered requests remain, because the other nodes perform them. */
  private removeClient(client: number): void {
    this.subscribers.delete(client);
    const wanted = (entry: Entry) =>
      entry.kind !== 'request' || entry.job.client !== client || entry.sequence !== undefined;
    this.queue = this.queue.slice(this.next).filter(wanted);
    this.next = 0;
  }
}

/**
 * Whether the reply must wait until changes are stored. This includes a tool's no-op write, which may repeat an earlier
 * change that is not on disk yet.
 */
function requiresDurability({ request }: Job, change: CommittedUpdate | undefined): boolean {
  if (change) return change.configuration || change.changesTickets === true;
  return isChange(request.operation) && request.origin?.client.startsWith('pacemaker-') !== true;
}

function fail({ client, id }: Job, error: CibError, effects: Effect[]): void {
  effects.push({ kind: 'fail', client, id, error });
}

function log(effects: Effect[], level: 'error' | 'notice', text: string): void {
  effects.push({ kind: 'log', level, text });
}
