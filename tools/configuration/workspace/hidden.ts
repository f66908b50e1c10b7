import {
  type Field,
  fieldsOf,
  HIDDEN,
  hasMaskedPart,
  replaceSecretParts,
  secretParts,
  withMaskedParts,
} from '../../../cib/options/secrets.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { pathOf } from '../../../cib/xml/path.js';
import { MEMBERS } from '../elements.js';
import { addTo } from '../lists.js';
import type { Configuration } from './configuration.js';

/**
 * Put the values that are stored back where a text only has what was shown for them.
 * @param draft an object as the text has it
 * @throws CibError `EINVAL`, naming the attribute, if none is stored there
 */
export function keepHidden(configuration: Configuration, draft: Element): void {
  keepHiddenParts(configuration, draft);
  const indexes = new Map<Element, StoredPairs>();
  for (const pair of draft.walk()) {
    if (pair.name !== 'nvpair' || pair.get('value') !== HIDDEN) continue;
    const owner = ownerOf(pair);
    const id = owner.id ?? owner.get('uname') ?? '';
    const stored = configuration.find(id)?.element;
    if (stored && !indexes.has(stored)) indexes.set(stored, pairsOf(stored));
    const value = stored && storedValue(indexes.get(stored)?.get(keyOf(pair)) ?? [], pair);
    if (value === undefined) {
      const problem = `the value of ${pair.get('name')} is hidden (${HIDDEN}), and none is stored: specify its value`;
      throw new CibError('EINVAL', `${id === '' ? pathOf(owner) : id}: ${problem}`);
    }
    pair.set('value', value);
  }
}

/** The same for secrets within longer values, whose other parts may have been edited. */
function keepHiddenParts(configuration: Configuration, draft: Element): void {
  const owners = new Set(fieldsOf(draft, hasMaskedPart).map(({ element }) => ownerOf(element)));
  for (const owner of owners) {
    const id = owner.id ?? owner.get('uname') ?? '';
    const stored = configuration.find(id)?.element;
    const originals = stored && fieldsWithParts(stored);
    for (const [key, fields] of fieldsWithParts(owner))
      for (const field of fields) {
        const { name, value, attribute } = field;
        const parts = secretParts(name, originalOf(field, fields, originals?.get(key) ?? [])?.value ?? '');
        const restored = replaceSecretParts(name, value, ({ label, text }) => {
          const at = parts.findIndex((part) => part.label === label);
          const [original] = at < 0 ? [] : parts.splice(at, 1);
          if (text !== HIDDEN) return text;
          if (original) return original.text;
          const problem = `a part of ${name || attribute} is hidden (${HIDDEN}), and matches no stored value`;
          throw new CibError('EINVAL', `${id}: ${problem}: specify the whole value`);
        });
        field.set(restored);
      }
  }
}

function fieldsWithParts(owner: Element): ReadonlyMap<string, readonly Field[]> {
  const fields = new Map<string, Field[]>();
  for (const field of fieldsOf(owner, (name, value) => secretParts(name, value).length > 0))
    if (ownerOf(field.element) === owner)
      addTo(fields, `${field.element.name} ${field.attribute} ${field.name}`, field);
  return fields;
}

/** The only stored field, or the one that is shown like this. Equal ones are matched by ID, or else in order. */
function originalOf(field: Field, drafted: readonly Field[], stored: readonly Field[]): Field | undefined {
  if (stored.length === 1) return stored[0];
  const isAlike = ({ name, value }: Field) => withMaskedParts(name, value) === withMaskedParts(name, field.value);
  const [before, after] = [stored.filter(isAlike), drafted.filter(isAlike)];
  const named = before.filter(({ element }) => element.id === field.element.id);
  if (named.length === 1) return named[0];
  return before.length === after.length ? before[after.indexOf(field)] : undefined;
}

/** The object that an attribute is of. */
export function ownerOf(pair: Element): Element {
  let owner = pair;
  while (owner.parent && !MEMBERS.has(owner.name) && owner.parent.parent?.name !== 'configuration')
    owner = owner.parent;
  return owner;
}

type StoredPairs = ReadonlyMap<string, readonly Element[]>;

/** The name of a pair, the kind of its set, and the operation that it belongs to. */
const keyOf = (pair: Element): string =>
  JSON.stringify([pair.get('name'), pair.parent?.name, pair.parent?.parent?.get('name')]);

function pairsOf(stored: Element): StoredPairs {
  const pairs = new Map<string, Element[]>();
  for (const pair of stored.walk()) {
    if (pair.name === 'nvpair' && pair.has('value')) addTo(pairs, keyOf(pair), pair);
  }
  return pairs;
}

/** The value that the stored pairs of the same key agree on; otherwise that of the set with the same id. */
function storedValue(same: readonly Element[], pair: Element): string | undefined {
  const values = new Set(same.map((other) => other.get('value')));
  if (values.size === 1) return same[0]?.get('value');
  const place = pair.parent?.id;
  return place === undefined ? undefined : same.find((other) => other.parent?.id === place)?.get('value');
}
