import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  statSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Runner } from '../../hosts/runner.js';
import { EVENTS_FILE } from '../../os/logging/events.js';
import { stampOf } from '../timeline/time.js';
import type { Span } from './request.js';

/** The file name of the cluster log in a report. */
export const MAIN_LOG = 'ha-log.txt';

/** Decompressors by file extension. */
const DECOMPRESSORS: Readonly<Record<string, string>> = { '.bz2': 'bzip2', '.xz': 'xz', '.zst': 'zstd' };

/** The suffix of a rotated log: a number or date, a compression extension, or both. */
const ROTATED = /^(?:[-._]\d+)*(?:\.(?:gz|bz2|xz|zst))?$/;

/** A line's timestamp is within its first bytes. */
export const MAX_STAMP_BYTES = 100;
const CHUNK_BYTES = 256 * 1024;

/** A warning if this user may not read the event log in a directory. */
export function eventsDenial(directory: string): string | undefined {
  const file = join(directory, EVENTS_FILE);
  try {
    accessSync(file, constants.R_OK);
    return undefined;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EACCES') return undefined;
    return `No permission to read ${file}, so outages and their causes may be missing. Run this command as root`;
  }
}

/**
 * A line's timestamp in milliseconds since 1970, if it has one.
 * @param now supplies a missing year
 */
export function lineTime(line: string, now: Date): number | undefined {
  // Events are lines of JSON that begin with their time
  const exact = /^(?:\{"time":")?(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:?\d\d))/.exec(line)?.[1];
  if (exact !== undefined) return Date.parse(exact.replace(/([+-]\d\d)(\d\d)$/, '$1:$2'));
  const time = stampOf(line, now)?.time;
  return time === undefined ? undefined : time * 1000;
}

/** The lines in a time range. A line without a timestamp continues the previous one. */
export function linesWithin(text: string, { from, to }: Span, now: Date): string {
  let inside = false;
  const lines = text.split('\n').filter((line) => {
    const time = lineTime(line, now);
    if (time !== undefined) inside = time >= from && time <= to;
    return inside && line !== '';
  });
  return lines.length === 0 ? '' : `${lines.join('\n')}\n`;
}

/** A log and its rotated files, oldest first, except those last modified before the time range. */
export function partsOf(log: string, { from }: Span): string[] {
  const directory = dirname(log);
  if (!existsSync(directory)) return [];
  const name = basename(log);
  return readdirSync(directory)
    .filter((file) => file.startsWith(name) && ROTATED.test(file.slice(name.length)))
    .map((file) => join(directory, file))
    .map((path) => ({ path, time: statSync(path).mtimeMs }))
    .filter(({ path, time }) => statSync(path).isFile() && time >= from)
    .sort((a, b) => a.time - b.time)
    .map(({ path }) => path);
}

interface Part {
  readonly text: string;
  readonly problem?: string;
}

/**
 * Reads a time range from a log and its rotated files.
 * @param warn is called for each file that cannot be read whole
 * @param newest the content of `log` itself, if the caller has read it
 */
export async function readLog(
  runner: Runner,
  log: string,
  span: Span,
  now: Date,
  warn: (text: string) => void,
  newest?: Part,
): Promise<string> {
  let result = '';
  for (const part of partsOf(log, span)) {
    const { text, problem } =
      newest && basename(part) === basename(log) ? newest : await readPart(runner, part, span, now);
    if (problem !== undefined) warn(`When reading file "${part}": ${problem}`);
    result += linesWithin(text, span, now);
  }
  return result;
}

/** A plain log without the chunks that lie on one side of the span, so that the cost follows the span. */
function chunksAround(path: string, { from, to }: Span, now: Date): string {
  const kept: Buffer[] = [];
  const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
  const timeAt = (at: number): number => lineTime(chunk.toString('utf8', at, at + MAX_STAMP_BYTES), now) ?? Number.NaN;
  const descriptor = openSync(path, 'r');
  try {
    for (let position = 0; ; ) {
      const size = readSync(descriptor, chunk, 0, CHUNK_BYTES, position);
      if (size === 0) return Buffer.concat(kept).toString('utf8');
      // The last line may be incomplete, so it begins the next chunk.
      const end = (size === CHUNK_BYTES && chunk.lastIndexOf('\n') + 1) || size;
      const first = timeAt(0);
      const last = timeAt(chunk.lastIndexOf('\n', Math.max(0, end - 2)) + 1);
      // If the clock was set back, the ends do not bound the times between them.
      const isOutside = first <= last && (last < from || first > to);
      if (!isOutside) kept.push(Buffer.from(chunk.subarray(0, end)));
      position += end;
    }
  } finally {
    closeSync(descriptor);
  }
}

async function readPart(runner: Runner, path: string, span: Span, now: Date): Promise<Part> {
  const program = DECOMPRESSORS[path.slice(path.lastIndexOf('.'))];
  if (program !== undefined) {
    const { status, stdout: text, stderr } = await runner.run(undefined, [program, '-dc', path]);
    return status === 0 ? { text } : { text, problem: stderr.trim().split('\n')[0] || `${program} failed` };
  }
  try {
    return {
      text: path.endsWith('.gz') ? gunzipSync(readFileSync(path)).toString('utf8') : chunksAround(path, span, now),
    };
  } catch (error) {
    return { text: '', problem: (error as Error).message };
  }
}

/** As `readLog`, but returns the whole file if it has no timestamps by which to select a span. */
export async function readExtraFile(
  runner: Runner,
  path: string,
  span: Span,
  now: Date,
  warn: (text: string) => void,
): Promise<string | Buffer> {
  const content = plainContent(path);
  if (!content?.length) return readLog(runner, path, span, now, warn);
  const text = content.toString('utf8');
  const isStamped = text.split('\n').some((line) => lineTime(line, now) !== undefined);
  return isStamped ? readLog(runner, path, span, now, warn, { text }) : content;
}

/**
 * Returns undefined if the file is unreadable (`readLog` reports that) or compressed (secrets cannot be masked in
 * compressed data).
 */
function plainContent(path: string): Buffer | undefined {
  if (/\.(gz|bz2|xz|zst)$/.test(path)) return undefined;
  try {
    return readFileSync(path);
  } catch {
    return undefined;
  }
}
