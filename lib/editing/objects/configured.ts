import { CONTAINERS, MEMBERS } from '../../../cib/document/elements.js';
import { CibError } from '../../../cib/result/error.js';
import { Comment, Element, type Node } from '../../../cib/xml/element.js';
import { ACL_TARGET, FENCING_TOPOLOGY, kindOf, NODE, OBJECT_KINDS, type ObjectKind } from './kinds.js';

/** An object of the configuration, as commands name it. */
export interface ConfiguredObject {
  readonly kind: ObjectKind;
  readonly id: string;
  readonly element: Element;
}

/** A unique key. Objects of different kinds may share an id. */
export const objectKey = ({ kind, id }: ConfiguredObject): string => `${kind.name} ${id}`;

/** Nodes and ACL users may have the id of another object. */
export const namespaceOf = (kind: ObjectKind): string =>
  kind === NODE ? 'node' : kind === ACL_TARGET ? 'user' : 'resource';

/** A new or edited object that is not in a CIB yet, and may lack ids. */
export interface DraftObject {
  readonly kind: ObjectKind;
  readonly element: Element;
}

/** A draft with its line number in the source text. */
export interface PlacedDraft extends DraftObject {
  readonly line: number;
  readonly file?: string | undefined;
  /** Whether the draft's text equals the configured object's text. Undefined for XML. */
  readonly isUnchanged?: boolean;
  /** The text only adds monitors to this copy of a configured primitive. */
  readonly isImplied?: boolean;
}

/** The placeholder element in a container's draft for a separately defined member. */
export const REFERENCE = 'crmsh-ref';

/** Elements that contain no objects. */
const LEAVES = new Set(['status', 'meta_attributes', 'instance_attributes', 'utilization', 'operations']);
const DEFAULTS = new Set(
  OBJECT_KINDS.filter(({ element }) => element === 'meta_attributes').map(({ section }) => section),
);

/** Whether there can be objects among the children of an element. */
const holdsObjects = (element: Element, kind: ObjectKind | undefined): boolean =>
  kind ? CONTAINERS.has(element.name) : !LEAVES.has(element.name);

/** Every object of a CIB, those inside others included; in document order within a kind. */
export function objectsOf(cib: Element): ConfiguredObject[] {
  const found: ConfiguredObject[] = [];
  const visit = (parent: Element) => {
    for (const element of parent.elements()) {
      const kind = element.name === 'meta_attributes' && !DEFAULTS.has(parent.name) ? undefined : kindOf(element);
      if (kind) found.push({ kind, id: idOf(kind, element), element });
      if (holdsObjects(element, kind)) visit(element);
    }
  };
  visit(cib);
  return found.sort((a, b) => a.kind.rank - b.kind.rank);
}

/** The object that an element of a CIB is, if `objectsOf` would list it. */
export function objectAt(element: Element): ConfiguredObject | undefined {
  const kind = kindOf(element);
  if (!kind) return undefined;
  for (let above = element.parent; above; above = above.parent) {
    if (!holdsObjects(above, kindOf(above))) return undefined;
  }
  return { kind, id: idOf(kind, element), element };
}

export function idOf(kind: ObjectKind, element: Element): string {
  if (kind === FENCING_TOPOLOGY) return kind.defaultId as string;
  const own = element.get('id') ?? element.get('uname');
  // An option set that only refers to another has no id.
  return own ?? (element.has('id-ref') ? `${kind.name}@${element.get('id-ref')}` : (kind.defaultId ?? ''));
}

type Defaults = readonly (readonly [name: string, value: string])[];

/** The default values of attributes, which crm syntax omits. */
const DEFAULT_ATTRIBUTES: Readonly<Record<string, Defaults>> = {
  node: [['type', 'normal']],
  resource_set: [
    ['sequential', 'true'],
    ['require-all', 'true'],
  ],
  rule: [['boolean-op', 'and']],
  expression: [['type', 'string']],
};

const isMandatory = (order: Element): boolean =>
  (order.get('kind') ?? 'Mandatory') === 'Mandatory' && order.get('score') !== '0';

export function defaultAttributesOf(element: Element): Defaults | undefined {
  const { name, parent } = element;
  // Without a type, `lt`, `gt`, `lte` and `gte` compare numbers.
  if (name === 'expression' && /^[lg]t/i.test(element.get('operation') ?? '')) return undefined;
  // With an explicit `sequential`, only the adjacent ends of two sets are ordered. This orders the other members too
  // only if the constraint and the set are mandatory, so other sets must keep the attribute.
  if (name === 'resource_set' && parent?.name === 'rsc_order' && ![parent, element].every(isMandatory)) {
    const hasOtherSet = parent.children.some((child) => child !== element && child.kind === 'element');
    if (hasOtherSet && element.children.length > 1) return [['require-all', 'true']];
  }
  return DEFAULT_ATTRIBUTES[name];
}

