import { configurationOf } from '../../../cib/merge/configuration.js';
import { invertRenames, type Renames, renamesIn } from '../../../cib/merge/recorded.js';
import { applyPatch } from '../../../cib/patch/apply.js';
import { type PatchChange, readPatchset, VERSION_ATTRIBUTES } from '../../../cib/patch/patchset.js';
import { CibError } from '../../../cib/result/error.js';
import { Element, equal } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { type CibClient, type HistoryRange, type JournalEntry, liveSource } from '../../clients/cib/client.js';
import { queryCib } from '../../clients/cib/find.js';
import { configuredSecrets } from '../../command/crm-conf.js';
import { maskedEntry } from '../secrets/objects.js';
import { clusterEntries, gapNotes, interruptionText } from './gaps.js';

export const revisionOf = (version: JournalEntry['to']): string => Object.values(version).join('.');

export const revisionIn = (cib: Element): string => VERSION_ATTRIBUTES.map((name) => cib.get(name) ?? '0').join('.');

/** Whether a change has a higher epoch than a revision. */
export function isAfter({ to }: JournalEntry, revision: string): boolean {
  const [adminEpoch = 0, epoch = 0] = revision.split('.').map(Number);
  return (to.adminEpoch - adminEpoch || to.epoch - epoch) > 0;
}

/** Configuration changes after a revision. Empty for a CIB file, after an I/O error, or if ACLs deny access. */
export async function changesSince(client: CibClient, since: string): Promise<readonly JournalEntry[]> {
  try {
    const entries = (await liveSource(client)?.history({ since, configuration: true })) ?? [];
    const secret = configuredSecrets();
    return entries.map((entry) => maskedEntry(entry, secret));
  } catch (error) {
    if (error instanceof CibError && (error.code === 'EACCES' || error.code === 'EIO')) return [];
    throw error;
  }
}

/**
 * The configuration at a revision, without status. It is rebuilt by reverting the later changes.
 * @throws CibError `ENXIO` if the journal does not reach back to it
 */
export function configurationAt({ cib: current, entries }: Journal, revision: string): Element {
  const cib = current.clone();
  const at = indexOf(entries, revision);
  const first = entries[0];
  const before = first !== undefined && revisionOf(first.from) === revision;
  const now = revisionIn(cib);
  if (at < 0 && !before && now !== revision) throw notInHistory(revision, entries);
  const gap = now === revision ? undefined : entries.slice(Math.max(at, 0)).find(({ resumesAt }) => resumesAt);
  if (gap) throw new CibError('ENXIO', `cannot rebuild revision ${revision}: ${interruptionText(gap)}`);
  rewind(cib, now === revision ? [] : entries.slice(at + 1));
  return atRevision(cib, revision);
}

/** The renames that lead from one revision to another, which may be the earlier one. */
export function renamesAcross({ cib, entries }: Journal, from: string, to = revisionIn(cib)): Renames {
  const position = (revision: string): number =>
    revision === revisionIn(cib) ? entries.length : indexOf(entries, revision) + 1;
  const start = position(from);
  const end = position(to);
  return start <= end ? renamesIn(entries.slice(start, end)) : invertRenames(renamesIn(entries.slice(end, start)));
}

export const entriesAfter = ({ entries }: Journal, revision: string): JournalEntry[] =>
  entries.slice(indexOf(entries, revision) + 1);

/** The change that led to a revision. The cluster's takes precedence over a dropped one with the same number. */
export const entryOf = (entries: readonly JournalEntry[], revision: string): JournalEntry | undefined =>
  [...clusterEntries(entries), ...entries].find(({ to }) => revisionOf(to) === revision);

const indexOf = (entries: readonly JournalEntry[], revision: string): number =>
  entries.indexOf(entryOf(entries, revision) as JournalEntry);

/** The details of an error about a missing revision. */
export const lastGap = (entries: readonly JournalEntry[]): string[] => [...gapNotes(entries).values()].slice(-1);

