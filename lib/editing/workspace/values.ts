/** Sets and removes the values that paths name, all in one edit. */

import { CibError } from '../../../cib/result/error.js';
import {
  holdsEndedBy,
  isPlainSet,
  nameOfPair,
  overridesOf,
  overridesOfSet,
  plainPairs,
  resourceView,
} from '../../../cib/view/view.js';
import { Element, equal, positionOf, rootOf } from '../../../cib/xml/element.js';
import { isOptions } from '../objects/competing-sets.js';
import { type ConfiguredObject, enclosingObject, objectKey } from '../objects/configured.js';
import { assignIds, makeId, withIds, withoutIds } from '../objects/identity.js';
import { NODE } from '../objects/kinds.js';
import { isStoredIn, type Scope, settingsIn, type ValuePlace } from '../objects/paths.js';
import type { ConfigurationEditor } from './configuration.js';
import { setAttribute } from './meta.js';
import { needsOwnOperations, ownOperations } from './operations.js';
import type { Remark } from './remove.js';
import { remove } from './remove.js';
import type { Workspace } from './workspace.js';

export interface ValueChange extends ValuePlace {
  /** Undefined removes the value; with an empty name, it removes the scope's operation. */
  readonly value: string | undefined;
}

export interface Reporter {
  readonly remark: Remark;
  readonly warn: Remark;
}

/** @returns the number of objects that changed */
export function changeValues(workspace: Workspace, changes: readonly ValueChange[], reporter: Reporter): number {
  const changed = new Set<string>();
  if (changes.length === 0) return 0;
  workspace[changes.some(needsCopy) ? 'edit' : 'editInPlace']((editor) => {
    // Positions shift as soon as one change is made.
    const located = changes.map((change) => inEditor(editor, change));
    const copies = new Map<string, Element>();
    return located.flatMap((change) => {
      const steps = editor.log.length;
      const ids = perform(
        editor,
        withOwnOperation(editor, withNode(editor, change), copies, reporter.remark),
        reporter,
      );
      if (editor.log.length > steps) changed.add(objectKey(change.object));
      return ids;
    });
  });
  return changed.size;
}

/** Whether the change alters elements directly, which an edit in place does not allow. */
function needsCopy({ object, scope, name }: ValueChange): boolean {
  if (scope.operation)
    return !isStoredIn(scope, object) && needsOwnOperations(object.element, scope.operation.get('name') ?? '');
  return scope.type === 'settings' && holdsEndedBy(scope.element, scope.kind, name).length > 0;
}

/** The element at the same position below `copy` as `element` has below `original`. */
const counterpart = (element: Element, original: Element, copy: Element): Element =>
  element === original
    ? copy
    : (counterpart(element.parent as Element, original, copy).children[positionOf(element)] as Element);

/** The same change in the editor's copy of the configuration. Drafts of new elements stay as they are. */
function inEditor(editor: ConfigurationEditor, change: ValueChange): ValueChange {
  const { object, scope } = change;
  const find = (element: Element): Element => {
    if (editor.contains(element) || rootOf(element).name !== 'cib') return element;
    const around = enclosingObject(element);
    const copy = around && editor.findAs(around.kind, around.id);
    return around && copy
      ? counterpart(element, around.element, copy.element)
      : counterpart(element, rootOf(element), editor.cib);
  };
  return {
    ...change,
    object: { ...object, element: find(object.element) },
    scope: { ...scope, element: find(scope.element), operation: scope.operation && find(scope.operation) },
  };
}

/** A remote or guest node gets its element with its first value. */
function withNode(editor: ConfigurationEditor, change: ValueChange): ValueChange {
  const { object, scope } = change;
  if (object.kind !== NODE || editor.contains(object.element)) return change;
  const element = editor.findNode(object.id)?.element ?? editor.insert(editor.section('nodes'), object.element.clone());
  return { ...change, object: { ...object, element }, scope: { ...scope, element } };
}

/** Gives the resource the operation of a change, if it is new, inherited or shared. */
function withOwnOperation(
  editor: ConfigurationEditor,
  change: ValueChange,
  copies: Map<string, Element>,
  remark: Remark,
): ValueChange {
  const { object, scope } = change;
  const { operation } = scope;
  if (!operation || isStoredIn(scope, object)) return change;
  const name = operation.get('name') ?? '';
  if (needsOwnOperations(object.element, name)) {
    ownOperations(editor, object.element, name, remark);
    assignIds(object.element, undefined, editor.ids);
  }
  // An earlier value of the command may have changed the interval of the copy, so it is found only once.
  const key = JSON.stringify([object.id, ...['name', 'interval', 'role'].map((each) => operation.get(each))]);
  const isSame = (op: Element): boolean => equal(withoutIds(op), withoutIds(operation));
  let own = copies.get(key) ?? resourceView(object.element).operations.find(({ element }) => isSame(element))?.element;
  if (!own) {
    own = operation.clone();
    if (scope.type === 'attributes' && change.name === 'interval') own.set('interval', change.value ?? '0s');
    own.flat.unshift('id', makeId(own, object.id, editor.ids));
    editor.insert(editor.childOf(object.element, 'operations'), own);
    if (name === 'monitor' && change.name !== 'interval')
      remark(`added a monitor with interval ${own.get('interval')} to ${object.id}`);
  }
  copies.set(key, own);
  return { ...change, scope: { ...scope, operation: own, element: counterpart(scope.element, operation, own) } };
}

