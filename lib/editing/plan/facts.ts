/** An edit as lists of values. They leave out what front ends choose differently: generated ids, and an order without meaning. */
import { ATTRIBUTE_SETS, CONTAINERS } from '../../../cib/document/elements.js';
import { fieldName, HIDDEN, maskedValue, SECRET, secretsOf } from '../../../cib/options/secrets.js';
import { withoutEach } from '../../../cib/order/lists.js';
import { BOOKKEEPING } from '../../../cib/patch/rebase.js';
import { type Element, equal } from '../../../cib/xml/element.js';
import { renamesBetween } from '../objects/changes.js';
import { type ConfiguredObject, defaultAttributesOf, objectKey, objectsOf } from '../objects/configured.js';
import { strayPairs } from '../secrets/stray.js';
import type { Edits } from '../workspace/merge.js';

/** A masked value that an edit sets. */
export interface SetSecret {
  /** The `objectKey` of its object after the edit. */
  readonly object: string;
  readonly name: string;
  /** Several sets of an object can have the name. */
  readonly values: readonly string[];
  /** Those that it overwrites. */
  readonly earlier: readonly string[] | undefined;
  readonly becomesEmpty: boolean;
}

export interface EditFacts {
  /** The removed (`-`) and added (`+`) values, masked and sorted. */
  readonly lines: readonly string[];
  readonly secrets: readonly SetSecret[];
}

/** Their id names another element. */
const REFERENCES: ReadonlySet<string> = new Set(['resource_ref', 'obj_ref', 'role', 'role_ref']);
const SETS: ReadonlySet<string> = new Set([...ATTRIBUTE_SETS, 'cluster_property_set']);
/** Their order among their siblings has a meaning. */
const ORDERED: ReadonlySet<string> = new Set(['resource_ref', 'acl_permission', 'port-mapping', 'storage-mapping']);
/** Stands for all that is outside of objects. */
const ROOT = 'cib';

/** These values of a secret reveal nothing. */
export const isPlain = (value: string): boolean => value === '' || value === SECRET;

/** What one object contains, without its members. */
interface Content {
  readonly lines: string[];
  readonly secrets: Map<string, string[]>;
}

/** One of the two configurations. */
class Side {
  readonly objects: ReadonlyMap<string, ConfiguredObject>;
  readonly elements: ReadonlySet<Element>;
  private referenced: ReadonlySet<string> | undefined;

  constructor(readonly cib: Element) {
    const objects = objectsOf(cib);
    this.objects = new Map(objects.map((object) => [objectKey(object), object]));
    this.elements = new Set(objects.map(({ element }) => element));
  }

  isReferenced({ id = '' }: Element): boolean {
    this.referenced ??= referencedIds(this.cib.child('configuration'));
    return this.referenced.has(id);
  }
}

/** Lists the values of a configuration's objects, with a mask. */
class ContentReader {
  constructor(
    private readonly side: Side,
    private readonly secret: RegExp,
  ) {}

  contentOf(key: string): Content {
    const content: Content = { lines: [], secrets: new Map() };
    const element = key === ROOT ? this.side.cib : this.side.objects.get(key)?.element;
    if (element) this.collect(element, key, content);
    return content;
  }

  private collect(element: Element, path: string, content: Content): void {
    const values = [...element.attributes()]
      .filter(([name]) => this.counts(element, name))
      .map(([name, value]) => `${name}=${JSON.stringify(this.masked(element, name, value, content))}`)
      .sort();
    if (element === this.side.cib) content.lines.push(...values);
    else if (values.length > 0 || !this.isWrapper(element, path)) content.lines.push([path, ...values].join(' '));
    const ranks = new Map<string, number>();
    const rankAmong = (rivals: string): number => {
      const rank = ranks.get(rivals) ?? 0;
      ranks.set(rivals, rank + 1);
      return rank;
    };
    for (const child of element.children) {
      if (child.kind === 'comment')
        content.lines.push(`${path} # ${JSON.stringify(this.hide('', child.text, 'a comment', content))}`);
      if (child.kind !== 'element' || (element === this.side.cib && child.name === 'status')) continue;
      if (!this.side.elements.has(child)) {
        const rivals = rivalsOf(child);
        this.collect(child, `${path}/${child.name}${rivals ? `[${rankAmong(rivals)}]` : ''}`, content);
      } else if (CONTAINERS.has(element.name) || SETS.has(child.name))
        content.lines.push(`${path}/[${rankAmong('objects')}] ${child.id}`);
    }
  }

  /** Whether it means nothing without children. */
  private isWrapper(element: Element, path: string): boolean {
    if (this.side.elements.has(element)) return false;
    return SETS.has(element.name) || element.name === 'operations' || path.startsWith(`${ROOT}/`);
  }

