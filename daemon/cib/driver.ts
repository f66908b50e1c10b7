import { needsAcl } from '../../cib/acl/acl.js';
import { Cib } from '../../cib/document/cib.js';
import type { FailedRollback } from '../../cib/document/trial.js';
import type { OperationOutput } from '../../cib/operations/perform.js';
import type { Request, TrialRequest } from '../../cib/operations/request.js';
import { endsTrial, isChange } from '../../cib/operations/table.js';
import { isTrue } from '../../cib/options/boolean.js';
import { changedIds } from '../../cib/patch/changed-ids.js';
import { CibError } from '../../cib/result/error.js';
import { Element } from '../../cib/xml/element.js';
import { serialize } from '../../cib/xml/serialize.js';
import type { HistoryRange, Interest, JournalEntry } from '../../lib/clients/cib/client.js';
import { encodeFrame, FRAME } from '../../lib/ipc/frame.js';
import { verbOf } from '../../lib/store/entry.js';
import { type PendingConfirmation, readPending, writePending } from '../../lib/store/pending-confirmation.js';
import { recover } from '../../lib/store/recovery.js';
import { Core } from './core.js';
import { LiveDocument } from './document.js';
import { Losses } from './dropped.js';
import type { CommittedUpdate, Effect, Event, Performed, Settings } from './effects.js';
import { Interests } from './interests.js';
import { EDITS_SINCE, LateEdit, loadEditMerge } from './late-edit.js';
import { MAX_NOTICES, NoticeFile } from './notice-file.js';
import { type Job, localOrdering, NO_CLIENT, type OpenOrdering, type Ordering, STANDALONE } from './ordering.js';
import { FAILED_ROLLBACKS, failingRequest, loadMerge, rollbackRequest, sinceTrial } from './rollback.js';
import { restoreStatusRequest } from './running-status.js';
import { storageNotices } from './storage-notices.js';
import { asRollbackOf, isFinalWrite, OWNERS_SINCE } from './trial-steps.js';
import { TrialWatch } from './trial-watch.js';
import { Writer, type WriterOptions } from './writer.js';

const ORIGIN = { user: 'root', client: 'pacemaker-based' };
const MAX_LOGGED_RENAMES_LENGTH = 8192;
const EDIT_ORIGIN = { user: 'root', client: 'cluster', command: 'apply the edit of cib.xml' };
/** The client id under which this daemon submits an edit. */
const OWN_CLIENT = -3;
const TOO_FEW_DISKS =
  'the configuration cannot be changed: too few nodes can write the CIB to disk, and some run an older release';

/** The driver's injected dependencies. */
export interface CibHost extends Omit<WriterOptions, 'historyBytes'> {
  readonly settings: Settings & { readonly historyBytes: number };
  /** Absent for a standalone daemon. */
  readonly openOrdering?: OpenOrdering;
  /** Runs the process that rolls a trial back, until it exits. Without it, this daemon does that itself. */
  readonly runRollback?: (() => Promise<void>) | undefined;
}

/** The recipient of replies. Calls after it has disconnected have no effect. */
export interface Client {
  done(id: number, version: OperationOutput['version'], output: readonly string[] | undefined): void;
  failed(id: number, error: CibError): void;
  event(frame: Buffer): void;
  flush(): void;
}

/** Carries out the core's effects, on the document, the disk and the clients. */
export class Driver {
  private readonly clients = new Map<number, Client>();
  private readonly clientsToFlush = new Set<Client>();
  private readonly interests = new Interests();
  private readonly core: Core;
  private readonly dropped: Losses;
  private readonly failedRollbacks: NoticeFile<FailedRollback>;
  private readonly watch: TrialWatch;
  private ordering!: Ordering;
  private writer!: Writer;
  /** The sequence number of the last performed change. */
  private performed: number;
  /** The current event, and those queued behind it. */
  private events: Event[] = [];
  /** Changes that arrived before the term allowed them. They are resubmitted at the next tick. */
  private readonly postponed: Job[] = [];
  /** The journal entries since the unconfirmed change, loaded for the next rollback attempt. */
  private trialJournal: readonly JournalEntry[] | undefined;
  /** The edit of this node's file, which has just lost a round. */
  private edit: LateEdit | undefined;
  /** The file that was rejected at the start, until this node's name is known for its notice. */
  private rejected: Element | undefined;
  private onIdle: (() => void) | undefined;
  /** Called when an asynchronous request starts and ends. Other requests wait meanwhile. */
  onBusy: (busy: boolean) => void = () => {};

