import type { Element } from '../xml/element.js';

export type Side = 'mine' | 'theirs';

export type Versions<T> = Readonly<Record<Side | 'base', T>>;

export type ConflictKind =
  /** Both sides gave an attribute, a name, a parent or a whole unit different values. */
  | 'value'
  /** One side deleted an element that the other changed or refers to. */
  | 'deletion'
  /** Both sides created different things under one name or identity. */
  | 'creation'
  /** One side replaced, redefined or possibly renamed an element that the other changed or refers to. */
  | 'replacement'
  /** I override an operation that a resource has inherited, and they changed that operation. */
  | 'override'
  /** One side renamed a resource, and the other added a pattern that matches only one of its names. */
  | 'pattern'
  /** The sides' members contradict each other in order or number. */
  | 'members'
  /** One side constrains a resource that the other put into a container, which the constraint would have to name. */
  | 'containment'
  /** Together, the sides' ACL changes may give a user access that neither side gave. */
  | 'access';

/** A part of the configuration that the two sides changed differently. */
export interface Conflict extends Versions<ConflictValue> {
  readonly kind: ConflictKind;
  /** My version of the element, or theirs if I deleted it. */
  readonly element: Element;
  /** Its name in messages: `primitive a: attribute x`. Empty for the root. */
  readonly subject: string;
  /** The element's XPath. */
  readonly path: string;
  /** The id of the element, or of its nearest ancestor that has one. */
  readonly id: string | undefined;
  /** The id of their version of the element. It differs if both sides have created that element. */
  readonly theirId?: string | undefined;
  /** The enclosing object, or else section, in each version. */
  readonly owners: Versions<Element | undefined>;
  /** The conflicting attribute. Absent if the conflict concerns the whole element or its parent. */
  readonly attribute?: string;
  /** A new reference, by one side, to the element that the other side deleted or replaced. */
  readonly referrer?: Element;
  /** Their version of the operation that my override replaces. */
  readonly inherited?: Element;
}

/** One side of a conflict: a value, an element, or a list of members or permissions; undefined if absent. */
export type ConflictValue = string | Element | readonly string[] | undefined;

export function nearestId(element: Element): string | undefined {
  for (let at: Element | null = element; at; at = at.parent) {
    const id = at.get('id');
    if (id !== undefined) return id;
  }
  return undefined;
}
