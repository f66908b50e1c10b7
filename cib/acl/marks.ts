import type { Cib } from '../document/cib.js';
import { CibError } from '../result/error.js';
import type { Element } from '../xml/element.js';
import { selectElements } from '../xpath/select.js';
import type { Acl, Kind } from './acl.js';

export type Access = 'read' | 'write';

/** The reason for a denial, as it is worded in the trace. */
export type Refusal = 'Lack of ' | 'Parent ' | 'Default ' | '';

/** The elements that an ACL's permissions select in the current document, and the resulting access. */
export class Marks {
  private readonly kinds = new Map<Element, Kind>();
  private readonly empty: boolean;

  constructor(tree: Cib | Element, acl: Acl) {
    this.empty = acl.permissions.length === 0;
    for (const { kind, xpath } of acl.permissions) {
      for (const match of permitted(tree, xpath, acl)) {
        const other = this.kinds.get(match);
        if (other === undefined || WEIGHT[kind] > WEIGHT[other]) this.kinds.set(match, kind);
      }
    }
  }

  /** The permission that selects this element itself, if any. `deny` takes precedence. */
  own(element: Element): Kind | undefined {
    return this.kinds.get(element);
  }

  /** The elements that a `deny` permission selects. */
  denied(): Element[] {
    return [...this.kinds].flatMap(([element, kind]) => (kind === 'deny' ? [element] : []));
  }

  /**
   * Undefined if access is granted. The nearest selected element, from this one up, decides. A `read` permission is
   * skipped when write access is checked.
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

/** @throws CibError `E2BIG`, which blames the permission rather than the user's request */
function permitted(tree: Cib | Element, xpath: string, { user }: Acl): Element[] {
  try {
    return selectElements(tree, xpath);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    throw new CibError(error.code, `Cannot evaluate an ACL permission of user ${user}: ${error.message}`);
  }
}

const WEIGHT: Readonly<Record<Kind, number>> = { read: 0, write: 1, deny: 2 };
