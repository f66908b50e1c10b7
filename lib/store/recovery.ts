import { diskDigest } from '../../cib/digest/digest.js';
import { FENCED_BOOT } from '../../cib/document/boots.js';
import { emptyCib } from '../../cib/document/empty.js';
import { OUTDATED_SECRET } from '../../cib/document/outdated-secrets.js';
import { applyPatch } from '../../cib/patch/apply.js';
import { VERSION_ATTRIBUTES, type VersionTriple, versionIn, versionOf } from '../../cib/patch/patchset.js';
import { CibError } from '../../cib/result/error.js';
import { backupsNewestFirst, CIB_FILE, readSeries, SERIES_FILE, signatureOf } from '../../cib/store/disk.js';
import { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serializePretty } from '../../cib/xml/serialize.js';
import type { Files } from '../os/fs/files.js';
import type { Log } from '../os/logging/log.js';
import { type CheckpointState, decodeState, type StateName, statesNewestFirst } from './checkpoint-state.js';
import { endMarksIn, markedEnd } from './end-mark.js';
import type { JournalEntry, Lineage } from './entry.js';
import { type ReadSegment, readSegments } from './journal.js';
import { adoptFile, type Predecessor } from './offline-edit.js';
import { decodeEntry, RECORD, readTerm } from './record.js';
import { DROPPED_SECRETS, isSecretSetName, readSecretSet, type SecretSet, secretSetName } from './secret-sets.js';

/** The CIB as it was when the daemon stopped or crashed. */
export interface Recovered {
  readonly root: Element;
  /** Highest sequence seen in the directory: later ones must be above it. */
  readonly sequence: number;
  readonly terms: Terms;
  /** The digest of `cib.xml`, if recovery started from that file. */
  readonly digest: string | undefined;
  /** The content of `cib.xml`, if that did not match its signature. */
  readonly rejected: Element | undefined;
  readonly secrets?: SecretSet | undefined;
  /** The names of all files with secrets. */
  readonly secretFiles: readonly string[];
}

/** The current term, and the term of the last configuration change; 0 outside a cluster. */
export interface Terms {
  readonly term: number;
  readonly configurationTerm: number;
  readonly lineage?: Lineage | undefined;
  /** The id of the set of secrets. */
  readonly secretSet?: string | undefined;
  /** The file is an edit with a higher epoch of a configuration without provisional changes. It is not stored. */
  readonly isNewerEdit?: boolean;
}

interface Candidate {
  readonly root: Element;
  readonly digest: string;
  /** The file is byte for byte as it was written. */
  readonly intact: boolean;
  readonly state: CheckpointState | undefined;
  /** Its base file, if that is corrupt. */
  readonly lost: StateName | undefined;
}

/** The journal position at which a replay starts. */
interface Start extends Omit<CheckpointState, 'status' | 'attributes' | 'digest'> {
  /** The status was lost, so status changes are skipped. */
  readonly configurationOnly?: boolean;
}

/**
 * Load the newest valid CIB file of a directory, and replay the journal on it.
 *
 * `cib.xml` is valid if it matches `cib.xml.sig`, if it has no signature (an administrator removed that to edit the
 * file), or if a base file has its digest (the daemon crashed between replacing the two). Otherwise it is archived, and
 * the backups are tried.
 */
