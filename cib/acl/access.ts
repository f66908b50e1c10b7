import type { Cib } from '../document/cib.js';
import type { Access } from '../operations/environment.js';
import type { Origin } from '../operations/request.js';
import { isTrue } from '../options/boolean.js';
import { configuredOptions } from '../options/read.js';
import type { Reading } from '../options/secrets.js';
import { CibError } from '../result/error.js';
import { loadEngine } from '../xpath/select.js';
import { needsAcl, unpackAcl } from './acl.js';
import { budgetFor } from './budget.js';
import { Enforcer, type Trace } from './enforce.js';
import { View } from './filter.js';
import { Marks } from './marks.js';

interface AccessOptions {
  readonly trace?: Trace;
  readonly reading?: Reading;
}

/**
 * A user's permissions on a CIB; undefined if ACLs are disabled or do not apply to the user. Call this before a change,
 * because permissions are evaluated against the current document.
 */
export async function accessOf(
  cib: Cib,
  { user, groups = [] }: Origin,
  now: number,
  options: AccessOptions = {},
): Promise<Access | undefined> {
  if (!areEnabled(cib, user, now)) return undefined;
  await loadEngine();
  return permittedAccess(cib, user, groups, options);
}

/** Whether ACLs apply to this user at this time. */
export const areEnabled = (cib: Cib, user: string, now: number): boolean =>
  needsAcl(user) && isTrue(configuredOptions(cib.root, now).get('enable-acl'));

/** The permissions of a user to whom ACLs apply. The XPath engine must have been loaded. */
export function permittedAccess(
  cib: Cib,
  user: string,
  groups: readonly string[],
  { trace, reading }: AccessOptions = {},
): Access {
  const acl = unpackAcl(cib.root, user, groups);
  const marks = new Marks(cib, acl);
  let view: View | undefined;
  const getView = (): View => {
    view ??= new View(cib.root, marks, reading);
    return view;
  };
  return {
    // A trace must report each denial, so the request cannot be rejected early.
    writes: trace !== undefined || acl.permissions.some(({ kind }) => kind === 'write'),
    budget: (request) => budgetFor(cib.root, request),
    readable: () => getView().root,
    select: (xpath) => getView().select(xpath),
    canRead: (element) => marks.may(element, 'read'),
    check(editor) {
      const refused = new Enforcer(cib, acl, marks, trace).refused(editor.changes(), editor.unchangedWrites);
      if (refused.length === 0) return;
      // The order of the denials could reveal hidden content.
      const [path] = refused.includes(undefined) ? [] : refused;
      throw new CibError('EACCES', undefined, path === undefined ? {} : { path });
    },
  };
}
