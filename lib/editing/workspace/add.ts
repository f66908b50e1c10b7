/** Statements that add to an existing option set or node instead of replacing it. */

import { isTrue } from '../../../cib/options/boolean.js';
import { CibError } from '../../../cib/result/error.js';
import { clusterOptions, isPlainSet, nameOfPair, type Settings, settingsOf } from '../../../cib/view/view.js';
import { Element, equal } from '../../../cib/xml/element.js';
import { otherNameOf } from '../checks/aliases.js';
import { type ConfiguredObject, commentsOf, normalized } from '../objects/configured.js';
import { makeId, withIds } from '../objects/identity.js';
import type { ConfigurationEditor } from './configuration.js';
import type { Remark } from './remove.js';

export function addOptions(editor: ConfigurationEditor, set: Element, draft: Element, remark: Remark): void {
  const { id = '' } = set;
  for (const [name, value] of draft.attributes()) editor.set(set, name, value);
  if (draft.child('rule')) {
    const named = new Set(draft.elements('nvpair').map(nameOf));
    const others = set.child('rule')
      ? []
      : set
          .elements('nvpair')
          .map(nameOf)
          .filter((name) => !named.has(name));
    if (others.length > 0) remark(`the rule also applies to the other options of ${id}: ${others.join(', ')}`);
    // A set has one rule at most.
    for (const rule of set.elements('rule')) editor.detach(rule);
  } else if (set.child('rule') && draft.child('nvpair')) {
    remark(`the rule of ${id} also applies to ${draft.elements('nvpair').map(nameOf).join(', ')}`);
  }
  const comments = new Set(commentsOf(draft).length > 0 ? commentsOf(normalized(set)) : []);
  const done = new Set<Element>();
  for (const child of draft.children) {
    if (child.kind !== 'element') {
      if (!comments.has(child.text)) editor.insert(set, child.clone());
    } else if (child.name === 'nvpair') setPair(editor, set, child, done);
    else editor.insert(set, withIds(editor, child, id));
  }
  if (set.name === 'cluster_property_set') setOtherNames(editor, set, draft, remark);
}

const nameOf = (pair: Element): string | undefined => pair.get('name');

/** A property that is already set under its other name gets the new value there too. */
function setOtherNames(editor: ConfigurationEditor, set: Element, draft: Element, remark: Remark): void {
  const given = new Map(draft.elements('nvpair').map((pair) => [pair.get('name') ?? '', pair.get('value')]));
  for (const [name, value] of given) {
    const other = otherNameOf(name);
    if (other === undefined || given.has(other) || value === undefined) continue;
    const known = clusterOptions(set).all.find((each) => each.set === set && each.name === other);
    if (!known || known.value === value) continue;
    setPair(editor, set, new Element('nvpair', { name: other, value }));
    remark(`${other} is another name of ${name}, and was set to ${value} too`);
  }
}

/**
 * @param done the pairs that this statement has set. A repeated name is stored twice, so that saved text loads
 * unchanged.
 */
function setPair(editor: ConfigurationEditor, set: Element, given: Element, done = new Set<Element>()): void {
  const name = nameOf(given);
  const value = given.get('value');
  const reference = given.get('id-ref');
  const isFree = (pair: Element): boolean =>
    !done.has(pair) && nameOf(pair) === name && pair.get('id-ref') === reference;
  const first = editor.pairIn(set, name ?? '');
  const same = !first || isFree(first) ? first : set.elements('nvpair').find(isFree);
  if (same && (value !== undefined || !same.has('value'))) {
    editor.set(same, 'value', value);
    if (given.id && editor.referrersOf(same.id ?? '').length === 0) editor.set(same, 'id', given.id);
    done.add(same);
    return;
  }
  // An earlier reference to a pair of this name would override the new value.
  if (value !== undefined && (first || editor.pairIn(set, ''))) {
    for (const pair of set.elements('nvpair')) {
      if (!pair.has('id-ref') || done.has(pair)) continue;
      if (nameOfPair(pair) === name) editor.detach(pair);
    }
  }
  const copy = given.clone();
  if (!copy.has('id') && !copy.has('id-ref')) copy.flat.unshift('id', makeId(copy, set.id ?? '', editor.ids));
  done.add(editor.insert(set, copy));
}

/** Attributes go into the node's set that has the same rule and score, or into a new one. */
export function addToNode(editor: ConfigurationEditor, { element: node, id }: ConfiguredObject, draft: Element): void {
  const name = node.get('uname') ?? id;
  const given = draft.get('uname') ?? name;
  if (given !== name && given !== id) {
    throw new CibError('EEXIST', `Cannot create node ${given}: node ${name} has the ID '${id}'`, { object: id });
  }
  for (const [each, value] of draft.attributes()) if (each !== 'id' && each !== 'uname') editor.set(node, each, value);
  const done = new Set<Element>();
  for (const set of draft.elements()) {
    const matching = node
      .elements(set.name)
      .filter((each) => (!set.id || each.id === set.id) && equal(conditionOf(each), conditionOf(set)));
    if (matching.length === 0) editor.insert(node, withIds(editor, set, name));
    for (const pair of set.elements('nvpair')) {
      const containing = matching.filter((each) => editor.pairIn(each, nameOf(pair) ?? ''));
      for (const each of containing.length > 0 ? containing : matching.slice(0, 1)) setPair(editor, each, pair, done);
    }
  }
}

/** A set without its pairs and ids. */
function conditionOf(set: Element): Element {
  const condition = set.cloneShallow();
  for (const rule of set.elements('rule')) condition.append(normalized(rule).clone());
  for (const part of condition.walk()) part.unset('id');
  return condition;
}

/** A node stays in standby or maintenance mode unless its new version has that attribute. */
export function keepNodeState(editor: ConfigurationEditor, old: Settings, node: Element, remark: Remark): void {
  const uname = node.get('uname') ?? '';
  for (const name of ['standby', 'maintenance']) {
    const value = old.usual(name) ?? '';
    if (!isTrue(value) || settingsOf(node, 'instance_attributes').usual(name) !== undefined) continue;
    const set =
      node.elements('instance_attributes').find(isPlainSet) ??
      editor.insert(node, withIds(editor, new Element('instance_attributes'), uname));
    editor.insert(set, withIds(editor, new Element('nvpair', { name, value }), set.id ?? uname));
    remark(`node ${uname} keeps ${name}=${value}; to end that, set ${name}=off`);
  }
}