export async function recover(files: Files, directory: string, boot: string, log: Log): Promise<Recovered> {
  const names = await files.list(directory);
  const store: Store = { files, directory, names, states: statesNewestFirst(names), log };
  const segments = await readSegments(files, directory, names);
  for (const segment of segments) await tryWriting(store, () => repair(store, segment));
  const sequence = Math.max(
    0,
    ...store.states.map((state) => state.sequence),
    ...segments.map(({ after, changes }) => changes.at(-1)?.sequence ?? after),
  );
  await tryWriting(store, () => reportTruncation(store, sequence));
  const { current, rejected } = await readCurrent(store);
  const candidate = current ?? (await readBackup(store));
  const digest = current?.intact ? current.digest : undefined;
  const result = candidate && (await catchUp(store, candidate, segments));
  const secretFiles = names.filter((name) => isSecretSetName(name) && name !== secretSetName(DROPPED_SECRETS));
  if (!result) {
    if (!candidate)
      log(sequence > 0 ? 'warning' : 'notice', `No usable CIB in ${directory}: starting with an empty CIB`);
    else if (sequence > 0) log('warning', 'Journal does not match the loaded CIB; skipping replay');
    const root = candidate?.root ?? emptyCib();
    section(root, 'status');
    for (const name of VERSION_ATTRIBUTES) if (!root.has(name)) root.set(name, '0');
    // An administrator may have installed a saved CIB. Its tickets and resource history are stale.
    dropStatus(root);
    const predecessor = await readPredecessor(store, segments);
    const terms = current ? adoptFile(root, predecessor) : { ...NO_TERMS, term: predecessor?.term ?? 0 };
    if (terms.lineage?.isEdited) log('notice', `${directory}/${CIB_FILE} was edited while the node was stopped`);
    // The file takes a sequence number, so that its base file is the newest.
    return { root, sequence: predecessor ? sequence + 1 : sequence, terms, digest, rejected, secretFiles };
  }
  const { root, replayed, boot: last, term, configurationTerm, lineage } = result;
  if (last !== boot && dropStatus(root)) log('info', 'Daemons have restarted; discarding the status section');
  log('info', `loaded version ${versionOf(root, ZERO).join('.')} (${replayed} changes from the journal)`);
  const secrets = await readSecrets(store, result.secretSet);
  return { root, sequence, terms: { term, configurationTerm, lineage }, digest, rejected, secrets, secretFiles };
}

/** A daemon deletes the file when it discards the set. */
async function readSecrets({ files, directory, names, log }: Store, id?: string): Promise<SecretSet | undefined> {
  if (id === undefined || !names.includes(secretSetName(id))) return undefined;
  const set = await readSecretSet(files, directory, id);
  if (!set) log('error', `Ignoring corrupt file ${directory}/${secretSetName(id)}`);
  return set;
}

/** `cib.xml` with the journal applied, without repairing anything; undefined if the journal adds nothing to it. */
export async function peek(files: Files, directory: string): Promise<Element | undefined> {
  const current = async (): Promise<Store> => {
    const names = await files.list(directory);
    return { files, directory, names, states: statesNewestFirst(names), log: () => {} };
  };
  const candidate = await readCandidate(await current(), CIB_FILE).catch(ignoringDamage);
  if (!candidate) return undefined;
  // Listed again: a running daemon may have started another segment.
  const store = await current();
  const result = await catchUp(store, candidate, await readSegments(files, directory, store.names));
  return result && result.replayed > 0 ? result.root : undefined;
}

async function reportTruncation({ files, directory, names, log }: Store, sequence: number): Promise<void> {
  const end = markedEnd(names);
  if (end <= sequence) return;
  const loss = 'acknowledged changes are lost unless another node has them';
  log('error', `The journal in ${directory} is truncated: it ends at record ${sequence} instead of ${end}; ${loss}`);
  for (const name of endMarksIn(names)) await files.remove(`${directory}/${name}`);
}

/** A CIB directory that is being read. */
interface Store {
  readonly files: Files;
  readonly directory: string;
  readonly names: readonly string[];
  readonly states: readonly StateName[];
  readonly log: Log;
}

const NO_TERMS: Terms = { term: 0, configurationTerm: 0 };

const ZERO: VersionTriple = [0, 0, 0];

/** The daemon must start on an unwritable disk too. */
async function tryWriting({ log, directory }: Store, write: () => Promise<void>): Promise<void> {
  try {
    await write();
  } catch (error) {
    log('error', `cannot write to ${directory}: ${(error as Error).message}`);
  }
}

