/**
 * Marks in a lineage that tell which changes a configuration includes, even if an operator has wiped, restored or
 * edited the files of some nodes, so that terms and sequence numbers repeat.
 *
 * The marks are keys of `lastChanges`, because older releases pass those on but drop any other field.
 */
import type { Lineage } from './entry.js';

/** When a cluster first changed this configuration with quorum, and which epoch it had before. */
const FOUNDED_AT = '#founded-at';
const FOUNDED_ON = '#founded-on';
/** The configuration has had a resource, even if it has none now. */
const HAD_RESOURCES = '#had-resources';
/** The time of the last acceptance that a change has used, and the `admin_epoch` that the change got. */
const ACCEPTED_AT = '#accepted-at';
const ACCEPTED_AS = '#accepted-as';
/** The `quorateEpoch` of the last period in which a user or an agent has made a provisional change. */
const CHANGED_SINCE = '#changed-since';
/** `#term NUMBER ID`: how many changes users have made in that term. */
const TERM = '#term ';
/** `#file DIGEST`: the epoch of a configuration that an operator put on disk. */
const FILE = '#file ';
/** Older marks are deleted, because every change of the configuration stores the lineage. */
const MAX_MARKS = 32;

type Changes = Lineage['lastChanges'];

const isMark = (key: string): boolean => key.startsWith(TERM) || key.startsWith(FILE);

/** Oldest first. */
const marksIn = (changes: Changes): string[] => Object.keys(changes).filter(isMark);

function withLastMark(changes: Changes, mark: string, value: number): Changes {
  const earlier = marksIn(changes).filter((key) => key !== mark);
  const deleted = [mark, ...earlier.slice(0, 1 - MAX_MARKS)];
  return Object.fromEntries([...Object.entries(changes).filter(([key]) => !deleted.includes(key)), [mark, value]]);
}

export const withFoundation = (changes: Changes, time: number, epoch: number): Changes => ({
  ...changes,
  [FOUNDED_AT]: time,
  [FOUNDED_ON]: epoch,
});

/** Undefined before the first change with quorum, and if an older release made that. */
export function foundationOf({ lastChanges }: Lineage): { time: number; epoch: number } | undefined {
  const time = lastChanges[FOUNDED_AT];
  const epoch = lastChanges[FOUNDED_ON];
  return time === undefined || epoch === undefined ? undefined : { time, epoch };
}

export const withAcceptance = (changes: Changes, time: number, adminEpoch: number): Changes => ({
  ...changes,
  [ACCEPTED_AT]: time,
  [ACCEPTED_AS]: adminEpoch,
});

/** Both are 0 if no change has used an acceptance. */
export const usedAcceptanceOf = ({ lastChanges }: Lineage): { time: number; adminEpoch: number } => ({
  time: lastChanges[ACCEPTED_AT] ?? 0,
  adminEpoch: lastChanges[ACCEPTED_AS] ?? 0,
});

export const withProvisionalChange = (changes: Changes, quorateEpoch: number): Changes => ({
  ...changes,
  [CHANGED_SINCE]: quorateEpoch,
});

/** Whether a change by a user or an agent is among the provisional ones. */
export const hasProvisionalChange = ({ lastChanges, quorateEpoch, isEdited }: Lineage): boolean =>
  quorateEpoch !== undefined && (isEdited === true || lastChanges[CHANGED_SINCE] === quorateEpoch);

export const areRelated = (a: Lineage, b: Lineage): boolean => foundationOf(a)?.time === foundationOf(b)?.time;

/** @param id distinguishes terms with the same number, if this is the term's first change */
export function withChange(changes: Changes, term: number, id: string): Changes {
  const last = marksIn(changes).at(-1);
  const mark = last?.startsWith(`${TERM}${term} `) ? last : `${TERM}${term} ${id}`;
  return withLastMark(changes, mark, (changes[mark] ?? 0) + 1);
}

export const withFile = (changes: Changes, digest: string, epoch: number): Changes =>
  withLastMark(changes, FILE + digest, epoch);

/** @param digest by default, any file counts */
export const endsWithFile = ({ lastChanges }: Lineage, digest = ''): boolean =>
  (marksIn(lastChanges).at(-1) ?? '').startsWith(FILE + digest);

export const withResources = (changes: Changes): Changes => ({ ...changes, [HAD_RESOURCES]: 1 });

export const hadResources = ({ lastChanges }: Lineage): boolean => HAD_RESOURCES in lastChanges;

/** How many of a configuration's changes another lacks. A file counts as infinitely many, since no journal has them. */
export function countMissing(own: Lineage, other: Lineage): number {
  const marks = marksIn(own.lastChanges);
  const shared = marks.findLastIndex((mark) => mark in other.lastChanges);
  const mayBeDeleted = shared < 0 && areRelated(own, other) && marksIn(other.lastChanges).length >= MAX_MARKS;
  const provisional = own.quorateEpoch === undefined ? [] : marks.slice(-1);
  let count = 0;
  for (const mark of mayBeDeleted ? provisional : marks.slice(Math.max(shared, 0))) {
    const missing = (own.lastChanges[mark] ?? 0) - (other.lastChanges[mark] ?? 0);
    if (missing > 0) count += mark.startsWith(FILE) ? Number.POSITIVE_INFINITY : missing;
  }
  return count;
}

/** Whether a configuration lacks a change of another, by the sequence numbers that all releases record. */
export const lacksSequence = (own: Lineage, other: Lineage): boolean =>
  Object.entries(own.lastChanges).some(
    ([node, sequence]) => !node.startsWith('#') && sequence > (other.lastChanges[node] ?? 0),
  );
