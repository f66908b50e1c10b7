import { needsAcl } from '../../cib/acl/acl.js';
import { Cib } from '../../cib/document/cib.js';
import type { OperationOutput } from '../../cib/operations/perform.js';
import type { Request, SecretRequest } from '../../cib/operations/request.js';
import { endsTrial, isChange } from '../../cib/operations/table.js';
import { isTrue } from '../../cib/options/boolean.js';
import { changedIds } from '../../cib/patch/changed-ids.js';
import { CibError } from '../../cib/result/error.js';
import { Element } from '../../cib/xml/element.js';
import { serialize } from '../../cib/xml/serialize.js';
import type { HistoryRange, Interest, JournalEntry } from '../../lib/clients/cib/client.js';
import { encodeFrame, FRAME } from '../../lib/ipc/frame.js';
import { readCustodians, writeCustodians } from '../../lib/store/custodians.js';
import { verbOf } from '../../lib/store/entry.js';
import { type Lease, readLeases } from '../../lib/store/leases.js';
import { type PendingConfirmation, readPending, writePending } from '../../lib/store/pending-confirmation.js';
import { recover } from '../../lib/store/recovery.js';
import { secretSetName } from '../../lib/store/secret-sets.js';
import { acceptingJob, changeBeforeConfirmation } from './acceptance.js';
import { Core } from './core.js';
import { LiveDocument } from './document.js';
import type { CommittedUpdate, Effect, Event, Performed, Settings } from './effects.js';
import { fencingStateOf } from './fencing-state.js';
import { Interests } from './interests.js';
import { LateEdit, loadEditMerge } from './late-edit.js';
import { LeaseDriver, type LeaseHost } from './lease-driver.js';
import { asRollbackOf, isFinalWrite } from './lease-steps.js';
import { Notices } from './notices.js';
import { type Job, NO_CLIENT, type OpenOrdering, type Ordering } from './ordering.js';
import type { DriverParts } from './parts.js';
import { SecretsDriver, type SecretsHost } from './secrets/driver.js';
import { deletedSecret } from './secrets/requests.js';
import { SetStorage } from './secrets/storage.js';
import { Writer, type WriterOptions } from './writer.js';

const STALLED = 'waiting for the cluster layer, which delivers nothing until it has found out which nodes are lost';
const POSTPONED = 'waiting for the CIB managers of the other members to start';

const ORIGIN = { user: 'root', client: 'pacemaker-based' };
const MAX_LOGGED_RENAMES_LENGTH = 8192;
const EDIT_ORIGIN = { user: 'root', client: 'cluster', command: 'apply the edit of cib.xml' };
/** The client id under which this daemon submits an edit. */
const OWN_CLIENT = -3;

/** The driver's injected dependencies. */
export interface CibHost extends Omit<WriterOptions, 'historyBytes'>, SecretsHost, LeaseHost {
  readonly settings: Settings & { readonly historyBytes: number };
  readonly openOrdering: OpenOrdering;
}

/** The recipient of replies. Calls after it has disconnected have no effect. */
export interface Client {
  done(id: number, version: OperationOutput['version'], output: readonly string[] | undefined): void;
  failed(id: number, error: CibError): void;
  /** The reply will take a while. The reason may be repeated. */
  delayed?(id: number, reason: string): void;
  event(frame: Buffer): void;
  flush(): void;
}

/** Carries out the core's effects, on the document, the disk and the clients. */
export class Driver {
  private readonly clients = new Map<number, Client>();
  private readonly clientsToFlush = new Set<Client>();
  private readonly interests = new Interests();
  private readonly core: Core;
  private readonly notices: Notices;
  private readonly leases: LeaseDriver;
  private readonly secrets: SecretsDriver;
  private secretSets!: SetStorage;
  private ordering!: Ordering;
  private writer!: Writer;
  /** The sequence number of the last performed change. */
  private performed: number;
  /** The current event, and those queued behind it. */
  private events: Event[] = [];
  /** Changes that arrived before the term allowed them. They are resubmitted at the next tick. */
  private readonly postponed: Job[] = [];
  private onIdle: (() => void) | undefined;
  /** Called when an asynchronous request starts and ends. Other requests wait meanwhile. */
  onBusy: (busy: boolean) => void = () => {};

