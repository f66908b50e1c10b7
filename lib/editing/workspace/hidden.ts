import { MEMBERS } from '../../../cib/document/elements.js';
import {
  editedMaskProblem,
  type Field,
  fieldsOf,
  HIDDEN,
  hasEditedMask,
  hasMaskedPart,
  MASK,
  maskedValue,
  replaceSecretParts,
  SECRET_NAMES,
  secretFields,
  secretParts,
  secretsOf,
  withMaskedParts,
} from '../../../cib/options/secrets.js';
import { groupBy } from '../../../cib/order/lists.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { pathOf } from '../../../cib/xml/path.js';
import { normalized } from '../objects/configured.js';
import { kindOf, type ObjectKind } from '../objects/kinds.js';
import type { Configuration } from './configuration.js';

/**
 * Replace the masks in a text by the stored secrets. Where an object has different values under one name, a mask is
 * restored only by an explicit ID, or if all sets, operations or alert recipients with that name are unedited.
 * @param draft the object as parsed from the text
 * @throws CibError `EINVAL`, naming the attribute, unless a mask stands for exactly one stored value
 */
export function restoreSecrets(configuration: Configuration, draft: Element, draftKind?: ObjectKind): void {
  const changes: [Field, string][] = [];
  const masks = fieldsOf(draft, (name, value) => MASK.test(value) || hasEditedMask(name, value));
  for (const owner of new Set(masks.map(({ element }) => ownerOf(element)))) {
    const kind = kindOf(owner);
    const id = owner.id ?? owner.get('uname') ?? draftKind?.defaultId ?? '';
    const stored = kind ? configuration.findAs(kind, id) : configuration.findResource(id);
    const originals = stored && fieldsByKey(stored.element);
    for (const [key, fields] of fieldsByKey(owner)) {
      // A new comment may quote masked output.
      if (key === 'comment' && !originals?.has(key)) continue;
      const candidates = originals?.get(key) ?? [];
      const edited = fields.find(
        ({ name, value }) => hasEditedMask(name, value) && candidates.every((each) => each.value !== value),
      );
      // Without a stored value, it may be the mask of Pacemaker's reports. The gate keeps it from a live cluster.
      if (edited && candidates.length > 0)
        throw new CibError('EINVAL', `${id}: ${editedMaskProblem(edited.name || edited.attribute)}`);
      // A snapshot stores masks, so there is nothing to restore.
      if (candidates.length > 0 && candidates.every(isStoredMask)) continue;
      const matches = originalsOf(fields, candidates);
      for (const [at, field] of fields.entries()) {
        const isInSecret = field.name === '' && candidates.length > 0;
        if (MASK.test(field.value) && (isInSecret || mayBeMask(configuration, field, stored?.element)))
          changes.push([field, restoreValue(field, matches[at], id || pathOf(owner))]);
      }
    }
  }
  // Restore last, because edits are detected in the masked text.
  for (const [field, value] of changes) field.set(value);
}

/**
 * Whether six asterisks in a value could stand for a secret. Otherwise they are text.
 * @param stored the object that gets the value, if it exists
 */
export function mayBeMask(
  { cib }: Configuration,
  { name, value, attribute }: Pick<Field, 'name' | 'value' | 'attribute'>,
  stored: Element | undefined,
): boolean {
  const text = value.trim();
  if (text === HIDDEN || hasMaskedPart(name, value)) return true;
  if (attribute === 'description') return false;
  // Text may have been added to a masked value, and the user's options can mask any name.
  const isAtEdge = text.startsWith(HIDDEN) || text.endsWith(HIDDEN);
  if (isAtEdge && (SECRET_NAMES.test(name) || stored?.some((pair) => pair.get('name') === name))) return true;
  // The pair may have been renamed.
  if (stored) return secretFields(stored, SECRET_NAMES).length > 0;
  // A new object may be an edited copy of any other.
  return fieldsOf(cib, (name, value) => secretParts(name, value).length > 0).length > 0;
}

const isStoredMask = ({ name, value }: Field): boolean =>
  MASK.test(value) && secretsOf(name, value, SECRET_NAMES).length === 0;

