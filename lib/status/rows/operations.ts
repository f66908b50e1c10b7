/** The configured operations, with the timeouts that the scheduler gives them. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { parseRole, Role, roleName } from '../../../cib/cluster/model/role.js';
import { configuredOperations } from '../../../cib/cluster/operations/config.js';
import { operationMeta } from '../../../cib/cluster/operations/meta.js';
import { actionTimeoutMs } from '../../../cib/cluster/operations/timeout.js';
import { groupBy } from '../../../cib/order/lists.js';
import type { Row } from './columns.js';
import { type RowSelection, selects } from './selection.js';

export function operationRows(cluster: Cluster, selection: RowSelection): Row<'operations'>[] {
  const primitives = primitivesOf(cluster).filter((each) => !each.removed && selects(selection.resource, each));
  // The instances of a clone share their operations.
  return [...groupBy(primitives, ({ xml }) => xml.id).values()].flatMap(([first]) => rowsOf(first as Primitive));
}

const rowsOf = (primitive: Primitive): Row<'operations'>[] =>
  configuredOperations(primitive).map((config) => {
    const { xml, name = '', intervalMs, enabled } = config;
    const role = parseRole(config.role);
    const meta = operationMeta(primitive, primitive.activeNodes[0], name, intervalMs, config);
    return {
      resource: primitive.xml.id ?? '',
      operation: name,
      role: role === Role.unknown ? null : roleName(role),
      interval_ms: intervalMs,
      timeout_ms: actionTimeoutMs({ resource: primitive, task: name, meta }),
      enabled,
      id: xml.id ?? '',
    };
  });