  private constructor(
    private readonly host: CibHost,
    private readonly document: LiveDocument,
    sequence: number,
    pending: PendingConfirmation | undefined,
    leases: readonly Lease[],
  ) {
    this.core = new Core(host.settings, sequence, pending, leases);
    const parts = (): DriverParts => ({
      document,
      ordering: this.ordering,
      writer: this.writer,
      submit: (request) => this.submit(NO_CLIENT, 0, { ...request, origin: ORIGIN }),
    });
    this.notices = new Notices(host, parts);
    this.leases = new LeaseDriver(host, this.core, leases, parts);
    this.secrets = new SecretsDriver(host, document.secrets !== undefined, () => ({
      document,
      ordering: this.ordering,
      answer: (job) => this.answer(job),
      refuse: (job, error) => this.refuse(job, error),
    }));
    this.performed = sequence;
  }

  /**
   * Recover the CIB from its directory. The daemon also starts on an unwritable disk.
   * @throws the system error, if the disk cannot be read
   */
  static async start(host: CibHost): Promise<Driver> {
    const { files, directory, boot, log, settings } = host;
    await files.makeDirectory(directory);
    const recovered = await recover(files, directory, boot, log);
    const { root, sequence, digest, terms, secrets, secretFiles } = recovered;
    if (terms.isNewerEdit) await loadEditMerge();
    const pending = await readPending(files, directory, sequence);
    const custodians = await readCustodians(files, directory, terms.term);
    const document = new LiveDocument(new Cib(root), terms, log, secrets);
    const leases = await readLeases(files, directory, sequence, document.version);
    const driver = new Driver(host, document, sequence, pending, leases);
    await driver.notices.load(recovered.rejected);
    const step = (event: Event): void => driver.step(event);
    const options = { ...host, historyBytes: settings.historyBytes };
    driver.writer = new Writer(options, sequence, digest, step, () => driver.checkIdle());
    driver.secretSets = new SetStorage(files, directory, (run) => driver.writer.append({ run }), secretFiles, secrets);
    driver.ordering = host.openOrdering(sequence, terms.term, step, custodians);
    driver.noteFencing();
    step({ kind: 'started' });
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
    const { trial } = this.core;
    const change =
      operation === 'confirm' && trial && changeBeforeConfirmation(job, trial, this.document, this.ordering);
    if (change) this.ordering.submit(change);
    const refusal = this.core.whyNoLease(job);
    if (refusal) this.refuse(job, refusal);
    else if (request.secret) this.submitSecret(job, request.secret);
    else if (operation === 'follow') this.nameOwner(client, id);
    else if (request.options?.overrulesAbsent) this.accept(job);
    else if (endsTrial(operation) && this.document.ignoresQuorum(job.now)) {
      this.ordering.submit({ ...job, request: { ...request, options: { ...request.options, withoutQuorum: true } } });
    } else if (isFinalWrite(request)) this.ordering.submit({ ...job, request: asRollbackOf(this.core.trial, request) });
    else if (isChange(operation) || endsTrial(operation)) this.ordering.submit(job);
    else this.answer(job);
  }

  private submitSecret(job: Job, { droppedAt, ...secret }: SecretRequest): void {
    const { value } =
      droppedAt === undefined ? secret : (this.notices.dropped.secrets.find({ ...secret, droppedAt }) ?? {});
    if (droppedAt !== undefined && value === undefined)
      this.refuse(job, new CibError('ENXIO', 'This node no longer has the dropped value of the secret: set it again'));
    else this.secrets.submit({ ...job, request: { ...job.request, secret: { ...secret, value } } });
  }

