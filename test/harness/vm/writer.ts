import { setTimeout as sleep } from 'node:timers/promises';
import type { Test } from 'tap';
import type { DebianHosts } from '../debian/hosts.js';

const WRITE_INTERVAL_MS = 2000;
const PROGRESS_TIMEOUT_MS = 900_000;

/** Where a client keeps numbered records. */
export interface Store {
  /** Resolves once the record is durable. */
  write(record: string): Promise<unknown>;
  read(): Promise<string[]>;
}

/** A client that writes one record after the other, and remembers which were acknowledged. */
export class Writer {
  readonly acknowledged: string[] = [];
  private isStopped = false;
  private lastError: unknown;

  constructor(
    private readonly name: string,
    private readonly store: Store,
  ) {}

  async start(): Promise<void> {
    for (let number = 1; !this.isStopped; number++) {
      const record = `${this.name}-${number}`;
      try {
        await this.store.write(record);
        this.acknowledged.push(record);
      } catch (error) {
        this.lastError = error;
      }
      await sleep(WRITE_INTERVAL_MS);
    }
  }

  stop(): void {
    this.isStopped = true;
  }

  /**
   * Waits until a write that has not yet begun is acknowledged.
   * @throws on timeout
   */
  async progress(): Promise<void> {
    const goal = this.acknowledged.length + 2;
    for (const deadline = performance.now() + PROGRESS_TIMEOUT_MS; this.acknowledged.length < goal; await sleep(100))
      if (performance.now() > deadline) throw new Error(`${this.name} cannot write: ${this.lastError}`);
  }

  /** Waits for progress, then asserts that this client reads all that these clients have written. */
  async assertNothingLost(t: Test, writers: Iterable<Writer> = [this]): Promise<void> {
    await this.progress();
    const expected = [...writers].flatMap(({ acknowledged }) => acknowledged);
    const found = new Set(await this.store.read());
    const lost = expected.filter((record) => !found.has(record));
    t.same(lost, [], `none of ${expected.length} acknowledged writes is lost`);
  }
}

export const RECORDS_FILE = '/srv/data/records';

/** On GFS2, two nodes that append at once can write at the same offset, hence the lock. */
const APPEND = `exec 9<${RECORDS_FILE}; flock 9; exec dd of=${RECORDS_FILE} oflag=append conv=nocreat,notrunc,fsync`;

/** A client on a host that appends to `RECORDS_FILE`. It never creates that, so it fails where nothing is mounted. */
export const fileWriter = (hosts: DebianHosts, host: string): Writer =>
  new Writer(host, {
    write: (record) => hosts.run(host, APPEND, `${record}\n`),
    read: async () => (await hosts.run(host, `cat ${RECORDS_FILE}`)).split('\n'),
  });