/** A torn tail is cut off; a segment that has lost acknowledged changes is kept for inspection. */
async function repair({ files, directory, log }: Store, segment: ReadSegment): Promise<void> {
  const { damage, name, end, size } = segment;
  if (!damage) return;
  const path = `${directory}/${name}`;
  if (damage.acknowledged) {
    log('error', `${path} is corrupt at byte ${end}: acknowledged changes are lost`);
    await files.remove(`${path}.damaged`);
    await files.link(path, `${path}.damaged`);
    return;
  }
  log('notice', `${path} ends with an incomplete write: discarding the last ${size - end} bytes`);
  const file = await files.append(path, end);
  await file.sync();
  await file.close();
}

async function readCurrent(store: Store): Promise<{ current?: Candidate; rejected?: Element }> {
  const { files, names, directory, log } = store;
  if (!names.includes(CIB_FILE)) return {};
  try {
    return { current: await readCandidate(store, CIB_FILE) };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    log('error', `${directory}/${CIB_FILE} cannot be used: ${error.located}`);
    const text = error.code === 'cib_modified' ? String(await files.read(`${directory}/${CIB_FILE}`)) : undefined;
    await tryWriting(store, async () => log('notice', `Archived the unusable CIB as ${await archive(store)}`));
    return text === undefined ? {} : { rejected: parseXml(text) };
  }
}

async function archive({ files, directory, names }: Store): Promise<string> {
  let number = 1;
  while (names.includes(`cib.auto.${number}`)) number++;
  const archiveDirectory = `${directory}/cib.auto.${number}`;
  await files.makeDirectory(archiveDirectory);
  for (const name of [CIB_FILE, signatureOf(CIB_FILE)]) {
    if (names.includes(name)) await files.rename(`${directory}/${name}`, `${archiveDirectory}/${name}`);
  }
  await files.syncDirectory(directory);
  return archiveDirectory;
}

async function readBackup(store: Store): Promise<Candidate | undefined> {
  const { directory, log } = store;
  for (const name of await backups(store)) {
    try {
      const candidate = await readCandidate(store, name);
      log('warning', `using the backup ${directory}/${name}`);
      return candidate;
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      log('error', `${directory}/${name} cannot be used: ${error.located}`);
    }
  }
  return undefined;
}

async function backups({ files, directory, names }: Store): Promise<string[]> {
  const series = names.includes(SERIES_FILE) ? (await files.read(`${directory}/${SERIES_FILE}`)).toString() : '0';
  return backupsNewestFirst(names, readSeries(series));
}

/** @throws CibError `bad_xml`, or `cib_modified` for one whose digest does not match */
async function readCandidate(store: Store, name: string): Promise<Candidate> {
  const { files, directory, names, log } = store;
  const text = (await files.read(`${directory}/${name}`)).toString();
  const root = parseXml(text);
  if (root.name !== 'cib') throw new CibError('cib_corrupt', `unexpected root element '${root.name}'`);
  const digest = diskDigest(root);
  const { state, lost } = await readState(store, digest);
  const signature = signatureOf(name);
  if (!state && names.includes(signature)) {
    const expected = (await files.read(`${directory}/${signature}`)).toString().trim();
    if (expected.toLowerCase() !== digest) {
      throw new CibError(
        'cib_modified',
        `digest mismatch: calculated ${digest}, ${signature} has ${expected.slice(0, 40)}`,
      );
    }
  }
  // Pacemaker's digest ignores whitespace between elements.
  const intact = !state || serializePretty(root) === text;
  if (!intact) log('warning', `Whitespace in ${directory}/${name} has changed since it was written; check the disk`);
  return { root, digest, intact, state, lost };
}