export const notInHistory = (revision: string, entries: readonly JournalEntry[]): CibError =>
  new CibError('ENXIO', `revision ${revision} not found in the history`, {}, lastGap(entries));

export const noHistory = (client: CibClient): CibError =>
  new CibError(
    'ENOTSUP',
    (client.original ?? client).backend === 'shadow'
      ? 'a shadow copy has no change history: `cib status` shows its edits, and `cib use live` returns to the cluster'
      : 'the change history requires a running cluster',
  );

export interface Journal {
  /** The current CIB, without its status; the caller's own copy. */
  readonly cib: Element;
  /** The changes that led to it, oldest first. */
  readonly entries: readonly JournalEntry[];
}

/**
 * @param secret the names whose values are masked in the recorded commands
 * @param known the client's CIB, if the caller has just read it
 */
export async function readJournal(
  client: CibClient,
  range: HistoryRange = {},
  secret = configuredSecrets(),
  known?: Element,
): Promise<Journal> {
  const cluster = liveSource(client);
  if (!cluster) throw noHistory(client);
  const current = (cluster === client && known) || (await queryCib(cluster));
  const entries = (await cluster.history(range)).map((entry) => maskedEntry(entry, secret));
  // The configuration may have changed between the two requests, after any number of changes of the status.
  const isCurrent = ({ adminEpoch, epoch }: JournalEntry['to']): boolean =>
    revisionIn(current).startsWith(`${adminEpoch}.${epoch}.`);
  const last = entries.findLastIndex(({ from, to }) => isCurrent(from) && !isCurrent(to));
  const isNewest = !entries.slice(last + 1).some(({ to }) => isCurrent(to));
  const cib = configurationOf(current).clone();
  cib.append(new Element('status'));
  return { cib, entries: last >= 0 && isNewest ? entries.slice(0, last) : entries };
}

/**
 * The configuration just before and just after one of the journal's changes.
 * @throws CibError `old_data` if a change that the journal lacks, as after a resynchronisation, has overwritten it
 */
export function versionsAround({ cib, entries }: Journal, entry: JournalEntry): Record<'before' | 'after', Element> {
  const before = cib.clone();
  rewind(before, entries.slice(entries.indexOf(entry) + 1));
  const expected = before.child('configuration')?.clone() as Element;
  rewind(before, [entry]);
  const after = patched(before, entry.patch);
  if (!equal(after.child('configuration') as Element, expected)) {
    throw new CibError(
      'old_data',
      `a change that is not in this node's history has overwritten ${revisionOf(entry.to)}`,
    );
  }
  // An upgrade that only renamed the schema has no undo data, so the root may still be the later one.
  if (!changesOf(entry.undo as string).some(({ path }) => path === '/cib'))
    before.flat.splice(0, Infinity, ...after.flat);
  return { before: atRevision(before, revisionOf(entry.from)), after: atRevision(after, revisionOf(entry.to)) };
}

const changesOf = (patch: string): PatchChange[] =>
  readPatchset(parseXml(patch)).changes.filter((change) => !isStatusPath(change));

/**
 * A copy of a configuration with a patchset of the journal applied.
 * @throws CibError `diff_failed` if it does not fit
 */
export const patched = (cib: Element, patch: string): Element => applyPatch(cib.clone(), { changes: changesOf(patch) });

/** Revert, in place, the changes that led to a configuration. */
export function rewind(cib: Element, entries: readonly JournalEntry[]): void {
  for (const { undo, to } of entries.toReversed()) {
    if (undo === undefined) continue;
    try {
      applyPatch(cib, { changes: changesOf(undo) });
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      throw new CibError('ENOTSUP', `cannot revert ${revisionOf(to)} from the history: ${error.message}`);
    }
  }
}

const isStatusPath = ({ path }: PatchChange): boolean => /^\/cib\/status(\/|$|\[)/.test(path);

function atRevision(cib: Element, revision: string): Element {
  const [adminEpoch, epoch, updates] = revision.split('.') as [string, string, string];
  return cib.set('admin_epoch', adminEpoch).set('epoch', epoch).set('num_updates', updates);
}
