/** The files in pg_wal. */
import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, readSync, rmSync, statSync, writeSync } from 'node:fs';
import { copyFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { listDirectory, readIfPresent } from '../../../lib/os/fs/read.js';
import { syncDirectory, writeDurably } from '../../../lib/os/fs/write.js';
import { parseLsn } from '../core/terms.js';
import type { Layout } from '../layout.js';

interface Segment {
  readonly name: string;
  readonly timeline: number;
  readonly begin: number;
  readonly end: number;
}

export const directoryOf = ({ datadir }: Layout): string => join(datadir, 'pg_wal');
const hex = (digits: string): number => Number.parseInt(digits, 16);
const isSegment = (name: string): boolean => /^[\dA-F]{24}$/.test(name);

function segmentsOf(layout: Layout): Segment[] {
  const names = listDirectory(directoryOf(layout)).filter(isSegment);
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

const prefixOf = (timeline: number): string => timeline.toString(16).toUpperCase().padStart(8, '0');

export const historyName = (timeline: number): string => `${prefixOf(timeline)}.history`;

export const segmentName = (timeline: number, lsn: number, segmentBytes: number): string =>
  [timeline, Math.floor(lsn / 2 ** 32), Math.floor((lsn % 2 ** 32) / segmentBytes)].map(prefixOf).join('');

/** Changes no other byte of the segment. The server must be stopped. */
export function writeSegment(layout: Layout, name: string, segmentBytes: number, offset: number, bytes: Buffer): void {
  const path = join(directoryOf(layout), name);
  if (!existsSync(path)) writeDurably(path, Buffer.alloc(segmentBytes), 0o600);
  const fd = openSync(path, 'r+');
  try {
    for (let done = 0; done < bytes.length; ) done += writeSync(fd, bytes, done, bytes.length - done, offset + done);
    fsyncSync(fd);
  } finally {
    closeSync(fd);
  }
}

/** A history without entries. A promotion skips its number, and no server can follow it. */
const RESERVED = '# The archive has this timeline. Reserved by ocf:metronome:PostgreSQL\n';

const isReserved = (layout: Layout, name: string): boolean =>
  name.endsWith('.history') && readIfPresent(join(directoryOf(layout), name)) === RESERVED;

/** A promotion writes its first segment before its history, so only the history begins a later timeline. */
export function newestTimeline(layout: Layout): number {
  const names = listDirectory(directoryOf(layout));
  const history = names.findLast((name) => /^[\dA-F]{8}\.history$/.test(name) && !isReserved(layout, name));
  return Math.max(...[names.find(isSegment), history].map((name) => hex(name?.slice(0, 8) ?? '1')));
}

export function reserveTimeline(layout: Layout, timeline: number): void {
  const path = join(directoryOf(layout), historyName(timeline));
  if (!existsSync(path)) writeDurably(path, RESERVED);
}

/** Removes the reservations that no promotion has followed. A server would not start with them. */
export function releaseTimelines(layout: Layout): void {
  const newest = newestTimeline(layout);
  for (const name of listDirectory(directoryOf(layout)))
    if (hex(name.slice(0, 8)) > newest && isReserved(layout, name)) rmSync(join(directoryOf(layout), name));
}

/** The ancestors of a timeline, each with the LSN at which it was left. */
export function ancestorsOf(layout: Layout, timeline: number): { timeline: number; end: number }[] {
  const history = readIfPresent(join(directoryOf(layout), historyName(timeline))) ?? '';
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

/**
 * A standby receives the first segment of a new timeline from its beginning, although it has the part before the fork.
 * After a restart, the server would replay only what that file has so far. The server must be stopped.
 */
export function removeUnfinishedFork(layout: Layout, hasRecordAt: (lsn: number) => boolean): void {
  const timeline = newestTimeline(layout);
  const parent = ancestorsOf(layout, timeline).at(-1);
  if (!parent) return;
  const atFork = segmentsOf(layout).filter(({ begin, end }) => begin < parent.end && parent.end < end);
  const first = atFork.find((segment) => segment.timeline === timeline);
  if (!first || !atFork.some((segment) => segment.timeline === parent.timeline)) return;
  if (!hasRecordAt(parent.end)) rmSync(join(directoryOf(layout), first.name));
}

/** Removes the timelines that begin at or after the end of the WAL. The server must be stopped. */
export function removeEmptyTimelines(layout: Layout, lsn: number): void {
  const directory = directoryOf(layout);
  for (;;) {
    const timeline = newestTimeline(layout);
    if ((ancestorsOf(layout, timeline).at(-1)?.end ?? 0) < lsn) return;
    const history = historyName(timeline);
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

export async function copyDurably(from: string, to: string): Promise<void> {
  await copyFile(from, to);
  const fd = openSync(to, 'r');
  try {
    fsyncSync(fd);
  } finally {
    closeSync(fd);
  }
}

/** Copies the segments that have WAL from an LSN on. */
export async function saveWalFrom(layout: Layout, lsn: number, target: string): Promise<void> {
  mkdirSync(target, { recursive: true });
  for (const segment of segmentsOf(layout)) {
    if (segment.end <= lsn || !isWritten(layout, segment)) continue;
    await copyDurably(join(directoryOf(layout), segment.name), join(target, segment.name));
  }
  syncDirectory(target);
  syncDirectory(dirname(target));
}
