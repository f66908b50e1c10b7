import type { ControllerEffect } from './effects.js';
import { remoteState } from './nodes.js';
import type { GraphAction } from './transition/graph.js';

/** What the coordinator does itself for a cluster action; nothing if it is for a node. */
export function clusterEffects({ task, node, resource, parameters, inCib }: GraphAction): ControllerEffect[] {
  const history = `/cib/status/node_state[@uname='${node?.name}']/lrm/lrm_resources/lrm_resource[@id='${resource?.id}']`;
  const erase = (xpath: string): ControllerEffect => ({ kind: 'write', request: { operation: 'delete', xpath } });
  if (task === 'clear_failcount') {
    const operation = parameters['CRM_meta_operation'];
    const interval = operation === undefined ? undefined : Number(parameters['CRM_meta_interval'] ?? 0);
    const which = operation === undefined ? '' : `[@operation='${operation}'][@interval='${interval}']`;
    return [
      { kind: 'clear-failures', filter: { resource: resource?.id, node: node?.name, operation, interval } },
      erase(`${history}/lrm_rsc_op[@id='${resource?.id}_last_failure_0']${which}`),
    ];
  }
  return task === 'lrm_delete' && inCib ? [erase(history)] : [];
}

/** Remote nodes enter or leave maintenance: the scheduler and whoever is connected to them have to know. */
export const maintenanceEffects = ({ maintenance = [] }: GraphAction): ControllerEffect[] =>
  maintenance.flatMap(({ node, isOn }) => [
    { kind: 'write', request: remoteState(node, { node_in_maintenance: isOn ? '1' : '0' }) },
    { kind: 'send', message: { kind: 'maintenance', node, isOn } },
  ]);
