import type { Version } from '../../cib/operations/request.js';
import { parseRevision } from '../../cib/operations/revision.js';
import type { AppendFile, Files } from '../os/fs/files.js';
import { checkStoreFormat } from '../os/versions.js';
import { type HistoryRange, type JournalEntry, schemaSetBy } from './entry.js';
import {
  decodeEntry,
  decodeSegment,
  encodeSegmentHeader,
  RECORD,
  RecordEncoder,
  type Segment,
  type Unwritten,
} from './record.js';

const PREFIX = 'journal-';

/** A segment is named after the last sequence before it. */
const segmentName = (after: number): string => `${PREFIX}${String(after).padStart(16, '0')}`;

export const isSegmentName = (name: string): boolean => /^journal-\d{16}$/.test(name);

const precedingSequence = (name: string): number => Number(name.slice(PREFIX.length));

/** A journal segment, without the records that a later segment invalidates. */
export interface ReadSegment extends Segment {
  readonly name: string;
  readonly after: number;
  readonly size: number;
}

/** Read the journal's segments in order. */
export async function readSegments(files: Files, directory: string, names: readonly string[]): Promise<ReadSegment[]> {
  const read: ReadSegment[] = [];
  for (const name of names.filter(isSegmentName).sort()) {
    const data = await files.read(`${directory}/${name}`);
    const segment = decodeSegment(data);
    checkStoreFormat(segment.header?.format, `${directory}/${name}`);
    read.push({ ...segment, name, after: precedingSequence(name), size: data.length });
  }
  return read.map((segment, i) => {
    const next = read.slice(i + 1).find(({ header }) => header);
    const changes = next ? segment.changes.filter(({ sequence }) => sequence <= next.after) : segment.changes;
    return { ...segment, changes };
  });
}

/** The journal, open for writing. */
export class Journal {
  private file: AppendFile | undefined;
  private size = 0;
  private headerSize = 0;
  private readonly encoder = new RecordEncoder();

  /** Nothing is written before the first `rotate`. */
  constructor(
    private readonly files: Files,
    private readonly directory: string,
    private readonly boot: string,
    private after: number,
  ) {}

  /** Write records and return when they are on disk. `durable` is the last sequence number already synced. */
  async append(records: readonly Unwritten[], durable: number): Promise<void> {
    // The daemon may close the journal during the write, if a peer's change arrives while it stops.
    const segment = this.file;
    if (!segment) throw Object.assign(new Error('the journal is not open'), { code: 'EIO' });
    const data = this.encoder.encode(records, durable);
    await segment.write(data);
    await segment.sync();
    this.size += data.length;
  }

  /**
   * Start a new segment, which invalidates older segments' records beyond `after`. Writing also resumes this way after
   * an error, when it is unknown how much of the last batch is on disk.
   */
  async rotate(after: number): Promise<void> {
    const old = this.file;
    if (old && after === this.after && this.size === this.headerSize) return;
    const path = `${this.directory}/${segmentName(after)}`;
    const header = encodeSegmentHeader({ after, boot: this.boot });
    this.file = undefined;
    // Renamed only when complete, because its header defines where the previous segment ends.
    const file = await this.files.append(`${path}.new`);
    try {
      await file.write(header);
      await file.sync();
      await this.files.rename(`${path}.new`, path);
      await this.files.syncDirectory(this.directory);
    } catch (error) {
      await file.close();
      await old?.close();
      await this.files.remove(`${path}.new`).catch(() => {});
      throw error;
    }
    this.file = file;
    this.after = after;
    this.headerSize = header.length;
    this.size = header.length;
    await old?.close();
  }

  /** Try to truncate the remains of a failed write. */
  async abandonTail(): Promise<void> {
    const { file } = this;
    this.file = undefined;
    // This process has not started a segment yet.
    if (this.headerSize === 0) return;
    try {
      await file?.close();
      const truncated = await this.files.append(`${this.directory}/${segmentName(this.after)}`, this.size);
      await truncated.sync();
      await truncated.close();
    } catch {
      // The next segment's header says where this one ends.
    }
  }

  async close(): Promise<void> {
    await this.file?.close();
    this.file = undefined;
  }
}

/** Entries of the journal on disk up to `durable`, oldest first. Reads only as far back as it must. */
export async function readHistory(
  files: Files,
  directory: string,
  range: HistoryRange,
  durable: number,
): Promise<JournalEntry[]> {
  const names = (await files.list(directory)).filter(isSegmentName).sort().reverse();
  const found: JournalEntry[] = [];
  let limit = durable;
  /** The version before the next entry, and before the gap that follows the next entry to be found. */
  let next: Version | undefined;
  let resumesAt: Version | undefined;
  let endsTerm = false;
  for (const name of names) {
    const data = await files.read(`${directory}/${name}`).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT') throw error;
    });
    // A checkpoint has pruned the segment since the directory was listed.
    if (!data) break;
    const { header, changes } = decodeSegment(data);
    for (const change of [...changes].reverse()) {
      if (range.last !== undefined && found.length >= range.last) return found.reverse();
      endsTerm ||= change.kind === RECORD.term && change.sequence <= limit;
      if (change.kind !== RECORD.change || change.sequence > limit) continue;
      const entry = decodeEntry(change.payload);
      if (!entry) continue;
      if (range.since !== undefined && !isAfter(entry, range.since)) return found.reverse();
      if (next && (next.epoch !== entry.to.epoch || next.adminEpoch !== entry.to.adminEpoch))
        resumesAt ??= { ...next, numUpdates: 0 };
      next = entry.from;
      if (range.configuration && entry.undo === undefined && !(range.schema && schemaSetBy(entry))) continue;
      found.push({ ...entry, ...(resumesAt && { resumesAt }), ...(endsTerm && { endsTerm }) });
      endsTerm = false;
      resumesAt = undefined;
    }
    if (header) limit = Math.min(limit, header.after);
  }
  return found.reverse();
}

function isAfter({ to }: JournalEntry, since: string): boolean {
  const { adminEpoch, epoch, numUpdates } = parseRevision(since);
  return (to.adminEpoch - adminEpoch || to.epoch - epoch || to.numUpdates - numUpdates) > 0;
}

/**
 * The segments that can be deleted. Retains everything needed to recover from `sequence`, and about `keep` bytes of
 * history.
 */
export function prunableSegments(
  segments: readonly { readonly name: string; readonly size: number }[],
  sequence: number,
  keep: number,
): string[] {
  const sorted = [...segments].sort((a, b) => (a.name < b.name ? 1 : -1));
  const names: string[] = [];
  let total = 0;
  sorted.forEach(({ name, size }, i) => {
    // Pruned segments count too: keeping a smaller, older one would leave a gap in the history.
    total += size;
    // Everything in a segment is older than the start of the next one.
    const newer = sorted[i - 1];
    if (newer && precedingSequence(newer.name) <= sequence && total > keep) names.push(name);
  });
  return names;
}
