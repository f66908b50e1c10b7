/** ACL permissions that cannot be evaluated. */
import { invalidPermissions } from '../../../cib/acl/invalid.js';
import { sectionIn } from '../../../cib/view/view.js';
import { crm } from '../../protection/fixes.js';
import { finding, type HealthFinding } from '../codes.js';
import type { Survey } from '../survey.js';

export function* checkPermissions({ cluster }: Survey): Iterable<HealthFinding> {
  for (const role of sectionIn(cluster.cib, 'acls')?.elements('acl_role') ?? []) {
    const inspect = crm('configure', 'show', role.id ?? '');
    for (const text of invalidPermissions(role)) yield finding('permission-invalid', text, { inspect });
  }
}
