import { HIDDEN, maskedValue, secretFields } from '../../../cib/options/secrets.js';
import type { Element } from '../../../cib/xml/element.js';

/**
 * crm syntax reads `password= X` and `password X` as an empty password, and a parameter named X. If a word is missing
 * before them, `password` becomes the agent or the operation instead.
 */
export function strayPairs(parent: Element, secret: RegExp): Element[] {
  const children = parent.elements();
  const empty = children.filter((each) => each.name === 'nvpair' && each.has('name') && !each.get('value'));
  const label = empty.find((pair) => secret.test(pair.get('name') ?? ''));
  if (label || (empty.length > 0 && isLabelledByOwner(parent, secret)))
    return empty.filter((pair) => pair !== label && !pair.has('value'));
  return children.flatMap((child) =>
    child.name === 'status' || child.name === 'nvpair' ? [] : strayPairs(child, secret),
  );
}

function isLabelledByOwner({ parent: owner }: Element, secret: RegExp): boolean {
  const label = owner?.get(owner.name === 'op' ? 'name' : 'type');
  return label !== undefined && secret.test(label);
}

/** A CIB for display only, with its secrets masked, also those that became names. */
export function withoutSecrets(cib: Element, secret: RegExp | undefined): Element {
  if (!secret || (secretFields(cib, secret).length === 0 && strayPairs(cib, secret).length === 0)) return cib;
  const copy = cib.clone();
  for (const pair of strayPairs(copy, secret)) pair.set('name', HIDDEN).unset('id');
  for (const { name, value, set } of secretFields(copy, secret)) set(maskedValue(name, value, secret));
  return copy;
}
