import { StringDecoder } from 'node:string_decoder';
import { md5 } from '../../cib/digest/md5.js';
import {
  backupName,
  CIB_FILE,
  nextInSeries,
  readSeries,
  SERIES_FILE,
  signatureOf,
  unindent,
} from '../../cib/store/disk.js';
import { XmlCheck } from '../../cib/xml/check.js';
import { type Files, replaceFile } from '../../lib/os/fs/files.js';
import { encodeState, stateName, statesNewestFirst } from '../../lib/store/checkpoint-state.js';
import type { Lineage } from '../../lib/store/entry.js';
import { isSegmentName, prunableSegments } from '../../lib/store/journal.js';

/** An immutable copy of the document, as pieces of text. */
export interface FrozenDocument {
  readonly sequence: number;
  readonly boot: string;
  /** In a cluster: the current term, and the term of the last configuration change. */
  readonly term: number;
  readonly configurationTerm: number;
  readonly lineage?: Lineage | undefined;
  readonly secretSet?: string | undefined;
  readonly attributes: readonly string[];
  /** The document as the CIB file has it: indented, without the status, num_updates at 0. */
  readonly document: readonly string[];
  readonly status: readonly string[];
}

export interface CheckpointTarget {
  readonly files: Files;
  readonly directory: string;
  /** Bytes of journal to keep as history. */
  readonly historyBytes: number;
  /** Yield to the event loop between two slices of work. */
  readonly pause: () => Promise<void>;
}

/** UTF-16 code units to process before yielding to the event loop. */
const SLICE_LENGTH = 128 * 1024;

/** The number of backups from which the journal can still be replayed. */
const COMPLETE_BACKUPS = 2;

/**
 * Write a frozen document, after which recovery no longer needs the earlier journal. `current` is the digest of the existing
 * CIB file, which is rewritten only if its content changes.
 *
 * The base file is written first, so that after a crash the journal can be replayed on either the old or the new CIB
 * file.
 * @returns the digest of the CIB file
 */
export async function writeCheckpoint(
  target: CheckpointTarget,
  frozen: FrozenDocument,
  current: string | undefined,
): Promise<string> {
  const { files, directory } = target;
  const pathOf = (name: string) => `${directory}/${name}`;
  const { digest, slices } = await encodeAndHash(frozen.document, target.pause);
  const { sequence, boot, term, configurationTerm, lineage, secretSet, attributes, status } = frozen;
  const state = await encodeSliced(
    { sequence, boot, digest, term, configurationTerm, lineage, secretSet, attributes },
    status,
    target.pause,
  );
  await replaceFile(files, pathOf(stateName(sequence, digest)), [state]);
  await files.syncDirectory(directory);
  if (digest !== current) {
    await checkParsable(slices, target.pause);
    await backUp(files, directory);
    await replaceFile(files, pathOf(CIB_FILE), slices);
    await replaceFile(files, pathOf(signatureOf(CIB_FILE)), [Buffer.from(digest)]);
    await files.syncDirectory(directory);
  }
  await prune(target);
  return digest;
}

async function encodeAndHash(
  pieces: readonly string[],
  pause: () => Promise<void>,
): Promise<{ digest: string; slices: Buffer[] }> {
  const hash = md5().update(' ');
  const slices: Buffer[] = [];
  for (const slice of inSlices(pieces)) {
    const text = slice.join('');
    hash.update(slice.map(unindent).join(''));
    slices.push(Buffer.from(text));
    await pause();
  }
  return { digest: hash.update('\n').digest('hex'), slices };
}

/**
 * An unparsable file must neither replace the last good one nor rotate it out of the backups.
 * @throws CibError `bad_xml`
 */
async function checkParsable(slices: readonly Buffer[], pause: () => Promise<void>): Promise<void> {
  const check = new XmlCheck();
  const decoder = new StringDecoder('utf8');
  for (const slice of slices) {
    check.write(decoder.write(slice));
    await pause();
  }
  check.close();
}

async function encodeSliced(
  head: Omit<Parameters<typeof encodeState>[0], 'status'>,
  status: readonly string[],
  pause: () => Promise<void>,
): Promise<Buffer> {
  const slices: Buffer[] = [];
  for (const slice of inSlices(status)) {
    slices.push(Buffer.from(slice.join('')));
    await pause();
  }
  return encodeState({ ...head, status: slices });
}

function* inSlices(pieces: readonly string[]): Generator<string[]> {
  let slice: string[] = [];
  let size = 0;
  for (const piece of pieces) {
    slice.push(piece);
    size += piece.length;
    if (size < SLICE_LENGTH) continue;
    yield slice;
    slice = [];
    size = 0;
  }
  if (slice.length > 0) yield slice;
}

/** Back up the CIB file and its signature by hard-linking them to the next backup name. */
async function backUp(files: Files, directory: string): Promise<void> {
  const names = await files.list(directory);
  if (!names.includes(CIB_FILE)) return;
  const series = names.includes(SERIES_FILE) ? (await files.read(`${directory}/${SERIES_FILE}`)).toString() : '0';
  const number = readSeries(series);
  for (const [file, backup] of [
    [CIB_FILE, backupName(number)],
    [signatureOf(CIB_FILE), signatureOf(backupName(number))],
  ] as const) {
    await files.remove(`${directory}/${backup}`);
    if (names.includes(file)) await files.link(`${directory}/${file}`, `${directory}/${backup}`);
  }
  await replaceFile(files, `${directory}/${SERIES_FILE}`, [Buffer.from(String(nextInSeries(number)))]);
  await files.syncDirectory(directory);
}

/** Delete base files that no recent backup needs, and journal segments beyond the history limit. */
async function prune({ files, directory, historyBytes }: CheckpointTarget): Promise<void> {
  const names = await files.list(directory);
  const digests = new Set<string>();
  let oldestNeeded = 0;
  for (const [age, { name, sequence, digest }] of statesNewestFirst(names).entries()) {
    // The second newest is always kept, in case the newest is corrupt.
    if (age > 1 && (digests.has(digest) || digests.size > COMPLETE_BACKUPS)) await files.remove(`${directory}/${name}`);
    else oldestNeeded = sequence;
    digests.add(digest);
  }
  const segments: { name: string; size: number }[] = [];
  for (const name of names.filter(isSegmentName)) {
    segments.push({ name, size: await files.size(`${directory}/${name}`) });
  }
  for (const name of prunableSegments(segments, oldestNeeded, historyBytes)) await files.remove(`${directory}/${name}`);
}
