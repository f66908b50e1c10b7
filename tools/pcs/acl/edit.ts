import { Element } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { findElement, notFound, searchProblem } from '../editing/elements.js';
import { freeId } from '../editing/nvset.js';
import { alreadyExists, idProblems, wrongValue } from '../output/messages.js';
import type { Reports } from '../output/reports.js';
import { checkNewId } from '../validation/ids.js';

export interface Permission {
  /** `read`, `write` or `deny` */
  readonly kind: string;
  /** The value's type: `xpath` or `id`. */
  readonly scope: string;
  readonly value: string;
}

const KINDS = ['read', 'write', 'deny'];
const SCOPES: Readonly<Record<string, string>> = { xpath: 'xpath', id: 'reference' };

/** Edits the ACLs of a configuration. Errors go to `reports`. */
export class Acls {
  constructor(
    private readonly editor: ConfigurationEditor,
    private readonly reports: Reports,
  ) {}

  private get section(): Element {
    return this.editor.section('acls');
  }

  /** Finds an element with one of these names, or reports an error. */
  find(id: string, names: readonly string[]): Element | undefined {
    for (const name of names) {
      const found = [...this.section.walk()].find((element) => element.name === name && element.id === id);
      if (found) return found;
    }
    this.reports.error(searchProblem(this.editor.cib, id, this.section, ...names));
    return undefined;
  }

  createTarget(id: string, name: string, roles: readonly string[]): void {
    // A user name is not an XML ID, so it may equal another element's ID.
    const problems = name === 'acl_target' ? [] : idProblems(id, 'ACL group').slice(0, 1);
    const isTaken = name === 'acl_target' ? this.section.child(name, id) : findElement(this.editor.cib, id);
    if (isTaken) problems.push(alreadyExists(id));
    if (problems[0] !== undefined) {
      this.reports.error(problems[0]);
      return;
    }
    const target = this.section.append(new Element(name, { id }));
    for (const role of roles) this.assign(role, target);
  }

  removeTarget(id: string, names: readonly string[]): void {
    this.find(id, names)?.remove();
  }

  assign(id: string, target: Element | undefined): void {
    if (!target || !this.find(id, ['acl_role'])) return;
    if (target.child('role', id)) this.reports.error(`Role '${id}' is already assigned to '${target.id}'`);
    else target.append(new Element('role', { id }));
  }

  /** @param autodelete also delete a user or group that has no role left */
  unassign(id: string, target: Element | undefined, autodelete: boolean): void {
    if (!target) return;
    const role = target.child('role', id);
    if (role) role.remove();
    else this.reports.error(`Role '${id}' is not assigned to '${target.id}'`);
    if (autodelete && !target.child('role')) target.remove();
  }

  createRole(id: string, permissions: readonly Permission[], description?: string): void {
    checkNewId(this.reports, this.editor.cib, id, 'ACL role');
    this.checkPermissions(permissions);
    this.reports.check();
    this.grant(this.newRole(id, description), permissions);
  }

  removeRole(id: string, autodelete: boolean): void {
    const role = this.find(id, ['acl_role']);
    if (!role) return;
    role.remove();
    for (const target of this.section.elements()) if (target.child('role', id)) this.unassign(id, target, autodelete);
  }

  addPermissions(id: string, permissions: readonly Permission[]): void {
    const role = this.section.child('acl_role', id);
    if (!role && findElement(this.editor.cib, id)) {
      this.find(id, ['acl_role']);
      this.reports.check('');
    }
    if (!role) checkNewId(this.reports, this.editor.cib, id, 'ACL role');
    this.checkPermissions(permissions);
    this.reports.check();
    this.grant(role ?? this.newRole(id), permissions);
  }

  removePermission(id: string): void {
    this.find(id, ['acl_permission'])?.remove();
  }

  private newRole(id: string, description?: string): Element {
    return this.section.append(new Element('acl_role', { id, ...(description ? { description } : {}) }));
  }

  private checkPermissions(permissions: readonly Permission[]): void {
    for (const { kind, scope, value } of permissions) {
      if (!KINDS.includes(kind)) this.reports.error(wrongValue('permission', kind, KINDS));
      if (!Object.hasOwn(SCOPES, scope)) this.reports.error(wrongValue('scope type', scope, Object.keys(SCOPES)));
      if (scope === 'id' && !findElement(this.editor.cib, value)) this.reports.error(notFound(value, 'id'));
    }
  }

  private grant(role: Element, permissions: readonly Permission[]): void {
    for (const { kind, scope, value } of permissions) {
      const id = freeId(this.editor, `${role.id}-${kind}`);
      role.append(new Element('acl_permission', { id, kind, [SCOPES[scope] as string]: value }));
    }
  }
}
