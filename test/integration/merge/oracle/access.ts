/** Effective access, as Pacemaker's documentation defines it. */
import type { Element } from '../../../../cib/xml/element.js';
import { evaluate } from '../../../../cib/xpath/engine.js';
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

const rolesOf = (cib: Element, principal: string): string[] =>
  aclsOf(cib)
    .filter((each) => each.name !== 'acl_role' && sameId(each, principal))
    .flatMap((each) => each.elements().map(({ id = '' }) => identityOf(id)));

const permissionsOf = (cib: Element, role: string): Element[] =>
  aclsOf(cib)
    .filter((each) => each.name === 'acl_role' && sameId(each, role))
    .flatMap((each) => each.elements());

const heldIn = (cib: Element, principal: string): Element[] =>
  rolesOf(cib, principal).flatMap((role) => permissionsOf(cib, role));

/** The permissions from before a trial, with the later changes of assignments and permissions. */
function heldAfterRollback({ base, mine, theirs }: Versions, principal: string): Element[] {
  const [trial = [], before = [], later = []] = [base, mine, theirs].map(({ cib }) => rolesOf(cib, principal));
  const roles = [...before, ...later].filter(
    (id) => !trial.includes(id) || (before.includes(id) && later.includes(id)),
  );
  const scopeOf = (permission: Element): string =>
    permission.get('xpath') ?? identityOf(permission.get('reference') ?? '');
  return roles.flatMap((role) => {
    const kindsAt = ({ cib }: Versions['base'], permission: Element): (string | undefined)[] =>
      permissionsOf(cib, role)
        .filter((each) => scopeOf(each) === scopeOf(permission))
        .map((each) => each.get('kind'))
        .sort();
    const isChangedLater = (each: Element): boolean => kindsAt(base, each).join() !== kindsAt(theirs, each).join();
    const isFromTrial = (each: Element): boolean =>
      kindsAt(base, each).includes(each.get('kind')) && !kindsAt(mine, each).includes(each.get('kind'));
    return [
      ...permissionsOf(mine.cib, role).filter((each) => !isChangedLater(each)),
      ...permissionsOf(theirs.cib, role).filter((each) => isChangedLater(each) && !isFromTrial(each)),
    ];
  });
}

/** The kinds of permission that apply to the elements of `document`. */
function marksOf(permissions: readonly Element[], document: Element): Marks {
  const marks = new Map<unknown, Set<string>>();
  for (const permission of permissions) {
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
 * @param isRollback the user may also have what the later changes would have given without the trial
 */
export function gainedAccess(versions: Versions, isRollback = false): string[] {
  const { mine, theirs, result } = versions;
  const document = result.cib;
  const principals = aclsOf(document).filter(({ name }) => name !== 'acl_role');
  return principals.flatMap(({ id = '' }) => {
    const held = [result, mine, theirs].map(({ cib }) => heldIn(cib, id));
    if (isRollback) held.push(heldAfterRollback(versions, id));
    const [merged, ...sides] = held.map((permissions) => marksOf(permissions, document));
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
