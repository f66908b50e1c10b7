/** Finds the configuration that a file was exported from. */
import { withoutTemporaries } from '../../../cib/merge/holds.js';
import { tryOrUndefined } from '../../../cib/result/error.js';
import { parseLocalTime } from '../../../cib/time/wall-clock.js';
import type { Element } from '../../../cib/xml/element.js';
import type { JournalEntry } from '../../clients/cib/client.js';
import { configurationAt, isAfter, type Journal, revisionIn, revisionOf } from '../journal/past.js';
import { isOfCluster, isOfContent, type Mark, unmarkedClient } from './mark.js';

export interface Exported {
  readonly mark?: Mark | undefined;
  /** That of a whole CIB. */
  readonly root?: Element | undefined;
}

export interface FileBase {
  /** Without temporary holds. */
  readonly cib: Element;
  /** Names it in the origin of a load. */
  readonly id: string;
}

/** The journal omits a bump, so the configuration of a revision is the one before the next change. */
function configurationOfMark(journal: Journal, mark: Mark): Element | undefined {
  const at = journal.entries.findLastIndex((entry) => !isAfter(entry, mark.revision));
  const last = journal.entries[at];
  const next = journal.entries[at + 1];
  const revision = !next ? revisionIn(journal.cib) : revisionOf(last?.to ?? next.from);
  const cib = tryOrUndefined(() => configurationAt(journal, revision));
  return cib && isOfContent(mark, cib) ? cib : undefined;
}

/** Each node writes `cib-last-written` in its own time zone, and zones differ by multiples of this. */
const ZONE_STEP_S = 900;
const MAX_ZONE_DIFFERENCE_S = 26 * 3600;

/** The changes that a root may name as the last one. Edits of a file raise its epoch, but keep the time and author. */
function lastChangesIn(root: Element, entries: readonly JournalEntry[]): JournalEntry[] {
  const written = parseLocalTime(root.get('cib-last-written') ?? '') / 1000;
  const author = unmarkedClient(root.get('update-client') ?? '');
  return entries.filter((entry) => {
    const difference = Math.abs(Math.floor(entry.time / 1000) - written);
    const isAtTime = difference % ZONE_STEP_S === 0 && difference <= MAX_ZONE_DIFFERENCE_S;
    const isByAuthor = entry.client === author && entry.node === root.get('update-origin');
    return isAtTime && isByAuthor && !isAfter(entry, revisionIn(root));
  });
}

/** An edit that raises the epoch also resets `num_updates`. */
const hasOwnEpoch = (root: Element): boolean => Number(root.get('num_updates')) > 0;

function configurationOfRoot(journal: Journal, root: Element): Element | undefined {
  const fitting = lastChangesIn(root, journal.entries);
  const exact = fitting.filter(({ to }) => hasOwnEpoch(root) && to.epoch === Number(root.get('epoch')));
  const [only, other] = exact.length > 0 ? exact : fitting;
  return only && !other ? tryOrUndefined(() => configurationAt(journal, revisionOf(only.to))) : undefined;
}

/** The id of the base of an unmarked CIB. */
export const idOfRevision = (cib: Element): string => `${cib.get('admin_epoch') ?? 0}.${cib.get('epoch') ?? 0}`;

/** The revision before the change that led to a file's base, if the file states its epoch. */
export function revisionBefore({ mark, root }: Exported): string | undefined {
  const stated = mark?.revision ?? (root && hasOwnEpoch(root) ? idOfRevision(root) : '');
  const [adminEpoch, epoch = 0] = stated.split('.').map(Number);
  return epoch > 0 ? `${adminEpoch}.${epoch - 1}.0` : undefined;
}

/** @returns undefined unless the base is certain */
export function baseOfFile(journal: Journal, { mark, root }: Exported): FileBase | undefined {
  const cib = mark ? configurationOfMark(journal, mark) : root && configurationOfRoot(journal, root);
  return cib && { cib: withoutTemporaries(cib), id: mark?.id ?? idOfRevision(cib) };
}

/** For a user who cannot read the history: whether the file is from this cluster, which has changed since. */
export const isOutdatedMark = (mark: Mark, current: Element): boolean =>
  isOfCluster(mark, current) && !isOfContent(mark, current);