/** Restores the secrets in one value, and keeps any edits to its unmasked parts. */
function restoreValue({ name, value, attribute }: Field, original: Field | undefined, place: string): string {
  const fail = (what: string): never => {
    const problem = `${what} of ${name || attribute} is hidden (${HIDDEN}), and matches no single stored value`;
    throw new CibError('EINVAL', `${place}: ${problem}: specify the whole value`);
  };
  if (value === HIDDEN) return original?.value ?? fail('the value');
  if (original && value === withMaskedParts(name, original.value)) return original.value;
  const parts = secretParts(name, original?.value ?? '');
  // Only their order tells apart the secrets that share a label, and an edit may have changed it.
  const isEdited = withMaskedParts(name, value) !== withMaskedParts(name, original?.value ?? '');
  const ambiguous = parts.filter((a) => isEdited && parts.some((b) => a.label === b.label && a.text !== b.text));
  const result = replaceSecretParts(name, value, ({ label, text }) => {
    const at = parts.findIndex((part) => part.label === label);
    const [stored] = at < 0 ? [] : parts.splice(at, 1);
    if (!MASK.test(text) || text === stored?.text) return text;
    return stored && !ambiguous.includes(stored) ? text.replace(MASK, () => stored.text) : fail('a part');
  });
  return result.split(MASK).length > (original?.value ?? '').split(MASK).length ? fail('a part') : result;
}

/** The fields that can hold a secret, without those of a container's members. */
function fieldsByKey(owner: Element): ReadonlyMap<string, readonly Field[]> {
  const canHoldSecret = ({ name, value, attribute }: Field): boolean =>
    name !== '' || secretParts(name, value).length > 0 || (attribute !== 'comment' && MASK.test(value));
  const own = fieldsOf(owner, () => true).filter((field) => canHoldSecret(field) && ownerOf(field.element) === owner);
  return groupBy(own, keyOf);
}

/** For a pair: its name, the kind of its set, and the operation that it belongs to. */
function keyOf({ element, attribute, name }: Field): string {
  if (name !== '') return JSON.stringify([name, element.parent?.name, element.parent?.parent?.get('name')]);
  return attribute === 'comment' ? attribute : `${element.name} ${attribute}`;
}

/** The stored field that each drafted field of one key stands for, if that is certain. */
function originalsOf(drafted: readonly Field[], stored: readonly Field[]): (Field | undefined)[] {
  if (stored.every(({ value }) => value === stored[0]?.value)) return drafted.map(() => stored[0]);
  const before = outlineOf(stored);
  const after = outlineOf(drafted);
  const isUnedited =
    before.length === after.length &&
    before.every((item, at) => readsAs(after[at] as Item, item, stored[0]?.name)) &&
    drafted.every(({ element: { parent } }, at) => !parent?.id || parent.id === stored[at]?.element.parent?.id);
  const byId = new Map(stored.map((field) => [field.element.id, field]));
  return drafted.map(({ element, attribute }, at) => {
    const hasOwnId = element.id && attribute !== 'comment' && !hasPositionalId(element);
    return (hasOwnId && byId.get(element.id)) || (isUnedited ? stored[at] : undefined);
  });
}

/** The parser numbers an alert's recipients, so their IDs shift when one is added, moved or deleted. */
const hasPositionalId = ({ name, parent }: Element): boolean =>
  name === 'recipient' &&
  parent?.elements(name).every(({ id }, at) => id === `${parent.id}-recipient-${at + 1}`) === true;

/** An element, attribute or comment, without its place in the tree. */
type Item = Pick<Field, 'attribute' | 'name' | 'value'>;

/** The content of the children of an object that contain these fields, in an order that printing does not change. */
function outlineOf(fields: readonly Field[]): Item[] {
  if (fields[0]?.attribute === 'comment') return fields.map((field) => ({ ...field, value: field.value.trim() }));
  const itemsOf = (element: Element): Item[] => [
    { attribute: '', name: '', value: element.name },
    ...fieldsOf(element.cloneShallow(), () => true).sort((a, b) => a.attribute.localeCompare(b.attribute)),
    ...element
      .elements()
      .sort((a, b) => a.name.localeCompare(b.name))
      .flatMap(itemsOf),
  ];
  const topPart = (part: Element): Element =>
    !part.parent || part.parent === ownerOf(part) ? part : topPart(part.parent);
  return [...new Set(fields.map(({ element }) => topPart(element)))].map(normalized).flatMap(itemsOf);
}

/** @param restored the name whose masks are being restored: a new secret under it is not an edit */
const readsAs = (drafted: Item, { attribute, name, value }: Item, restored: string | undefined): boolean =>
  drafted.attribute === attribute &&
  ([value, HIDDEN, withMaskedParts(name, value)].includes(drafted.value) ||
    (name === restored && maskedValue(name, drafted.value, SECRET_NAMES) === maskedValue(name, value, SECRET_NAMES)));

/** The object that contains an element. */
export function ownerOf(pair: Element): Element {
  let owner = pair;
  while (owner.parent && !MEMBERS.has(owner.name) && owner.parent.parent?.name !== 'configuration')
    owner = owner.parent;
  return owner;
}
