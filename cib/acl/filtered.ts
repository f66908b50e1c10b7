import { isTrue } from '../options/boolean.js';
import { clusterOptions } from '../view/view.js';
import type { Element } from '../xml/element.js';
import { needsAcl } from './acl.js';

/** Whether ACLs apply to a user, judged by the CIB that this user has read. They can hide `enable-acl` itself. */
export function isFilteredFor(user: string, readable: Element): boolean {
  if (!needsAcl(user)) return false;
  const hidesOptions = !readable.child('configuration')?.child('crm_config');
  return (
    hidesOptions ||
    clusterOptions(readable)
      .definitions('enable-acl')
      .some(({ value }) => isTrue(value))
  );
}
