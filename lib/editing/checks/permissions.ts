import type { ConfiguredObject } from '../objects/configured.js';
import { type CheckFinding, finding } from './finding.js';

/** Warnings only: Pacemaker accepts such a permission too. The parser is loaded lazily, since most CIBs have no ACLs. */
export async function checkPermissions({ element }: ConfiguredObject): Promise<CheckFinding[]> {
  const { invalidPermissions } = await import('../../../cib/acl/invalid.js');
  return invalidPermissions(element).map((text) => finding('permission-invalid', text));
}
