import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Runner } from '../../hosts/runner.js';
import { stampOf } from '../timeline/time.js';
import type { Span } from './request.js';

/** What the log of the cluster is called in a report. */
export const MAIN_LOG = 'ha-log.txt';

/** Programs that print what a file holds. */
const UNPACK: Readonly<Record<string, string>> = { '.bz2': 'bzip2', '.xz': 'xz', '.zst': 'zstd' };

/** What rotation appends to a name: a number or date, the ending of a compressor, or both. */
const ROTATED = /^(?:[-._]\d+)*(?:\.(?:gz|bz2|xz|zst))?$/;

/** Milliseconds since 1970 of a line; undefined if it has no stamp. @param now to tell the year, where stamps have none */
export function lineTime(line: string, now: Date): number | undefined {
  // Events are lines of JSON that begin with their time
  const exact = /^(?:\{"time":")?(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:?\d\d))/.exec(line)?.[1];
  if (exact !== undefined) return Date.parse(exact.replace(/([+-]\d\d)(\d\d)$/, '$1:$2'));
  const time = stampOf(line, now.getFullYear())?.time;
  if (time === undefined) return undefined;
  // Nothing was logged after now: that was last year.
  const far = time * 1000 > now.getTime() + 24 * 3600 * 1000;
  return (far ? (stampOf(line, now.getFullYear() - 1)?.time ?? time) : time) * 1000;
}

/** The lines of a span; one without a stamp belongs to the one before it. */
export function linesWithin(text: string, { from, to }: Span, now: Date): string {
  let inside = false;
  const lines = text.split('\n').filter((line) => {
    const time = lineTime(line, now);
    if (time !== undefined) inside = time >= from && time <= to;
    return inside && line !== '';
  });
  return lines.length === 0 ? '' : `${lines.join('\n')}\n`;
}

/** A log and its older parts, that rotation has put beside it, oldest first; those that ended before the span are left out. */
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
 * What a log says of a span, its older parts included.
 * @param warn receives each part that cannot be read whole
 * @param newest the file `log` itself, if the caller has read it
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
    const { text, problem } = newest && basename(part) === basename(log) ? newest : await readPart(runner, part);
    if (problem !== undefined) warn(`When reading file "${part}": ${problem}`);
    result += linesWithin(text, span, now);
  }
  return result;
}

async function readPart(runner: Runner, path: string): Promise<Part> {
  const program = UNPACK[path.slice(path.lastIndexOf('.'))];
  if (program !== undefined) {
    const { status, stdout: text, stderr } = await runner.run(undefined, [program, '-dc', path]);
    return status === 0 ? { text } : { text, problem: stderr.trim().split('\n')[0] || `${program} failed` };
  }
  try {
    const content = readFileSync(path);
    return { text: (path.endsWith('.gz') ? gunzipSync(content) : content).toString('utf8') };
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

/** Undefined for an unreadable file, which `readLog` reports, and a compressed one, whose secrets could not be masked. */
function plainContent(path: string): Buffer | undefined {
  if (/\.(gz|bz2|xz|zst)$/.test(path)) return undefined;
  try {
    return readFileSync(path);
  } catch {
    return undefined;
  }
}
