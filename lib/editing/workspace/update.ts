import { CONTAINERS, MEMBERS } from '../../../cib/document/elements.js';
import { CibError, throwAll } from '../../../cib/result/error.js';
import { versionOf } from '../../../cib/schema/versions.js';
import { type Element, positionOf } from '../../../cib/xml/element.js';
import { completeIntervals } from '../../agents/advise.js';
import { areCompeting, isOptions, OPTION_KINDS } from '../competing-sets.js';
import { reserveIds } from '../identity.js';
import { CLONE, LOCATION, MASTER, NODE } from '../kinds.js';
import { type ConfiguredObject, type DraftObject, idOf, objectsOf, type PlacedDraft, REFERENCE } from '../objects.js';
import { keepNodeState } from './add.js';
import type { ConfigurationEditor } from './configuration.js';
import { constraintsOn, isConstraint, needsCopies, removeFrom } from './constraints.js';
import { draftsByKey, existingOf, keyOf } from './drafts.js';
import { restoreSecrets } from './hidden.js';
import { hasFormerParts, numberParts } from './location-parts.js';
import { modernized } from './modern.js';
import { create, releaseMembers, replace } from './put.js';
import { describe, hanging, type Remark, removeObjects } from './remove.js';
import type { Workspace } from './workspace.js';

/**
 * Apply drafts to the configuration: create new objects and replace existing ones. An object whose text is unchanged
 * keeps its XML.
 * @param part the objects that the text covers; those without a draft are removed
 * @param remark receives the side effects, once the update has succeeded
 * @param adding keep the options that the drafts omit, and the standby and maintenance mode of nodes
 */
export function update(
  workspace: Workspace,
  written: readonly PlacedDraft[],
  part: readonly ConfiguredObject[],
  remark: Remark,
  adding = false,
): void {
  let outcome: Outcome = { changed: [], remarks: [] };
  workspace.edit((editor) => {
    outcome = updateThrough(editor, written, part, { adding });
    return outcome.changed;
  });
  for (const text of outcome.remarks) remark(text);
}

interface Outcome {
  readonly changed: readonly string[];
  readonly remarks: readonly string[];
}

/** As `update`, inside an edit. `isFresh`: the text was just printed from this configuration. */
export function updateThrough(
  editor: ConfigurationEditor,
  written: readonly PlacedDraft[],
  part: readonly ConfiguredObject[],
  { adding = false, isFresh = false }: { adding?: boolean; isFresh?: boolean },
): Outcome {
  const remarks = new Set<string>();
  const remark: Remark = (text) => remarks.add(text);
  const { modern, superseded } = convertToSchema(editor, written, part, remark);
  const stated = draftsByKey({ configuration: editor, isFresh, remark }, modern);
  const drafts = [...stated.values()];
  const needsValues = Number(versionOf(editor.cib.get('validate-with'))) >= 4;
  for (const draft of drafts.filter(({ isUnchanged }) => !isUnchanged)) {
    withLineNumber(draft.line, () => restoreSecrets(editor, draft.element, draft.kind));
    if (needsValues) withLineNumber(draft.line, () => checkValues(draft));
    completeIntervals(draft.element);
    reserveIds(draft.element, editor.ids);
  }
  const covered = [...new Set([...part, ...superseded].flatMap(({ kind, id }) => editor.findAs(kind, id) ?? []))];
  const gone = covered.filter((object) => !stated.has(keyOf(object)));
  const retyped = covered.filter((object) => (stated.get(keyOf(object)) ?? object).kind !== object.kind);
  const expected = new Map(editor.objects.map((object) => [keyOf(object), object]));
  for (const [key, { kind, element }] of stated) expected.set(key, { kind, element, id: idOf(kind, element) });
  for (const object of gone) expected.delete(keyOf(object));
  const changed = putAll(editor, { stated, gone, retyped, remark, adding });
  const lost = [...expected.values()].filter(({ kind, id }) => !editor.findAs(kind, id));
  const shrunk = [...editor.changed].flatMap((id) => editor.findResource(id) ?? []);
  for (const object of shrunk.filter(({ element }) => !isConstraint(element))) {
    remarks.add(`${describe(object)} updated: its references to deleted objects were removed`);
  }
  return { changed, remarks: [...new Set([...remarks, ...lost.map(hanging)])] };
}