  private constructor(
    private readonly host: CibHost,
    private readonly document: LiveDocument,
    sequence: number,
    pending: PendingConfirmation | undefined,
  ) {
    this.core = new Core(host.settings, sequence, pending);
    this.dropped = new Losses(host);
    this.failedRollbacks = new NoticeFile(FAILED_ROLLBACKS, host);
    this.watch = new TrialWatch(host.now());
    this.performed = sequence;
  }

  /**
   * Recover the CIB from its directory, and write a checkpoint if needed. The daemon also starts on an unwritable disk;
   * a standalone daemon then refuses changes.
   * @throws the system error, if the disk cannot be read
   */
  static async start(host: CibHost): Promise<Driver> {
    const { files, directory, boot, log, settings } = host;
    await files.makeDirectory(directory);
    const recovered = await recover(files, directory, boot, log, settings.replicated);
    const { root, sequence, digest, unsaved, terms } = recovered;
    if (terms.isNewerEdit) await loadEditMerge();
    const pending = await readPending(files, directory, sequence);
    const document = new LiveDocument(new Cib(root), terms, log);
    const driver = new Driver(host, document, sequence, pending);
    driver.rejected = recovered.rejected;
    await driver.dropped.load();
    await driver.failedRollbacks.load();
    /** Events from opening the journal, held until the ordering exists. */
    const early: Event[] = [];
    const step = (event: Event) => (driver.ordering ? driver.step(event) : void early.push(event));
    const options = { ...host, historyBytes: settings.historyBytes };
    driver.writer = new Writer(options, sequence, digest, step, () => driver.checkIdle());
    if (settings.replicated) early.push({ kind: 'started' });
    else await driver.writer.open();
    if (unsaved && early.length === 0) await driver.writer.save(document.freeze(boot, sequence));
    driver.ordering = (host.openOrdering ?? localOrdering)(sequence, terms.term, step);
    for (const event of early) driver.step(event);
    return driver;
  }

  get version(): OperationOutput['version'] {
    return this.document.version;
  }

  /** Whether this user is currently exempt from ACLs. */
  isUnrestricted(user: string): boolean {
    return !needsAcl(user) || !isTrue(this.document.options(this.host.now()).get('enable-acl'));
  }

  attach(id: number, client: Client): void {
    this.clients.set(id, client);
  }

  /** Changes are ordered across the cluster. Queries are answered locally. */
  submit(client: number, id: number, request: Request): void {
    const job: Job = { client, id, request, now: this.host.now() };
    const { operation } = request;
    if (this.core.isSlotReserved(job)) {
      this.client(client)?.failed(id, new CibError('EBUSY', "an administrator's commit with confirmation is pending"));
      this.flush();
    } else if (operation === 'follow') this.nameOwner(client, id);
    else if (endsTrial(operation) && this.document.ignoresQuorum(job.now)) {
      this.ordering.submit({ ...job, request: { ...request, options: { withoutQuorum: true } } });
    } else if (isFinalWrite(request)) this.ordering.submit({ ...job, request: asRollbackOf(this.core.trial, request) });
    else if (isChange(operation) || endsTrial(operation)) this.ordering.submit(job);
    else this.step({ kind: 'entry', entry: { kind: 'request', job, ...STANDALONE } });
  }

  private nameOwner(client: number, id: number): void {
    const owner = this.watchesOwners ? this.watch.nameOf(client, this.ordering.node) : undefined;
    const output = owner === undefined ? undefined : [serialize(new Element('owner', { id: owner }))];
    this.client(client)?.done(id, this.version, output);
    this.flush();
  }

  /** While the members change, their protocol version is not known yet. */
  private get watchesOwners(): boolean {
    return this.host.runRollback !== undefined && (this.ordering.protocol >= OWNERS_SINCE || this.isJoining);
  }

