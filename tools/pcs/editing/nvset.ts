import { TARGET_ROLE } from '../../../cib/merge/holds.js';
import { assign, firstPlainSet, type Maker, nameOfPair, type SetKind, settingsOf } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import type { Configuration, ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { byCharacters, sortedPairs } from '../output/text.js';

/** Edits attribute sets, and generates ids as pcs does. */

/** Reserve an unused id, adding a numeric suffix if necessary. */
export function freeId(editor: Pick<Configuration, 'ids'>, wanted: string): string {
  let id = wanted;
  for (let count = 1; editor.ids.has(id); count++) id = `${wanted}-${count}`;
  editor.ids.add(id);
  return id;
}

/** Drop the characters that are invalid in an id, which must begin with a letter or `_`. */
export const sanitizeId = (id: string): string => id.replace(/[^A-Za-z0-9_.-]/g, '').replace(/^[^A-Za-z_]+/, '');

/** Append a set of values, if there are any. */
export function newSet(
  editor: ConfigurationEditor,
  owner: Element,
  name: SetKind,
  values: ReadonlyMap<string, string>,
): void {
  if (values.size === 0) return;
  const set = owner.append(new Element(name, { id: freeId(editor, sanitizeId(`${owner.id}-${name}`)) }));
  for (const [key, value] of sortedPairs(values)) {
    set.append(new Element('nvpair', { id: freeId(editor, sanitizeId(`${set.id}-${key}`)), name: key, value }));
  }
}

/**
 * Set values in sets without rules. An empty value removes the attribute.
 * @param at where a new set is inserted
 */
export function setValues(
  editor: ConfigurationEditor,
  owner: Element,
  name: SetKind,
  values: Iterable<readonly [name: string, value: string]>,
  at: 'first' | 'last' = 'last',
  setId = `${owner.id ?? 'cib'}-${name}`,
): void {
  const wanted = [...values].sort(([a], [b]) => byCharacters(a, b));
  const settings = settingsOf(owner, name, editor.cib);
  const stored = new Set(owner.elements(name).flatMap((set) => set.elements('nvpair').map(nameOfPair)));
  for (const [key, value] of wanted) {
    const factory: Maker = {
      position: at === 'first' ? 0 : owner.children.length,
      set: () => new Element(name, { id: freeId(editor, setId) }),
      pair: (set, ...pair) => newPair(editor, set, ...pair, key),
    };
    // Append new names without a search, which would take quadratic time for many names.
    if (stored.has(key) || settings.definitions(key).length > 0 || key === TARGET_ROLE) {
      assign(owner, name, key, value || undefined, factory);
    } else if (value !== '') {
      const set = firstPlainSet(owner, name, factory);
      set.append(factory.pair(set, key, value));
    }
    stored.add(key);
  }
}

/**
 * Set one value in a set. An empty value removes the attribute.
 * @param label the suffix of a new pair's id
 */
export function setValue(editor: ConfigurationEditor, set: Element, name: string, value: string, label = name): void {
  const [first, ...others] = [...set.elements('nvpair')].filter((pair) => nameOfPair(pair) === name);
  for (const pair of value === '' && first ? [first, ...others] : others) pair.remove();
  if (value === '') return;
  if (first && !first.has('id-ref')) first.set('value', value);
  else {
    first?.remove();
    set.append(newPair(editor, set, name, value, label));
  }
}

const newPair = (editor: ConfigurationEditor, set: Element, name: string, value: string, label: string): Element =>
  new Element('nvpair', { id: freeId(editor, sanitizeId(`${set.id}-${label}`)), name, value });

/** pcs truncates the name in the ids of properties and defaults. */
export const shortLabel = (name: string): string => name.slice(0, 20);
