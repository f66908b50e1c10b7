/**
 * Where a node's journal is not the cluster's history. A node that was stopped or cut off records all that it has
 * missed as one sync, at the time of its return. Gaps are derived when reading, so older journals show them too.
 */
import type { Version } from '../../../cib/operations/request.js';
import type { JournalEntry } from '../../store/entry.js';
import { areRelated, countMissing, foundationOf, lacksSequence } from '../../store/lineage.js';
import { versionText } from '../../store/record.js';

export interface Gap {
  /** The entry that ends the gap. */
  readonly sync: JournalEntry;
  /** The last entry that the node is known to have shared with the cluster. */
  readonly shared: JournalEntry | undefined;
  /** The entries whose revisions only this node's partition had. The cluster may have used their numbers too. */
  readonly abandoned: readonly JournalEntry[];
  /** A node that has made a change during the gap. */
  readonly witness: string | undefined;
}

/** Release 0.1.0 called it "take over". */
const isSync = ({ client, command = '' }: JournalEntry): boolean =>
  client === 'cluster' && /^(?:sync|take over) /.test(command);

const isSameEpoch = (a: Version, b: Version): boolean => a.adminEpoch === b.adminEpoch && a.epoch === b.epoch;

/** A sync can bring another configuration with the same epoch. */
export const isStatusChange = (entry: JournalEntry): boolean =>
  isSameEpoch(entry.from, entry.to) && !(isSync(entry) && entry.patch.includes('path="/cib/configuration'));

/** Oldest first. */
export function gapsIn(entries: readonly JournalEntry[]): Gap[] {
  return entries.flatMap((sync, at) => {
    if (!isSync(sync) || isStatusChange(sync) || precedesUsers(sync)) return [];
    const earlier = entries.slice(0, at);
    const last = lastShared(earlier, sync);
    const apart = earlier.slice(last + 1);
    const first = apart.findIndex((entry) => !isStatusChange(entry) && !isIncluded(entry, sync));
    if (isNewFile(sync) && apart.every(isFinal)) return [];
    const shared = earlier[last];
    // The sync has only reverted an edit of this node's file.
    if (first < 0 && shared && isSameEpoch(shared.to, sync.to)) return [];
    return {
      sync,
      shared,
      abandoned: first < 0 ? [] : apart.slice(first),
      witness: witnessOf(earlier, sync),
    };
  });
}

/** The nodes of a new cluster sync before any user has changed the configuration. */
const precedesUsers = ({ lineage }: JournalEntry): boolean =>
  lineage !== undefined && foundationOf(lineage) !== undefined && countMissing(lineage, { lastChanges: {} }) === 0;

/** The sync brought an operator's file, which took effect only then. */
const isNewFile = ({ configurationTerm, lineage, from }: JournalEntry): boolean =>
  configurationTerm === 0 || (lineage?.isEdited === true && (lineage.quorateEpoch ?? 0) <= from.epoch);

const isFinal = ({ lineage }: JournalEntry): boolean => lineage?.quorateEpoch === undefined;

function isIncluded(entry: JournalEntry, { lineage: winner }: JournalEntry): boolean {
  const { lineage } = entry;
  if (!lineage || !winner) return true;
  const isRelated = foundationOf(lineage) === undefined || areRelated(lineage, winner);
  return isRelated && !lacksSequence(lineage, winner) && countMissing(lineage, winner) === 0;
}

/**
 * The index of the last entry that the cluster had too, or -1: a final change that the sync has kept, or the end of a
 * term with quorum in which several nodes wrote. Other entries prove nothing, since an isolated node also writes.
 */
