import { accessOf } from '../../cib/acl/access.js';
import { md5 } from '../../cib/digest/md5.js';
import type { Cib } from '../../cib/document/cib.js';
import { Editor } from '../../cib/document/editor.js';
import { FEATURE_SET } from '../../cib/document/empty.js';
import { configurationOf } from '../../cib/merge/configuration.js';
import type { Access } from '../../cib/operations/environment.js';
import { type OperationOutput, performNow } from '../../cib/operations/perform.js';
import { isPrivileged, type Origin, type Request, type StoredSecret } from '../../cib/operations/request.js';
import { MAX_EPOCH, raise } from '../../cib/operations/version.js';
import { configuredOptions } from '../../cib/options/read.js';
import { diff } from '../../cib/patch/diff.js';
import { patchsetText } from '../../cib/patch/text.js';
import { CibError } from '../../cib/result/error.js';
import { Element } from '../../cib/xml/element.js';
import { ownStrings } from '../../cib/xml/own-strings.js';
import { parseXml } from '../../cib/xml/parse.js';
import { RepeatedTag } from '../../cib/xml/repeated-tag.js';
import { openTag, serialize, serializePretty, serializeTo } from '../../cib/xml/serialize.js';
import type { Log } from '../../lib/os/logging/log.js';
import type { Lineage } from '../../lib/store/entry.js';
import type { Lease } from '../../lib/store/leases.js';
import { usedAcceptanceOf } from '../../lib/store/lineage.js';
import { type PendingConfirmation, ROLLBACK } from '../../lib/store/pending-confirmation.js';
import { changePayload, signature, versionText } from '../../lib/store/record.js';
import type { Terms } from '../../lib/store/recovery.js';
import type { SecretSet } from '../../lib/store/secret-sets.js';
import type { FrozenDocument } from './checkpoint.js';
import type { CommittedUpdate, Performed } from './effects.js';
import { daemonEnvironment, Validation } from './environment.js';
import { describeLease } from './lease-query.js';
import { takesLease } from './lease-steps.js';
import type { DocumentState, Job, RequestEntry } from './ordering.js';
import { provenanceOf, type Rank, rankAfter, usesAcceptance } from './rank.js';
import type { Received } from './replication/events.js';
import type { ReplicaDocument } from './replication/message.js';
import { adoptStatus } from './running-status.js';
import { afterEdit, answerSecrets, changeOfSecrets, newSet } from './secrets/requests.js';
import { SerializedCache } from './serialized-cache.js';
import { isTemporaryChange, withoutAbandonedHolds } from './temporary.js';

/** Serialise a CIB for a checkpoint. Most pieces come from the cache. */
function frozenCopy(
  root: Element,
  serialized: SerializedCache,
  boot: string,
  sequence: number,
): Omit<FrozenDocument, 'term' | 'configurationTerm'> {
  const saved = root.cloneShallow().set('num_updates', '0');
  const document: string[] = [];
  let status: string[] = [];
  for (const child of root.children) {
    if (child.kind !== 'element') document.push(serializePretty(child, 1));
    else if (child.name === 'status') status = serialized.element(child, 1);
    else for (const piece of serialized.element(child, 1)) document.push(piece);
  }
  const whole = document.length === 0 ? [`${openTag(saved)}/>\n`] : [`${openTag(saved)}>\n`, ...document, '</cib>\n'];
  return { sequence, boot, attributes: [...root.flat], document: whole, status };
}

/** The origin that the history shows for a sync from the cluster. */
const CLUSTER: Origin = { user: 'root', client: 'cluster', command: 'sync the CIB from the cluster' };

/** The document size in characters beyond which only privileged users can change it. */
const MAX_USER_CIB_LENGTH = 64 * 1024 * 1024;

const LAST_WRITTEN = / cib-last-written="[^"]*"/;

const NO_QUORUM =
  'This partition has no quorum: change the configuration in the partition that has quorum, or use --override no-quorum (or CIB_override=no-quorum)';

const NO_LINEAGE: Lineage = { lastChanges: {} };

const changesConfiguration = ({ edits, from, version }: OperationOutput): boolean =>
  edits !== undefined &&
  (edits.changesConfiguration || from.epoch !== version.epoch || from.adminEpoch !== version.adminEpoch);

