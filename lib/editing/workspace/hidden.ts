import { MEMBERS } from '../../../cib/document/elements.js';
import {
  type Field,
  fieldsOf,
  HIDDEN,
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
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { pathOf } from '../../../cib/xml/path.js';
import { kindOf, type ObjectKind } from '../kinds.js';
import { addTo } from '../lists.js';
import { defaultAttributesOf } from '../objects.js';
import type { Configuration } from './configuration.js';

/**
 * Replace the masks in a text by the stored secrets. Where an object has different values under one name, a mask is
 * restored only by an explicit ID, or if its set, operation or alert recipient is unedited.
 * @param draft the object as parsed from the text
 * @throws CibError `EINVAL`, naming the attribute, unless a mask stands for exactly one stored value
 */
export function restoreSecrets(configuration: Configuration, draft: Element, draftKind?: ObjectKind): void {
  const changes: [Field, string][] = [];
  for (const owner of new Set(fieldsOf(draft, (_, value) => MASK.test(value)).map(({ element }) => ownerOf(element)))) {
    const [kind, id] = [kindOf(owner), owner.id ?? owner.get('uname') ?? draftKind?.defaultId ?? ''];
    const stored = kind ? configuration.findAs(kind, id) : configuration.findResource(id);
    const originals = stored && fieldsByKey(stored.element);
    const drafted = fieldsByKey(owner);
    const contexts = contextsFor(owner);
    for (const [key, fields] of drafted) {
      // A new comment may quote masked output.
      if (key === 'comment' && !originals?.has(key)) continue;
      const candidates = originals?.get(key) ?? [];
      // A snapshot stores masks, so there is nothing to restore.
      if (candidates.length > 0 && candidates.every(isStoredMask)) continue;
      if (candidates.length === 0 && !fields.some((field) => mayBeMask(field, stored?.element, configuration)))
        continue;
      const matches = originalsOf(fields, candidates, contexts);
      for (const [at, field] of fields.entries())
        if (MASK.test(field.value)) changes.push([field, restoreValue(field, matches[at], id || pathOf(owner))]);
    }
  }
  // Restore last, because contexts are compared in their masked form.
  for (const [field, value] of changes) field.set(value);
}

/** Whether the asterisks in a value with no stored counterpart could stand for a secret. Otherwise they are text. */
function mayBeMask({ name, value, attribute }: Field, stored: Element | undefined, { cib }: Configuration): boolean {
  if (value.trim() === HIDDEN || SECRET_NAMES.test(name) || hasMaskedPart(name, value)) return true;
  if (name === '') return attribute !== 'description';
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
  const fields = new Map<string, Field[]>();
  const canHoldSecret = ({ name, value, attribute }: Field): boolean =>
    name !== '' || secretParts(name, value).length > 0 || (attribute !== 'comment' && MASK.test(value));
  for (const field of fieldsOf(owner, () => true).filter(canHoldSecret))
    if (ownerOf(field.element) === owner) addTo(fields, keyOf(field), field);
  return fields;
}

/** For a pair: its name, the kind of its set, and the operation that it belongs to. */
function keyOf({ element, attribute, name }: Field): string {
  if (name !== '') return JSON.stringify([name, element.parent?.name, element.parent?.parent?.get('name')]);
  return attribute === 'comment' ? attribute : `${element.name} ${attribute}`;
}

/** The stored field that each drafted field of one key stands for, if that is certain. */
function originalsOf(drafted: readonly Field[], stored: readonly Field[], contexts: Contexts): (Field | undefined)[] {
  if (stored.every(({ value }) => value === stored[0]?.value)) return drafted.map(() => stored[0]);
  const [before, after] = [stored.map(contexts.stored), drafted.map(contexts.drafted)];
  const isUnedited = before.length === after.length && before.every((context, at) => context === after[at]);
  const byId = indexByTrait(stored, ({ element }) => element.id);
  const bySet = indexByTrait(stored, ({ element }) => element.parent?.id);
  const byContext = indexByTrait(stored, (_, at) => before[at]);
  return drafted.map(({ element, attribute }, at) => {
    const hasOwnId = attribute !== 'comment' && !hasPositionalId(element);
    const named = hasOwnId ? (byId.get(element.id) ?? bySet.get(element.parent?.id)) : undefined;
    return named ?? (isUnedited ? stored[at] : byContext.get(after[at]));
  });
}

/** Fields by a trait. A trait that different values share maps to undefined. */
function indexByTrait(
  fields: readonly Field[],
  traitOf: (field: Field, at: number) => string | undefined,
): ReadonlyMap<string | undefined, Field | undefined> {
  const index = new Map<string | undefined, Field | undefined>([[undefined, undefined]]);
  for (const [at, field] of fields.entries()) {
    const trait = traitOf(field, at);
    index.set(trait, !index.has(trait) || index.get(trait)?.value === field.value ? field : undefined);
  }
  return index;
}

/** The parser numbers an alert's recipients, so their IDs shift when one is added, moved or deleted. */
const hasPositionalId = ({ name, parent }: Element): boolean =>
  name === 'recipient' &&
  parent?.elements(name).every(({ id }, at) => id === `${parent.id}-recipient-${at + 1}`) === true;

/** A fingerprint of the unmasked content of a field and its enclosing set, operation or alert recipient. */
type Contexts = Readonly<Record<'stored' | 'drafted', (field: Field) => string>>;

function contextsFor(draft: Element): Contexts {
  // The user's options can mask more names, so treat a name as secret if the draft never shows its value.
  const unmaskedNames = new Set(fieldsOf(draft, (_, value) => value !== HIDDEN).map(({ name }) => name));
  const masked = (name: string, value: string): string =>
    name === '' || unmaskedNames.has(name) ? maskedValue(name, value, SECRET_NAMES) : HIDDEN;
  // Intern the texts, which can be long.
  const numbers = new Map<string, number>();
  const known = new Map<Element, number | undefined>();
  const numberOf = (element: Element, show: typeof masked): number | undefined => {
    if (known.has(element)) return known.get(element);
    const defaults = new Map(defaultAttributesOf(element));
    const attributes = fieldsOf(element.cloneShallow(), () => true)
      .filter(({ attribute, value }) => defaults.get(attribute) !== value)
      .filter(({ attribute }) => element.name !== 'rule' || attribute !== 'score')
      .map(({ attribute, name, value }) => `${attribute}=${show(name, value)}`);
    const children = element.elements().map((child) => numberOf(child, show));
    const text = JSON.stringify([element.name, attributes.sort(), children.sort()]);
    if (!numbers.has(text)) numbers.set(text, numbers.size);
    known.set(element, numbers.get(text));
    return known.get(element);
  };
  const contextOf = ({ element, attribute, name, value }: Field, show: typeof masked): string => {
    const holders: Element[] = [];
    // The crm syntax moves comments in front of their object.
    const end = attribute === 'comment' ? element : ownerOf(element);
    for (let holder = element; holder !== end && holder.name !== 'operations'; holder = holder.parent ?? end)
      holders.push(holder);
    return `${holders.map((holder) => numberOf(holder, show))} ${show(name, value).trim()}`;
  };
  return {
    stored: (field) => contextOf(field, masked),
    drafted: (field) => contextOf(field, (name, value) => (MASK.test(value) ? value : masked(name, value))),
  };
}

/** The object that contains an element. */
export function ownerOf(pair: Element): Element {
  let owner = pair;
  while (owner.parent && !MEMBERS.has(owner.name) && owner.parent.parent?.name !== 'configuration')
    owner = owner.parent;
  return owner;
}