  private counts(element: Element, attribute: string): boolean {
    if (element === this.side.cib) return !BOOKKEEPING.has(attribute);
    if (attribute === 'id') return REFERENCES.has(element.name) || this.side.isReferenced(element);
    // pcs writes some defaults that crm leaves out.
    if (defaultAttributesOf(element)?.some(([name, value]) => name === attribute && element.get(name) === value))
      return false;
    // The lifetime of a move or ban begins with its commit.
    return attribute !== 'end' || !/^cli-(?:prefer|ban)-/.test(element.id ?? '');
  }

  private masked(element: Element, attribute: string, value: string, content: Content): string {
    const mayBeStray = attribute === 'name' && element.name === 'nvpair' && !element.has('value');
    if (mayBeStray && element.parent && strayPairs(element.parent, this.secret).includes(element)) {
      remember(content, HIDDEN, [value]);
      return HIDDEN;
    }
    const name = fieldName(element, attribute);
    return this.hide(name, value, name || `${element.name} ${attribute}`, content);
  }

  private hide(name: string, value: string, label: string, content: Content): string {
    const masked = maskedValue(name, value, this.secret);
    if (masked === HIDDEN) remember(content, label, [value]);
    else if (masked !== value)
      remember(
        content,
        label,
        secretsOf(name, value, this.secret).map(({ text }) => text),
      );
    return isPlain(value) ? value : masked;
  }
}

function referencedIds(element: Element | undefined, found = new Set<string>()): Set<string> {
  const id = element?.get('id-ref') ?? element?.get('reference');
  if (id !== undefined) found.add(id);
  for (const child of element?.children ?? []) if (child.kind === 'element') referencedIds(child, found);
  return found;
}

/** The siblings among which the position of an element counts, if there are any. */
function rivalsOf(element: Element): string | undefined {
  if (element.name === 'nvpair') return `nvpair ${element.get('name')}`;
  return ORDERED.has(element.name) || element.has('id-ref') || element.elements().length > 0 ? element.name : undefined;
}

function remember({ secrets }: Content, label: string, values: readonly string[]): void {
  secrets.set(label, [...(secrets.get(label) ?? []), ...values]);
}

const countEmpty = (values: readonly string[] = []): number => values.filter((value) => value === '').length;

function secretsSet(object: string, before: Content, after: Content): SetSecret[] {
  return [...after.secrets].flatMap(([name, values]) => {
    const earlier = before.secrets.get(name);
    if (earlier?.join('\0') === values.join('\0')) return [];
    const becomesEmpty = countEmpty(values) > countEmpty(earlier);
    return { object, name, values, earlier, becomesEmpty };
  });
}

export interface ChangedObjects {
  readonly before: Side;
  readonly after: Side;
  /** The `objectKey` of each. */
  readonly keys: readonly string[];
  /** The key of an object before the edit, which differs after a rename. */
  formerKeyOf(key: string): string;
}

export function objectDifference({ base, cib, renames }: Edits): ChangedObjects {
  const before = new Side(base);
  const after = new Side(cib);
  const isChanged = (key: string): boolean => {
    const earlier = before.objects.get(key);
    const later = after.objects.get(key);
    return !earlier || !later || !equal(earlier.element, later.element);
  };
  const keys = [...new Set([...before.objects.keys(), ...after.objects.keys()])].filter(isChanged);
  const isNoneRemoved = keys.every((each) => after.objects.has(each));
  let formerIds: ReadonlyMap<string, string> | undefined;
  const formerKeyOf = (key: string): string => {
    const object = after.objects.get(key);
    if (!object || before.objects.has(key) || isNoneRemoved) return key;
    formerIds ??= new Map([...renamesBetween(base, cib, renames)].map(([from, to]) => [to, from]));
    return objectKey({ ...object, id: formerIds.get(object.id) ?? object.id });
  };
  return { before, after, keys, formerKeyOf };
}

/** @param secret the names whose values are masked */
export function factsOf(changed: ChangedObjects, secret: RegExp): EditFacts {
  const before = new ContentReader(changed.before, secret);
  const after = new ContentReader(changed.after, secret);
  const lines: string[] = [];
  const secrets: SetSecret[] = [];
  for (const key of [ROOT, ...changed.keys]) {
    const earlier = before.contentOf(key);
    const later = after.contentOf(key);
    for (const line of withoutEach(earlier.lines, later.lines, String)) lines.push(`- ${line}`);
    for (const line of withoutEach(later.lines, earlier.lines, String)) lines.push(`+ ${line}`);
    if (later.secrets.size > 0) secrets.push(...secretsSet(key, before.contentOf(changed.formerKeyOf(key)), later));
  }
  return { lines: lines.sort(), secrets };
}