/** The CIB in memory. It performs requests, and turns their edits into journal records. */
export class LiveDocument {
  private term: number;
  /** The daemon has started on such a file (`Terms`), and still holds it. Read-only. */
  isNewerEdit: boolean;
  /** Read-only. */
  rank: Rank;
  private readonly serialized: SerializedCache;
  private readonly validation: Validation;
  /** An upper bound on the document's length: no change adds more characters than its patchset has. */
  private size = Number.POSITIVE_INFINITY;
  private readonly root = new RepeatedTag();
  private readonly signatures = new WeakMap<Origin, string>();

  constructor(
    private readonly cib: Cib,
    { term, configurationTerm, lineage = NO_LINEAGE, isNewerEdit = false }: Terms,
    private readonly log: Log,
    /** Undefined while each node uses its own files. The driver may discard it. */
    public secrets?: SecretSet,
  ) {
    this.term = term;
    this.isNewerEdit = isNewerEdit;
    this.rank = { configurationTerm, lineage };
    this.serialized = new SerializedCache(cib);
    this.validation = new Validation(cib);
  }

  get version(): OperationOutput['version'] {
    return this.cib.version;
  }

  options(now: number): ReadonlyMap<string, string> {
    return configuredOptions(this.cib.root, now);
  }

  /** Read-only. */
  get element(): Element {
    return this.cib.root;
  }

  begin(term: number): void {
    this.term = term;
  }

  /** Perform a request. A bug in an operation fails only that request, and leaves the document unchanged. */
  perform(
    entry: RequestEntry,
    pending: PendingConfirmation | undefined,
    leases: readonly Lease[] = [],
  ): Performed | Promise<Performed> {
    const { request } = entry.job;
    if (request.operation === 'secret') return this.performSecret(entry);
    if (request.operation === 'ping')
      return { kind: 'ok', version: this.cib.version, output: [serializePretty(this.pong(entry))], change: undefined };
    if (request.operation === 'trial') {
      const named = leases.find(({ version }) => versionText(version) === request.lease?.revision);
      return this.answerTrial(entry.job, named ?? pending);
    }
    const { root, version } = this.cib;
    const isForDc =
      request.options?.omitsAbandoned && request.operation === 'query' && isPrivileged(request.origin?.user);
    const input = isForDc ? withoutAbandonedHolds(root, leases) : root;
    if (input !== root) return { kind: 'ok', version, output: [serialize(input)], change: undefined };
    return this.performRequest(entry, request);
  }

  private performSecret(entry: RequestEntry): Performed | Promise<Performed> {
    const { cib, secrets } = this;
    const { secret = { step: 'list' } } = entry.job.request;
    const unchanged = { kind: 'ok', version: cib.version, output: undefined, change: undefined } as const;
    if (secret.step === 'get' || secret.step === 'list')
      return { ...unchanged, output: [JSON.stringify(answerSecrets(secrets, secret, cib.root))] };
    try {
      const change = changeOfSecrets(secrets, entry, cib.root);
      return change ? this.performRequest(entry, change.request, change.secrets) : unchanged;
    } catch (error) {
      return this.errorResult(error);
    }
  }

  /** @param secrets replace the present ones if the request succeeds */
  private performRequest(
    entry: RequestEntry,
    request: Request,
    secrets?: readonly StoredSecret[],
  ): Performed | Promise<Performed> {
    const done = (outcome: OperationOutput) => this.finishRequest(outcome, entry, secrets);
    const environment = daemonEnvironment(this.validation, entry.job.now, entry.hasPreviousRelease);
    try {
      for (const { input } of request.requests ?? [request]) if (input?.children.length) ownStrings(input);
      // The check of quorum needs the edits, so `finishRequest` rolls a dry run back.
      const real = request.options?.dryRun ? { ...request, options: { ...request.options, dryRun: false } } : request;
      const outcome = performNow(this.cib, real, environment);
      return outcome instanceof Promise ? outcome.then(done).catch((error) => this.errorResult(error)) : done(outcome);
    } catch (error) {
      return this.errorResult(error);
    }
  }

  /** Replace the document with the cluster's. The difference is journalled like any other change. */
  install({ document, running }: Received, term: number, now: number): Performed {
    const { text, configurationTerm, lineage = NO_LINEAGE } = document;
    const winner = parseXml(text);
    if (running !== undefined) adoptStatus(winner, parseXml(running));
    const editor = new Editor(this.cib);
    const from = this.cib.version;
    editor.become(this.cib.root, ownStrings(winner));
    this.validation.reset();
    this.term = term;
    this.isNewerEdit = false;
    this.secrets = document.secrets;
    return this.buildResult(
      { version: this.cib.version, from, edits: editor },
      { operation: 'sync', origin: CLUSTER },
      now,
      {
        configurationTerm,
        lineage,
      },
    );
  }

