/** Writes each set of secrets before the journal names it, and deletes it when recovery no longer needs it. */
import type { Files } from '../../../lib/os/fs/files.js';
import { type SecretSet, secretSetName, writeSecretSet } from '../../../lib/store/secret-sets.js';

/** Runs a task in the order of the journal's records. A disk failure discards it. */
type Enqueue = (run: () => Promise<void>) => void;

export class SetStorage {
  private readonly onDisk: Set<string>;
  /** The files of the last checkpoint and of the records after it. */
  private needed = new Set<string>();
  private queued: string | undefined;
  private written: string | undefined;

  /** @param names of the files that are there */
  constructor(
    private readonly files: Files,
    private readonly directory: string,
    private readonly enqueue: Enqueue,
    names: readonly string[],
    recovered: SecretSet | undefined,
  ) {
    this.onDisk = new Set(names);
    this.written = recovered?.id;
  }

  beforeRecord(set: SecretSet | undefined): void {
    if (set && set.id !== this.queued) this.enqueue(() => this.write(set));
    if (set) this.needed.add(secretSetName(set.id));
    this.queued = set?.id;
  }

  /** A checkpoint also resumes the journal after a failure, which may have discarded the write. */
  beforeCheckpoint(set: SecretSet | undefined): void {
    this.needed = new Set();
    this.queued = undefined;
    this.beforeRecord(set);
  }

  afterCheckpoint(): void {
    const { needed } = this;
    if ([...this.onDisk].some((name) => !needed.has(name))) this.enqueue(() => this.prune(needed));
  }

  /** The journal still names the set, which a recovery must not find. */
  discard(): void {
    this.beforeCheckpoint(undefined);
    this.enqueue(() => this.prune(new Set()));
  }

  async write(set: SecretSet): Promise<void> {
    if (set.id === this.written) return;
    this.onDisk.add(secretSetName(set.id));
    await writeSecretSet(this.files, this.directory, set);
    this.written = set.id;
  }

  async prune(needed: ReadonlySet<string>): Promise<void> {
    const unneeded = [...this.onDisk].filter((name) => !needed.has(name));
    if (this.written !== undefined && unneeded.includes(secretSetName(this.written))) this.written = undefined;
    for (const name of unneeded) {
      await this.files.remove(`${this.directory}/${name}`);
      this.onDisk.delete(name);
    }
    if (unneeded.length > 0) await this.files.syncDirectory(this.directory);
  }
}