/** Converts drafts to the CIB's schema, and lists the objects that they replace under another id. */
function convertToSchema(
  editor: ConfigurationEditor,
  written: readonly PlacedDraft[],
  part: readonly ConfiguredObject[],
  remark: Remark,
): { modern: PlacedDraft[]; superseded: ConfiguredObject[] } {
  const superseded: ConfiguredObject[] = [];
  const ids = new Set(written.map(({ element }) => element.id));
  const modern = written.flatMap((draft) => {
    const parts = draft.isUnchanged ? [draft] : modernized(draft, editor.cib.get('validate-with'), remark);
    if (parts.length > 1) {
      const former = withLineNumber(draft.line, () => numberParts(editor, draft.element, parts, ids));
      for (const object of former) superseded.push(object);
      const [oldIds, newIds] = [former, parts].map((list) => list.map(({ element }) => element.id).join(' '));
      if (oldIds !== newIds)
        remark(`location:${draft.element.id} is stored as ${newIds}${oldIds && ` instead of ${oldIds}`}`);
    } else if (draft.kind === LOCATION && part.length === 0 && hasFormerParts(editor, draft.element)) {
      const { id } = draft.element;
      remark(`${id}-1 and ${id}-2 still apply: delete them if location:${id} replaces them`);
    }
    return parts;
  });
  return { modern, superseded };
}

/** From schema 4.0, every attribute has a value. The schema's own error names neither the word nor the line. */
function checkValues({ kind, element }: DraftObject): void {
  for (const pair of element.walk()) {
    const name = pair.name === 'nvpair' && !pair.has('value') && !pair.has('id-ref') && pair.get('name');
    if (!name) continue;
    const asId = isOptions(kind) ? `, or '${name}:' as the id of the set` : '';
    throw new CibError('EINVAL', `${kind.name}: '${name}' has no value: expected ${name}=<value>${asId}`);
  }
}

/** The objects in drafts, including the members nested in XML containers. */
export function objectsByKey(drafts: readonly DraftObject[]): Map<string, ConfiguredObject> {
  const objects = drafts.flatMap(({ kind, element }) => [
    { kind, id: idOf(kind, element), element },
    ...objectsOf(element),
  ]);
  return new Map(objects.map((object) => [keyOf(object), object]));
}

interface Update {
  readonly stated: ReadonlyMap<string, PlacedDraft>;
  readonly gone: readonly ConfiguredObject[];
  /** Objects whose id a draft of another kind takes over. */
  readonly retyped: readonly ConfiguredObject[];
  readonly remark: Remark;
  readonly adding: boolean;
}

/** @returns the ids of the drafts; `editor.changed` gets those of the objects that changed as a consequence */
function putAll(editor: ConfigurationEditor, update: Update): string[] {
  const { stated, gone, retyped, remark } = update;
  const drafts = [...stated.values()];
  // Remove containers and constraints first, to free their resources. Other objects are removed last.
  const isRemovedFirst = ({ element }: ConfiguredObject) => isConstraint(element) || CONTAINERS.has(element.name);
  const unlessRestored: Remark = (text, about) => {
    if (!about || !stated.has(keyOf(about))) remark(text);
  };
  preventCopies(editor, update);
  removeObjects(editor, gone.filter(isRemovedFirst), unlessRestored, gone);
  for (const object of retyped.filter((each) => !isSameKind(each, stated.get(keyOf(each)) as DraftObject))) {
    releaseMembers(editor, object.element, new Set());
    editor.detach(object.element);
  }
  for (const draft of drafts) releaseDroppedMembers(editor, draft);
  const former = drafts
    .flatMap((draft) => (isOptions(draft.kind) && existingOf(editor, draft)) || [])
    .sort((a, b) => positionOf(a.element) - positionOf(b.element));
  const changed: string[] = [];
  const errors: CibError[] = [];
  for (const draft of drafts.toSorted((a, b) => a.kind.rank - b.kind.rank)) {
    try {
      if (!isInPlace(editor, draft)) changed.push(withLineNumber(draft.line, () => putOne(editor, draft, update)));
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      errors.push(error);
    }
  }
  throwAll(errors);
  for (const kind of OPTION_KINDS) {
    const setsOf = (objects: readonly DraftObject[]): Element[] =>
      objects.flatMap((each) => (each.kind === kind && existingOf(editor, each)?.element) || []);
    putInOrder(editor, wantedOrder(setsOf(drafts), setsOf(former), update));
  }
  for (const id of changed) editor.changed.delete(id);
  removeObjects(
    editor,
    gone.filter((object) => !isRemovedFirst(object) && editor.contains(object.element)),
    remark,
  );
  return changed;
}

