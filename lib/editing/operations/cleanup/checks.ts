import type { Node } from '../../../../cib/cluster/model/node.js';
import { topResource } from '../../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { parseRole, Role } from '../../../../cib/cluster/model/role.js';
import { isTrue } from '../../../../cib/options/boolean.js';
import { healthOf } from '../../../status/node-state.js';
import { element } from '../../../status/xml/make.js';
import type { Remark } from '../operation.js';

/** Conditions that may keep a resource from being started, promoted or managed. */
export interface Checks {
  /** The top-level resource. */
  readonly top: Resource;
  readonly remainStopped: boolean;
  readonly unpromotable: boolean;
  readonly unmanaged: boolean;
  /** The node that holds its shutdown lock. */
  readonly lockedTo: string | undefined;
  /** All candidate nodes are unhealthy. */
  readonly unhealthy: boolean;
}

/** @param node restricts the health check to this node */
export function checksOf(resource: Resource, node: Node | undefined): Checks {
  const top = topResource(resource);
  const role = parseRole(resource.meta.get('target-role'));
  const managed = resource.meta.get('is-managed');
  const candidates = [...resource.candidates.nodes];
  return {
    top,
    remainStopped: role === Role.stopped,
    unpromotable: role === Role.unpromoted && top.promotable,
    unmanaged: managed !== undefined && !isTrue(managed),
    lockedTo: resource.lockNode?.name,
    unhealthy: node
      ? isUnhealthy(node, resource)
      : candidates.length > 0 && candidates.every((each) => isUnhealthy(each, resource)),
  };
}

/** The other strategies add health to the placement score, so they exclude no node by themselves. */
function isUnhealthy(node: Node, resource: Resource): boolean {
  const { cluster, meta } = topResource(resource);
  if (isTrue(meta.get('allow-unhealthy-nodes'))) return false;
  switch (cluster.options.healthStrategy) {
    case 'migrate-on-red':
      return healthOf(cluster, node) === 'red';
    case 'only-green':
      return healthOf(cluster, node) !== 'green';
    default:
      return false;
  }
}

/** One sentence for each condition. XML has a `check` element even if there is none. */
export function checksRemark(checks: Checks): Remark {
  const { top, remainStopped, unpromotable, unmanaged, lockedTo, unhealthy } = checks;
  const xml = element('check', {
    id: top.id,
    remain_stopped: remainStopped || undefined,
    promotable: unpromotable ? false : undefined,
    unmanaged: unmanaged || undefined,
    'locked-to': lockedTo,
    unhealthy: unhealthy || undefined,
  });
  return { code: 'stays-down', text: sentences(checks).join('\n'), xml: [xml] };
}

function sentences({ top, remainStopped, unpromotable, unmanaged, lockedTo, unhealthy }: Checks): string[] {
  const { id, cluster } = top;
  const strategy = cluster.options.text.get('node-health-strategy');
  return [
    ...(remainStopped ? [`Configuration specifies '${id}' should remain stopped`] : []),
    ...(unpromotable ? [`Configuration specifies '${id}' should not be promoted`] : []),
    ...(unmanaged ? [`Configuration prevents cluster from stopping or starting unmanaged '${id}'`] : []),
    ...(lockedTo === undefined ? [] : [`'${id}' is locked to node ${lockedTo} due to shutdown`]),
    ...(unhealthy ? [`'${id}' cannot run on unhealthy nodes due to node-health-strategy='${strategy}'`] : []),
  ];
}
