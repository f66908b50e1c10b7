/** Admits the clients' requests for secrets, and runs the import that must precede the first change. */
import { isPrivileged, type Origin, type SecretRequest, type StoredSecret } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { whyNotStorable } from '../../../lib/agents/secret-files.js';
import { type Job, NO_CLIENT, type Replicas } from '../ordering.js';
import type { WithoutSecrets } from '../replication/events.js';
import { mergeOffers } from './import.js';

/** The state of this replica. */
export interface Situation {
  readonly node: string;
  readonly now: number;
  readonly cib: Element;
  readonly hasSet: boolean;
  readonly replicas: Replicas | undefined;
  readonly leads: boolean;
  readonly hasQuorum: boolean;
  /** Undefined until the cluster layer has answered. */
  readonly isEncrypted: boolean | undefined;
  /** The secrets in this node's files; undefined until they have been read. */
  readonly own: readonly StoredSecret[] | undefined;
}

export type ImporterEffect =
  /** Have all replicas perform it. */
  | { readonly kind: 'order'; readonly job: Job }
  /** Perform it on this replica. */
  | { readonly kind: 'answer'; readonly job: Job }
  | { readonly kind: 'refuse'; readonly job: Job; readonly error: CibError }
  /** Replace this node's files. */
  | { readonly kind: 'adopt'; readonly secrets: readonly StoredSecret[] }
  | { readonly kind: 'log'; readonly text: string };

/** Longer than a round that has to exclude a silent member. */
const OFFER_TIMEOUT_TICKS = 30;

const RETRY_TICKS = 3;

const UNENCRYPTED =
  'corosync.conf does not enable encryption, so the secrets could cross the network in clear text: set `secauth: on` with knet and no `crypto_cipher: none`, and have Corosync load it; or use --force';

const secretOf = ({ request }: Job): SecretRequest => request.secret as SecretRequest;

export class Importer {
  private readonly offers = new Map<string, readonly StoredSecret[]>();
  private hasOffered = false;
  /** This replica has made, or given up, its own attempt in this term. */
  private hasTried = false;
  /** The ticks until it repeats an import that has had no effect, for example because the term was not established. */
  private retryTicks = 0;
  /** The changes that wait for the offers. */
  private waiting: { readonly job: Job; ticks: number }[] = [];

  /** This node's files are to be sent to a node that has missed a change. */
  private owesFiles = false;
  /** This node has missed a change: it awaits another node's files for so many ticks, and then their write. */
  private awaitedFiles: number | 'unwritten' | undefined;

  discard(files: WithoutSecrets): void {
    if (files === 'gives') this.owesFiles = true;
    if (files === 'takes') this.awaitedFiles = OFFER_TIMEOUT_TICKS;
  }

  /** A new term has other members, and perhaps another CIB. */
  reset(): void {
    this.offers.clear();
    this.hasOffered = false;
    this.hasTried = false;
  }

  noteOffer({ request: { origin, secret } }: Job): ImporterEffect[] {
    if (secret?.step === 'offer') this.offers.set(origin?.node ?? '', secret.imports ?? []);
    if (secret?.step !== 'give' || typeof this.awaitedFiles !== 'number') return [];
    this.awaitedFiles = 'unwritten';
    return [{ kind: 'adopt', secrets: secret.imports ?? [] }];
  }

  submit(job: Job, situation: Situation): ImporterEffect[] {
    const { step, isOrdered } = secretOf(job);
    const error = refusalOf(job, situation);
    if (error) return [{ kind: 'refuse', job, error }];
    if (step === 'get' && this.awaitedFiles !== undefined)
      return [{ kind: 'refuse', job, error: new CibError('EAGAIN') }];
    if (step === 'list' || step === 'get') return [{ kind: isOrdered ? 'order' : 'answer', job }];
    if (situation.hasSet) return [{ kind: 'order', job }];
    this.waiting.push({ job, ticks: 0 });
    return this.advance(situation);
  }

  tick(situation: Situation): ImporterEffect[] {
    if (typeof this.awaitedFiles === 'number' && --this.awaitedFiles === 0) this.awaitedFiles = undefined;
    if (this.retryTicks > 0 && --this.retryTicks === 0) this.hasTried = false;
    const late = this.waiting.filter((waiting) => ++waiting.ticks > OFFER_TIMEOUT_TICKS);
    this.waiting = this.waiting.filter((waiting) => !late.includes(waiting));
    const error = new CibError('ETIME', "Cannot import the nodes' secrets: see the CIB managers' logs");
    return [...late.map(({ job }): ImporterEffect => ({ kind: 'refuse', job, error })), ...this.advance(situation)];
  }

