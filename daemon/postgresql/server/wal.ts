/** The files in pg_wal. */
import { closeSync, fsyncSync, mkdirSync, openSync, readSync, rmSync, statSync } from 'node:fs';
import { copyFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { listDirectory, readIfPresent } from '../../../lib/os/fs/read.js';
import { syncDirectory } from '../../../lib/os/fs/write.js';
import { formatLsn, parseLsn } from '../core/terms.js';
import type { Layout } from '../layout.js';
import { tryProgram } from './programs.js';

interface Segment {
  readonly name: string;
  readonly timeline: number;
  readonly begin: number;
  readonly end: number;
}

const directoryOf = ({ datadir }: Layout): string => join(datadir, 'pg_wal');
const hex = (digits: string): number => Number.parseInt(digits, 16);

function segmentsOf(layout: Layout): Segment[] {
  const names = listDirectory(directoryOf(layout)).filter((name) => /^[\dA-F]{24}$/.test(name));
  // A checkpoint may remove the first ones meanwhile, and the last may be incomplete.
  const sizes = [...names.slice(0, 2), ...names.slice(-2)].map(
    (name) => statSync(join(directoryOf(layout), name), { throwIfNoEntry: false })?.size ?? 0,
  );
  const size = Math.max(...sizes);
  return names.map((name) => {
    const begin = hex(name.slice(8, 16)) * 2 ** 32 + hex(name.slice(16)) * size;
    return { name, timeline: hex(name.slice(0, 8)), begin, end: begin + size };
  });
}

export const oldestWal = (layout: Layout): number =>
  segmentsOf(layout).reduce((oldest, { begin }) => Math.min(oldest, begin), Number.MAX_SAFE_INTEGER);

export const newestTimeline = (layout: Layout): number =>
  hex(
    listDirectory(directoryOf(layout))
      .findLast((name) => /^[\dA-F]{8}/.test(name))
      ?.slice(0, 8) ?? '1',
  );

const prefixOf = (timeline: number): string => timeline.toString(16).toUpperCase().padStart(8, '0');

/** The ancestors of a timeline, each with the LSN at which it was left. */
function ancestorsOf(layout: Layout, timeline: number): { timeline: number; end: number }[] {
  const history = readIfPresent(join(directoryOf(layout), `${prefixOf(timeline)}.history`)) ?? '';
  return [...history.matchAll(/^\s*(\d+)\s+(\S+)/gm)].map(([, parent, lsn = '']) => ({
    timeline: Number(parent),
    end: parseLsn(lsn),
  }));
}

export function readStart(path: string, bytes: number): Buffer {
  const buffer = Buffer.alloc(bytes);
  const fd = openSync(path, 'r');
  try {
    readSync(fd, buffer);
  } finally {
    closeSync(fd);
  }
  return buffer;
}

/** A preallocated or recycled segment does not have its own address in its first page. */
function isWritten(layout: Layout, { name, begin }: Segment): boolean {
  const header = readStart(join(directoryOf(layout), name), 16);
  return Number(header.readBigUInt64LE(8)) === begin || Number(header.readBigUInt64BE(8)) === begin;
}

/** @throws if pg_waldump fails for another reason than the end of the WAL */
async function hasRecordOn(layout: Layout, timeline: number, lsn: number): Promise<boolean> {
  const [first, ...later] = segmentsOf(layout).filter((segment) => segment.timeline === timeline && segment.end > lsn);
  if (!first || first.begin > lsn || !isWritten(layout, first)) return false;
  // pg_waldump would wait for a segment that is missing.
  const last = later.reduce((reached, next) => (next.begin === reached.end ? next : reached), first);
  const args = ['--path', directoryOf(layout), '--start', formatLsn(lsn), '--limit', '1', first.name, last.name];
  const { isSuccess, stdout, stderr } = await tryProgram(layout, 'pg_waldump', args);
  if (stdout.includes('rmgr:')) return true;
  if (isSuccess || /could not find a valid record|error in WAL record/.test(stderr)) return false;
  throw new Error(stderr.trim());
}

/** Whether a whole record begins at or after an LSN, on the way to the newest timeline. */
export async function hasRecordAfter(layout: Layout, lsn: number): Promise<boolean> {
  const newest = newestTimeline(layout);
  const unfinished = ancestorsOf(layout, newest).filter(({ end }) => end > lsn);
  for (const timeline of [...unfinished.map((ancestor) => ancestor.timeline), newest])
    if (await hasRecordOn(layout, timeline, lsn)) return true;
  return false;
}

/**
 * A standby receives the first segment of a new timeline from its beginning, although it has the part before the fork.
 * After a restart, the server would replay only what that file has so far. The server must be stopped.
 */
export async function removeUnfinishedFork(layout: Layout): Promise<void> {
  const timeline = newestTimeline(layout);
  const parent = ancestorsOf(layout, timeline).at(-1);
  if (!parent) return;
  const atFork = segmentsOf(layout).filter(({ begin, end }) => begin < parent.end && parent.end < end);
  const first = atFork.find((segment) => segment.timeline === timeline);
  if (!first || !atFork.some((segment) => segment.timeline === parent.timeline)) return;
  if (!(await hasRecordOn(layout, timeline, parent.end))) rmSync(join(directoryOf(layout), first.name));
}

/** Removes the timelines that begin at or after the end of the WAL. The server must be stopped. */
export function removeEmptyTimelines(layout: Layout, lsn: number): void {
  const directory = directoryOf(layout);
  for (;;) {
    const timeline = newestTimeline(layout);
    if ((ancestorsOf(layout, timeline).at(-1)?.end ?? 0) < lsn) return;
    const history = `${prefixOf(timeline)}.history`;
    const files = listDirectory(directory).filter((name) => name.startsWith(prefixOf(timeline)) && name !== history);
    // The history goes last, so that a repetition after a crash still recognises the timeline.
    for (const name of [...files, history]) {
      rmSync(join(directory, name));
      syncDirectory(directory);
    }
  }
}

/** The newest timeline's last segment before an LSN, with its bytes up to there. */
export function tailOfWal(layout: Layout, lsn: number): { name: string; bytes: Buffer } | undefined {
  const segment = segmentsOf(layout).findLast(({ begin, end }) => begin < lsn && lsn <= end);
  return (
    segment && { name: segment.name, bytes: readStart(join(directoryOf(layout), segment.name), lsn - segment.begin) }
  );
}

/** Copies the segments that have WAL from an LSN on. */
export async function saveWalFrom(layout: Layout, lsn: number, target: string): Promise<void> {
  mkdirSync(target, { recursive: true });
  for (const segment of segmentsOf(layout)) {
    if (segment.end <= lsn || !isWritten(layout, segment)) continue;
    await copyFile(join(directoryOf(layout), segment.name), join(target, segment.name));
    const fd = openSync(join(target, segment.name), 'r');
    fsyncSync(fd);
    closeSync(fd);
  }
  syncDirectory(target);
  syncDirectory(dirname(target));
}
