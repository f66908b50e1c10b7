import { fromSystemError } from '../../cib/result/error.js';
import type { HistoryRange, JournalEntry } from '../../lib/clients/cib/client.js';
import type { Files } from '../../lib/os/fs/files.js';
import type { Log } from '../../lib/os/logging/log.js';
import { EndMark } from '../../lib/store/end-mark.js';
import { Journal, readHistory } from '../../lib/store/journal.js';
import { type PendingConfirmation, writePending } from '../../lib/store/pending-confirmation.js';
import type { Unwritten } from '../../lib/store/record.js';
import { type FrozenDocument, writeCheckpoint } from './checkpoint.js';
import type { Event } from './effects.js';

/** A place in the journal at which a checkpoint was taken. */
interface CheckpointMark {
  readonly frozen: FrozenDocument;
}

/** An update of the unconfirmed change's file, ordered with the journal records. */
interface ConfirmationNote {
  readonly pending: PendingConfirmation | undefined;
}

/** A file operation that runs once all earlier records are on disk. */
interface Task {
  run(): Promise<void>;
}

type Item = Unwritten | CheckpointMark | ConfirmationNote | Task;

export interface WriterOptions {
  readonly files: Files;
  readonly directory: string;
  /** Names the host's current boot. */
  readonly boot: string;
  /** Bytes of journal to keep as history. */
  readonly historyBytes: number;
  readonly log: Log;
  now(): number;
  /** Yield to the event loop, so that pending input is read. */
  pause(): Promise<void>;
}

/** Performs the core's disk writes in order, and reports their results as events. */
export class Writer {
  private queue: Item[] = [];
  private writing = false;
  /** The queue holds more than deferred records. */
  private isDue = false;
  /** Called after the next batch. */
  private readonly whenWritten: (() => void)[] = [];
  private probing = false;
  private readonly endMark: EndMark;
  private isMarkDue = false;
  /** A checkpoint is queued but has not started. Only one runs at a time. */
  private isCheckpointDue = false;
  private checkpointError: string | undefined;
  private readonly journal: Journal;

  /** The journal is opened by the first checkpoint. */
  constructor(
    private readonly options: WriterOptions,
    /** Sequence up to which the journal is on disk. */
    private durable: number,
    /** The digest of the CIB file. */
    private digest: string | undefined,
    private readonly emit: (event: Event) => void,
    private readonly onIdle: () => void,
  ) {
    this.journal = new Journal(options.files, options.directory, options.boot, durable);
    this.endMark = new EndMark(options.files, options.directory);
  }

  get isIdle(): boolean {
    return !this.writing;
  }

  get lastStored(): number {
    return this.durable;
  }

  append(item: Item): void {
    this.queue.push(item);
    if ('frozen' in item) this.isCheckpointDue = true;
    this.flush();
  }

  /** Queue a record without starting a write. It is written with the next item, or by `flush`. */
  defer(record: Unwritten): void {
    this.queue.push(record);
  }

  flush(): void {
    if (this.queue.length === 0) return;
    this.isDue = true;
    if (this.writing) return;
    this.writing = true;
    void this.write();
  }

  /** Resolves when all appended items have been written or have failed. */
  catchUp(): Promise<void> {
    if (!this.writing) return Promise.resolve();
    this.isDue = true;
    return new Promise((resolve) => this.whenWritten.push(resolve));
  }

  /** Move the end mark after the next batch. Status changes are not worth the extra system call. */
  markEnd(): void {
    this.isMarkDue = true;
  }

  history(range: HistoryRange): Promise<JournalEntry[]> {
    return readHistory(this.options.files, this.options.directory, range, this.durable);
  }

  /** Find out whether the journal can be written again, from `after` on. */
  async probe(after: number): Promise<void> {
    if (this.probing || this.writing) return;
    this.probing = true;
    try {
      await this.journal.rotate(after);
      this.emit({ kind: 'writable' });
    } catch {
      // The next tick tries again.
    } finally {
      this.probing = false;
    }
  }

  async save(frozen: FrozenDocument): Promise<void> {
    const { files, directory, historyBytes, pause } = this.options;
    this.digest = await writeCheckpoint({ files, directory, historyBytes, pause }, frozen, this.digest);
  }

  async close(): Promise<void> {
    await this.journal.close();
  }

  /** Group commit: records that arrive during one write share the next. */
  private async write(): Promise<void> {
    await this.options.pause();
    while (this.isDue) {
      this.isDue = false;
      const items = this.queue;
      this.queue = [];
      const waiting = this.whenWritten.splice(0);
      const { isMarkDue } = this;
      this.isMarkDue = false;
      try {
        await this.writeBatch(items);
        if (isMarkDue) await this.endMark.advance(this.durable);
      } catch (error) {
        await this.fail(error);
      }
      for (const resolve of waiting) resolve();
      await this.options.pause();
    }
    this.writing = false;
    this.onIdle();
  }

  private async writeBatch(items: readonly Item[]): Promise<void> {
    let batch: Unwritten[] = [];
    for (const item of items) {
      if ('frozen' in item) {
        await this.writeRecords(batch);
        batch = [];
        await this.journal.rotate(item.frozen.sequence);
        this.isCheckpointDue = false;
        void this.checkpoint(item.frozen);
      } else if ('pending' in item) {
        await this.writeRecords(batch);
        batch = [];
        await writePending(this.options.files, this.options.directory, item.pending);
      } else if ('run' in item) {
        await this.writeRecords(batch);
        batch = [];
        await item.run();
      } else {
        batch.push(item);
      }
    }
    await this.writeRecords(batch);
  }

  private async writeRecords(records: readonly Unwritten[]): Promise<void> {
    const last = records.at(-1);
    if (!last) return;
    await this.journal.append(records, this.durable);
    this.durable = last.sequence;
    this.emit({ kind: 'flushed', sequence: last.sequence });
  }

  /** Discard all records after the last flush, whether partly written or still queued. */
  private async fail(error: unknown): Promise<void> {
    await this.journal.abandonTail();
    this.queue = [];
    this.emit({ kind: 'failed', error: fromSystemError(error, (error as Error).message) });
    if (!this.isCheckpointDue) return;
    this.isCheckpointDue = false;
    this.emit({ kind: 'checkpointed', ok: false, now: this.options.now() });
  }

  private async checkpoint(frozen: FrozenDocument): Promise<void> {
    const error = await this.save(frozen).then(
      () => undefined,
      ({ message }: Error) => message,
    );
    // Logged once, since the checkpoint is retried while the disk is full.
    if (error !== undefined && this.checkpointError === undefined)
      this.options.log('error', `cannot write the CIB file: ${error}`);
    this.checkpointError = error;
    this.emit({ kind: 'checkpointed', ok: error === undefined, now: this.options.now(), error });
  }
}
