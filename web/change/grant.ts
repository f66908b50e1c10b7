import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { Edits } from '../../lib/editing/workspace.js';

const sectionElements = (cib: Element, section: string): Element[] => [
  ...(cib.child('configuration')?.child(section)?.walk() ?? []),
];

/**
 * Restricts users who lack pcsd's `grant` permission. They may delete an ACL permission only along with its target.
 * @throws CibError `EACCES` if the edits change, enable or disable the ACLs
 */
export function refuseAclChanges({ base, cib }: Edits): void {
  const idsOf = (root: Element): string[] =>
    [...(root.child('configuration')?.walk() ?? [])].flatMap(({ id }) => id ?? []);
  const remaining = new Set(idsOf(cib));
  const deleted = new Set(idsOf(base).filter((id) => !remaining.has(id)));
  const aclsOf = (root: Element): string =>
    JSON.stringify(
      [
        ...sectionElements(root, 'acls'),
        ...sectionElements(root, 'crm_config').filter((pair) => pair.get('name') === 'enable-acl'),
      ]
        .filter((element) => !deleted.has(element.get('reference') ?? ''))
        .map((element) => [element.name, ...element.attributes()]),
    );
  if (aclsOf(base) !== aclsOf(cib)) throw new CibError('EACCES', "Changing ACLs requires pcsd's grant permission");
}
