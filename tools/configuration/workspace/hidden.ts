import {
  type Field,
  fieldsOf,
  HIDDEN,
  hasMaskedPart,
  MASK,
  maskedValue,
  replaceSecretParts,
  SECRET_NAMES,
  secretParts,
  secretsOf,
  withMaskedParts,
} from '../../../cib/options/secrets.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { pathOf } from '../../../cib/xml/path.js';
import { MEMBERS } from '../elements.js';
import { kindOf } from '../kinds.js';
import { addTo } from '../lists.js';
import type { Configuration } from './configuration.js';

/**
 * Replace the masks in a text by the stored secrets.
 * @param draft an object as the text has it
 * @throws CibError `EINVAL`, naming the attribute, unless a mask stands for exactly one stored value
 */
export function keepHidden(configuration: Configuration, draft: Element): void {
  for (const owner of new Set(fieldsOf(draft, (_, value) => MASK.test(value)).map(({ element }) => ownerOf(element)))) {
    const [kind, id] = [kindOf(owner), owner.id ?? owner.get('uname') ?? ''];
    const stored = kind ? configuration.findAs(kind, id) : configuration.findResource(id);
    const originals = stored && fieldsByKey(stored.element);
    const drafted = fieldsByKey(owner);
    const dropsSecret = [...(originals ?? [])].some(([key, fields]) => !drafted.has(key) && fields.some(hasSecret));
    for (const [key, fields] of drafted) {
      // A new comment may quote masked output.
      if (key === 'comment' && !originals?.has(key)) continue;
      const candidates = originals?.get(key) ?? [];
      // An edit may have removed the label by which a mask is recognised, or moved the mask to another name.
      const hadSecret = key !== 'comment' && (dropsSecret || candidates.some(hasSecret));
      for (const field of fields.filter(({ name, value }) => isMasked(name, value) || (hadSecret && MASK.test(value))))
        field.set(restored(field, originalOf(field, fields, candidates), id || pathOf(owner)));
    }
  }
}

const isMasked = (name: string, value: string): boolean =>
  (name !== '' && value === HIDDEN) || hasMaskedPart(name, value);

const hasSecret = ({ name, value }: Field): boolean => secretsOf(name, value, SECRET_NAMES).length > 0;

/** The rest of a value with masked parts may have been edited. */
function restored({ name, value, attribute }: Field, original: Field | undefined, place: string): string {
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
  return MASK.test(result) && !MASK.test(original?.value ?? '') ? fail('a part') : result;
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

/** Several stored values are told apart by ID, or else by their visible text and scope, or else by their order. */
function originalOf(field: Field, drafted: readonly Field[], stored: readonly Field[]): Field | undefined {
  const agree = (fields: readonly Field[]): boolean => new Set(fields.map(({ value }) => value)).size === 1;
  if (agree(stored)) return stored[0];
  for (const idOf of [({ element }: Field) => element.id, ({ element }: Field) => element.parent?.id]) {
    const named = stored.filter((other) => idOf(other) === idOf(field));
    if (agree(named) && !hasPositionalId(field.element)) return named[0];
  }
  if (!stored.some((other) => scopeOf(other) === scopeOf(field))) return undefined;
  const visibleText = ({ name, value }: Field): string => (field.value === HIDDEN ? '' : withMaskedParts(name, value));
  const tests = [visibleText, scopeOf].map((trait) => (other: Field) => trait(other) === trait(field));
  const unedited = tests.filter((test) => stored.some(test));
  const isAlike = (other: Field): boolean => unedited.every((test) => test(other));
  const [before, after] = [stored.filter(isAlike), drafted.filter(isAlike)];
  const isInOrder = unedited.length === tests.length && before.length === after.length;
  if (!agree(before) && !isInOrder) return undefined;
  const match = before[agree(before) ? 0 : after.indexOf(field)];
  // A setting such as a user name that was stored only beside another secret makes the match ambiguous.
  const own = stored.filter(({ value }) => value === match?.value).flatMap(settingsBeside);
  const all = stored.flatMap(settingsBeside);
  return settingsBeside(field).some((setting) => all.includes(setting) && !own.includes(setting)) ? undefined : match;
}

/** The visible settings of the alert recipient, or else the set, that holds a field. */
function settingsBeside({ element, name }: Field): string[] {
  const set = name === '' ? undefined : element.parent;
  const holder = [element, set?.parent].find((each) => each?.name === 'recipient') ?? set;
  return (holder ? fieldsOf(holder, () => true) : [])
    .filter((field) => field.name !== '' || field.attribute === 'description')
    .map((field) => `${field.name}=${maskedValue(field.name, field.value, SECRET_NAMES)}`);
}

/** The parser numbers an alert's recipients, so their IDs shift when one is added, moved or deleted. */
const hasPositionalId = ({ name, parent }: Element): boolean =>
  name === 'recipient' &&
  parent?.elements(name).every(({ id }, at) => id === `${parent.id}-recipient-${at + 1}`) === true;

/** Where a pair applies: the score and rule of its set, and its operation or alert recipient. */
function scopeOf({ element: { parent: set }, name }: Field): string {
  if (name === '' || !set) return '';
  const rule = [...(set.child('rule')?.walk() ?? [])].map((part) =>
    part
      .attributes()
      .filter(([attribute, value]) => attribute !== 'id' && attribute !== 'score' && value !== 'and')
      .sort(),
  );
  const holder = ['interval', 'role', 'value'].map((each) => withMaskedParts('', set.parent?.get(each) ?? ''));
  return JSON.stringify([set.get('score'), rule, holder]);
}

/** The object that an attribute is of. */
export function ownerOf(pair: Element): Element {
  let owner = pair;
  while (owner.parent && !MEMBERS.has(owner.name) && owner.parent.parent?.name !== 'configuration')
    owner = owner.parent;
  return owner;
}
