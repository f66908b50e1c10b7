import { CibError } from '../result/error.js';
import type { Element } from '../xml/element.js';
import { faultOf } from '../xpath/engine.js';
import { checkLength, isPlain } from '../xpath/select.js';
import { selector } from './acl.js';

/** A message for each permission of a role whose XPath is invalid. Such a denial protects nothing. */
export function invalidPermissions(role: Element): string[] {
  return role.elements('acl_permission').flatMap((permission) => {
    const problem = problemOf(selector(permission));
    return problem === undefined
      ? []
      : [`${role.id}: ${permission.get('kind')} permission ${permission.id} ${problem}`];
  });
}

function problemOf(xpath: string | undefined): string | undefined {
  if (xpath === undefined || isPlain(xpath)) return undefined;
  try {
    checkLength(xpath);
    const fault = faultOf(xpath);
    return fault && `has an invalid XPath: ${fault.problem} at column ${fault.offset + 1} of ${xpath}`;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return `locks the role's users out: ${error.message}`;
  }
}
