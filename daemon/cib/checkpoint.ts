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
import { isSegmentName, superfluous } from '../../lib/store/journal.js';

/** The document at one point, as text in pieces that do not change any more. */
export interface Snapshot {
  readonly sequence: number;
  readonly boot: string;
  /** In a cluster, the present term, and that in which the configuration was last changed. */
  readonly term: number;
  readonly configurationTerm: number;
  readonly lineage?: Lineage | undefined;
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
  /** Let others run between two slices of work. */
  readonly pause: () => Promise<void>;
}

/** UTF-16 code units worked on before others have a turn. */
const SLICE = 128 * 1024;

/** CIB files that can be completed from the journal: the current one, and so many backups. */
const COMPLETE_BACKUPS = 2;

/**
 * Write a snapshot, so that the journal up to it is not needed any more. `current` is the digest of
 * the CIB file that is there; one whose content would not change is left alone.
 *
 * The state comes first: from then on the new CIB file, and the old one, can be told apart and
 * completed from the journal, whichever of the two is found.
 * @returns the digest of the CIB file
 */
export async function writeCheckpoint(
  target: CheckpointTarget,
  snapshot: Snapshot,
  current: string | undefined,
): Promise<string> {
  const { files, directory } = target;
  const at = (name: string) => `${directory}/${name}`;
  const { digest, slices } = await prepare(snapshot.document, target.pause);
  const { sequence, boot, term, configurationTerm, lineage, attributes, status } = snapshot;
  const state = await encodeSliced(
    { sequence, boot, digest, term, configurationTerm, lineage, attributes },
    status,
    target.pause,
  );
  await replaceFile(files, at(stateName(sequence, digest)), [state]);
  await files.syncDirectory(directory);
  if (digest !== current) {
    await readBack(slices, target.pause);
    await backUp(files, directory);
    await replaceFile(files, at(CIB_FILE), slices);
    await replaceFile(files, at(signatureOf(CIB_FILE)), [Buffer.from(digest)]);
    await files.syncDirectory(directory);
  }
  await prune(target);
  return digest;
}

async function prepare(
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
 * What cannot be read again must not take the place of the last good file, nor push it out of the backups.
 * @throws CibError `bad_xml`
 */
async function readBack(slices: readonly Buffer[], pause: () => Promise<void>): Promise<void> {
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
    if (size < SLICE) continue;
    yield slice;
    slice = [];
    size = 0;
  }
  if (slice.length > 0) yield slice;
}

/** Keep the CIB file as the next backup, under hard links. */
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

/** Drop states that no recent backup belongs to, and journal that is neither needed nor wanted. */
async function prune({ files, directory, historyBytes }: CheckpointTarget): Promise<void> {
  const names = await files.list(directory);
  const digests = new Set<string>();
  let needed = 0;
  for (const [age, { name, sequence, digest }] of statesNewestFirst(names).entries()) {
    // The one before the newest is kept in any case: should the newest be damaged, the journal completes it.
    if (age > 1 && (digests.has(digest) || digests.size > COMPLETE_BACKUPS)) await files.remove(`${directory}/${name}`);
    else needed = sequence;
    digests.add(digest);
  }
  const segments: { name: string; size: number }[] = [];
  for (const name of names.filter(isSegmentName)) {
    segments.push({ name, size: await files.size(`${directory}/${name}`) });
  }
  for (const name of superfluous(segments, needed, historyBytes)) await files.remove(`${directory}/${name}`);
}