  state(sequence: number, pending: PendingConfirmation | undefined, leases: readonly Lease[] = []): DocumentState {
    const { version } = this.cib;
    const { configurationTerm, lineage } = this.rank;
    const hash = this.hashText();
    // Hash the pending trial and provisional state too, because they affect how a replica handles requests.
    if (pending) hash.update(`pending ${pending.deadline}`);
    if (lineage.quorateEpoch !== undefined) hash.update(`provisional ${lineage.quorateEpoch}`);
    const { quorateEpoch = version.epoch } = lineage;
    return {
      version,
      digest: hash.digest('hex'),
      sequence,
      configurationTerm,
      quorateEpoch,
      usedAcceptance: usedAcceptanceOf(lineage),
      secretSet: this.secrets?.id ?? '',
      hasTrial: pending !== undefined,
      leases: leases.map((lease) => `${versionText(lease.version)}@${lease.deadline}`).join(' '),
      hasTickets: this.cib.root.child('status')?.child('tickets') !== undefined,
      provenance: {
        ...provenanceOf(this.cib.root, this.rank, quorateEpoch),
        hasFinalTrial: pending !== undefined && pending.version.epoch <= quorateEpoch,
      },
    };
  }

  /** Hashes the CIB incrementally to avoid a copy. Omits `cib-last-written`, which is in each node's time zone. */
  private hashText(): ReturnType<typeof md5> {
    const pieces = this.serialized.document();
    const timestampIndex = pieces.findIndex((piece) => LAST_WRITTEN.test(piece));
    const hash = md5();
    for (const [index, piece] of pieces.entries())
      hash.update(index === timestampIndex ? piece.replace(LAST_WRITTEN, '') : piece);
    return hash;
  }

  capture(): ReplicaDocument {
    return { text: this.serialized.document().join(''), ...this.rank, secrets: this.secrets };
  }

  freeze(boot: string, sequence: number): FrozenDocument {
    const frozen = frozenCopy(this.cib.root, this.serialized, boot, sequence);
    return { ...frozen, term: this.term, ...this.rank, secretSet: this.secrets?.id };
  }

  private answerTrial({ request, now }: Job, pending: PendingConfirmation | undefined): Performed | Promise<Performed> {
    const answer = (output?: string[]): Performed => ({
      kind: 'ok',
      version: this.cib.version,
      output,
      change: undefined,
    });
    if (!pending) return answer();
    const describe = (access?: Access): Performed => answer(describeLease(this.cib.root, pending, request, access));
    const access = request.origin ? accessOf(this.cib, request.origin, now) : Promise.resolve(undefined);
    return access.then(describe).catch((error) => this.errorResult(error));
  }

  private errorResult(error: unknown): Performed {
    if (error instanceof CibError) return { kind: 'error', error };
    this.log('error', `internal error: ${(error as Error).stack}`);
    return { kind: 'error', error: new CibError('EIO', 'internal error') };
  }

  private pong({ isProvisional }: RequestEntry): Element {
    const pong = new Element('pong', { crm_feature_set: FEATURE_SET });
    for (const name of ['admin_epoch', 'epoch', 'num_updates']) pong.set(name, this.cib.root.get(name) ?? '0');
    if (isProvisional || this.rank.lineage.quorateEpoch !== undefined) pong.set('provisional', 'true');
    return pong;
  }

  private finishRequest(
    outcome: OperationOutput,
    entry: RequestEntry,
    newSecrets?: readonly StoredSecret[],
  ): Performed {
    const { quorate, established, isProvisional } = entry;
    const { request, now } = entry.job;
    const { edits } = outcome;
    const needsQuorum = edits?.changesConfiguration && !request.options?.withoutQuorum;
    if (needsQuorum && !quorate && !this.ignoresQuorum(now)) {
      edits.rollback();
      return { kind: 'error', error: new CibError('no_quorum', NO_QUORUM) };
    }
    if (edits && request.options?.dryRun) {
      edits.rollback();
      return { kind: 'ok', version: outcome.version, output: undefined, change: undefined };
    }
    if (edits?.changesConfiguration && !established && quorate && !isProvisional) {
      edits.rollback();
      return { kind: 'early' };
    }
    const judged = this.withTemporary(entry, outcome);
    const { version } = this.raiseIfAccepted(outcome, judged);
    const step = {
      entry: judged,
      term: this.term,
      epoch: outcome.from.epoch,
      changesConfiguration: changesConfiguration(outcome),
      cib: this.cib.root,
    };
    const { rank, secrets } = this;
    const edited = edits?.changesConfiguration ? (newSecrets ?? secrets?.secrets) : undefined;
    const next = edited && afterEdit(edited, request.origin?.renames, this.cib.root);
    if (next && next !== secrets?.secrets) this.secrets = newSet(next, this.term, entry);
    const performed = this.buildResult({ ...outcome, version }, request, now, rankAfter(rank, step));
    if (!edits || isPrivileged(request.origin?.user) || !this.isTooLarge()) return performed;
    this.rank = rank;
    this.secrets = secrets;
    edits.rollback();
    this.validation.reset();
    return {
      kind: 'error',
      error: new CibError('EFBIG', 'CIB size limit reached: only root can make further changes'),
    };
  }

