import { isSameConfiguration } from '../../cib/merge/configuration.js';
import { afterHolds, holdsIn, isRemovalHold, tokenOf, withoutTemporaries } from '../../cib/merge/holds.js';
import { parseRenames } from '../../cib/merge/recorded.js';
import { tryOrUndefined } from '../../cib/result/error.js';
import type { LiveClient } from '../../lib/clients/cib/client.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import {
  changedIds,
  gapNotes,
  type Journal,
  type PastChange as JournalChange,
  pastChanges,
  readJournal,
  revisionOf,
  unheldVersionsAround,
} from '../../lib/editing/journal.js';
import { objectLabel, reportedChanges } from '../../lib/editing/objects.js';
import { planOfPast } from '../../shell/plan/plan.js';
import { diffLinesOf } from '../change/review.js';

/** A change of the configuration, as the page lists it. */
export interface PastChange {
  readonly revision: string;
  /** Milliseconds since 1970-01-01 UTC. */
  readonly time: number;
  readonly user: string;
  readonly command: string;
  readonly node?: string;
  /** The IDs of the first few changed elements. */
  readonly ids: readonly string[];
  /** Summaries such as `created primitive web`. Absent if the old CIB cannot be rebuilt. */
  readonly objects?: readonly string[];
  /** The first lines of its diff, as crm prints them. Absent where `objects` is. */
  readonly lines?: readonly string[];
  readonly comment?: string;
  /** Describes the changes next to this one that the node's history lacks. */
  readonly gap?: string;
  readonly canUndo: boolean;
}

const MAX_CHANGES = 100;
const MAX_IDS = 6;
const MAX_LINES = 200;

/** The latest changes, newest first. */
export async function historyOf(client: LiveClient): Promise<PastChange[]> {
  const journal = await readJournal(client, { last: MAX_CHANGES, configuration: true, schema: true });
  const gaps = gapNotes(journal.entries);
  const changes: PastChange[] = [];
  const joined = new Set<string | undefined>();
  for (const past of pastChanges({ ...journal, cib: journal.cib.clone() })) {
    if (joined.delete(`removal-${past.entry.from.epoch}`) && !gaps.has(past.entry)) continue;
    const ended = endedRemovals(past);
    for (const token of ended) joined.add(token);
    const change = ended.length > 0 ? withItsStop(journal, past) : past;
    const lines = diffLinesOf(await planOfPast(change, configuredSecrets()));
    const shown =
      lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES), `… and ${lines.length - MAX_LINES} more lines`] : lines;
    changes.push({ ...pastChange(change, gaps.get(change.entry)), ...(change.objects && { lines: shown }) });
  }
  return changes;
}

/** The tokens of the holds with which a deletion or rename has stopped its resources in an earlier revision. */
function endedRemovals({ versions }: JournalChange): (string | undefined)[] {
  if (!versions || isSameConfiguration(afterHolds(versions.before), afterHolds(versions.after))) return [];
  const remaining = holdsIn(versions.after).map(tokenOf);
  return holdsIn(versions.before)
    .filter(isRemovalHold)
    .map(tokenOf)
    .filter((token) => !remaining.includes(token));
}

/** The stop and the write are one change, as for its undo. */
function withItsStop(journal: Journal, change: JournalChange): JournalChange {
  const { entry } = change;
  const versions = tryOrUndefined(() => unheldVersionsAround(journal, entry));
  if (!versions) return change;
  return { entry, versions, objects: reportedChanges(versions.before, versions.after, parseRenames(entry.renames)) };
}

const VERBS = { create: 'created', update: 'changed', delete: 'deleted' } as const;

function objectTexts(objects: NonNullable<JournalChange['objects']>): string[] {
  const texts = objects
    .slice(0, MAX_IDS)
    .map(({ change, kind, id }) => `${VERBS[change]} ${objectLabel(kind.name, id)}`);
  return objects.length > MAX_IDS ? [...texts, `and ${objects.length - MAX_IDS} more`] : texts;
}

/** A step of a move or restart. Its undo would only bring back a hold or a temporary constraint. */
const isInnerStep = ({ before, after }: NonNullable<JournalChange['versions']>): boolean =>
  !isSameConfiguration(before, after) && isSameConfiguration(withoutTemporaries(before), withoutTemporaries(after));

function pastChange({ entry, objects, versions }: JournalChange, gap: string | undefined): PastChange {
  const { to, time, user, client, command, comment, node, undo } = entry;
  return {
    revision: revisionOf(to),
    time,
    user,
    command: command ?? client,
    ...(node !== undefined && { node }),
    ids: [...changedIds(entry)].slice(0, MAX_IDS),
    ...(objects && { objects: objectTexts(objects) }),
    ...(comment !== undefined && { comment }),
    ...(gap !== undefined && { gap }),
    canUndo: undo !== undefined && !(versions && isInnerStep(versions)),
  };
}
