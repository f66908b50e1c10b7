/** The values that merges have dropped on this node. Each is kept for as long as the notice of its change. */
import type { SecretRequest, StoredSecret } from '../../../cib/operations/request.js';
import type { JournalEntry } from '../../../lib/store/entry.js';
import { DROPPED_SECRETS, readSecretSet, secretSetName, writeSecretSet } from '../../../lib/store/secret-sets.js';
import type { WriterOptions } from '../writer.js';
import { isSameSecret } from './requests.js';

/** A secret has the time of the request that set it, which changes nothing else. */
const isSetBy = ({ time, patch, configuration }: JournalEntry, secret: StoredSecret): boolean =>
  secret.time === time && configuration === undefined && !patch.includes('path="/cib/configuration/resources');

export class DroppedSecrets {
  private secrets: readonly StoredSecret[] = [];
  /** The values that are on disk. */
  private saved = this.secrets;
  /** If a round's winner has no set, the local one is discarded before that CIB arrives. */
  private discarded: readonly StoredSecret[] = [];

  constructor(private readonly host: Pick<WriterOptions, 'files' | 'directory' | 'log'>) {}

  get isSaved(): boolean {
    return this.saved === this.secrets;
  }

  async load(): Promise<void> {
    const { files, directory } = this.host;
    if (!(await files.list(directory)).includes(secretSetName(DROPPED_SECRETS))) return;
    this.secrets = (await readSecretSet(files, directory, DROPPED_SECRETS))?.secrets ?? [];
    this.saved = this.secrets;
  }

  noteDiscarded(secrets: readonly StoredSecret[]): void {
    this.discarded = secrets;
  }

  takeDiscarded(): readonly StoredSecret[] {
    const { discarded } = this;
    this.discarded = [];
    return discarded;
  }

  /** Keeps those values of the replaced set that these changes have set. */
  add(replaced: readonly StoredSecret[], changes: readonly JournalEntry[]): void {
    const isNew = (secret: StoredSecret): boolean => !this.find({ ...secret, droppedAt: secret.time });
    const added = replaced.filter((secret) => changes.some((change) => isSetBy(change, secret)) && isNew(secret));
    if (added.length > 0) this.secrets = [...this.secrets, ...added];
  }

  of(change: JournalEntry): StoredSecret[] {
    return this.secrets.filter((secret) => isSetBy(change, secret));
  }

  find(request: Pick<SecretRequest, 'resource' | 'name' | 'droppedAt'>): StoredSecret | undefined {
    return this.secrets.find((secret) => secret.time === request.droppedAt && isSameSecret(request, secret));
  }

  /** Deletes the values that none of these changes has set. */
  retain(changes: readonly JournalEntry[]): void {
    this.keep((secret) => changes.some((change) => isSetBy(change, secret)));
  }

  delete(request: SecretRequest): void {
    const isOther = (secret: StoredSecret): boolean => !isSameSecret(request, secret);
    this.keep(isOther);
    this.discarded = this.discarded.filter(isOther);
  }

  private keep(isKept: (secret: StoredSecret) => boolean): void {
    if (!this.secrets.every(isKept)) this.secrets = this.secrets.filter(isKept);
  }

  /** After a failure `isSaved` stays false, for the caller to retry. */
  async save(): Promise<void> {
    if (this.isSaved) return;
    const { files, directory, log } = this.host;
    const { secrets } = this;
    try {
      if (secrets.length > 0) await writeSecretSet(files, directory, { id: DROPPED_SECRETS, secrets });
      else await files.remove(`${directory}/${secretSetName(DROPPED_SECRETS)}`);
      this.saved = secrets;
    } catch (error) {
      log('debug', `Could not store the dropped secrets: ${(error as Error).message}`);
    }
  }
}
