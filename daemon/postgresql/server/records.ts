/** Finds the end of the WAL in its files, whether or not a server runs. The layout is that of versions 13 to 19. */
import { closeSync, openSync, readSync } from 'node:fs';
import { join } from 'node:path';
import type { Wal } from '../core/view.js';
import type { Layout } from '../layout.js';
import { type Control, readControl } from './control.js';
import { childrenOf } from './processes.js';
import { ancestorsOf, directoryOf, newestTimeline, segmentName } from './wal.js';

/** Offsets in a page's header. The first page of a segment has a longer one. */
const PAGE = { magic: 0, flags: 2, timeline: 4, address: 8, remaining: 16, header: 24, longHeader: 40 };
/** The page begins with the rest of a record. */
const CONTINUES = 1;
/** By the magic number of each version: the page begins in the place of a rest that a crash has lost. */
const OVERWRITES: ReadonlyMap<number, number> = new Map([
  [0xd106, 8],
  [0xd10d, 8],
  [0xd110, 8],
  [0xd113, 8],
  [0xd116, 8],
  [0xd118, 8],
  [0xd122, 4],
]);
const overwritesFlag = (page: Buffer): number | undefined => OVERWRITES.get(page.readUInt16LE(PAGE.magic));
/** Offsets in a record's header. */
const RECORD = { previous: 8, info: 16, manager: 17, checksum: 20, header: 24 };
/** After this record of resource manager 0, the segment is unused. */
const SWITCH = 0x40;

const CRC32C = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0x82f63b78 : crc >>> 1;
  return crc;
});

function checksum(initial: number, bytes: Buffer, from: number, to: number): number {
  let crc = initial;
  for (let at = from; at < to; at++) crc = (CRC32C[(crc ^ (bytes[at] as number)) & 255] as number) ^ (crc >>> 8);
  return crc;
}

const lsnIn = (bytes: Buffer, at: number): number => bytes.readUInt32LE(at + 4) * 2 ** 32 + bytes.readUInt32LE(at);
const roundUp = (value: number, unit: number): number => Math.ceil(value / unit) * unit;

/** It divides every size of a segment. */
const CHUNK_BYTES = 2 ** 17;

/** @returns no bytes if the file is missing */
function readChunk(path: string, position: number): Buffer {
  let fd: number | undefined;
  try {
    fd = openSync(path, 'r');
    const bytes = Buffer.allocUnsafe(CHUNK_BYTES);
    return bytes.subarray(0, readSync(fd, bytes, 0, CHUNK_BYTES, position));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    return Buffer.alloc(0);
  } finally {
    if (fd !== undefined) closeSync(fd);
  }
}

export interface WalRecord {
  readonly begin: number;
  readonly end: number;
  readonly previous: number;
  readonly checksum: number;
}

/** It keeps what it has read, so use it for one look only. */
export class WalReader {
  /** The newest timeline and its ancestors, oldest first. */
  private readonly timelines: readonly { timeline: number; end: number }[];
  private cached: { readonly timeline: number; readonly begin: number; readonly bytes: Buffer } | undefined;

  constructor(
    private readonly layout: Layout,
    private readonly control: Control,
  ) {
    const timeline = newestTimeline(layout);
    this.timelines = [...ancestorsOf(layout, timeline), { timeline, end: Number.POSITIVE_INFINITY }];
  }

  private chunk(timeline: number, begin: number): Buffer {
    if (this.cached?.timeline === timeline && this.cached.begin === begin) return this.cached.bytes;
    const { segmentBytes } = this.control;
    const name = segmentName(timeline, begin, segmentBytes);
    const bytes = readChunk(join(directoryOf(this.layout), name), begin % segmentBytes);
    this.cached = { timeline, begin, bytes };
    return bytes;
  }

  /** @returns nothing for a page that is missing, empty, or left from a recycled segment */
  private page(timeline: number, address: number): Buffer | undefined {
    const { pageBytes } = this.control;
    const offset = address % CHUNK_BYTES;
    const page = this.chunk(timeline, address - offset).subarray(offset, offset + pageBytes);
    if (page.length !== pageBytes || lsnIn(page, PAGE.address) !== address) return undefined;
    // A promotion can recycle a segment that lies after its fork under the same number.
    const writer = page.readUInt32LE(PAGE.timeline);
    return this.timelines.some((each) => each.timeline === writer && each.end <= address) ? undefined : page;
  }

  hasPage = (address: number): boolean => this.pageFor(this.timelinesFrom(address), address) !== undefined;

  /** @throws if the page of an LSN is there, and of an unknown version */
  checkFormat(lsn: number): void {
    const page = this.pageFor(this.timelinesFrom(lsn), lsn - (lsn % this.control.pageBytes));
    if (!page || overwritesFlag(page) !== undefined) return;
    const magic = page.readUInt16LE(PAGE.magic).toString(16).toUpperCase();
    throw new Error(`unknown WAL format ${magic}: the agent supports PostgreSQL 13 to 19`);
  }

  private headerBytes = (address: number): number =>
    address % this.control.segmentBytes === 0 ? PAGE.longHeader : PAGE.header;

  /** A timeline's first file also has the WAL before its fork, and the older file may be missing. */
  private pageFor(timelines: readonly number[], address: number): Buffer | undefined {
    for (const timeline of timelines) {
      const page = this.page(timeline, address);
      if (page) return page;
    }
    return undefined;
  }

  private timelinesFrom = (lsn: number): number[] =>
    this.timelines.filter(({ end }) => end > lsn).map(({ timeline }) => timeline);

