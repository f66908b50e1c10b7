/** No write stores a mask over a value: a client may write back what it has read in masked form. */
import type { Editor } from '../document/editor.js';
import {
  type Field,
  fieldsOf,
  HIDDEN,
  hasEditedMask,
  hasMask,
  MASK,
  RECIPIENT,
  type Reading,
  replaceSecretParts,
  type SecretPart,
  secretParts,
  WITHHELD_DIGEST,
  withMaskedParts,
} from '../options/secrets.js';
import { CibError } from '../result/error.js';
import type { Element } from '../xml/element.js';

const isMasked = (value: string): boolean => value === WITHHELD_DIGEST || (value.includes(HIDDEN) && MASK.test(value));

const isWrittenMasked = ({ flat }: Element): boolean => flat.some(isMasked);

/** The elements that the edits have given a mask. */
function maskedBy(editor: Editor): Element[] {
  const { modified, created } = editor.changes();
  const found = [...modified.keys()].filter(isWrittenMasked);
  for (const node of created)
    if (node.kind === 'element' && node.some(isWrittenMasked)) found.push(...[...node.walk()].filter(isWrittenMasked));
  return found;
}

/** What a field belongs to, from the most exact description to the least: a writer may generate other ids. */
function keysOf({ element, attribute, name }: Field): string[] {
  const owner = name === '' || element.name === RECIPIENT ? element.parent : element.parent?.parent;
  const place = `${element.name} ${attribute} ${name}`;
  const state = element.name === 'lrm_rsc_op' ? owner?.parent?.parent?.parent?.id : undefined;
  const byOwner = `${place} in ${element.parent?.name} of ${state ?? ''} ${owner?.id ?? ''}`;
  return [`${byOwner} ${element.id}`, ...(state === undefined ? [`${place} ${element.id}`, byOwner] : [])];
}

/** Finds the values that a field had in an earlier tree. */
function storedValuesIn(root: Element): (field: Field) => string[] {
  const values = new Map<string, Set<string>>();
  for (const field of fieldsOf(root, () => true))
    for (const key of keysOf(field)) values.set(key, (values.get(key) ?? new Set<string>()).add(field.value));
  return (field) => [
    ...(keysOf(field)
      .map((key) => values.get(key))
      .find(Boolean) ?? []),
  ];
}

/**
 * A mask for which the CIB had no value is stored as it is.
 * @throws CibError `EINVAL` if a mask could stand for several values
 */
export function keepMaskedValues(editor: Editor, reading?: Reading): void {
  const elements = maskedBy(editor);
  if (elements.length === 0) return;
  // In the copy, a removed element has its parent again.
  const storedValues = storedValuesIn(editor.before().clone());
  for (const element of elements) {
    for (const own of fieldsOf(element.cloneShallow(), (_, value) => isMasked(value))) {
      const field = { ...own, element };
      const kept = new Set(storedValues(field).map((value) => restored(field, value, reading)));
      if (kept.size > 1 || kept.has(undefined)) throw ambiguity(field);
      for (const value of kept) editor.setAttribute(element, field.attribute, value as string);
    }
  }
}

const countMasks = (value: string): number => value.split(MASK).length - 1;

/** The passwords in `after` that would be stored as a mask, or an edited one, since `before` has no value to keep. */
export function masksWithoutValue(before: Element, after: Element, reading?: Reading): Field[] {
  const masks = fieldsOf(after, (name, value) => name !== '' && hasMask(name, value));
  if (masks.length === 0) return masks;
  const storedValues = storedValuesIn(before);
  const isKept = (field: Field, stored: string): boolean =>
    field.value === stored ||
    // The CIB manager refuses an ambiguous mask itself.
    (!hasEditedMask(field.name, field.value) &&
      countMasks(restored(field, stored, reading) ?? '') <= countMasks(stored));
  return masks.filter((field) => !storedValues(field).some((stored) => isKept(field, stored)));
}

const ambiguity = ({ element, name, attribute }: Field): CibError =>
  new CibError(
    'EINVAL',
    `The value of ${name || attribute} in ${element.id ?? element.name} is masked (${HIDDEN}), and matches no single stored value`,
  );

/** @returns undefined if a masked part has no single original */
function restored({ name, value, attribute }: Field, stored: string, reading?: Reading): string | undefined {
  if (value === WITHHELD_DIGEST) return attribute.endsWith('digest') ? stored : value;
  if (value === HIDDEN) return name === '' && attribute !== 'value' ? value : stored;
  if (value === stored || value === withMaskedParts(name, stored, reading)) return stored;
  const parts = secretParts(name, stored, reading);
  let isAmbiguous = false;
  const original = ({ label, text }: SecretPart): string => {
    if (parts.length === 0 || !MASK.test(text)) return text;
    const [first, ...others] = new Set(parts.filter((part) => part.label === label).map((part) => part.text));
    isAmbiguous ||= first === undefined || others.length > 0;
    return text.replace(MASK, () => first ?? '');
  };
  const result = replaceSecretParts(name, value, original, reading);
  return isAmbiguous ? undefined : result;
}
