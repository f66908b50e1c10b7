import { type Cib, isWithin } from '../document/cib.js';
import type { ChangeSet } from '../document/editor.js';
import type { Element, Node } from '../xml/element.js';
import { pathOf } from '../xml/path.js';
import type { Acl } from './acl.js';
import { Marks } from './marks.js';

/** Receives each ACL decision. `source` is the name of Pacemaker's function, which users select traces by. */
export type Trace = (source: 'pcmk__check_acl' | 'check_creation_disallowed', text: string) => void;

/**
 * Checks an applied change against an ACL. Removed nodes are checked in the old document, created nodes in the new one,
 * and modified nodes in both, so that a writable element cannot be turned into a protected one. Pacemaker checks only
 * the old document, and ignores element order, comments, and elements that have only an id.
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
   * Check every part of a change, even after a denial, so that the trace is complete.
   * @param confirmed elements that the request matched without changing them, which requires read access
   * @returns one entry per denial (attributes, removals, order, then creations): its path, if the user may read it
   */
  refused({ modified, removed, reordered, created }: ChangeSet, confirmed: Iterable<Element>): (string | undefined)[] {
    for (const [element, before] of modified) {
      const changed = changedAttributes(element, before);
      // An edit without effect would reveal the current value.
      if (changed.length === 0 && !this.before.may(element, 'read')) this.refuse(element);
      for (const name of changed) {
        // Pacemaker's trace names only the element if an attribute is removed.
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
    for (const node of created) this.checkCreation(node);
    for (const element of confirmed) if (!this.before.may(element, 'read')) this.refuse(element);
    // A denial may select an element by its context. Changing that context must not lift the denial.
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

  /** A removed element is checked under its former parent. */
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
  private checkCreation(node: Node): boolean {
    if (node.kind !== 'element') {
      const { parent } = node;
      const allowed = parent !== null && this.after.may(parent, 'write');
      if (parent && !allowed) this.refuse(parent, `/${node.kind}`);
      return allowed;
    }
    const what = `<${node.name}>`;
    const id = `with id="${node.id ?? '<unset>'}"`;
    if (isScaffolding(node)) {
      this.trace('check_creation_disallowed', `Creation of ${what} scaffolding ${id} is implicitly allowed`);
      // Scaffolding is allowed only around permitted content, because an id alone can have an effect.
      const allowed = node.children.map((child) => this.checkCreation(child)).includes(true);
      if (!allowed && !this.after.may(node, 'write')) this.refuse(node);
      return allowed;
    }
    if (!this.check(this.after, node)) {
      this.trace('check_creation_disallowed', `ACLs disallow creation of ${what} ${id}`);
      this.refuse(node);
      return false;
    }
    this.trace('check_creation_disallowed', `ACLs allow creation of ${what} ${id}`);
    for (const child of node.children) this.checkCreation(child);
    return true;
  }
}

/** An element with only an id is usually just a container, except under `acls`. */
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