/** @returns the ids of the objects that may have changed */
function perform(editor: ConfigurationEditor, change: ValueChange, { remark, warn }: Reporter): string[] {
  const { object, scope, name, value } = change;
  const { element } = scope;
  if (scope.type === 'attributes') {
    if (name === '') removePart(editor, element, remark);
    else editor.set(element, name, value);
    return [object.id];
  }
  const entries = entriesOf(scope, name);
  const sets = entries.map(({ parent }) => parent as Element);
  if (value === undefined) for (const entry of entries) unshare(editor, entry, entries, remark);
  if (scope.type === 'pairs') {
    setPairs(editor, object, element, entries, [name, value]);
    for (const text of value === undefined ? [] : overridesOfSet(element, [[name, value]])) warn(text);
  } else {
    const owner = writeSetting(editor, change, scope.kind, entries);
    for (const text of overridesOf({ owner, kind: scope.kind, name, value })) warn(text);
    if (isOptions(object.kind))
      sets.push(...entriesOf({ ...scope, element: owner }, name).map((each) => each.parent as Element));
  }
  if (isOptions(object.kind)) return scope.type === 'pairs' ? [object.id] : sets.map(({ id = '' }) => id);
  for (const set of sets) if (isUnused(editor, set)) editor.detach(set);
  return [object.id];
}

const isUnused = (editor: ConfigurationEditor, set: Element): boolean =>
  set.children.length === 0 && editor.referrersOf(set.id ?? '').length === 0;

/** The nvpairs that a change of this name in this scope rewrites. */
function entriesOf(scope: Scope, name: string): Element[] {
  const { element } = scope;
  if (scope.type === 'pairs') return element.elements('nvpair').filter((pair) => nameOfPair(pair) === name);
  if (scope.type !== 'settings') return [];
  const spellings = new Set([
    name,
    ...settingsIn(scope)
      .definitions(name)
      .map((each) => each.name),
  ]);
  return [...spellings].flatMap((spelling) => plainPairs(element, scope.kind, spelling));
}

type Assignment = readonly [name: string, value: string | undefined];

function setPairs(
  editor: ConfigurationEditor,
  object: ConfiguredObject,
  set: Element,
  entries: readonly Element[],
  [name, value]: Assignment,
): void {
  for (const entry of entries) {
    if (value === undefined || entry.has('id-ref')) editor.detach(entry);
    else editor.set(entry, 'value', value);
  }
  if (value !== undefined && entries.every((entry) => entry.has('id-ref')))
    editor.insert(set, withIds(editor, new Element('nvpair', { name, value }), set.id ?? object.id));
}

/** @returns the owner of the setting, which is new for the first of the defaults */
function writeSetting(
  editor: ConfigurationEditor,
  { object, scope, name, value }: ValueChange,
  kind: string,
  entries: readonly Element[],
): Element {
  const { defaultId, section } = object.kind;
  const owner = isOptions(object.kind) ? editor.section(section) : scope.element;
  if (isOptions(object.kind) && value !== undefined && entries.length === 0) {
    // A new option goes into the main set. The others may belong to resource agents.
    const main = owner.child(kind, defaultId) ?? editor.insert(owner, newSet(editor, kind, defaultId ?? section));
    if (isPlainSet(main)) setPairs(editor, object, main, [], [name, value]);
  }
  const stem = owner.name === 'node' ? `nodes-${owner.id}` : (owner.id ?? section);
  const setId = owner.name === 'node' && kind === 'instance_attributes' ? stem : `${stem}-${kind}`;
  setAttribute(owner, kind, [name, value], editor.ids, setId, editor);
  return owner;
}

function newSet(editor: ConfigurationEditor, kind: string, id: string): Element {
  if (editor.ids.has(id)) throw new CibError('EEXIST', `cannot create the set ${id}: another element has that id`);
  return new Element(kind, { id });
}

function removePart(editor: ConfigurationEditor, part: Element, remark: Remark): void {
  const removed = [...part.walk()];
  for (const element of removed) unshare(editor, element, removed, remark);
  const list = part.parent as Element;
  editor.detach(part);
  if (list.id === undefined && list.children.length === 0) editor.detach(list);
}

/** Before an element is removed, the objects that refer to it by `id-ref` get their own copy, and its ACL permissions go. */
function unshare(editor: ConfigurationEditor, shared: Element, removed: readonly Element[], remark: Remark): void {
  for (const referrer of shared.id === undefined ? [] : editor.referrersOf(shared.id)) {
    const user = editor.contains(referrer) && enclosingObject(referrer);
    if (!user || removed.includes(referrer)) continue;
    editor.changed.add(user.id);
    if (!referrer.has('id-ref')) {
      const isLastOfTag = user.element.name === 'tag' && user.element.elements().length === 1;
      remark(isLastOfTag ? `hanging tag:${user.id} deleted` : `hanging ${referrer.name}:${referrer.id} deleted`);
      if (isLastOfTag) remove(editor, [user.id], remark);
      else editor.detach(referrer);
      continue;
    }
    const copy = withoutIds(shared);
    if (referrer.has('name')) copy.set('name', referrer.get('name') as string);
    editor.swap(referrer, withIds(editor, copy, referrer.parent?.id ?? user.id));
    remark(`${user.id} now has its own copy of ${shared.id}`);
  }
}
