import { RESOURCES_AND_TEMPLATES } from '../../../cib/document/elements.js';
import type { Element } from '../../../cib/xml/element.js';
import type { ConfiguredObject } from '../objects/configured.js';
import type { Workspace } from '../workspace/workspace.js';
import { type CheckFinding, finding, findingOn } from './finding.js';
import type { ObjectScope } from './scope.js';

/** The parser is loaded lazily, since most CIBs have no ACLs. */
export async function checkPermissions(
  { element }: ConfiguredObject,
  { workspace }: ObjectScope,
): Promise<CheckFinding[]> {
  const { invalidPermissions } = await import('../../../cib/acl/invalid.js');
  return [
    ...invalidPermissions(element).map((text) => finding('permission-invalid', text)),
    ...element.elements('acl_permission').flatMap((permission) => checkPrimitivePath(workspace, permission)),
  ];
}

/** crm's shortcuts `meta:`, `params:` and `utilization:` give such a path, whatever the resource is. */
const PRIMITIVE_PATH = /^\/\/primitive(?<rest>\[@id='(?<id>[^']+)'\][^|]*)$/;

function checkPrimitivePath(workspace: Workspace, permission: Element): CheckFinding[] {
  const { id = '', rest } = PRIMITIVE_PATH.exec(permission.get('xpath') ?? '')?.groups ?? {};
  const actual = workspace.findResource(id)?.element.name ?? '';
  if (actual === 'primitive' || !RESOURCES_AND_TEMPLATES.has(actual)) return [];
  const problem = `${permission.get('kind')} permission ${permission.id} selects nothing, because ${id} is not a primitive`;
  const advice = `use xpath:"//${actual}${rest}"`;
  return [
    { ...findingOn(permission.parent?.id ?? '', 'permission-invalid', `${problem}: ${advice}`), detail: permission.id },
  ];
}