  /** The whole and undamaged record that begins at an LSN, or after the page header there. */
  recordAt(lsn: number): WalRecord | undefined {
    const timelines = this.timelinesFrom(lsn);
    for (let skipped = 0; skipped < timelines.length; skipped++) {
      const record = this.read(timelines.slice(skipped), lsn);
      if (record) return record;
    }
    return undefined;
  }

  private read(timelines: readonly number[], lsn: number): WalRecord | undefined {
    const { pageBytes, segmentBytes } = this.control;
    let address = lsn - (lsn % pageBytes);
    const first = this.pageFor(timelines, address);
    if (!first || (lsn === address && first.readUInt16LE(PAGE.flags) & CONTINUES)) return undefined;
    const offset = Math.max(lsn - address, this.headerBytes(address));
    const begin = address + offset;
    const length = first.readUInt32LE(offset);
    if (length < RECORD.header) return undefined;
    const pieces = [first.subarray(offset, offset + length)];
    let end = begin + length;
    for (let left = length - (pageBytes - offset); left > 0; left -= pageBytes - this.headerBytes(address)) {
      address += pageBytes;
      const page = this.pageFor(timelines, address);
      const flags = page?.readUInt16LE(PAGE.flags) ?? 0;
      if (flags & (overwritesFlag(first) ?? 0)) return this.read(timelines, address);
      if (!page || !(flags & CONTINUES) || page.readUInt32LE(PAGE.remaining) !== left) return undefined;
      const header = this.headerBytes(address);
      pieces.push(page.subarray(header, header + left));
      end = address + header + left;
    }
    const bytes = pieces.length === 1 ? (pieces[0] as Buffer) : Buffer.concat(pieces);
    const sum = ~checksum(checksum(-1, bytes, RECORD.header, length), bytes, 0, RECORD.checksum);
    if (sum !== bytes.readInt32LE(RECORD.checksum)) return undefined;
    const isSwitch = bytes[RECORD.manager] === 0 && ((bytes[RECORD.info] as number) & 0xf0) === SWITCH;
    return {
      begin,
      end: roundUp(end, isSwitch ? segmentBytes : 8),
      previous: lsnIn(bytes, RECORD.previous),
      checksum: sum,
    };
  }

  /** The first record of the last page in which one begins before an LSN. It looks no further back than `floor`. */
  recordBefore(lsn: number, floor: number): WalRecord | undefined {
    const { pageBytes } = this.control;
    for (let address = roundUp(lsn, pageBytes) - pageBytes; address >= floor; address -= pageBytes) {
      const page = this.pageFor(this.timelinesFrom(address), address);
      if (!page) continue;
      const rest = page.readUInt16LE(PAGE.flags) & CONTINUES ? page.readUInt32LE(PAGE.remaining) : 0;
      const begin = address + this.headerBytes(address) + roundUp(rest, 8);
      if (begin < Math.min(lsn, address + pageBytes)) return this.recordAt(begin);
    }
    return undefined;
  }
}

/** A call reads about this much, so that the keeper stays responsive. */
const SCAN_BYTES = 64 * 2 ** 20;

/** Remembers how far it has read. */
export class WalScan {
  private last: WalRecord | undefined;

  /**
   * @param server what a running server has replayed and flushed
   * @returns no end if it needs another call, or the data is not consistent there
   * @throws if a file is unreadable, which must not count as the end
   */
  read(layout: Layout, control: Control, server = { replayed: 0, received: 0 }): Pick<Wal, 'end' | 'isDamaged'> {
    const { replayed, received } = server;
    const reader = new WalReader(layout, control);
    reader.checkFormat(control.checkpoint);
    const checkpoint = reader.recordAt(control.checkpoint);
    if (!checkpoint) return { isDamaged: true };
    const known =
      this.last && reader.recordAt(this.last.begin)?.checksum === this.last.checksum ? this.last : undefined;
    let record = known && known.begin > checkpoint.begin ? known : checkpoint;
    if (replayed > record.end) record = reader.recordBefore(replayed, record.end) ?? record;
    const limit = record.end + SCAN_BYTES;
    // A recycled segment has whole records of its earlier life, which do not link back.
    for (let next = reader.recordAt(record.end); next?.previous === record.begin; next = reader.recordAt(next.end)) {
      record = next;
      if (record.end > limit) break;
    }
    this.last = record;
    const { end } = record;
    if (end > limit) return {};
    // A crash can tear only the unflushed end of the last segment.
    const nextSegment = roundUp(end + 1, control.segmentBytes);
    const later =
      reader.recordBefore(received, end) ??
      (reader.hasPage(nextSegment) && reader.recordBefore(nextSegment + control.segmentBytes, nextSegment));
    if (later || end < replayed) return { isDamaged: true };
    return end >= control.consistentAt ? { end } : {};
  }
}

/** Whether a server that accepts no session has at most a segment left to replay. No safety rests on it. */
export async function isReplayingAt(layout: Layout, server: { readonly pid: number }, end: number): Promise<boolean> {
  const { state, segmentBytes } = await readControl(layout);
  const title = childrenOf(server).find((child) => child.title.startsWith('startup'))?.title;
  if (state !== 'in archive recovery' || title === undefined) return false;
  const [, high, low] = /[\dA-F]{8}([\dA-F]{8})([\dA-F]{8})/.exec(title) ?? [];
  // With update_process_title=off, it names no segment.
  return !high || !low || Number.parseInt(high, 16) * 2 ** 32 + (Number.parseInt(low, 16) + 1) * segmentBytes >= end;
}
