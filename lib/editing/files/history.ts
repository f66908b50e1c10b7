/** Who has written each value of the configuration. */
import type { Values } from '../../../cib/merge/values.js';
import type { ChangeOrigin } from '../../../cib/operations/request.js';
import { addTo } from '../../../cib/order/lists.js';
import { ignoreCibError, tryOrUndefined } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient, HistoryRange, JournalEntry } from '../../clients/cib/client.js';
import { patchsetIds } from '../journal/changed-ids.js';
import { type Journal, readJournal, revisionOf, rewind } from '../journal/past.js';
import { baseOfFile, type Exported, revisionBefore } from './base.js';
import { type Claim, claimantOf } from './claims.js';
import { COMMAND, originsOf } from './origins.js';
import { formerIds, nameWith } from './renamed.js';
import { changedValues, changesBetween, topLevelOf, type ValueChange, valuesOf } from './values.js';

/** Only a base is looked for further back. */
export const RECENT_CHANGES = 1000;

/**
 * The changes since a file's export, or the recent ones if its base is unknown.
 * @returns undefined for a CIB file or a shadow copy, and if ACLs hide the history
 */
export async function journalFor(client: CibClient, file: Exported = {}): Promise<Journal | undefined> {
  const read = (range: HistoryRange): Promise<Journal | undefined> =>
    readJournal(client, { configuration: true, ...range }).catch(ignoreCibError);
  const since = revisionBefore(file);
  if (since !== undefined) {
    const journal = await read({ since });
    if (!journal || baseOfFile(journal, file)) return journal;
  }
  // An edit has raised the epoch, so only the time of the last change can tell the base.
  return read(!file.mark && file.root?.has('cib-last-written') ? {} : { last: RECENT_CHANGES });
}

export interface History extends Journal {
  /** The configuration with the edits that are not in the cluster yet, which count as its latest change. */
  readonly staged?: { readonly cib: Element; readonly claims: readonly Claim[] };
}

export interface Write extends ValueChange {
  readonly origin: ChangeOrigin;
  /** Undefined for a staged edit. */
  readonly entry: JournalEntry | undefined;
}

export interface Writes {
  /** The writes of each value, the last one first. */
  readonly byValue: ReadonlyMap<string, readonly Write[]>;
  /** The changes back to a gap in the journal, the last one first. */
  readonly entries: readonly JournalEntry[];
}

/** Whether a change may concern one of these elements. */
export const touches = (entry: JournalEntry, ids: ReadonlySet<string | undefined>): boolean =>
  patchsetIds(entry).some((id) => ids.has(id));

/**
 * @param mayTouch false if the values of a change are of no interest
 * @param renamings their objects keep the former ids, so these renames write nothing
 */
export function writesIn(
  { cib: current, entries, staged }: History,
  mayTouch: (entry: JournalEntry) => boolean,
  renamings: readonly JournalEntry[] = [],
): Writes {
  const byValue = new Map<string, Write[]>();
  let former = formerIds(renamings);
  if (staged && staged.cib !== current)
    for (const [name, change] of changedValues(current, staged.cib)) {
      const origin = claimantOf(staged.claims, name, change.after);
      addTo(byValue, nameWith(name, former), { ...change, origin, entry: undefined });
    }
  const known = entries.slice(entries.findLastIndex(({ resumesAt }) => resumesAt) + 1);
  const first = known.findIndex(mayTouch);
  const cib = first < 0 ? current : current.clone();
  for (const entry of first < 0 ? [] : known.slice(first).reverse()) {
    const ids = mayTouch(entry) ? new Set(patchsetIds(entry)) : undefined;
    const read = (): Values => {
      const values = valuesOf(ids ? topLevelOf(cib).filter(({ id }) => !id || ids.has(id)) : []);
      return former.size === 0 ? values : new Map([...values].map(([name, text]) => [nameWith(name, former), text]));
    };
    const after = read();
    if (tryOrUndefined(() => rewind(cib, [entry]) ?? true) === undefined)
      return { byValue, entries: known.slice(known.indexOf(entry) + 1).reverse() };
    const origins = originsOf(entry);
    const listed = new Map(
      origins.flatMap((origin) => origin.values?.map((name) => [nameWith(name, former), origin] as const) ?? []),
    );
    const unlisted = origins.find(({ values }) => !values) ?? COMMAND;
    if (renamings.includes(entry)) former = formerIds(renamings.slice(0, renamings.indexOf(entry)));
    for (const [name, change] of changesBetween(read(), after))
      addTo(byValue, name, { ...change, origin: listed.get(name) ?? unlisted, entry });
  }
  return { byValue, entries: known.reverse() };
}

/**
 * The write to which a value owes its present state. An undo gives the value back to its former writer.
 * @returns undefined if the value is older than these writes
 */
export function lastWrite({ byValue }: Writes, name: string): Write | undefined {
  const writes = byValue.get(name) ?? [];
  const from = (at: number): Write | undefined => {
    const write = writes[at];
    if (write?.origin.kind !== 'undo') return write;
    const undone = writes.findIndex(
      ({ entry, before }, other) =>
        other > at && entry && revisionOf(entry.to) === write.origin.revision && before === write.after,
    );
    return undone < 0 ? { ...write, origin: COMMAND } : from(undone + 1);
  };
  return from(0);
}
