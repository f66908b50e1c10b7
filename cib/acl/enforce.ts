import { type Cib, isWithin } from '../document/cib.js';
import type { ChangeSet } from '../document/editor.js';
import type { Element, Node } from '../xml/element.js';
import { pathOf } from '../xml/path.js';
import type { Acl } from './acl.js';
import { Marks } from './marks.js';

/** Hears of each decision; the name is that of Pacemaker's function, by which people ask for it. */
export type Trace = (source: 'pcmk__check_acl' | 'pcmk__apply_creation_acl', text: string) => void;

/**
 * Judges a change that has been made by an ACL. What there was is judged as it was, what there is as
 * it has become, and what was there before and is now, as both: else something that may be written
 * could be turned into something that may not. Pacemaker judges it as it was only, and neither the
 * order of elements, nor comments, nor what has nothing but an id.
 */
export class Enforcer {
  private readonly after: Marks;
  private readonly refusals: (string | undefined)[] = [];

  constructor(
    private readonly cib: Cib,
    private readonly acl: Acl,
    private readonly before: Marks,
    private readonly trace: Trace = () => {},
  ) {
    this.after = new Marks(cib, acl);
  }

  /**
   * Is all of the change allowed? Every part is judged, so that the trace tells of each.
   * @param confirmed elements that were said to be as they are: that is for those to know who may read them
   * @returns what is refused, attributes first, then removals, order and creations: its path if the user may know it
   */
  refused({ modified, removed, reordered, created }: ChangeSet, confirmed: Iterable<Element>): (string | undefined)[] {
    for (const [element, before] of modified) {
      const changed = changedAttributes(element, before);
      // Edits that come to nothing say that it is as it is.
      if (changed.length === 0 && !this.before.may(element, 'read')) this.refuse(element);
      for (const name of changed) {
        // Pacemaker tells of an attribute that goes as of the element it goes from.
        const suffix = element.has(name) ? `[@${name}]` : '';
        const allowed = this.check(this.before, element, suffix) && this.after.may(element, 'write');
        if (!allowed) this.refuse(element, `[@${name}]`);
      }
    }
    for (const { node, parent } of removed) {
      const allowed = node.kind === 'element' ? this.checkRemoved(node, parent) : this.before.may(parent, 'write');
      if (!allowed) this.refuse(parent, `/${node.kind === 'element' ? node.name : node.kind}`);
    }
    for (const parent of reordered) if (!this.before.may(parent, 'write')) this.refuse(parent);
    for (const node of created) this.creation(node);
    for (const element of confirmed) if (!this.before.may(element, 'read')) this.refuse(element);
    // A denial may name an element by what is around it: it must not be shaken off by a change of that.
    for (const element of this.before.denied()) {
      if (isWithin(element, this.cib.root) && this.after.may(element, 'read')) this.refuse(element);
    }
    return this.refusals;
  }

  private refuse(element: Element, what = ''): void {
    this.refusals.push(this.before.may(element, 'read') ? `${pathOf(element)}${what}` : undefined);
  }

  private check(marks: Marks, element: Element, suffix = ''): boolean {
    const refusal = marks.refusal(element, 'write');
    if (refusal === undefined) return true;
    const path = `${pathOf(element)}${suffix}`;
    this.trace('pcmk__check_acl', `${refusal}ACL denies user '${this.acl.user}' read/write access to ${path}`);
    return false;
  }

  /** What was taken out is judged where it was. */
  private checkRemoved(element: Element, parent: Element): boolean {
    const at = element.parent;
    element.parent = parent;
    try {
      return this.check(this.before, element);
    } finally {
      element.parent = at;
    }
  }

  /** @returns whether something was created that needs, and has, permission */
  private creation(node: Node): boolean {
    if (node.kind !== 'element') {
      const { parent } = node;
      const allowed = parent !== null && this.after.may(parent, 'write');
      if (parent && !allowed) this.refuse(parent, `/${node.kind}`);
      return allowed;
    }
    const what = `<${node.name}>`;
    const id = `with id="${node.id ?? '<unset>'}"`;
    if (isScaffolding(node)) {
      this.trace('pcmk__apply_creation_acl', `Creation of ${what} scaffolding ${id} is implicitly allowed`);
      // It comes with what it is for; by itself, its id may be all that it has to say.
      const allowed = node.children.map((child) => this.creation(child)).includes(true);
      if (!allowed && !this.after.may(node, 'write')) this.refuse(node);
      return allowed;
    }
    if (!this.check(this.after, node)) {
      this.trace('pcmk__apply_creation_acl', `ACLs disallow creation of ${what} ${id}`);
      this.refuse(node);
      return false;
    }
    this.trace('pcmk__apply_creation_acl', `ACLs allow creation of ${what} ${id}`);
    for (const child of node.children) this.creation(child);
    return true;
  }
}

/** An element with nothing but an id says little by itself; only below `acls` even that counts. */
function isScaffolding(element: Element): boolean {
  if (element.attributeNames().some((name) => name !== 'id')) return false;
  for (let at = element.parent; at; at = at.parent) if (at.name === 'acls') return false;
  return true;
}

function changedAttributes(element: Element, before: readonly string[]): string[] {
  const old = new Map<string, string>();
  for (let i = 0; i < before.length; i += 2) old.set(before[i] as string, before[i + 1] as string);
  const changed = [...element.attributes()].filter(([name, value]) => old.get(name) !== value).map(([name]) => name);
  const kept = new Set(element.attributeNames());
  const removed = [...old.keys()].filter((name) => !kept.has(name));
  return [...changed, ...removed];
}
