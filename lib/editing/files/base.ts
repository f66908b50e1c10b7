/** Finds the configuration that a file was exported from. */
import { withoutTemporaries } from '../../../cib/merge/holds.js';
import { ignoreCibError, tryOrUndefined } from '../../../cib/result/error.js';
import { parseLocalTime } from '../../../cib/time/wall-clock.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient, JournalEntry } from '../../clients/cib/client.js';
import { rolledBackBy } from '../../clients/cib/trial.js';
import { configurationAt, type Journal, readJournal, revisionIn, revisionOf, versionsAround } from '../journal/past.js';
import { mergeConfigurations } from '../workspace/merge.js';
import { editable } from '../workspace/write.js';
import { isOfCluster, isOfContent, type Mark, unmarkedClient } from './mark.js';
import { hasTag, isPipe, placeIn } from './writers.js';

/** Only a base is looked for further back. */
const RECENT_CHANGES = 1000;

/** Undefined for a CIB file or a shadow copy, and if ACLs hide the history. */
export const historyFor = (client: CibClient, needsBase: boolean): Promise<Journal | undefined> =>
  readJournal(client, { configuration: true, ...(!needsBase && { last: RECENT_CHANGES }) }).catch(ignoreCibError);

export interface Exported {
  readonly mark?: Mark | undefined;
  /** That of a whole CIB. */
  readonly root?: Element | undefined;
  /** The name under which the journal has the earlier writes of the file, if it has no mark. */
  readonly place: string;
}

export interface Write {
  readonly entry: JournalEntry;
  readonly before: Element;
  readonly after: Element;
}

export interface FileBase {
  /** Without temporary holds. */
  readonly cib: Element;
  /** It includes earlier writes of the file, which is therefore no backup. */
  readonly wasWritten: boolean;
  /** Those of them that came from another place, and so perhaps from a colleague's copy of the same export. */
  readonly fromElsewhere?: readonly Write[];
}

type Rank = readonly [adminEpoch: number, epoch: number];

const rankOf = (revision: string): Rank => revision.split('.').map(Number) as unknown as Rank;

const isLater = ({ to }: JournalEntry, [adminEpoch, epoch]: Rank): boolean =>
  (to.adminEpoch - adminEpoch || to.epoch - epoch) > 0;

/** The journal omits a bump, so the configuration of a revision is the one before the next change. */
function configurationOfMark(journal: Journal, mark: Mark): Element | undefined {
  const at = journal.entries.findLastIndex((entry) => !isLater(entry, rankOf(mark.revision)));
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
export function lastChangesIn(root: Element, entries: readonly JournalEntry[]): JournalEntry[] {
  const written = parseLocalTime(root.get('cib-last-written') ?? '') / 1000;
  const author = unmarkedClient(root.get('update-client') ?? '');
  return entries.filter((entry) => {
    const difference = Math.abs(Math.floor(entry.time / 1000) - written);
    const isAtTime = difference % ZONE_STEP_S === 0 && difference <= MAX_ZONE_DIFFERENCE_S;
    const isByAuthor = entry.client === author && entry.node === root.get('update-origin');
    return isAtTime && isByAuthor && !isLater(entry, rankOf(revisionIn(root)));
  });
}

function configurationOfRoot(journal: Journal, root: Element): Element | undefined {
  const fitting = lastChangesIn(root, journal.entries);
  // An edit that raises the epoch also resets `num_updates`.
  const isExact = Number(root.get('num_updates')) > 0;
  const exact = fitting.filter(({ to }) => isExact && to.epoch === Number(root.get('epoch')));
  const [only, other] = exact.length > 0 ? exact : fitting;
  return only && !other ? tryOrUndefined(() => configurationAt(journal, revisionOf(only.to))) : undefined;
}

/** @returns undefined unless the base is certain */
export async function baseOfFile(journal: Journal, { mark, root, place }: Exported): Promise<FileBase | undefined> {
  const exported = mark ? configurationOfMark(journal, mark) : root && configurationOfRoot(journal, root);
  if (!exported) return undefined;
  const rolledBack = new Set(journal.entries.map(rolledBackBy));
  const isHere = ({ shadow = '' }: JournalEntry): boolean => placeIn(shadow) === place && !isPipe(place);
  const writes = journal.entries
    .filter((entry) => (mark ? hasTag(entry, mark.id) : isHere(entry)))
    .filter((entry) => isLater(entry, rankOf(revisionIn(exported))))
    .filter((entry) => !rolledBack.has(revisionOf(entry.to)) && rolledBackBy(entry) === undefined);
  let cib = withoutTemporaries(exported);
  const fromElsewhere: Write[] = [];
  for (const write of writes) {
    const around = tryOrUndefined(() => versionsAround(journal, write));
    if (!around) return undefined;
    const edits = { base: withoutTemporaries(around.before), cib: withoutTemporaries(around.after) };
    const before = cib;
    cib = editable(exported, (await mergeConfigurations(edits, { cib }, 'mine')).cib);
    if (!isHere(write)) fromElsewhere.push({ entry: write, before, after: cib });
  }
  return { cib, wasWritten: writes.length > 0, fromElsewhere };
}

/** For a user who cannot read the history: whether the file is from this cluster, which has changed since. */
export const isOutdatedMark = (mark: Mark, current: Element): boolean =>
  isOfCluster(mark, current) && !isOfContent(mark, current);
