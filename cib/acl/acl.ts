import { isPrivileged } from '../operations/request.js';
import type { Element } from '../xml/element.js';

export type Kind = 'read' | 'write' | 'deny';

/** One permission: a kind of access to all elements that an XPath expression matches. */
export interface Permission {
  readonly kind: Kind;
  readonly xpath: string;
}

/** What one user may do, from the roles that the CIB gives to that user and to the user's groups. */
export interface Acl {
  readonly user: string;
  readonly permissions: readonly Permission[];
}

/** A fault in the ACL section that a valid CIB cannot have; the permission is ignored or read leniently. */
export interface AclFinding {
  readonly level: 'error' | 'warning';
  readonly text: string;
}

/** Root and hacluster are exempt from ACLs. */
export const needsAcl = (user: string | undefined): user is string =>
  user !== undefined && user !== '' && !isPrivileged(user);

/**
 * The permissions of a user.
 * @param root the CIB; an `acls` element counts only directly under `configuration`
 * @param groups names of the groups the operating system puts the user in
 */
export function unpackAcl(
  root: Element,
  user: string,
  groups: readonly string[] = [],
  report: (finding: AclFinding) => void = () => {},
): Acl {
  const section = root.child('configuration')?.child('acls');
  const permissions: Permission[] = [];
  for (const subject of section?.elements() ?? []) {
    if (subject.name !== 'acl_target' && subject.name !== 'acl_group') continue;
    const name = subject.get('name') ?? subject.id;
    if (name === undefined) {
      report({ level: 'error', text: `Ignoring <${subject.name}> element with no name or id attribute` });
      continue;
    }
    if (subject.name === 'acl_target' ? name !== user : !groups.includes(name)) continue;
    for (const child of subject.elements()) {
      if (child.name === 'role') permissions.push(...rolePermissions(section as Element, child, report));
      else if (child.name === 'acl_permission') permissions.push(...parsePermission(child, report));
    }
  }
  return { user, permissions };
}

const label = (element: Element | null): string => element?.id ?? 'without ID';

export const permissionsOf = (role: Element, report: (finding: AclFinding) => void = () => {}): Permission[] =>
  role.elements('acl_permission').flatMap((child) => parsePermission(child, report));

function rolePermissions(section: Element, reference: Element, report: (finding: AclFinding) => void): Permission[] {
  const where = `in <${reference.parent?.name}> ${label(reference.parent)}`;
  const role = reference.id === undefined ? undefined : section.child('acl_role', reference.id);
  if (role) return permissionsOf(role, report);
  const reason = reference.id === undefined ? `with no id attribute` : `: no <acl_role> with matching id found`;
  const text =
    reference.id === undefined
      ? `Ignoring <role> element ${where} ${reason}`
      : `Ignoring <role> element ${reference.id} ${where}${reason}`;
  report({ level: 'error', text });
  return [];
}

const KINDS: readonly string[] = ['read', 'write', 'deny'] satisfies Kind[];

function parsePermission(element: Element, report: (finding: AclFinding) => void): Permission[] {
  const ignored = (reason: string): [] => {
    const where = `(in <${element.parent?.name}> ${label(element.parent)})`;
    report({ level: 'error', text: `Ignoring <acl_permission> element ${label(element)} ${where} ${reason}` });
    return [];
  };
  const kind = element.get('kind');
  if (kind === undefined) return ignored('with no kind attribute');
  if (!KINDS.includes(kind)) return ignored(`with unknown ACL kind '${kind}'`);
  const xpath = selector(element);
  return xpath === undefined
    ? ignored('without selection criteria. Exactly one of object-type, reference and xpath is required.')
    : [{ kind: kind as Kind, xpath }];
}

/** The XPath of a permission: its own expression, or one built from the type, id and attribute. */
export function selector(element: Element): string | undefined {
  const xpath = element.get('xpath');
  if (xpath !== undefined) return xpath;
  const type = element.get('object-type');
  const reference = element.get('reference');
  const attribute = element.get('attribute');
  if (type === undefined && reference === undefined) return undefined;
  const conditions = [
    ...(reference === undefined ? [] : [`@id='${reference}'`]),
    ...(attribute === undefined ? [] : [`@${attribute}`]),
  ];
  return `//${type ?? '*'}${conditions.length > 0 ? `[${conditions.join(' and ')}]` : ''}`;
}
