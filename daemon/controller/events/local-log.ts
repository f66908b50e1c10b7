/** Answers requests for this node's event log. Loaded at the first one. */
import { type FSWatcher, watch } from 'node:fs';
import { basename, dirname } from 'node:path';
import { CibError, fromSystemError } from '../../../cib/result/error.js';
import { type EventCursor, type EventReplies, LONG_POLL_MS } from '../../../lib/clients/controller/events.js';
import { type FailureRecord, type FailureSearch, selectFailures } from '../../../lib/os/logging/event-search.js';
import type { EventRecord } from '../../../lib/os/logging/events.js';
import type { Clock } from '../../../lib/os/time/clock.js';
import { Wakeup } from '../../../lib/os/time/wakeup.js';
import { cursorAt, ROTATION_GRACE_MS, readAfter, readInput, searchLog } from './reader.js';

/** Bounds what piles up while the disk hangs. */
const MAX_QUEUED_READS = 256;

export class LocalEventLog {
  private queue: Promise<unknown> = Promise.resolve();
  private queued = 0;
  private readonly changes: Wakeup;
  private watcher: FSWatcher | undefined;
  private readers = 0;

  constructor(
    private readonly path: string,
    private readonly inputDirectory: string,
    private readonly clock: Clock,
  ) {
    this.changes = new Wakeup(clock);
  }

  /** @param recent the failures in memory, which include those of nodes that are down */
  async search(search: FailureSearch, recent: readonly EventRecord[]): Promise<FailureRecord[]> {
    return [...(await this.inTurn(() => searchLog(this.path, search))), ...selectFailures(recent, search)];
  }

  input(name: string, offset: number): Promise<EventReplies['events-input']> {
    return this.inTurn(() => readInput(this.inputDirectory, name, offset));
  }

  async read(after: EventCursor | undefined, ageMs: number, waits: boolean): Promise<EventReplies['events-read']> {
    const { path, clock, changes } = this;
    const from = clock.now() - ageMs;
    const deadline = clock.monotonic() + (waits ? LONG_POLL_MS : 0);
    if (this.readers++ === 0) this.watch();
    try {
      const cursor = after ?? (await this.inTurn(() => cursorAt(path, from, () => clock.now())));
      for (;;) {
        const { revision } = changes;
        const { isRotating, ...page } = await this.inTurn(() => readAfter(path, cursor, clock.now()));
        const left = deadline - clock.monotonic();
        const hasMoved = page.cursor.offset !== after?.offset || page.cursor.file !== after.file;
        if (hasMoved || left <= 0) return { ...page, now: clock.now() };
        await changes.after(revision, isRotating || !this.watcher ? ROTATION_GRACE_MS : left);
      }
    } finally {
      if (--this.readers === 0) this.unwatch();
    }
  }

  private watch(): void {
    try {
      this.watcher = watch(dirname(this.path), (_, name) => {
        if (!name || name.startsWith(basename(this.path))) this.changes.notify();
      }).on('error', () => this.unwatch());
    } catch {
      // The user's inotify instances are used up, so readers poll.
    }
  }

  private unwatch(): void {
    this.watcher?.close();
    this.watcher = undefined;
  }

  /** One read at a time, so that a hanging disk takes only one thread of the runtime's pool. */
  private async inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.queued >= MAX_QUEUED_READS) throw new CibError('EBUSY', `too many pending reads of ${this.path}`);
    this.queued++;
    const result = this.queue.then(work);
    this.queue = result.catch(() => {});
    try {
      return await result;
    } catch (error) {
      throw fromSystemError(error, `Could not read ${this.path}`);
    } finally {
      this.queued--;
    }
  }
}
