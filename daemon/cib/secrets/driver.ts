/** Connects the importer and this node's files to the CIB manager. */
import { CibError } from '../../../cib/result/error.js';
import type { Log } from '../../../lib/os/logging/log.js';
import type { LiveDocument } from '../document.js';
import type { Job, Ordering } from '../ordering.js';
import type { WithoutSecrets } from '../replication/events.js';
import { SecretCopy, type SecretDirectory } from './copy.js';
import { Importer, type ImporterEffect, type Situation } from './importer.js';
import { deletedSecret } from './requests.js';

export interface SecretsHost {
  /** Absent for a daemon that does not run a node. It imports nothing, because it could not see the node's files. */
  readonly secretDirectory?: SecretDirectory | undefined;
  /** Asks whether the cluster layer encrypts. Absent if no message can cross a network in clear text. */
  readonly isEncrypted?: (() => Promise<boolean>) | undefined;
  readonly log: Log;
  now(): number;
}

export interface Replica {
  readonly document: LiveDocument;
  readonly ordering: Ordering;
  answer(job: Job): void;
  refuse(job: Job, error: CibError): void;
}

export class SecretsDriver {
  private readonly importer = new Importer();
  private readonly copy: SecretCopy | undefined;
  private isStopping = false;
  /** The cluster layer's last answer. */
  private isEncrypted: boolean | undefined;

  constructor(
    private readonly host: SecretsHost,
    hasSet: boolean,
    private readonly replica: () => Replica,
  ) {
    const { secretDirectory, log } = host;
    this.copy = secretDirectory && new SecretCopy(secretDirectory, !hasSet, log, () => this.advance());
  }

  submit(job: Job): void {
    const submit = () => this.execute(this.importer.submit(job, this.situation));
    const isChange = job.request.secret?.step !== 'get' && job.request.secret?.step !== 'list';
    if (isChange && !this.copy && !this.situation.hasSet)
      this.replica().refuse(job, new CibError('ENOTSUP', 'This CIB manager runs no node: set PCMK_secrets_dir for it'));
    else if (isChange && this.host.isEncrypted) void this.askEncryption(submit);
    else submit();
  }

  beginTerm(): void {
    this.importer.reset();
    // An operator may have corrected the files that are still to be imported.
    if (this.copy) this.copy.own = undefined;
    this.isEncrypted = undefined;
    if (this.host.isEncrypted) void this.askEncryption(() => this.advance());
  }

  discard(files: WithoutSecrets): void {
    this.importer.discard(files);
  }

  /** @param job undefined for the installation of the cluster's CIB */
  performed(job: Job | undefined, hasSucceeded: boolean): void {
    if (job) this.execute(this.importer.noteOffer(job));
    const deleted = hasSucceeded && job && deletedSecret(job.request);
    if (deleted) this.copy?.noteDeletion({ resource: deleted.resource ?? '', name: deleted.name ?? '' });
    this.follow(job !== undefined);
    this.advance();
  }

  tick(): void {
    this.follow(false);
    this.execute(this.importer.tick(this.situation));
  }

  async stop(): Promise<void> {
    this.isStopping = true;
    await this.copy?.finish();
  }

  /** A reload of corosync.conf can change the answer, so each change and each term asks again. */
  private async askEncryption(proceed: () => void): Promise<void> {
    this.isEncrypted = await this.host.isEncrypted?.().catch(() => false);
    if (!this.isStopping) proceed();
  }

  /** The set that a node starts with may be older than its files, until a round has confirmed it. */
  private follow(isOfRequest: boolean): void {
    const { document, ordering } = this.replica();
    if (ordering.peers) this.copy?.follow(document.secrets, isOfRequest);
  }

  private advance(): void {
    if (!this.isStopping) this.execute(this.importer.advance(this.situation));
  }

  private get situation(): Situation {
    const { document, ordering } = this.replica();
    const { node, replicas, leads, hasQuorum } = ordering;
    const { host } = this;
    const own = { node, now: host.now(), own: this.copy?.own, isEncrypted: !host.isEncrypted || this.isEncrypted };
    const hasSet = document.secrets !== undefined;
    return { ...own, cib: document.element, hasSet, replicas, leads, hasQuorum };
  }

  private execute(effects: readonly ImporterEffect[]): void {
    const replica = this.replica();
    for (const effect of effects) {
      if (effect.kind === 'order') replica.ordering.submit(effect.job);
      else if (effect.kind === 'answer') replica.answer(effect.job);
      else if (effect.kind === 'refuse') replica.refuse(effect.job, effect.error);
      else if (effect.kind === 'adopt') this.copy?.adopt(effect.secrets);
      else this.host.log('warning', effect.text);
    }
  }
}