  private answer(job: Job): void {
    const isProvisional = job.request.operation === 'ping' && this.ordering.hasObjection;
    this.step({ kind: 'entry', entry: { kind: 'request', job, quorate: true, established: true, isProvisional } });
  }

  private accept(job: Job): void {
    const isAllowed = this.isUnrestricted(job.request.origin?.user ?? '');
    const accepting = isAllowed ? acceptingJob(job, this.document, this.ordering) : new CibError('EACCES');
    if (accepting instanceof CibError) this.refuse(job, accepting);
    else this.ordering.submit(accepting);
  }

  private refuse({ client, id }: Job, error: CibError): void {
    this.client(client)?.failed(id, error);
    this.flush();
  }

  private nameOwner(client: number, id: number): void {
    const owner = new Element('owner', { id: this.leases.nameOf(client) });
    this.client(client)?.done(id, this.version, [serialize(owner)]);
    this.flush();
  }

  subscribe(client: number, interest?: Interest): void {
    this.interests.add(client, interest);
    this.step({ kind: 'subscribe', client });
  }

  gone(client: number): void {
    this.clients.delete(client);
    this.interests.forget(client);
    this.step({ kind: 'gone', client });
    // A client can be evicted in the middle of a step. The next tick then reports it.
    this.leases.gone(client, !this.onIdle && this.events.length === 0);
  }

  tick(): void {
    // During shutdown, wait at most one tick for peers to store outstanding changes.
    if (this.onIdle) this.step({ kind: 'doubtful', sequence: this.performed });
    else this.doPeriodicWork();
  }

  private noteFencing(): void {
    const { document, host } = this;
    this.ordering.noteFencing(fencingStateOf(document.element, document.options(host.now()), document.rank.lineage));
  }

  private doPeriodicWork(): void {
    this.writer.flush();
    this.noteFencing();
    this.ordering.tick();
    const { peers, isStalled } = this.ordering;
    if (isStalled) for (const job of this.ordering.undelivered) this.explainDelay(job, STALLED);
    for (const job of this.postponed.splice(0)) this.ordering.submit(job);
    this.step({ kind: 'tick', now: this.host.now(), isStalled });
    if (peers) this.leases.tick();
    this.notices.recordRejected();
    this.secrets.tick();
    this.notices.tick(this.core.storageFailure);
  }

  private explainDelay({ client, id }: Job, reason: string): void {
    this.client(client)?.delayed?.(id, reason);
  }

  /** Submits the edit of this node's file, which has just lost a round. */
  private submitEdit(edit: LateEdit): void {
    const { ordering, host } = this;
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

  /** @throws CibError `EIO` if the journal lacks changes: an undo would then revert the wrong one */
  async history(range: HistoryRange): Promise<JournalEntry[]> {
    if (range.dropped) return this.notices.dropped.entries;
    // Changes are published before they are stored, so wait for the journal to catch up.
    await this.writer.catchUp();
    const failure = this.core.storageFailure;
    if (failure === undefined) return this.writer.history(range);
    throw new CibError('EIO', `this node cannot write its CIB history (${failure}); run the command on another node`);
  }

  /** Finish outstanding requests, then write the CIB file. Nothing may be submitted afterwards. */
  async stop(): Promise<void> {
    await this.ordering.leave();
    await new Promise<void>((resolve) => {
      this.onIdle = resolve;
      this.checkIdle();
    });
    await this.saveAtStop().catch((error: Error) =>
      this.host.log('error', `cannot write the CIB file: ${error.message}`),
    );
    await this.secrets.stop();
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
    if (hasFailed) await this.leases.storeAfterFailure();
    const { secrets } = this.document;
    if (secrets) await this.secretSets.write(secrets);
    await this.writer.save(frozen);
    await this.secretSets.prune(new Set(secrets && [secretSetName(secrets.id)]));
  }

  /** Events caused by effects are queued, which keeps effects in order and avoids recursion. */
  private step(event: Event): void {
    if (event.kind === 'checkpointed' && event.ok) this.secretSets.afterCheckpoint();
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
        this.secrets.beginTerm();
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
        if (this.ordering.postponesChanges) this.explainDelay(effect.job, POSTPONED);
        return;
      case 'delayed':
        this.explainDelay(effect.job, effect.reason);
        return;
      case 'notify':
        this.notify(effect.clients, effect.change, effect.job);
        return;
      case 'checkpoint':
        this.secretSets.beforeCheckpoint(this.document.secrets);
        this.writer.append({ frozen: this.document.freeze(this.host.boot, effect.sequence) });
        return;
      case 'pending':
        this.writer.append({ pending: effect.pending });
        return;
      case 'leases':
        this.leases.store(effect.leases);
        return;
      case 'custodians':
        this.writer.append({ run: () => writeCustodians(this.host.files, this.host.directory, effect.custodians) });
        return;
      case 'bump':
        this.submit(NO_CLIENT, 0, { operation: 'bump', origin: ORIGIN });
        return;
      case 'rollback-failed':
        this.notices.rollbackFailed(effect.failure);
        return;
      case 'probe':
        void this.writer.probe(effect.after);
        return;
      case 'log':
        this.host.log(effect.level, effect.text);
    }
  }

