import { CONTAINERS, MEMBERS } from '../../../cib/document/elements.js';
import { isConstraint, removeFrom } from '../../../cib/references/constraints.js';
import { CibError, throwAll } from '../../../cib/result/error.js';
import { settingsOf } from '../../../cib/view/view.js';
import { type Element, positionOf } from '../../../cib/xml/element.js';
import { areCompeting, isOptions, OPTION_KINDS } from '../objects/competing-sets.js';
import {
  type ConfiguredObject,
  type DraftObject,
  idOf,
  objectsOf,
  type PlacedDraft,
  REFERENCE,
} from '../objects/configured.js';
import { CLONE, MASTER, NODE, TEMPLATE } from '../objects/kinds.js';
import { keepNodeState } from './add.js';
import { admit, attempt } from './admit.js';
import type { ConfigurationEditor } from './configuration.js';
import { constraintsOn, needsCopies } from './constraints.js';
import { type OnForceable, referencesLostBy, strayMonitors } from './dangling.js';
import { existingOf, keyOf, placeOf, type Refuse } from './drafts.js';
import { create, idTaken, releaseMembers, replace } from './put.js';
import { hanging, lostReferences, type Remark, removeObjects } from './remove.js';
import { refuseTakeover, unseenAmong, watchUnshown } from './unshown.js';
import type { Workspace } from './workspace.js';

/**
 * Apply drafts to the configuration: create new objects and replace existing ones. An object whose text is unchanged
 * keeps its XML.
 * @param part the objects that the text covers; those without a draft are removed
 * @param remark receives the side effects, once the update has succeeded
 * @param adding keep the options that the drafts omit, and the standby and maintenance mode of nodes
 * @param onDangling receives the drafts' references to the objects of `part` that have no draft
 */
export function update(
  workspace: Workspace,
  written: readonly PlacedDraft[],
  part: readonly ConfiguredObject[],
  remark: Remark,
  adding = false,
  onDangling: OnForceable = throwAll,
): void {
  let outcome: Updated = { changed: [], remarks: [] };
  // Only an edit of a copy can tell the renames from the deletions among the objects that vanish.
  workspace[part.length > 0 ? 'edit' : 'editInPlace']((editor) => {
    outcome = updateThrough(editor, written, part, { method: adding ? 'add' : 'replace', onDangling });
    return outcome.changed;
  });
  for (const text of outcome.remarks) remark(text);
}

export interface Updated {
  readonly changed: readonly string[];
  readonly remarks: readonly string[];
}

/**
 * What a statement does if its object exists.
 * - `replace`: it replaces the object
 * - `add`: the same, but an option set keeps its other options, and a node its standby and maintenance mode
 * - `define`: it is refused, or adds to an option set or a node
 */
type Method = 'replace' | 'add' | 'define';

export interface UpdateOptions {
  readonly method?: Method;
  /** The text was just printed from this configuration. */
  readonly isFresh?: boolean;
  /**
   * For an edited text: the keys of the objects that it showed besides `part`, such as the members in a container's XML.
   * It may add to another option set or node, and `onDangling` receives its effects on any other object.
   */
  readonly shown?: readonly string[] | undefined;
  /** Receives a warning for each retired property, instead of the remarks. */
  readonly warn?: Remark | undefined;
  /** Receives the errors of single statements, which then do not fail the update. */
  readonly refuse?: Refuse;
  /** Called for a refused statement whose object is missing as a result, before those that may refer to it. */
  readonly onOmitted?: (draft: PlacedDraft) => void;
  /** Without it, deleting a statement also deletes the other statements' references to its object. */
  readonly onDangling?: OnForceable;
}

/**
 * Enter a typed statement. It may be called inside `Workspace.editInPlace`.
 * @param replaces an existing object
 */
export const define = (editor: ConfigurationEditor, draft: DraftObject, warn?: Remark, replaces = false): Updated =>
  updateThrough(editor, [{ ...draft, line: 0, isUnchanged: false }], [], {
    method: replaces ? 'replace' : 'define',
    warn,
  });

