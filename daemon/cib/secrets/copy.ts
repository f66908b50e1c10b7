/** This node's secrets in Pacemaker's layout: a copy of the set, or without a set the source of the import. */
import type { StoredSecret } from '../../../cib/operations/request.js';
import type { SecretFiles } from '../../../lib/agents/secret-files.js';
import type { Log } from '../../../lib/os/logging/log.js';
import type { SecretSet } from '../../../lib/store/secret-sets.js';

export type SecretDirectory = Pick<SecretFiles, 'readAll' | 'writeAll' | 'setAside'>;

/** One operation runs at a time, and a failed one is repeated at the next call. */
export class SecretCopy {
  /** What the files hold, if that has been read in this term. */
  own: readonly StoredSecret[] | undefined;
  /** What the files still lack. It is also written after the CIB has lost its set. */
  private unwritten: readonly StoredSecret[] | undefined;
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

  follow(set: SecretSet | undefined): void {
    if (set && set.id !== this.lastId) this.replace(set.secrets);
    this.lastId = set?.id;
    if (this.running || !(this.unwritten || (!set && !this.own))) return;
    this.running = this.update().finally(() => {
      this.running = undefined;
    });
  }

  /** Takes another node's files, with the next `follow`. This node's values may be the last of a dropped set. */
  adopt(secrets: readonly StoredSecret[]): void {
    this.isOriginal = true;
    this.replace(secrets);
  }

  private replace(secrets: readonly StoredSecret[]): void {
    this.unwritten = secrets;
    this.own = undefined;
  }

  /** Resolves when the files hold the last set, or cannot be written. */
  async finish(): Promise<void> {
    await this.running;
    if (this.unwritten) await this.update();
  }

  private async update(): Promise<void> {
    try {
      while (this.unwritten) await this.write(this.unwritten);
      if (this.lastId === undefined) await this.read();
      this.failure = undefined;
    } catch (error) {
      const { message } = error as Error;
      if (message !== this.failure) this.log('error', `cannot use the directory of the secrets: ${message}`);
      this.failure = message;
    }
  }

  private async write(secrets: readonly StoredSecret[]): Promise<void> {
    const aside = this.isOriginal ? await this.directory.setAside(secrets) : undefined;
    if (aside) this.log('warning', `This node had secrets that differ from the cluster's; they are kept in ${aside}`);
    this.isOriginal = false;
    await this.directory.writeAll(secrets);
    if (this.unwritten === secrets) this.unwritten = undefined;
  }

  private async read(): Promise<void> {
    this.isOriginal = true;
    const own = await this.directory.readAll();
    if (this.unwritten) return this.update();
    this.own = own;
    this.onRead();
  }
}
