import type { Cib } from '../document/cib.js';
import type { Element } from '../xml/element.js';
import { selectElements } from '../xpath/select.js';
import type { Acl, Kind } from './acl.js';

export type Access = 'read' | 'write';

/** Why access is refused; it is part of what the trace says. */
export type Refusal = 'Lack of ' | 'Parent ' | 'Default ' | '';

/** Which elements the permissions of an ACL name in a document as it now is, and so what may be done where. */
export class Marks {
  private readonly kinds = new Map<Element, Kind>();
  private readonly empty: boolean;

  constructor(tree: Cib | Element, { permissions }: Acl) {
    this.empty = permissions.length === 0;
    for (const { kind, xpath } of permissions) {
      for (const match of selectElements(tree, xpath)) {
        const other = this.kinds.get(match);
        if (other === undefined || WEIGHT[kind] > WEIGHT[other]) this.kinds.set(match, kind);
      }
    }
  }

  /** What a permission says of this very element; undefined if none names it. Deny outweighs all. */
  own(element: Element): Kind | undefined {
    return this.kinds.get(element);
  }

  /** The elements that a denial names. */
  denied(): Element[] {
    return [...this.kinds].flatMap(([element, kind]) => (kind === 'deny' ? [element] : []));
  }

  /**
   * Undefined if access is granted. The nearest element upwards that a permission names decides;
   * one that grants only reading decides nothing about writing.
   */
  refusal(element: Element, access: Access): Refusal | undefined {
    if (this.empty) return 'Lack of ';
    for (let at: Element | null = element; at; at = at.parent) {
      const kind = this.own(at);
      if (kind === 'write' || (kind === 'read' && access === 'read')) return undefined;
      if (kind === 'deny') return at === element ? '' : 'Parent ';
    }
    return 'Default ';
  }

  may(element: Element, access: Access): boolean {
    return this.refusal(element, access) === undefined;
  }
}

const WEIGHT: Readonly<Record<Kind, number>> = { read: 0, write: 1, deny: 2 };