function lastShared(earlier: readonly JournalEntry[], sync: JournalEntry): number {
  let end = -1;
  const writers = new Set<string>();
  for (let at = earlier.length - 1; at >= 0; at--) {
    const entry = earlier[at] as JournalEntry;
    if (entry.endsTerm) {
      end = /<cib [^>]*have-quorum="(?:1|true)"/.test(entry.patch) ? at : -1;
      writers.clear();
    }
    if (entry.node !== undefined) writers.add(entry.node);
    if (end >= 0 && writers.size > 1) return end;
    if (!isStatusChange(entry) && isFinal(entry) && isIncluded(entry, sync)) return Math.max(at, end);
  }
  return -1;
}

function witnessOf(earlier: readonly JournalEntry[], sync: JournalEntry): string | undefined {
  const known = earlier.findLast(({ lineage }) => lineage)?.lineage?.lastChanges ?? {};
  return Object.entries(sync.lineage?.lastChanges ?? {})
    .filter(([node, sequence]) => !node.startsWith('#') && sequence > (known[node] ?? 0))
    .sort(([, a], [, b]) => b - a)[0]?.[0];
}

/** If the cluster has changed nothing, the journal is right until this node's own first change. */
function startOf({ sync, shared, abandoned: [own], witness }: Gap): number {
  if (!shared) return -Infinity;
  const isUnchanged = witness === undefined && isSameEpoch(shared.to, sync.to) && isIncluded(shared, sync);
  return own && isUnchanged ? own.time - 1 : shared.time;
}

/** @param time milliseconds since 1970 */
export const gapAt = (entries: readonly JournalEntry[], time: number): Gap | undefined =>
  gapsIn(entries).find((gap) => time > startOf(gap) && time < gap.sync.time);

/** The journal without the revisions that the cluster never had. */
export function clusterEntries(entries: readonly JournalEntry[]): JournalEntry[] {
  const abandoned = new Set(gapsIn(entries).flatMap((gap) => gap.abandoned));
  return entries.filter((entry) => !abandoned.has(entry));
}

/** How many changes an undo of this entry reverts. */
export function changeCount(entries: readonly JournalEntry[], entry: JournalEntry): number {
  const gap = gapsIn(entries).find(({ sync }) => sync === entry);
  if (!gap) return entry.revisions ?? 1;
  const own = entries.slice(0, entries.indexOf(entry)).findLast(({ lineage }) => lineage)?.lineage;
  const marked = own && entry.lineage ? countMissing(entry.lineage, own) + countMissing(own, entry.lineage) : 0;
  if (marked > 0 && Number.isFinite(marked)) return marked;
  // Without marks this is an upper bound, since a transaction raises the epoch several times.
  const common = (gap.shared?.to ?? entry.from).epoch;
  return Math.max(1, entry.to.epoch - common + (entry.from.epoch - common));
}

export function gapText({ sync, shared, abandoned, witness = 'another node' }: Gap): string {
  const span = `${versionText(shared?.to ?? (abandoned[0] ?? sync).from)} and ${versionText(sync.to)}`;
  const own = abandoned[0] ? `, and its own changes from ${versionText(abandoned[0].to)} on were dropped` : '';
  return `this node's history lacks the changes between ${span}, because it was stopped or cut off${own}; try the command on ${witness}`;
}

/** Describes what is missing after an entry that has `resumesAt`. Unlike a sync, that cannot be rewound. */
export const interruptionText = ({ to, resumesAt = to }: JournalEntry): string =>
  `this node's history lacks the changes between ${versionText(to)} and ${versionText(resumesAt)}, ` +
  'because its disk failed or its CIB file was edited; another node may have them';

/** For each entry that borders on missing changes, oldest first, a description of those. */
export function gapNotes(entries: readonly JournalEntry[]): Map<JournalEntry, string> {
  const syncs = new Map(gapsIn(entries).map((gap) => [gap.sync, gapText(gap)]));
  const notes = new Map<JournalEntry, string>();
  for (const entry of entries) {
    const texts = [syncs.get(entry), entry.resumesAt && interruptionText(entry)].filter(Boolean);
    if (texts.length > 0) notes.set(entry, texts.join('; '));
  }
  return notes;
}