  private append({ record, sequence, payload }: Extract<Effect, { kind: 'append' }>): void {
    this.secretSets.beforeRecord(this.document.secrets);
    this.writer.append({ ...(record !== undefined && { kind: record }), sequence, payload });
  }

  private client(id: number): Client | undefined {
    const client = this.clients.get(id);
    if (client) this.clientsToFlush.add(client);
    return client;
  }

  private perform({ entry, pending, leases: known }: Extract<Effect, { kind: 'perform' }>): void {
    const leases = known?.map((lease) => this.leases.marked(lease));
    const report = (result: Performed) => {
      if (result.kind === 'ok' && result.change?.configuration) this.writer.markEnd();
      this.step({ kind: 'performed', result, now: this.host.now() });
      const change = result.kind === 'ok' ? result.change : undefined;
      const isAccepted = entry.kind === 'request' && entry.acceptedAt !== undefined;
      if (change && (isAccepted ? change.configuration : change.payload.includes('crm_config'))) this.noteFencing();
      const job = entry.kind === 'request' ? entry.job : undefined;
      const deleted = result.kind === 'ok' && job && deletedSecret(job.request);
      if (deleted) this.notices.dropped.secrets.delete(deleted);
      if (job?.request.secret || (result.kind === 'ok' && result.change?.configuration) || !job)
        this.secrets.performed(job, result.kind === 'ok');
    };
    switch (entry.kind) {
      case 'describe':
        this.ordering.described(this.document.state(this.performed, pending, leases));
        return;
      case 'discard-secrets':
        this.secrets.discard(entry.files);
        if (this.document.secrets) {
          this.notices.dropped.secrets.noteDiscarded(this.document.secrets.secrets);
          this.secretSets.discard();
        }
        this.document.secrets = undefined;
        return;
      case 'capture':
        this.ordering.captured(entry.sequence, { ...this.document.capture(), pending, leases });
        return;
      case 'install': {
        this.performed = entry.sequence;
        this.host.log('notice', 'Syncing the CIB from the cluster; the previous local CIB is kept in the history');
        const notice = this.notices.dropped.record(this.document, entry.document, this.ordering.peers?.self ?? '');
        const edit = notice === undefined ? undefined : LateEdit.of(this.document, entry.document, notice);
        this.notices.examineLosses();
        report(this.document.install(entry, entry.term, this.host.now()));
        this.noteFencing();
        if (edit) this.submitEdit(edit);
        return;
      }
      case 'request': {
        if (entry.sequence !== undefined) this.performed = entry.sequence;
        const result = this.document.perform(entry, pending, leases);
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
    if (configuration && job.client !== NO_CLIENT && !client.startsWith('pacemaker-')) {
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