/** As `update`, inside an edit. Every statement enters the configuration here. */
export function updateThrough(
  editor: ConfigurationEditor,
  written: readonly PlacedDraft[],
  part: readonly ConfiguredObject[],
  { method = 'replace', isFresh = false, shown, warn, refuse, onOmitted, onDangling }: UpdateOptions,
): Updated {
  const remarks = new Set<string>();
  const remark: Remark = (text) => remarks.add(text);
  const errors: CibError[] = [];
  refuse ??= (error) => errors.push(error);
  const admission = { configuration: editor, part, isFresh, remark, warn: warn ?? remark, refuse };
  const { stated, superseded } = admit(admission, written);
  throwAll(errors);
  if (method === 'define')
    for (const draft of written) refuseExisting(draft, superseded[0] ?? existingOf(editor, draft));
  const covered = [...new Set([...part, ...superseded].flatMap(({ kind, id }) => editor.findAs(kind, id) ?? []))];
  const gone = covered.filter((object) => !stated.has(keyOf(object)));
  const retyped = covered.filter((object) => (stated.get(keyOf(object)) ?? object).kind !== object.kind);
  refuseOrphans(stated.values(), gone);
  const expected = new Map((gone.length > 0 ? editor.objects : []).map((object) => [keyOf(object), object]));
  for (const [key, { kind, element }] of stated) expected.set(key, { kind, element, id: idOf(kind, element) });
  for (const object of gone) expected.delete(keyOf(object));
  const seen = shown && new Set([...shown, ...covered.map(keyOf)]);
  const unseen = seen ? unseenAmong(editor, stated.values(), seen) : new Set<string>();
  for (const draft of unseen.size > 0 ? stated.values() : []) {
    const existing = existingOf(editor, draft);
    if (existing && unseen.has(keyOf(existing))) attempt(draft, refuse, () => refuseTakeover(existing, draft, gone));
  }
  throwAll(errors);
  const sideEffects = seen && watchUnshown(editor, (key) => seen.has(key) || stated.has(key));
  const changed = putAll(editor, { stated, gone, retyped, unseen, remark, method, refuse, onOmitted, errors });
  const rest = gone.filter((object) => !isRemovedFirst(object) && editor.contains(object.element));
  const removeRest = (): void => removeObjects(editor, rest, remark);
  const dangling = rest.length > 0 ? referencesLostBy(removeRest, editor, [...stated.values()]) : undefined;
  const { errors: broken = [], warnings: untagged = [] } = dangling ?? {};
  // In an editor, the user has the tag's statement at hand.
  if (sideEffects) onDangling?.([...strayMonitors(written, part), ...broken, ...untagged, ...sideEffects()]);
  else onDangling?.([...strayMonitors(written, part), ...broken], untagged);
  const lost = [...expected.values()].filter(({ kind, id }) => !editor.findAs(kind, id));
  const shrunk = [...editor.changed].flatMap((id) => editor.findResource(id) ?? []);
  for (const object of shrunk.filter(({ element }) => !isConstraint(element))) {
    remarks.add(lostReferences(object));
  }
  return { changed, remarks: [...new Set([...remarks, ...lost.map(hanging)])] };
}

function refuseExisting({ kind }: DraftObject, existing: ConfiguredObject | undefined): void {
  if (existing && !(existing.kind === kind && (kind === NODE || isOptions(kind)))) throw idTaken(kind, existing);
}