/**
 * Normalise a CIB for crm syntax: no text nodes, no attributes with default values, a container's members last, and
 * comments starting with `#`. Unchanged subtrees are shared with the original, and keep their parent there.
 */
export function normalized(element: Element): Element {
  const { children, flat } = element;
  const defaults = defaultAttributesOf(element);
  if (children.length === 0 && !defaults) return element;
  const own = childrenInOrder(element);
  let inner: Node[] | undefined = own === children ? undefined : [];
  for (const [at, child] of own.entries()) {
    const normalizedChild = child.kind === 'element' ? normalized(child) : child;
    if (normalizedChild !== child && !inner) inner = own.slice(0, at);
    inner?.push(normalizedChild);
  }
  const redundant = defaults?.some(([name, value]) => element.get(name) === value) === true;
  if (!redundant && !inner) return element;
  const copy = new Element(element.name);
  copy.flat.push(...flat);
  for (const [name, value] of defaults ?? []) if (copy.get(name) === value) copy.unset(name);
  copy.children.push(...(inner ?? own));
  copy.parent = element.parent;
  copy.line = element.line;
  return copy;
}

/** The children in display order. Returns the element's own array if it needs no change. */
function childrenInOrder(element: Element): readonly Node[] {
  let children: readonly Node[] = element.children;
  if (!CONTAINERS.has(element.name) && !children.some(isNonElement)) return children;
  if (children.some(({ kind }) => kind === 'text')) children = children.filter(({ kind }) => kind !== 'text');
  if (CONTAINERS.has(element.name)) {
    children = [...children.filter((child) => !isMember(child)), ...children.filter(isMember)];
  }
  return children.some(({ kind }) => kind === 'comment') && kindOf(element) ? withComments(children) : children;
}

/** Group the comments as crmsh does: after the first child, or after the leading comments if there are any. */
function withComments(children: readonly Node[]): readonly Node[] {
  const marked = children.map((child) => (child.kind === 'comment' ? new Comment(withHashPrefix(child.text)) : child));
  const result = [...marked];
  let place = 0;
  const moved: Node[] = [];
  for (const [at, child] of marked.entries()) {
    if (child.kind === 'comment' && place > 0) moved.push(child);
    else if (child.kind !== 'comment' && place === 0) place = at;
  }
  for (const comment of moved) {
    result.splice(result.indexOf(comment), 1);
    result.splice(place++, 0, comment);
  }
  return result;
}

function withHashPrefix(text: string): string {
  const trimmed = text.trim();
  return trimmed.startsWith('#') ? trimmed : `# ${trimmed}`;
}

const isNonElement = ({ kind }: Node): boolean => kind !== 'element';
const isMember = (node: Node): boolean => node.kind === 'element' && MEMBERS.has(node.name);

export const commentsOf = (element: Element): string[] =>
  element.children.flatMap((child) => (child instanceof Comment ? [child.text] : []));

export type CompareObjects = (a: ConfiguredObject, b: ConfiguredObject) => number;

const byId: CompareObjects = (a, b) => (a.id < b.id ? -1 : a.id > b.id ? 1 : 0);

/** Sort objects for display: by kind, and then by `among`. */
export const inDisplayOrder = (
  objects: readonly ConfiguredObject[],
  among: CompareObjects = byId,
): ConfiguredObject[] => [...objects].sort((a, b) => a.kind.rank - b.kind.rank || among(a, b));

/** The innermost object that an element is part of. */
export function enclosingObject(part: Element): ConfiguredObject | undefined {
  for (let element: Element | null = part; element; element = element.parent) {
    const kind = kindOf(element);
    if (kind) return { kind, id: idOf(kind, element), element };
  }
  return undefined;
}

/** An object as messages name it: `primitive vip`, `node alpha`. */
export const objectName = ({ kind, id, element }: ConfiguredObject): string =>
  objectLabel(kind.name, element.get('uname') ?? id);

/** The fencing topology has its type as its id. */
export const objectLabel = (kind: string, name: string): string =>
  kind === FENCING_TOPOLOGY.name ? kind : `${kind} ${name}`;

export const noSuchObject = (id: string): CibError =>
  new CibError('ENXIO', `object ${id} does not exist`, { object: id });
