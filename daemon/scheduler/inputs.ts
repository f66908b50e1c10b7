import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { int } from '../../cib/number/int.js';
import { bzip2To } from '../../lib/os/fs/bzip2.js';
import { type Files, systemFiles } from '../../lib/os/fs/files.js';
import { withTimeouts } from '../../lib/os/fs/timeouts.js';
import { systemClock } from '../../lib/os/time/clock.js';

/** Inputs with errors or warnings have their own series, which are kept longer. */
export type Series = 'pe-error' | 'pe-warn' | 'pe-input';

/** The option that limits each series, and its default; -1 for no limit. */
const LIMITS: Readonly<Record<Series, readonly [option: string, fallback: number]>> = {
  'pe-error': ['pe-error-series-max', -1],
  'pe-warn': ['pe-warn-series-max', 5000],
  'pe-input': ['pe-input-series-max', 4000],
};

/** How long a transition may wait for the next sequence number to be read from disk. */
const READ_TIMEOUT_MS = 2000;
/** The maximum size of pending writes, in characters. Beyond it, new inputs are not saved. */
const MAX_BACKLOG = 64 * 1024 * 1024;

interface Pending {
  readonly series: Series;
  readonly path: string;
  readonly nextNumber: number;
  readonly length: number;
  content(): string | Uint8Array;
}

const plain =
  (text: string): Pending['content'] =>
  () =>
    text;
const inflating =
  (bytes: Uint8Array): Pending['content'] =>
  () =>
    inflateRawSync(bytes);

/** bzip2 is slow, and has a low priority. Deflated, an input that waits for it takes a few percent of its size. */
const deflated = (text: string): Pending['content'] => inflating(deflateRawSync(text, { level: 1 }));

/**
 * The scheduler's inputs, saved for `crm_simulate -x`. Each series is a ring of numbered files, and `SERIES.last` has
 * the next number.
 */
export class SavedInputs {
  private readonly next = new Map<Series, number>();
  /** Serialises the writes, so that two never use the same number at once. */
  private saving: Promise<void> = Promise.resolve();
  private backlog = 0;

  constructor(
    private readonly directory: string,
    private readonly files: Pick<Files, 'read'> = withTimeouts(systemFiles(), systemClock, READ_TIMEOUT_MS),
  ) {}

  /**
   * Saves a CIB in the background.
   * @param failed is called if it could not be saved
   * @returns where it will be; undefined if none of this series are kept, or the disk hangs
   */
  async save(
    series: Series,
    text: string,
    options: ReadonlyMap<string, string>,
    failed: (error: Error) => void,
  ): Promise<string | undefined> {
    const [option, fallback] = LIMITS[series];
    const limit = Math.max(-1, int(options.get(option), fallback));
    if (limit === 0) return undefined;
    const number = this.next.get(series) ?? (await this.read(series));
    if (number === undefined || this.backlog > MAX_BACKLOG) {
      const problem = number === undefined ? 'does not respond' : 'or the compression is too slow';
      failed(new Error(`the disk under ${this.directory} ${problem}`));
      return undefined;
    }
    const nextNumber = limit > 0 && number + 1 >= limit ? 0 : number + 1;
    this.next.set(series, nextNumber);
    const path = join(this.directory, `${series}-${number}.bz2`);
    const content = this.backlog > 0 ? deflated(text) : plain(text);
    this.enqueue({ series, path, nextNumber, length: text.length, content }, failed);
    return path;
  }

  /** A separate function, so that its closures do not keep the text. */
  private enqueue(input: Pending, failed: (error: Error) => void): void {
    this.backlog += input.length;
    this.saving = this.saving
      .then(() => this.write(input))
      .catch(failed)
      .finally(() => {
        this.backlog -= input.length;
      });
  }

  /** @returns undefined if the disk hangs */
  private async read(series: Series): Promise<number | undefined> {
    try {
      return Math.max(0, int(String(await this.files.read(join(this.directory, `${series}.last`))), 0));
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === 'ETIMEDOUT' ? undefined : 0;
    }
  }

  private async write({ series, path, content, nextNumber }: Pending): Promise<void> {
    await mkdir(this.directory, { recursive: true, mode: 0o750 });
    await bzip2To(`${path}.new`, content());
    await rename(`${path}.new`, path);
    // hacluster owns the directory, so a symbolic link in it must not be followed.
    const last = join(this.directory, `${series}.last`);
    await rm(`${last}.new`, { force: true });
    await writeFile(`${last}.new`, String(nextNumber), { flag: 'wx' });
    await rename(`${last}.new`, last);
  }

  /** Waits for the pending writes. */
  async finish(): Promise<void> {
    await this.saving;
  }
}
