/** No write stores a mask over a value: a client may write back what it has read in masked form. */
import type { Editor } from '../document/editor.js';
import {
  type Field,
  fieldsOf,
  HIDDEN,
  hasMaskedPart,
  MASK,
  replaceSecretParts,
  SECRET_NAMES,
  secretParts,
  WITHHELD_DIGEST,
} from '../options/secrets.js';
import { CibError } from '../result/error.js';
import type { Element } from '../xml/element.js';

const isMasked = (value: string): boolean => value === WITHHELD_DIGEST || (value.includes(HIDDEN) && MASK.test(value));

const hasMask = ({ flat }: Element): boolean => flat.some(isMasked);

/** The elements that the edits have given a mask. */
function maskedBy(editor: Editor): Element[] {
  const { modified, created } = editor.changes();
  const found = [...modified.keys()].filter(hasMask);
  for (const node of created)
    if (node.kind === 'element' && node.some(hasMask)) found.push(...[...node.walk()].filter(hasMask));
  return found;
}

/** What a field belongs to, from the most exact description to the least: a writer may generate other ids. */
function keysOf({ element, attribute, name }: Field): string[] {
  const owner = name === '' ? element.parent : element.parent?.parent;
  const place = `${element.name} ${attribute} ${name}`;
  const state = element.name === 'lrm_rsc_op' ? owner?.parent?.parent?.parent?.id : undefined;
  const byOwner = `${place} in ${element.parent?.name} of ${state ?? ''} ${owner?.id ?? ''}`;
  return [`${byOwner} ${element.id}`, ...(state === undefined ? [`${place} ${element.id}`, byOwner] : [])];
}

/**
 * A mask for which the CIB had no value is stored as it is.
 * @throws CibError `EINVAL` if a mask could stand for several values
 */
export function keepMaskedValues(editor: Editor): void {
  const elements = maskedBy(editor);
  if (elements.length === 0) return;
  const before = new Map<string, Set<string>>();
  // In the copy, a removed element has its parent again.
  for (const field of fieldsOf(editor.before().clone(), () => true))
    for (const key of keysOf(field)) before.set(key, (before.get(key) ?? new Set<string>()).add(field.value));
  for (const element of elements) {
    for (const own of fieldsOf(element.cloneShallow(), (_, value) => isMasked(value))) {
      const field = { ...own, element };
      const values =
        keysOf(field)
          .map((key) => before.get(key))
          .find(Boolean) ?? [];
      const kept = new Set([...values].map((value) => restored(field, value)));
      if (kept.size > 1 || kept.has(undefined)) throw ambiguity(field);
      for (const value of kept) editor.setAttribute(element, field.attribute, value as string);
    }
  }
}

/** The passwords in `after` that are masks, and for which `before` has no value to keep. */
export function masksWithoutValue(before: Element, after: Element): Field[] {
  const isMask = (name: string, value: string): boolean =>
    name !== '' && (value === HIDDEN ? SECRET_NAMES.test(name) : hasMaskedPart(name, value));
  const masks = fieldsOf(after, isMask);
  if (masks.length === 0) return masks;
  const known = new Set(fieldsOf(before, (name) => name !== '').flatMap(keysOf));
  return masks.filter((field) => !keysOf(field).some((key) => known.has(key)));
}

const ambiguity = ({ element, name, attribute }: Field): CibError =>
  new CibError(
    'EINVAL',
    `The value of ${name || attribute} in ${element.id ?? element.name} is masked (${HIDDEN}), and matches no single stored value`,
  );

/** @returns undefined if a masked part has no single original */
function restored({ name, value, attribute }: Field, stored: string): string | undefined {
  if (value === WITHHELD_DIGEST) return attribute.endsWith('digest') ? stored : value;
  if (value === HIDDEN) return name === '' && attribute !== 'value' ? value : stored;
  if (value === stored || value === replaceSecretParts(name, stored, () => HIDDEN)) return stored;
  const parts = secretParts(name, stored);
  let isAmbiguous = false;
  const result = replaceSecretParts(name, value, ({ label, text }) => {
    if (parts.length === 0 || !MASK.test(text)) return text;
    const [original, ...others] = new Set(parts.filter((part) => part.label === label).map((part) => part.text));
    isAmbiguous ||= original === undefined || others.length > 0;
    return text.replace(MASK, () => original ?? '');
  });
  return isAmbiguous ? undefined : result;
}