  private get isJoining(): boolean {
    return this.host.settings.replicated === true && this.ordering.peers === undefined;
  }

  private submitStep(trial: TrialRequest): void {
    this.submit(NO_CLIENT, 0, { operation: 'rollback', trial, origin: ORIGIN });
  }

  private watchTrial(pending: PendingConfirmation): void {
    const { host, watch } = this;
    const effect = watch.tick(pending, this.ordering, host.now());
    if (effect?.kind === 'step') this.submitStep(effect.trial);
    if (effect?.kind !== 'start') return;
    void host
      .runRollback?.()
      .catch((error: Error) => host.log('error', `Could not start the rollback: ${error.message}`))
      .then(() => watch.ended());
  }

  subscribe(client: number, interest?: Interest): void {
    this.interests.add(client, interest);
    this.step({ kind: 'subscribe', client });
  }

  gone(client: number): void {
    this.clients.delete(client);
    this.interests.forget(client);
    this.step({ kind: 'gone', client });
    const { trial } = this.core;
    const loss = this.watch.gone(client) && trial && this.watch.localLoss(trial, this.ordering.node);
    // A client can be evicted in the middle of a step. The next tick then reports it.
    if (loss && this.watchesOwners && !this.onIdle && this.events.length === 0) this.submitStep(loss);
  }

  tick(): void {
    // During shutdown, wait at most one tick for peers to store outstanding changes.
    if (this.onIdle) this.step({ kind: 'doubtful', sequence: this.performed });
    else this.doPeriodicWork();
  }

  private doPeriodicWork(): void {
    this.writer.flush();
    this.ordering.tick();
    const { leads, peers, refusesChanges, isStalled = false } = this.ordering;
    for (const job of this.postponed.splice(0)) {
      if (refusesChanges) this.client(job.client)?.failed(job.id, new CibError('EROFS', TOO_FEW_DISKS));
      else this.ordering.submit(job);
    }
    const { trial } = this.core;
    // The child process needs the CIB after the trial, which protocol 1 did not record.
    const isWatched = trial?.after !== undefined && this.watchesOwners;
    this.step({ kind: 'tick', now: this.host.now(), leads, isStalled, isWatched });
    if (trial && isWatched && !this.isJoining) this.watchTrial(trial);
    if (peers && this.rejected) {
      this.dropped.recordRejected(this.rejected, this.document.element, peers.self);
      this.rejected = undefined;
    }
    this.examineLosses();
    this.publishNotices(this.dropped.changes);
    this.publishNotices(this.dropped.configurations);
    this.submitEdit();
    this.edit = undefined;
    this.publishNotices(this.failedRollbacks);
    for (const request of peers ? storageNotices(this.document.element, peers, leads, this.core.storageFailure) : [])
      this.submit(NO_CLIENT, 0, { ...request, origin: ORIGIN });
  }

  /** The protocol version may not be agreed yet when the edit loses, so this is also tried at the next tick. */
  private submitEdit(): void {
    const { edit, ordering, host } = this;
    if (!edit || ordering.protocol < EDITS_SINCE) return;
    this.edit = undefined;
    const origin = { ...EDIT_ORIGIN, node: ordering.peers?.self ?? '' };
    this.attach(OWN_CLIENT, {
      done: () => host.log('notice', "Applied the edit of this node's cib.xml to the cluster's configuration"),
      failed: (_, { code, message }) => {
        const retry = code === 'ENXIO' && !this.onIdle ? edit.retry(this.document, host.log) : undefined;
        const reason = code === 'ENXIO' ? "the cluster's configuration has changed" : message;
        if (retry) this.submit(OWN_CLIENT, 0, { ...retry, origin });
        else host.log('warning', `Could not apply the edit of this node's cib.xml: ${reason}`);
      },
      event() {},
      flush() {},
    });
    this.submit(OWN_CLIENT, 0, { ...edit.request, origin });
  }

  /** Publishes notices in the status section. Runs at every tick, because a merge or cluster restart erases them. */
  private publishNotices<Entry>(notices: NoticeFile<Entry>): void {
    const request = notices.reconcile(this.document.element);
    if (!notices.isSaved) this.writer.append({ run: () => notices.save() });
    if (request) this.submit(NO_CLIENT, 0, { ...request, origin: ORIGIN });
  }

