/** The obstacles that are easily forgotten, and can block a recovery, as findings. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { bundleOf, topResource } from '../../../cib/cluster/model/relations.js';
import { groupBy } from '../../../cib/order/lists.js';
import { crm } from '../../protection/fixes.js';
import { accountOf } from '../../services/account.js';
import type { Copy } from '../../services/cib-copy.js';
import { missingIn } from '../../services/down.js';
import { crmCommand } from '../../services/explain/correction.js';
import type { Columns } from '../../services/obstacles/row.js';
import { type Found, obstaclesIn } from '../../services/obstacles/table.js';
import { everythingIn } from '../../services/obstacles/views.js';
import { finding, type HealthFinding } from '../codes.js';
import { configuredId, hostsOf } from '../survey.js';

type Obstacle = Found<Columns['finding']>;

export interface Leftover {
  readonly finding: HealthFinding;
  /** Its name in messages. */
  readonly name: string;
  lift(copy: Copy): void;
}

/** A fix may be run unattended, so an obstacle has none while it needs a repair. */
function remedyOf({ value, resource, end }: Obstacle): Pick<HealthFinding, 'fix' | 'inspect'> {
  const { repair, corrections = [] } = value.fix ? { repair: undefined, corrections: [value.fix] } : (end() ?? {});
  if (corrections.length === 0 || (repair && !resource)) return {};
  // A cleanup would repeat the failed action at once. `why` knows whether a change is to be undone instead.
  if (repair && resource && missingIn(accountOf([topResource(resource)])).length > 0)
    return { inspect: crm('resource', 'why', bundleOf(resource)?.id ?? configuredId(resource)) };
  return { fix: corrections.map(crmCommand).join(' && ') };
}

export function leftoversIn(cluster: Cluster): Leftover[] {
  const found = obstaclesIn(cluster, 'finding', { ...everythingIn(cluster), nodes: hostsOf(cluster) });
  return [...groupBy(found, ({ value }) => value.name)].map(([name, same]) => {
    const first = same[0] as Obstacle;
    const { value, node, resource } = first;
    const place = {
      ...(node && { node: node.name }),
      ...(resource && !value.isShared && { resource: configuredId(resource) }),
    };
    return {
      name,
      finding: finding(value.code, value.text, { ...place, ...remedyOf(first) }),
      lift(copy) {
        for (const each of same) each.lift(copy);
      },
    };
  });
}