/** The newest valid base file for a digest. If all are corrupt, `lost` names the newest. */
async function readState(
  { files, directory, states, log }: Store,
  digest: string,
): Promise<Pick<Candidate, 'state' | 'lost'>> {
  const matching = states.filter((item) => item.digest === digest);
  for (const { name } of matching) {
    const state = decodeState(await files.read(`${directory}/${name}`));
    if (state) return { state, lost: undefined };
    log('error', `Ignoring corrupt file ${directory}/${name}`);
  }
  return { state: undefined, lost: matching[0] };
}

/** Needs no CIB file, since the operator may have overwritten the only one. */
async function readPredecessor(store: Store, segments: readonly ReadSegment[]): Promise<Predecessor | undefined> {
  for (const { name } of store.states) {
    const base = decodeState(await store.files.read(`${store.directory}/${name}`));
    if (!base) continue;
    const { term = 0, configurationTerm = 0, lineage } = base;
    const state = { term, configurationTerm, lineage, version: versionIn(base.attributes, ZERO) };
    for (const { sequence, kind, payload } of segments.flatMap(({ changes }) => changes)) {
      if (sequence <= base.sequence) continue;
      if (kind === RECORD.term) state.term = readTerm(payload);
      const entry = kind === RECORD.change ? decodeEntry(payload) : undefined;
      if (!entry) continue;
      state.configurationTerm = configurationTermAfter(entry, state);
      state.lineage = entry.lineage ?? state.lineage;
      state.version = [entry.to.adminEpoch, entry.to.epoch, entry.to.numUpdates];
    }
    return state;
  }
  return undefined;
}

/** A document that the journal has been applied to. */
interface Replayed extends Terms {
  readonly root: Element;
  readonly replayed: number;
  /** The boot in which the last change was made. */
  readonly boot: string;
  /** The sequence number of the last replayed record. */
  readonly sequence: number;
}

/** Bring a CIB file up to date from the journal; undefined if the journal does not belong to it. */
async function catchUp(
  store: Store,
  { root, digest, state, lost }: Candidate,
  segments: readonly ReadSegment[],
): Promise<Replayed | undefined> {
  if (state) return replay(restored(root, state), state, segments, store.log);
  for (const name of segments.length > 0 ? await backups(store) : []) {
    const older = await readCandidate(store, name).catch(ignoringDamage);
    const result = older?.state && replayFromBackup(older.root, older.state, digest, segments, store.log);
    if (result) return result;
  }
  if (!lost) return undefined;
  store.log('error', 'Status section lost; recovering the configuration from the journal');
  section(root, 'status');
  return replay(root, { ...lost, boot: '', configurationOnly: true }, segments, store.log);
}

/**
 * Replay the journal on a backup, and return the result if it passed through a CIB with this digest. Checkpoints are
 * taken at segment boundaries, so only those are compared.
 */
function replayFromBackup(
  older: Element,
  state: CheckpointState,
  digest: string,
  segments: readonly ReadSegment[],
  log: Log,
): Replayed | undefined {
  let result: Replayed = replay(restored(older, state), state, [], log);
  let hasMatchedDigest = false;
  for (const segment of segments) {
    const next = replay(older, { ...state, ...result }, [segment], log);
    result = { ...next, replayed: result.replayed + next.replayed };
    hasMatchedDigest ||= digestOfFile(older) === digest;
  }
  return hasMatchedDigest ? result : undefined;
}

function ignoringDamage(error: unknown): undefined {
  if (!(error instanceof CibError)) throw error;
}

/** Digest of the file that would hold this document. */
function digestOfFile(root: Element): string {
  const stored = root.cloneShallow().set('num_updates', '0');
  for (const child of root.children) if (child !== root.child('status')) stored.children.push(child);
  return diskDigest(stored);
}

function restored(root: Element, { attributes, status }: CheckpointState): Element {
  root.flat.length = 0;
  root.flat.push(...attributes);
  section(root, 'status').remove();
  // Do not restore a deleted status section: a later journal record may create it.
  if (status !== '') root.append(parseXml(status));
  return root;
}

