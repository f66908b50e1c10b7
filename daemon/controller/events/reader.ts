/** Reads this node's event log, and the scheduler inputs that it names, in bounded pieces. */
import { constants, type Stats } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import type { EventCursor, EventPage, EventReplies } from '../../../lib/clients/controller/events.js';
import { isForeign } from '../../../lib/os/fs/link.js';
import {
  FAILURE_MARKERS,
  FailureCollector,
  type FailureRecord,
  type FailureSearch,
  MAX_FOUND_LENGTH,
} from '../../../lib/os/logging/event-search.js';
import { type EventRecord, readEvents } from '../../../lib/os/logging/events.js';
import { ROTATION_CHECK_MS } from '../../../lib/os/logging/log-file.js';

/** Bounds a read and a reply. The longest event, an agent's output with every character escaped, fits. */
const PIECE_BYTES = 128 * 1024;
const IDENTITY_BYTES = '{"time":"2000-01-01T00:00:00.000Z"'.length;
const NEWLINE = 0x0a;
/** How long daemons may still append to a rotated file. */
export const ROTATION_GRACE_MS = 1.5 * ROTATION_CHECK_MS;

interface OpenLog {
  readonly handle: FileHandle;
  readonly status: Stats;
  /** An inode number would not do: it is reused, and outlasts a truncation. */
  readonly identity: string;
}

async function readAt(handle: FileHandle, offset: number, length: number): Promise<Buffer> {
  const { buffer, bytesRead } = await handle.read(Buffer.allocUnsafe(length), 0, length, offset);
  return buffer.subarray(0, bytesRead);
}

/** Any member of haclient can create files in the log directory, so another user's file counts as missing. */
async function withLog<Result>(path: string, use: (log: OpenLog) => Promise<Result>): Promise<Result | undefined> {
  const handle = await open(path, constants.O_RDONLY | constants.O_NONBLOCK | constants.O_NOFOLLOW).catch((error) => {
    if (error.code !== 'ENOENT') throw error;
  });
  if (!handle) return undefined;
  try {
    const status = await handle.stat();
    if (!status.isFile() || status.size < IDENTITY_BYTES || isForeign(path, status)) return undefined;
    return await use({ handle, status, identity: (await readAt(handle, 0, IDENTITY_BYTES)).toString('latin1') });
  } finally {
    await handle.close();
  }
}

/** Pieces that begin at the start of a line, from the end of the file. */
async function* piecesBackwards({ handle, status }: OpenLog): AsyncGenerator<{ offset: number; bytes: Buffer }> {
  for (let end = status.size; end > 0; ) {
    const start = Math.max(0, end - PIECE_BYTES);
    const bytes = await readAt(handle, start, end - start);
    const skipped = start === 0 ? 0 : bytes.subarray(0, -1).indexOf(NEWLINE) + 1;
    end = start + skipped;
    yield { offset: end, bytes: bytes.subarray(skipped) };
  }
}

/** @returns newest first */
export async function searchLog(path: string, search: FailureSearch): Promise<FailureRecord[]> {
  const collector = new FailureCollector(search, MAX_FOUND_LENGTH);
  const marker = FAILURE_MARKERS[search.of];
  const scan = async (log: OpenLog): Promise<void> => {
    for await (const { bytes } of piecesBackwards(log)) {
      const lines = bytes.includes(marker) ? bytes.toString().split('\n') : [];
      for (const event of lines
        .filter((line) => line.includes(marker))
        .flatMap(readEvents)
        .reverse())
        collector.add(event);
      if (collector.isDone) return;
    }
  };
  for (const file of [path, `${path}.1`]) if (!collector.isDone) await withLog(file, scan);
  return collector.found;
}

const START: EventCursor = { file: '', offset: 0 };

/** The position of the first of the latest events that lie in a period. Later times predate a change of the clock. */
export async function cursorAt(path: string, from: number, now: () => number): Promise<EventCursor> {
  const isOutside = ({ time }: EventRecord): boolean => Date.parse(time) < from || Date.parse(time) > now();
  const find = async (log: OpenLog): Promise<EventCursor> => {
    for await (const { offset, bytes } of piecesBackwards(log))
      for (let end = bytes.lastIndexOf(NEWLINE); end > 0; ) {
        const before = bytes.lastIndexOf(NEWLINE, end - 1);
        if (readEvents(bytes.toString('utf8', before + 1, end)).some(isOutside))
          return { file: log.identity, offset: offset + end + 1 };
        end = before;
      }
    return { file: log.identity, offset: 0 };
  };
  return (await withLog(path, find)) ?? (await withLog(`${path}.1`, find)) ?? START;
}

async function pageAt({ handle, identity, status }: OpenLog, offset: number): Promise<EventPage> {
  const bytes = await readAt(handle, offset, Math.min(PIECE_BYTES, status.size - offset));
  const complete = bytes.lastIndexOf(NEWLINE) + 1;
  const isOverlong = complete === 0 && bytes.length === PIECE_BYTES;
  const text = bytes.toString('utf8', 0, complete);
  const events = readEvents(text);
  const cursor = { file: identity, offset: offset + (isOverlong ? PIECE_BYTES : complete) };
  return { events, cursor, hasGap: events.length < text.split('\n').length - 1 };
}

/** The events after a cursor. `isRotating`: more can become readable although no file changes. */
export async function readAfter(
  path: string,
  cursor: EventCursor,
  now: number,
): Promise<EventPage & { isRotating?: boolean }> {
  const resume = async (log: OpenLog): Promise<EventPage | undefined> => {
    if (log.identity !== cursor.file) return undefined;
    const { size } = log.status;
    // A power loss can take the end of the file.
    return cursor.offset > size ? { ...(await pageAt(log, size)), hasGap: true } : pageAt(log, cursor.offset);
  };
  const current = await withLog(path, resume);
  if (current) return current;
  const rotated = await withLog(`${path}.1`, async (log) => {
    const page = await resume(log);
    return page && { ...page, isRotating: Math.abs(now - log.status.ctimeMs) < ROTATION_GRACE_MS };
  });
  if (rotated && (rotated.isRotating || rotated.cursor.offset !== cursor.offset)) return rotated;
  const first = await withLog(path, (log) => pageAt(log, 0));
  if (!first) return { events: [], cursor, hasGap: false };
  return { ...first, hasGap: first.hasGap || (!rotated && cursor.file !== START.file) };
}

const INPUT_NAME = /^pe-(?:input|warn|error)-\d+\.bz2$/;

/** @throws CibError `ENXIO` */
export async function readInput(
  directory: string,
  name: string,
  offset: number,
): Promise<EventReplies['events-input']> {
  const read = async ({ handle, status: { size } }: OpenLog) => ({
    bytes: (await readAt(handle, offset, PIECE_BYTES)).toString('base64'),
    size,
  });
  const piece = INPUT_NAME.test(name) ? await withLog(join(directory, name), read) : undefined;
  if (!piece) throw new CibError('ENXIO', `scheduler input ${name} not found`);
  return piece;
}