  advance(situation: Situation): ImporterEffect[] {
    const { replicas, own } = situation;
    if (situation.hasSet || (own && this.awaitedFiles === 'unwritten')) this.awaitedFiles = undefined;
    if (this.owesFiles && own) {
      this.owesFiles = false;
      return [{ kind: 'order', job: ownJob({ step: 'give', imports: own }, situation) }];
    }
    // The ordered request gets its result or its refusal.
    if (situation.hasSet) return this.waiting.splice(0).map(({ job }) => ({ kind: 'order', job }));
    if (!replicas || !own || this.awaitedFiles !== undefined) return [];
    if (!this.hasOffered) return this.offer(own, situation);
    if (!replicas.present.every((node) => this.offers.has(node))) return [];
    const effects = this.waiting.splice(0).flatMap(({ job }) => this.importFor(job, replicas, situation));
    if (effects.length > 0 || this.hasTried || !situation.leads || !situation.hasQuorum) return effects;
    this.hasTried = true;
    // Offers without files answer a client's request, which its own node completes.
    if ([...this.offers.values()].every(({ length }) => length === 0)) return [];
    const merged = mergeOffers(this.offers, replicas.absent, situation.cib, {});
    if (merged instanceof CibError) return [{ kind: 'log', text: [merged.message, ...merged.details].join('; ') }];
    this.retryTicks = RETRY_TICKS;
    return [{ kind: 'order', job: ownJob({ step: 'sync', imports: merged }, situation) }];
  }

  private offer(secrets: readonly StoredSecret[], situation: Situation): ImporterEffect[] {
    const isRequested = this.waiting.length > 0 || this.offers.size > 0;
    if (!isRequested && (secrets.length === 0 || this.hasTried || situation.isEncrypted === undefined)) return [];
    if (!isRequested && !situation.isEncrypted) {
      this.hasTried = true;
      return [
        {
          kind: 'log',
          text: 'Not importing the secrets, because corosync.conf does not enable encryption; see `cibsecret sync`',
        },
      ];
    }
    this.hasOffered = true;
    return [{ kind: 'order', job: ownJob({ step: 'offer', imports: secrets }, situation) }];
  }

  /** A client's first change carries the import, so that the two are one revision. */
  private importFor(job: Job, { absent }: Replicas, situation: Situation): ImporterEffect[] {
    const merged = mergeOffers(this.offers, absent, situation.cib, secretOf(job));
    if (merged instanceof CibError) return [{ kind: 'refuse', job, error: merged }];
    const secret: SecretRequest = { ...secretOf(job), imports: merged };
    return [{ kind: 'order', job: { ...job, request: { ...job.request, secret } } }];
  }
}

function ownJob(secret: SecretRequest, { node, now }: Situation): Job {
  const origin: Origin = { user: 'root', client: 'pacemaker-based', node, command: 'import the secrets' };
  // The other steps only carry files, and change nothing.
  const operation = secret.step === 'sync' ? 'secret' : 'noop';
  return { client: NO_CLIENT, id: 0, now, request: { operation, secret, origin } };
}

/** The controller records an action with a secret when it sends it. */
const hasHistory = (cib: Element, node: string, resource: string): boolean =>
  cib
    .child('status')
    ?.child('node_state', node)
    ?.child('lrm')
    ?.child('lrm_resources')
    ?.child('lrm_resource', resource) !== undefined;

function refusalOf(job: Job, { isEncrypted, hasSet, cib }: Situation): CibError | undefined {
  const { step, resource = '', name = '', value = '', isForced, imports } = secretOf(job);
  if (step === 'list') return undefined;
  if (!isPrivileged(job.request.origin?.user))
    return new CibError('EACCES', 'Only root and hacluster may read or change a secret');
  const { remoteNode } = job.request.origin ?? {};
  if (step === 'get' && remoteNode !== undefined && !hasHistory(cib, remoteNode, resource))
    return new CibError('EACCES', `Remote node ${remoteNode} has had no action of ${resource}`);
  if (step === 'get') return undefined;
  if (step === 'offer' || step === 'give' || imports || job.request.confirmWithin) return new CibError('EINVAL');
  if (!isEncrypted && !isForced && (step === 'set' || !hasSet)) return new CibError('EPERM', UNENCRYPTED);
  return step === 'set' ? whyNotStorable(resource, name, value) : undefined;
}