  /** Runs before the journal records the winning CIB, and again at each tick if a disk failure discards that task. */
  private examineLosses(): void {
    const { dropped, writer } = this;
    if (!dropped.needsExamination) return;
    const history = () => writer.history({ configuration: true, last: MAX_NOTICES }).catch(() => []);
    writer.append({ run: async () => dropped.examine(await history()) });
  }

  /** @throws CibError `EIO` if the journal lacks changes: an undo would then revert the wrong one */
  async history(range: HistoryRange): Promise<JournalEntry[]> {
    if (range.dropped) return this.dropped.entries;
    // A replica publishes changes before storing them, so wait for the journal to catch up.
    if (this.host.settings.replicated) await this.writer.catchUp();
    const failure = this.core.storageFailure;
    if (failure === undefined) return this.writer.history(range);
    throw new CibError('EIO', `this node cannot write its CIB history (${failure}); run the command on another node`);
  }

  /** Finish outstanding requests, then write the CIB file. Nothing may be submitted afterwards. */
  async stop(): Promise<void> {
    this.ordering.leave();
    await new Promise<void>((resolve) => {
      this.onIdle = resolve;
      this.checkIdle();
    });
    await this.saveAtStop().catch((error: Error) => {
      if (!this.host.settings.replicated) throw error;
      this.host.log('error', `cannot write the CIB file: ${error.message}`);
    });
    await this.writer.close();
  }

  private async saveAtStop(): Promise<void> {
    const { files, directory, boot } = this.host;
    const hasFailed = this.core.storageFailure !== undefined;
    // After a storage failure, record the last performed sequence number. Otherwise recovery would replay old journal
    // records onto a CIB file that already includes them.
    const frozen = this.document.freeze(boot, hasFailed ? this.performed : this.writer.lastStored);
    // A CIB that is stored without its trial would count as confirmed.
    if (hasFailed) await writePending(files, directory, this.core.trial);
    await this.writer.save(frozen);
  }

  /** Events caused by effects are queued, which keeps effects in order and avoids recursion. */
  private step(event: Event): void {
    this.events.push(event);
    if (this.events.length > 1) return;
    for (let i = 0; i < this.events.length; i++) {
      for (const effect of this.core.step(this.events[i] as Event)) this.execute(effect);
    }
    this.events = [];
    this.flush();
    this.checkIdle();
  }

  private flush(): void {
    if (this.clientsToFlush.size === 0) return;
    for (const client of this.clientsToFlush) client.flush();
    this.clientsToFlush.clear();
  }

  private checkIdle(): void {
    if (!this.onIdle) return;
    this.writer.flush();
    if (this.core.idle && this.writer.isIdle) this.onIdle();
  }

  private execute(effect: Effect): void {
    switch (effect.kind) {
      case 'perform':
        this.perform(effect);
        return;
      case 'append':
        this.append(effect);
        return;
      case 'defer':
        this.writer.defer({ sequence: effect.sequence, payload: effect.payload });
        return;
      case 'begin':
        this.performed = effect.sequence;
        this.document.begin(effect.term);
        return;
      case 'stored':
        this.ordering.stored(effect.sequence);
        return;
      case 'reply':
        this.client(effect.client)?.done(effect.id, effect.version, effect.output);
        return;
      case 'fail':
        this.client(effect.client)?.failed(effect.id, effect.error);
        return;
      case 'resubmit':
        this.postponed.push(effect.job);
        return;
      case 'undo':
        this.document.undo(effect.change);
        return;
      case 'notify':
        this.notify(effect.clients, effect.change, effect.job);
        return;
      case 'checkpoint':
        this.writer.append({ frozen: this.document.freeze(this.host.boot, effect.sequence) });
        return;
      case 'pending':
        this.writer.append({ pending: effect.pending });
        return;
      case 'revert':
        this.revert(effect.pending);
        return;
      case 'rollback-failed':
        this.failedRollbacks.add([effect.failure]);
        this.publishNotices(this.failedRollbacks);
        return;
      case 'probe':
        void this.writer.probe(effect.after);
        return;
      case 'log':
        this.host.log(effect.level, effect.text);
    }
  }

