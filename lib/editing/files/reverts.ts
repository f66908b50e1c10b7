/** The recent changes that a file without a base would revert. */
import { withoutTemporaries } from '../../../cib/merge/holds.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { JournalEntry } from '../../clients/cib/client.js';
import { patchsetWords } from '../journal/changed-ids.js';
import type { Journal } from '../journal/past.js';
import { differingObjects } from '../objects/changes.js';
import { type ConfiguredObject, objectName, objectsOf } from '../objects/configured.js';
import { authorOf, withAuthor } from '../workspace/merge-conflict.js';
import type { FileBase } from './base.js';
import { stepsBack, valuesOf } from './values.js';
import { isOfFile, isOfUser, placeIn } from './writers.js';

const RECENT_MS = 7 * 24 * 3_600_000;

export interface Reverts {
  /** Each names an object or a value, and the command that has changed it. */
  readonly changes: readonly string[];
  /** The file reverts a command, and has edits of its own as well, so it is not just an earlier state. */
  readonly isOutdated: boolean;
}

export const NO_REVERTS: Reverts = { changes: [], isOutdated: false };

/** An object that the file adds or deletes, or a value of one that it changes. */
interface Part {
  readonly object: string;
  readonly name?: string;
}

type Objects = ReadonlyMap<string, ReadonlyMap<string, string>>;

const readerOf =
  (names: ReadonlySet<string>) =>
  (cib: Element): Objects =>
    new Map(
      objectsOf(withoutTemporaries(cib))
        .filter((object) => names.has(objectName(object)))
        .map((object) => [objectName(object), valuesOf(object.element)] as const)
        // A set of options exists only for its values.
        .filter(([name, values]) => values.size > 0 || !isOptionSet(name)),
    );

const isOptionSet = (name: string): boolean => /^(?:property|rsc_defaults|op_defaults) /.test(name);

function valueIn(objects: Objects, { object, name }: Part): string | undefined {
  const values = objects.get(object);
  return name === undefined ? values && JSON.stringify([...values].sort()) : values?.get(name);
}

function differingParts(object: string, present: Objects, wanted: Objects): Part[] {
  const now = present.get(object);
  const then = wanted.get(object);
  const names = new Set([...(now?.keys() ?? []), ...(then?.keys() ?? [])]);
  const parts = (now && then) || isOptionSet(object) ? [...names].map((name) => ({ object, name })) : [{ object }];
  return parts.filter((part) => valueIn(present, part) !== valueIn(wanted, part));
}

function touching(objects: readonly ConfiguredObject[]): (entry: JournalEntry) => boolean {
  const ids = objects.map(({ element }) => element.id ?? element.name);
  return ({ patch, undo = '' }) => {
    const words = patchsetWords(patch + undo);
    return ids.some((id) => words.has(id));
  };
}

export interface Replacement {
  readonly base: Element;
  readonly cib: Element;
  /** Milliseconds since 1970-01-01 UTC. */
  readonly now: number;
  /** The journal's `shadow` for earlier writes of the same copy. */
  readonly place: string;
}

function compared(base: Element, cib: Element) {
  const objects = differingObjects(withoutTemporaries(base), withoutTemporaries(cib)).flatMap((each) => [
    each,
    each.earlier ?? each,
  ]);
  const names = new Set(objects.map(objectName));
  const read = readerOf(names);
  const present = read(base);
  const wanted = read(cib);
  const parts = [...names].flatMap((name) => differingParts(name, present, wanted));
  return { objects, read, present, wanted, parts };
}

const changeText = ({ object, name }: Part, entry: JournalEntry): string =>
  withAuthor([object, name].filter(Boolean).join(': '), authorOf(entry));

/**
 * A file that lacks the edit of a write from another place has either taken it back, or is another copy of the export
 * and never had it. If the file has other edits too, that is too uncertain for a merge.
 * @param cib the base with the file's edits
 */
export function revertsOfCopies({ cib: base, fromElsewhere = [] }: FileBase, cib: Element): Reverts {
  if (fromElsewhere.length === 0) return NO_REVERTS;
  const { read, wanted, parts } = compared(base, cib);
  const writes = fromElsewhere.map(({ entry, before, after }) => ({ entry, before: read(before), after: read(after) }));
  const changes = parts.flatMap((part) => {
    const value = valueIn(wanted, part);
    const write = writes.findLast(
      ({ before, after }) => valueIn(before, part) === value && valueIn(after, part) !== value,
    );
    return write ? changeText(part, write.entry) : [];
  });
  return changes.length > 0 && changes.length < parts.length ? { changes, isOutdated: true } : NO_REVERTS;
}

export function revertsOf(journal: Journal, { base, cib, now, place }: Replacement): Reverts {
  const { objects, read, present, wanted, parts } = compared(base, cib);
  if (parts.length === 0) return NO_REVERTS;
  const isRecent = ({ time }: JournalEntry): boolean => now - time <= RECENT_MS;
  /** Undefined if the present value is a staged edit. */
  const lastChange = new Map<Part, JournalEntry | undefined>();
  const putBack = new Set<Part>();
  let isEarlierState = false;
  for (const { entry, before, after } of stepsBack(journal, read, touching(objects))) {
    if (before === after) continue;
    for (const part of parts) {
      const old = valueIn(before, part);
      const written = valueIn(after, part);
      if (old === written) continue;
      if (!lastChange.has(part)) lastChange.set(part, written === valueIn(present, part) ? entry : undefined);
      // A file that has the object is no export from before its creation.
      const isCreation = part.name !== undefined && !before.has(part.object) && !isOptionSet(part.object);
      if (old === valueIn(wanted, part) && isRecent(entry) && !isCreation) putBack.add(part);
    }
    isEarlierState = parts.every((part) => valueIn(before, part) === valueIn(wanted, part));
    if (isEarlierState) break;
  }
  const reverted = [...putBack].flatMap((part) => {
    const entry = lastChange.get(part);
    return entry && isOfUser(entry) && placeIn(entry.shadow ?? '') !== place ? { part, entry } : [];
  });
  return {
    changes: reverted.map(({ part, entry }) => changeText(part, entry)),
    // Automation writes each of its runs to a new file, and must be able to take an edit back.
    isOutdated: reverted.some(({ entry }) => !isOfFile(entry)) && !isEarlierState,
  };
}

export const revertWarnings = (file: string, { changes }: Reverts): string[] =>
  changes.map((change) => `${file} reverts a recent change of ${change}`);

/** @param overwrite how to write the file as it is */
export const outdatedFile = (file: string, { changes }: Reverts, overwrite: string): CibError =>
  new CibError('old_data', `${file} has edits, but would also revert recent changes; nothing was changed`, {}, [
    ...changes,
    `export the configuration and edit it again, or overwrite these changes with ${overwrite}`,
  ]);