  /** The comparison is costly, so it is made only while an acceptance is unused. */
  private withTemporary(entry: RequestEntry, { edits }: OperationOutput): RequestEntry {
    if (!edits?.changesConfiguration || entry.hasPreviousRelease || !usesAcceptance(this.rank, entry)) return entry;
    return { ...entry, isTemporary: isTemporaryChange(edits.before().clone(), this.cib.root) };
  }

  /** Absent nodes may have reached a later term, so only a higher `admin_epoch` is sure to outrank their CIB. */
  private raiseIfAccepted(outcome: OperationOutput, entry: RequestEntry): Pick<OperationOutput, 'version'> {
    const { edits, from, version } = outcome;
    if (!edits || !changesConfiguration(outcome) || !usesAcceptance(this.rank, entry)) return outcome;
    if (version.adminEpoch === from.adminEpoch && version.adminEpoch < MAX_EPOCH) raise(edits, 'admin_epoch');
    return this.cib;
  }

  /** Measures the document only if the upper bound exceeds the limit. All nodes get the same result. */
  private isTooLarge(): boolean {
    if (this.size <= MAX_USER_CIB_LENGTH) return false;
    this.size = 0;
    const count = (text: string) => {
      this.size += text.length;
    };
    serializeTo(count, this.cib.root);
    return this.size > MAX_USER_CIB_LENGTH;
  }

  ignoresQuorum(now: number): boolean {
    return this.options(now).get('no-quorum-policy')?.toLowerCase() === 'ignore';
  }

  private buildResult(outcome: OperationOutput, request: Request, now: number, rank: Rank | undefined): Performed {
    const { version, from, output, edits } = outcome;
    const { origin, confirmWithin, lease } = request;
    const whole = output === this.cib.root;
    const text = output && (whole ? this.serialized.document() : [serializePretty(output)]);
    if (!edits) return { kind: 'ok', version, output: text, change: undefined };
    this.validation.commit();
    const patch = patchsetText(edits.patchset(), (element) => this.root.text(element));
    this.size += patch.length;
    // The history lists a rollback even if later changes have left it nothing to do.
    const undo = edits.changesConfiguration || origin?.client === ROLLBACK ? this.inverse(edits) : undefined;
    this.rank = rank ?? this.rank;
    const isFromDaemon = origin?.client.startsWith('pacemaker-') === true;
    const recorded = rank && { ...rank, secretSet: this.secrets?.id };
    const change: CommittedUpdate = {
      payload: changePayload(this.signatureOf(origin), now, from, version, patch, undo, recorded),
      configuration: changesConfiguration(outcome),
      isRoutine: rank === undefined && isFromDaemon,
      changesTickets: !isFromDaemon && /[/<]tickets\b/.test(patch),
      inverse: undo,
      after: takesLease(request) ? serialize(configurationOf(this.cib.root)) : undefined,
      status:
        confirmWithin === undefined || lease?.owner === undefined
          ? undefined
          : serialize(this.cib.root.child('status') ?? new Element('status')),
    };
    return { kind: 'ok', version, output: text, change };
  }

  /** The inverse patchset, which the history keeps for configuration changes only. */
  private inverse(edits: Editor): string {
    return patchsetText(diff(this.cib.root, edits.before(), { exact: true, ignoreVersion: true }));
  }

  private signatureOf(origin: Origin = { user: 'root', client: 'daemon' }): string {
    let text = this.signatures.get(origin);
    if (text === undefined) {
      text = signature(origin);
      this.signatures.set(origin, text);
    }
    return text;
  }
}
