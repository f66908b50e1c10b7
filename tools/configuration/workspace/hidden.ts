import { HIDDEN } from '../../../cib/options/secrets.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { pathOf } from '../../../cib/xml/path.js';
import { addTo } from '../lists.js';
import type { Configuration } from './configuration.js';

/**
 * Put the values that are stored back where a text only has what was shown for them.
 * @param draft an object as the text has it
 * @throws CibError `EINVAL`, naming the attribute, if none is stored there
 */
export function keepHidden(configuration: Configuration, draft: Element): void {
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

const PARTS = new Set(['nvpair', 'instance_attributes', 'meta_attributes', 'utilization', 'operations', 'op']);

/** The object that an attribute is of. */
function ownerOf(pair: Element): Element {
  let owner = pair;
  while (owner.parent && PARTS.has(owner.name)) owner = owner.parent;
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
