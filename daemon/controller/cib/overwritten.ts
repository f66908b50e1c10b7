import type { Element } from '../../../cib/xml/element.js';
import type { Notification } from '../../../lib/clients/cib/client.js';
import { isFromDaemon } from '../../../lib/clients/cib/touches.js';

/** Node states, their resource history and the DC's `reprobes`. Transient attributes are left to the attribute manager. */
const STATE = /^\/cib\/status(?:$|\/reprobes|\/node_state(?:\[[^\]]*\])?(?:$|\/lrm))/;
const NODE = /^\/cib(?:\/configuration(?:\/nodes(?:\/node\[[^\]]*\])?)?)?$/;
const ROOT_ATTRIBUTES = ['dc-uuid', 'have-quorum'];

/** Whether another client changed state that controllers own, as by erasing the CIB or restoring an older copy. */
export const isOverwriting = (change: Notification): boolean =>
  change.isTakeover || (!isFromDaemon(change) && change.patch.elements('change').some(concernsState));

function concernsState(change: Element): boolean {
  const path = change.get('path') ?? '';
  switch (change.get('operation')) {
    case 'create':
      return STATE.test(`${path}/${change.elements()[0]?.name}`);
    case 'delete':
      return STATE.test(path) || NODE.test(path);
    case 'modify': {
      const changed = change.child('change-list')?.elements() ?? [];
      return path === '/cib'
        ? changed.some((one) => ROOT_ATTRIBUTES.includes(one.get('name') ?? ''))
        : STATE.test(path);
    }
    default:
      return false;
  }
}