/** A constraint that the text redefines must not leave copies of its old version on a deleted container's members. */
function preventCopies(editor: ConfigurationEditor, { stated, gone }: Update): void {
  for (const { id } of gone.filter(({ element }) => CONTAINERS.has(element.name))) {
    for (const constraint of constraintsOn(editor, id)) {
      if (!stated.has(keyOf(constraint)) || !needsCopies(constraint)) continue;
      removeFrom(editor, constraint);
      editor.changed.add(constraint.id);
    }
  }
}

const isSameKind = (a: DraftObject, b: DraftObject): boolean =>
  a.kind === b.kind || [a, b].every(({ kind }) => kind === CLONE || kind === MASTER);

/** Whether a draft can be skipped: its text is unchanged, and the update has not affected its object. */
function isInPlace(editor: ConfigurationEditor, draft: PlacedDraft): boolean {
  const existing = draft.isUnchanged && existingOf(editor, draft);
  if (!existing || existing.kind !== draft.kind || editor.changed.has(existing.id)) return false;
  const members = existing.element.elements().filter(({ name }) => MEMBERS.has(name));
  return members.length === draft.element.elements(REFERENCE).length;
}

/**
 * The order of the statements. Earlier versions saved option sets sorted by id, so a file's order may be
 * unintended: a difference is reported, and an update that only adds keeps the order of the existing sets.
 */
function wantedOrder(stated: Element[], former: readonly Element[], { adding, remark }: Update): Element[] {
  const existing = new Set(former);
  const restated = stated.filter((set) => existing.has(set));
  if (restated.every((set, at) => set === former[at]) || !areCompeting(former)) return stated;
  const [oldIds, newIds] = [former, restated].map((sets) => sets.map((set) => set.id ?? set.get('id-ref')).join(' '));
  if (!adding) {
    remark(`the order of the option sets changes from ${oldIds} to ${newIds}, which can change the effective values`);
    return stated;
  }
  remark(`the option sets ${oldIds} keep their order; to reorder them, use \`edit\``);
  let next = 0;
  return stated.map((set) => (existing.has(set) ? (former[next++] as Element) : set));
}

function putInOrder(editor: ConfigurationEditor, sets: readonly Element[]): void {
  if (!areCompeting(sets)) return;
  const section = sets[0]?.parent as Element;
  const positions = sets.map(positionOf).sort((a, b) => a - b);
  if (sets.every((set, at) => section.children[positions[at] as number] === set)) return;
  for (const set of sets) editor.detach(set);
  for (const [at, set] of sets.entries()) editor.insert(section, set, positions[at]);
}

/** Release dropped members early, so that another container can take them regardless of statement order. */
function releaseDroppedMembers(editor: ConfigurationEditor, draft: DraftObject): void {
  const existing = CONTAINERS.has(draft.element.name) && existingOf(editor, draft);
  if (!existing || !isSameKind(existing, draft)) return;
  releaseMembers(editor, existing.element, new Set(draft.element.elements().map(({ id }) => id)));
}

/** Add a line number to the errors of an action. */
function withLineNumber<T>(line: number, action: () => T): T {
  try {
    return action();
  } catch (error) {
    if (!(error instanceof CibError) || error.place.line !== undefined) throw error;
    throw new CibError(error.code, error.message, { ...error.place, line }, error.details);
  }
}

function putOne(editor: ConfigurationEditor, draft: DraftObject, { stated, remark, adding }: Update): string {
  const existing = existingOf(editor, draft);
  const isStated = (object: ConfiguredObject): boolean => stated.has(keyOf(object));
  if (!existing || !isSameKind(existing, draft) || (adding && isOptions(draft.kind))) {
    return create(editor, draft, remark, isStated);
  }
  const id = replace(editor, draft, existing, remark, isStated);
  if (adding && draft.kind === NODE) keepNodeState(editor, existing.element, draft.element, remark);
  return id;
}
