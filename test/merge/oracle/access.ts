/** Effective access, as Pacemaker's documentation defines it. */
import type { Element } from '../../../cib/xml/element.js';
import { evaluate } from '../../../cib/xpath/engine.js';
import { identityOf, REFERRING } from './names.js';
import type { Versions } from './state.js';

type Marks = ReadonlyMap<unknown, ReadonlySet<string>>;

const aclsOf = (cib: Element): Element[] => cib.child('configuration')?.child('acls')?.elements() ?? [];

const sameId = (one: Element, id: string | undefined): boolean => identityOf(one.id ?? '') === identityOf(id ?? '?');

function targetsOf(permission: Element, document: Element): readonly unknown[] {
  const xpath = permission.get('xpath');
  if (xpath !== undefined) return evaluate(document, xpath);
  return [...document.walk()].filter(
    (element) =>
      element.name === permission.get('object-type') ||
      (!REFERRING.has(element.name) && sameId(element, permission.get('reference'))),
  );
}

/** The kinds of permission that the ACLs of `cib` give a user or group on the elements of `document`. */
function marksOf(cib: Element, principal: string, document: Element): Marks {
  const acls = aclsOf(cib);
  const held = acls
    .filter((each) => each.name !== 'acl_role' && sameId(each, principal))
    .flatMap((each) => each.elements());
  const roles = acls.filter((each) => each.name === 'acl_role' && held.some(({ id }) => sameId(each, id)));
  const marks = new Map<unknown, Set<string>>();
  for (const permission of roles.flatMap((role) => role.elements())) {
    for (const target of targetsOf(permission, document)) {
      marks.set(target, (marks.get(target) ?? new Set<string>()).add(permission.get('kind') as string));
    }
  }
  return marks;
}

/** The nearest element that denies or grants the access decides, and denial wins on the same element. */
function allows(marks: Marks, element: Element, access: string): boolean {
  for (let at: Element | null = element; at; at = at.parent) {
    const kinds = marks.get(at);
    if (kinds?.has('deny')) return false;
    if (kinds?.has('write') || kinds?.has(access)) return true;
  }
  return false;
}

/**
 * Access that the result's ACLs give and neither side's ACLs do. All three are applied to the result's elements, so
 * a resource that one side moves under the other side's permission is no gain. A role that one side widens and the
 * other side assigns is one.
 */
export function gainedAccess({ mine, theirs, result }: Versions): string[] {
  const document = result.cib;
  const principals = aclsOf(document).filter(({ name }) => name !== 'acl_role');
  return principals.flatMap(({ id = '' }) => {
    const [merged, ...sides] = [result, mine, theirs].map(({ cib }) => marksOf(cib, id, document));
    for (const access of ['write', 'read']) {
      for (const element of document.walk()) {
        if (!allows(merged as Marks, element, access) || sides.some((marks) => allows(marks, element, access)))
          continue;
        return [`${id} gains ${access} access to ${element.name} ${element.id ?? ''}`];
      }
    }
    return [];
  });
}
