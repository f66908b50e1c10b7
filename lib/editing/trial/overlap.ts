/** Whether a change overlaps a pending `commit confirm`, and what the rollback would do to it. */

import { deadlineText, type Trial } from '../../../cib/document/trial.js';
import { Alignment } from '../../../cib/merge/alignment.js';
import { configurationOf } from '../../../cib/merge/configuration.js';
import type { RecordedAround, Renames } from '../../../cib/merge/recorded.js';
import { revertChange } from '../../../cib/merge/revert.js';
import { firstOf } from '../../../cib/order/lists.js';
import { ownId, targetsOf } from '../../../cib/references/names.js';
import type { Element } from '../../../cib/xml/element.js';
import { versionsOfTrial } from '../../clients/cib/other-trial.js';
import type { TrialContent } from '../../clients/cib/trial.js';
import { changedObjects } from '../objects/changes.js';
import {
  type ConfiguredObject,
  enclosingObject,
  objectAt,
  objectKey,
  objectName,
  objectsOf,
} from '../objects/configured.js';

/** Two versions of a CIB. */
export interface Change {
  readonly before: Element;
  readonly after: Element;
}

/** A change made while a commit is unconfirmed, with the renames recorded before and after that change. */
export interface LaterChange extends Change {
  readonly recorded?: Readonly<Record<keyof Change, RecordedAround | undefined>>;
}

const MAX_NAMES = 10;

/** @returns undefined if the change neither touches nor refers to an object that the trial touched */
export function overlapWarning(trial: Trial & TrialContent, change: LaterChange, now: number): string | undefined {
  const trialChange = 'after' in trial ? versionsOfTrial(trial) : undefined;
  const renames = change.recorded?.before?.later ?? [];
  const trialObjects = trialChange
    ? withCurrentIds(touchedBy(trialChange), { before: trialChange.after, after: change.before }, renames)
    : ownersOf(change.before, new Set(currentIds('changedIds' in trial ? trial.changedIds : [], renames)));
  const touched = touchedBy(change);
  const involved = new Set([...touched, ...referredTo(touched, change.after)].map(objectKey));
  const shared = trialObjects.filter((object) => involved.has(objectKey(object)));
  if (shared.length === 0) return undefined;
  const overlap = `this change overlaps the unconfirmed commit ${trial.revision} by ${trial.user} in ${namesOf(shared)}`;
  if (trial.stage) return `${overlap}; its rollback would keep this change, and the parts that this depends on`;
  const outcome = trialChange
    ? outcomeOf(trialChange, change, touched)
    : 'will remove what cannot exist without that commit, and keep the rest of this change';
  return `${overlap}; its rollback at ${deadlineText(trial, now)} ${outcome}`;
}

const currentIds = (ids: readonly string[], renames: Renames): string[] =>
  ids.map((id) => renames.find(([from]) => from === id)?.[1] ?? id);

/** The objects of a trial under the ids that later changes gave them, as its rollback will match them. */
function withCurrentIds(objects: readonly ConfiguredObject[], since: Change, renames: Renames): ConfiguredObject[] {
  const base = configurationOf(since.before);
  const alignment = new Alignment(
    { base, mine: base, theirs: configurationOf(since.after) },
    { theirs: renames },
    true,
  );
  return objects.map((object) => {
    const current = alignment.unitOf('base', object.element)?.element('theirs');
    return (current && objectAt(current)) ?? object;
  });
}

/** Objects that were created, changed, deleted or moved between containers. Renamed objects appear under both ids. */
function touchedBy({ before, after }: Change): ConfiguredObject[] {
  const parents = new Map(objectsOf(before).map((object) => [objectKey(object), object.element.parent?.id]));
  const moved = objectsOf(after).filter((object) => parents.get(objectKey(object)) !== object.element.parent?.id);
  const changed = changedObjects(before, after);
  return [...changed, ...changed.flatMap(({ earlier, id }) => (earlier && earlier.id !== id ? earlier : [])), ...moved];
}

function referredTo(objects: readonly ConfiguredObject[], cib: Element): ConfiguredObject[] {
  return ownersOf(cib, new Set(objects.flatMap(({ element }) => [...element.walk()].flatMap(targetsOf))));
}

/** The objects that have, or contain, these ids. */
function ownersOf(cib: Element, ids: ReadonlySet<string>): ConfiguredObject[] {
  const elements = [...(cib.child('configuration')?.walk() ?? [])].filter((element) => ids.has(ownId(element) ?? ''));
  return elements.flatMap((element) => enclosingObject(element) ?? []);
}

function outcomeOf(trial: Change, change: LaterChange, touched: readonly ConfiguredObject[]): string {
  const reverted = revertChange(trial.before, trial.after, change.after, change.recorded?.after);
  const keysIn = (cib: Element): Set<string> => new Set(objectsOf(cib).map(objectKey));
  const existing = keysIn(change.after);
  const remaining = keysIn(reverted.cib);
  const lost = touched.filter((object) => existing.has(objectKey(object)) && !remaining.has(objectKey(object)));
  const without = revertChange(trial.before, trial.after, change.before, change.recorded?.before);
  const added = (list: 'removed' | 'kept'): string[] => {
    const known = new Set(without[list]);
    return reverted[list].filter((line) => !known.has(line));
  };
  // A part of an object that stays can be lost too, such as a tag's reference.
  const lostNames = new Set(lost.map(objectName));
  const parts = added('removed').filter((line) => !lostNames.has(/^\S+ [^\s:]+/.exec(line)?.[0] ?? ''));
  const kept = added('kept');
  const losses = [
    ...(lost.length > 0 ? [`will remove ${namesOf(lost)}`] : []),
    ...(parts.length > 0 ? [`will undo this change to ${firstOf(parts, MAX_NAMES)}`] : []),
  ];
  const outcome = losses.join(', and ') || 'will keep this change';
  return kept.length > 0 ? `${outcome}, and will not revert ${firstOf(kept, MAX_NAMES)}` : outcome;
}

const namesOf = (objects: readonly ConfiguredObject[]): string =>
  firstOf([...new Set(objects.map(objectName))], MAX_NAMES);
