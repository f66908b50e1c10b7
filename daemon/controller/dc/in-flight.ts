/** What the DC adds to the scheduler's input, so that it plans around the actions that have been sent. */

import { FULL_NODE, SENT_ACTION, type SentAction } from '../../../cib/cluster/history/in-flight.js';
import { changesRole } from '../../../cib/cluster/model/action.js';
import type { Request } from '../../../cib/operations/request.js';
import { Element } from '../../../cib/xml/element.js';
import { recordPending } from '../operations/lost.js';
import type { GraphAction } from '../transition/graph.js';
import { reportedBy } from '../transition/notifications.js';

/** The action's task, or else `probe`, `fencing` or `unfencing`. */
export function operationOf({ kind, task, interval, parameters }: GraphAction): string {
  if (kind === 'fencing') return parameters['CRM_meta_stonith_action'] === 'on' ? 'unfencing' : 'fencing';
  return task === 'monitor' && interval === 0 ? 'probe' : task;
}

export const fullNode = (name: string): Request => ({
  operation: 'create',
  section: 'status',
  input: new Element(FULL_NODE, { id: name }),
});

/**
 * @param key the action's transition key
 * @param now seconds since 1970-01-01 UTC
 * @param isFull whether a node has no free slot
 */
export function inFlight(action: GraphAction, key: string, now: number, isFull: (node: string) => boolean): Request[] {
  const { task, node, router, resource } = action;
  const host = router ?? node?.name ?? '';
  const reports = reportedBy(action);
  const sent: SentAction = {
    id: key,
    operation: operationOf(action),
    node: node?.name ?? '',
    host,
    ...(isFull(host) && { full: 'true' }),
    ...(resource && { resource: resource.id }),
    ...(reports && { reports }),
  };
  return [
    { operation: 'create', section: 'status', input: new Element(SENT_ACTION, { ...sent }) },
    // The node's own entry may be late, or erased.
    ...(changesRole(task) || task.startsWith('reload') ? recordPending(action, key, now) : []),
  ];
}