function section(root: Element, name: string): Element {
  return root.child(name) ?? root.append(new Element(name));
}

/** Apply the journal records after a checkpoint, up to the first gap. */
function replay(
  root: Element,
  { sequence, boot, term = 0, configurationTerm = 0, lineage, secretSet, configurationOnly = false }: Start,
  segments: readonly ReadSegment[],
  log: Log,
): Replayed {
  const state = { root, replayed: 0, boot, term, configurationTerm, lineage, secretSet, sequence };
  const abortReplay = (at: string, problem: string): Replayed => {
    log('error', `Could not replay the journal from ${at}: ${problem}`);
    return state;
  };
  for (const { header, changes, name } of segments) {
    const later = changes.filter((record) => record.sequence > sequence);
    // A replica's disk may have failed for a while. Records after the gap do not apply, even if their version matches.
    if (later.length > 0 && header && header.after > state.sequence)
      return abortReplay(name, 'earlier changes are missing');
    if (later.length > 0 && header && header.boot !== state.boot) {
      dropStatus(root);
      state.boot = header.boot;
    }
    for (const record of later) {
      state.sequence = record.sequence;
      if (record.kind === RECORD.term) state.term = readTerm(record.payload);
      if (record.kind !== RECORD.change) continue;
      const entry = decodeEntry(record.payload);
      const problem = entry ? apply(root, entry, configurationOnly) : 'invalid record';
      if (problem !== undefined) return abortReplay(`change ${record.sequence} in ${name}`, problem);
      state.replayed++;
      state.lineage = entry?.lineage ?? state.lineage;
      if (entry?.lineage) state.secretSet = entry.secretSet;
      if (entry) state.configurationTerm = configurationTermAfter(entry, state);
    }
  }
  return state;
}

/** The term of the last configuration change, after this entry is applied. */
function configurationTermAfter({ configurationTerm, undo, from, to }: JournalEntry, before: Terms): number {
  if (configurationTerm !== undefined) return configurationTerm;
  const isChanged = undo !== undefined || from.epoch !== to.epoch || from.adminEpoch !== to.adminEpoch;
  return isChanged ? before.term : before.configurationTerm;
}

/**
 * Parse a journalled patchset. Older daemons could write characters that are invalid in XML. Those are removed, because
 * a parse error would lose all later changes.
 */
function readPatch(patch: string): Element {
  try {
    return parseXml(patch);
  } catch (error) {
    const readable = patch.replace(INVALID_XML_CHARACTERS, '');
    if (readable === patch) throw error;
    return parseXml(readable);
  }
}

const INVALID_XML_CHARACTERS = /&#x0*(?:[0-8bcef]|1[0-9a-f]);|[\0-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]/gi;

/** @returns an error message on failure, in which case nothing was changed */
function apply(root: Element, { from, patch }: JournalEntry, configurationOnly: boolean): string | undefined {
  // `cib.xml` does not record the number of status updates.
  if (configurationOnly) root.set('num_updates', String(from.numUpdates));
  const at = versionOf(root, ZERO).join('.');
  const expected = `${from.adminEpoch}.${from.epoch}.${from.numUpdates}`;
  if (at !== expected) return `the change applies to version ${expected}, but the CIB is at ${at}`;
  try {
    const diff = readPatch(patch);
    if (configurationOnly) for (const change of [...diff.elements()]) if (isStatusChange(change)) change.remove();
    applyPatch(root, diff);
    return undefined;
  } catch (error) {
    if (error instanceof CibError) return error.message;
    throw error;
  }
}

const isStatusChange = (change: Element): boolean => /^\/cib\/status(?![^/[])/.test(change.get('path') ?? '');

function dropStatus(root: Element): boolean {
  const status = section(root, 'status');
  const count = status.children.length;
  status.children.splice(0, count, ...status.elements(FENCED_BOOT), ...status.elements(OUTDATED_SECRET));
  return status.children.length < count;
}
