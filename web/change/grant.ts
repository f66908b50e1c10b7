import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { Edits } from '../../lib/editing/commit/conflicts.js';

/**
 * For users without pcsd's `grant` permission. An ACL permission may still be deleted with the element that it names.
 * @throws CibError `EACCES` if the edits change the ACLs
 */
export function refuseAclChanges({ base, cib }: Edits): void {
  const remaining = new Set([...(cib.child('configuration')?.walk() ?? [])].map(({ id }) => id));
  const aclsOf = (root: Element): string =>
    JSON.stringify(
      [...(root.child('configuration')?.child('acls')?.walk() ?? [])]
        .filter((element) => element.get('reference') === undefined || remaining.has(element.get('reference')))
        .map((element) => [element.name, ...element.attributes()]),
    );
  if (aclsOf(base) !== aclsOf(cib)) throw new CibError('EACCES', "Changing ACLs requires pcsd's grant permission");
}
