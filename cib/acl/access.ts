import type { Cib } from '../document/cib.js';
import type { Access } from '../operations/environment.js';
import type { Origin } from '../operations/request.js';
import { isTrue } from '../options/boolean.js';
import { configuredOptions } from '../options/read.js';
import { CibError } from '../result/error.js';
import { loadEngine } from '../xpath/select.js';
import { needsAcl, unpackAcl } from './acl.js';
import { budgetFor } from './budget.js';
import { Enforcer, type Trace } from './enforce.js';
import { View } from './filter.js';
import { Marks } from './marks.js';

/**
 * What ACLs let a user do with a CIB; undefined if they do not bind the user, or are not enabled.
 * Ask before a change: what a permission names is decided by the document as it then is.
 */
export async function accessOf(
  cib: Cib,
  { user, groups = [] }: Origin,
  now: number,
  trace?: Trace,
): Promise<Access | undefined> {
  if (!areEnabled(cib, user, now)) return undefined;
  await loadEngine();
  return permittedAccess(cib, user, groups, trace);
}

/** Do ACLs bind this user at this time? */
export const areEnabled = (cib: Cib, user: string, now: number): boolean =>
  needsAcl(user) && isTrue(configuredOptions(cib.root, now).get('enable-acl'));

/** The same for a user whom ACLs bind. The XPath engine must have been loaded. */
export function permittedAccess(cib: Cib, user: string, groups: readonly string[], trace?: Trace): Access {
  const acl = unpackAcl(cib.root, user, groups);
  const marks = new Marks(cib, acl);
  let view: View | undefined;
  const viewed = (): View => {
    view ??= new View(cib.root, marks);
    return view;
  };
  return {
    // Who wants each refusal explained has to come to it.
    writes: trace !== undefined || acl.permissions.some(({ kind }) => kind === 'write'),
    budget: (request) => budgetFor(cib.root, request),
    readable: () => viewed().root,
    select: (xpath) => viewed().select(xpath),
    sees: (element) => marks.may(element, 'read'),
    check(editor) {
      const refused = new Enforcer(cib, acl, marks, trace).refused(editor.changes(), editor.confirmed);
      if (refused.length === 0) return;
      // Which refusal comes first may depend on what is hidden.
      const [path] = refused.includes(undefined) ? [] : refused;
      throw new CibError('EACCES', undefined, path === undefined ? {} : { path });
    },
  };
}
