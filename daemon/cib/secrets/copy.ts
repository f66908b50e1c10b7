/** This node's secrets in Pacemaker's layout: a copy of the set, or without a set the source of the import. */
import type { StoredSecret } from '../../../cib/operations/request.js';
import type { SecretFiles } from '../../../lib/agents/secret-files.js';
import type { Log } from '../../../lib/os/logging/log.js';
import type { SecretSet } from '../../../lib/store/secret-sets.js';
import { isSameSecret } from './requests.js';

export type SecretDirectory = Pick<SecretFiles, 'readAll' | 'writeAll' | 'setAside' | 'removeReplaced'>;

type SecretName = Pick<StoredSecret, 'resource' | 'name'>;

/** One operation runs at a time, and a failed one is repeated at the next call. */
export class SecretCopy {
  /** What the files hold, once that has been read. */
  own: readonly StoredSecret[] | undefined;
  /** What the files still lack. It is also written after the CIB has lost its set. */
  private unwritten: readonly StoredSecret[] | undefined;
  /** The deleted secrets whose replaced values may still be stored. */
  private readonly deleted: SecretName[] = [];
  /** The files may have secrets whose deletion this node has missed. */
  private hasMissedChanges = false;
  private lastId: string | undefined;
  private running: Promise<void> | undefined;
  private failure: string | undefined;

  /**
   * @param isOriginal the files are no copy of a set, so they may be the only place of a value
   * @param onRead is called when `own` has been set
   */
  constructor(
    private readonly directory: SecretDirectory,
    private isOriginal: boolean,
    private readonly log: Log,
    private readonly onRead: () => void,
  ) {}

  /** @param isOfRequest this node has performed the request that made the set */
  follow(set: SecretSet | undefined, isOfRequest: boolean): void {
    if (set && set.id !== this.lastId) {
      this.hasMissedChanges ||= !isOfRequest;
      this.replace(set.secrets);
    }
    this.lastId = set?.id;
    if (this.running || !(this.isOutdated || (!set && !this.own))) return;
    this.running = this.update().finally(() => {
      this.running = undefined;
    });
  }

  /** Takes another node's files, with the next `follow`. This node's values may be the last of a dropped set. */
  adopt(secrets: readonly StoredSecret[]): void {
    this.isOriginal = true;
    this.replace(secrets);
  }

  /** Deletes the replaced value of a secret, with the next `follow`. */
  noteDeletion(secret: SecretName): void {
    this.deleted.push(secret);
  }

  private get isOutdated(): boolean {
    return this.unwritten !== undefined || this.deleted.length > 0;
  }

  private replace(secrets: readonly StoredSecret[]): void {
    this.unwritten = secrets;
    this.own = undefined;
  }

  /** Resolves when the files hold the last set, or cannot be written. */
  async finish(): Promise<void> {
    await this.running;
    if (this.isOutdated) await this.update();
  }

  private async update(): Promise<void> {
    try {
      // The write comes first, because it may set the deleted value aside.
      while (this.isOutdated) await (this.unwritten ? this.write(this.unwritten) : this.removeDeleted());
      if (this.lastId === undefined) await this.read();
      this.failure = undefined;
    } catch (error) {
      const { message } = error as Error;
      if (message !== this.failure) this.log('error', `cannot use the directory of the secrets: ${message}`);
      this.failure = message;
    }
  }

  private async write(secrets: readonly StoredSecret[]): Promise<void> {
    if (this.hasMissedChanges && !this.isOriginal) await this.removeMissed(secrets);
    if (this.unwritten === secrets) this.hasMissedChanges = false;
    const aside = this.isOriginal ? await this.directory.setAside(secrets) : undefined;
    if (aside) this.log('warning', `This node had secrets that differ from the cluster's; they are kept in ${aside}`);
    this.isOriginal = false;
    await this.directory.writeAll(secrets);
    if (this.unwritten === secrets) this.unwritten = undefined;
  }

  private async removeDeleted(): Promise<void> {
    const { resource, name } = this.deleted[0] as SecretName;
    await this.directory.removeReplaced(resource, name);
    this.deleted.shift();
  }

  private async removeMissed(secrets: readonly StoredSecret[]): Promise<void> {
    for (const old of await this.directory.readAll())
      if (!secrets.some((each) => isSameSecret(old, each))) await this.directory.removeReplaced(old.resource, old.name);
  }

  private async read(): Promise<void> {
    this.isOriginal = true;
    const own = await this.directory.readAll();
    if (this.unwritten) return this.update();
    this.own = own;
    this.onRead();
  }
}