  private append({ record, sequence, payload }: Extract<Effect, { kind: 'append' }>): void {
    this.writer.append({ ...(record !== undefined && { kind: record }), sequence, payload });
  }

  private revert(pending: PendingConfirmation): void {
    const submit = (request: Request): void =>
      this.ordering.submit({ client: NO_CLIENT, id: 0, request, now: this.host.now(), rollback: true });
    const giveUp = (error: unknown): void => {
      this.host.log('error', `Could not calculate the rollback: ${(error as Error).message}`);
      submit(failingRequest(pending));
    };
    try {
      const journal = this.trialJournal;
      this.trialJournal = undefined;
      const request = rollbackRequest(this.document.element, pending, this.ordering.protocol, journal);
      if (request) submit(request);
      else this.prepareMerge(pending).then(() => this.step({ kind: 'rollback-deferred' }), giveUp);
    } catch (error) {
      giveUp(error);
    }
  }

  /** An unreadable journal does not prevent the rollback: the merge then infers renames. */
  private async prepareMerge(pending: PendingConfirmation): Promise<void> {
    await loadMerge();
    this.trialJournal = await this.writer.history(sinceTrial(pending)).catch(() => []);
  }

  private client(id: number): Client | undefined {
    const client = this.clients.get(id);
    if (client) this.clientsToFlush.add(client);
    return client;
  }

  private perform({ entry, pending }: Extract<Effect, { kind: 'perform' }>): void {
    const report = (result: Performed) => {
      if (result.kind === 'ok' && result.change?.configuration) this.writer.markEnd();
      this.step({ kind: 'performed', result, now: this.host.now() });
    };
    switch (entry.kind) {
      case 'describe':
        this.ordering.described(this.document.state(this.performed, pending));
        return;
      case 'capture':
        this.ordering.captured(entry.sequence, { ...this.document.capture(), pending });
        return;
      case 'install': {
        this.performed = entry.sequence;
        this.host.log('notice', 'Syncing the CIB from the cluster; the previous local CIB is kept in the history');
        const notice = this.dropped.record(this.document, entry.document, this.ordering.peers?.self ?? '');
        this.edit = notice === undefined ? undefined : LateEdit.of(this.document, entry.document, notice);
        this.examineLosses();
        // This precedes the local controller's new join, without which the DC calculates no transition.
        if (entry.restoresStatus) this.submit(NO_CLIENT, 0, restoreStatusRequest(this.document.element));
        report(this.document.install(entry, entry.term, this.host.now()));
        this.submitEdit();
        return;
      }
      case 'request': {
        if (entry.sequence !== undefined) this.performed = entry.sequence;
        const result = this.document.perform(entry, pending);
        if (!(result instanceof Promise)) {
          report(result);
          return;
        }
        this.onBusy(true);
        void result.then(report).finally(() => this.onBusy(false));
      }
    }
  }

  private notify(clients: readonly number[], { payload, configuration, isRoutine }: CommittedUpdate, job: Job): void {
    const { user = 'root', client = '', command, comment, renames } = job.request.origin ?? {};
    const patch = payload.slice(payload.indexOf('\n') + 1);
    if (configuration && (job.client !== NO_CLIENT || job.rollback) && !client.startsWith('pacemaker-')) {
      const version = /"to":"([^"]*)"/.exec(payload)?.[1] ?? '';
      const event = { kind: 'configuration', version, user, client, command: verbOf(command), comment } as const;
      const text = `Configuration changed by client ${client} (user ${user})`;
      const logged = renames && renames.length <= MAX_LOGGED_RENAMES_LENGTH ? renames : undefined;
      this.host.log('debug', text, { ...event, changed: changedIds(patch), renames: logged });
    }
    // Flush the waiting client's reply before notifying subscribers.
    if (this.clientsToFlush.size === 1) this.flush();
    const concerned = this.interests.concerned(clients, patch, isRoutine);
    if (concerned.length === 0) return;
    const head = JSON.stringify({ user, client, isTakeover: job.isTakeover });
    const frame = encodeFrame(FRAME.event, 0, `${head}\n${patch}`);
    for (const id of concerned) this.client(id)?.event(frame);
  }
}