/** Deleting a template deletes its primitives, which must not happen to one that the text defines. */
function refuseOrphans(drafts: Iterable<PlacedDraft>, gone: readonly ConfiguredObject[]): void {
  const templates = new Set(gone.filter(({ kind }) => kind === TEMPLATE).map(({ id }) => id));
  for (const draft of drafts) {
    const { element } = draft;
    const template = element.get('template');
    if (template === undefined || !templates.has(template)) continue;
    const problem = `primitive ${element.id} needs the template ${template}, which would be deleted`;
    throw new CibError('ENXIO', `${problem}: keep the template, or remove the primitive too`, placeOf(draft));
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
  readonly unseen: ReadonlySet<string>;
  readonly remark: Remark;
  readonly method: Method;
  readonly refuse: Refuse;
  readonly onOmitted: UpdateOptions['onOmitted'];
  /** The refusals that fail the update. */
  readonly errors: readonly CibError[];
}

/** Containers and constraints are removed before the drafts enter, to free their resources. Other objects go last. */
const isRemovedFirst = ({ element }: ConfiguredObject): boolean =>
  isConstraint(element) || CONTAINERS.has(element.name);

/** @returns the ids of the drafts; `editor.changed` gets those of the objects that changed as a consequence */
function putAll(editor: ConfigurationEditor, update: Update): string[] {
  const { stated, gone, retyped, remark, refuse, onOmitted, errors } = update;
  const drafts = [...stated.values()];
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
  // The text says nothing about the place of a set that it did not show.
  const sets = drafts.filter((draft) => isOptions(draft.kind) && !isUnseen(existingOf(editor, draft), update));
  const former = sets
    .flatMap((draft) => existingOf(editor, draft) ?? [])
    .sort((a, b) => positionOf(a.element) - positionOf(b.element));
  const changed: string[] = [];
  for (const draft of drafts.toSorted((a, b) => a.kind.rank - b.kind.rank)) {
    if (isInPlace(editor, draft)) continue;
    const id = attempt(draft, refuse, () => putOne(editor, draft, update));
    if (id === undefined) onOmitted?.(draft);
    else changed.push(id);
  }
  throwAll(errors);
  for (const kind of OPTION_KINDS.filter((each) => sets.some((draft) => draft.kind === each))) {
    const setsOf = (objects: readonly DraftObject[]): Element[] =>
      objects.flatMap((each) => (each.kind === kind && existingOf(editor, each)?.element) || []);
    putInOrder(editor, wantedOrder(setsOf(sets), setsOf(former), update));
  }
  for (const id of changed) editor.changed.delete(id);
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
function wantedOrder(stated: Element[], former: readonly Element[], { method, remark }: Update): Element[] {
  const existing = new Set(former);
  const restated = stated.filter((set) => existing.has(set));
  if (restated.every((set, at) => set === former[at]) || !areCompeting(former)) return stated;
  const [oldIds, newIds] = [former, restated].map((sets) => sets.map((set) => set.id ?? set.get('id-ref')).join(' '));
  if (method === 'replace') {
    remark(`the order of the option sets changes from ${oldIds} to ${newIds}, which can change the effective values`);
    return stated;
  }
  remark(`the option sets ${oldIds} keep their order; to reorder them, use \`edit\``);
  let next = 0;
  return stated.map((set) => (existing.has(set) ? (former[next++] as Element) : set));
}

/** A set moves only as far as it must, because the other sets of the section compete too. */
function putInOrder(editor: ConfigurationEditor, sets: readonly Element[]): void {
  if (!areCompeting(sets)) return;
  for (let at = sets.length - 2; at >= 0; at--) {
    const [set, next] = sets.slice(at, at + 2) as [Element, Element];
    if (positionOf(set) < positionOf(next)) continue;
    editor.detach(set);
    editor.insert(next.parent as Element, set, positionOf(next));
  }
}

/** Release dropped members early, so that another container can take them regardless of statement order. */
function releaseDroppedMembers(editor: ConfigurationEditor, draft: DraftObject): void {
  const existing = CONTAINERS.has(draft.element.name) && existingOf(editor, draft);
  if (!existing || !isSameKind(existing, draft)) return;
  releaseMembers(editor, existing.element, new Set(draft.element.elements().map(({ id }) => id)));
}

const isUnseen = (existing: ConfiguredObject | undefined, { unseen }: Update): boolean =>
  existing !== undefined && unseen.has(keyOf(existing));

function putOne(editor: ConfigurationEditor, draft: DraftObject, update: Update): string {
  const { stated, remark } = update;
  const existing = existingOf(editor, draft);
  const method = isUnseen(existing, update) ? 'define' : update.method;
  const isStated = (object: ConfiguredObject): boolean => stated.has(keyOf(object));
  const isAdded = isOptions(draft.kind) ? method !== 'replace' : draft.kind === NODE && method === 'define';
  if (!existing || !isSameKind(existing, draft) || isAdded) return create(editor, draft, remark, isStated);
  const state = method === 'add' && draft.kind === NODE && settingsOf(existing.element, 'instance_attributes');
  const id = replace(editor, draft, existing, remark, isStated);
  if (state) keepNodeState(editor, state, draft.element, remark);
  return id;
}
