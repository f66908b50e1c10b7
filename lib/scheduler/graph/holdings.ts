/**
 * Where resources are active, for the DC's interlock. As an independent check, it reads the history entries itself and
 * uses nothing that `unpack` has concluded from them. It counts only positive evidence: wrongly reporting a resource as
 * active would block its start.
 */

import { isLastEntry } from '../../../cib/cluster/history/operation.js';
import { MIGRATION_SOURCE } from '../../../cib/cluster/history/order.js';
import { historiesIn } from '../../../cib/cluster/model/history.js';
import { Element } from '../../../cib/xml/element.js';

type Role = 'started' | 'promoted';

/** By operation and exit status. A pending operation has the status 193. */
const ROLES: ReadonlyMap<string, Role> = new Map([
  ['start 0', 'started'],
  ['start 193', 'started'],
  ['migrate_from 0', 'started'],
  ['demote 0', 'started'],
  ['monitor 0', 'started'],
  ['monitor 190', 'started'],
  ['promote 0', 'promoted'],
  ['promote 193', 'promoted'],
  ['monitor 8', 'promoted'],
  ['monitor 191', 'promoted'],
]);

const outcomeOf = (entry: Element): string => `${entry.get('operation')} ${entry.get('rc-code')}`;

/** The entries of the last call. A recurring monitor's success and its failure share a call ID. */
function newestEntries(history: Element): Element[] {
  const entries = history.elements('lrm_rsc_op');
  const callOf = (entry: Element): number => {
    const call = Number(entry.get('call-id'));
    return call < 0 && isLastEntry(entry) ? Number.POSITIVE_INFINITY : call;
  };
  const newest = Math.max(0, ...entries.map(callOf));
  return entries.filter((entry) => callOf(entry) === newest);
}

function recordedRole(history: Element): Role | undefined {
  const [role, ...others] = newestEntries(history).map((entry) => ROLES.get(outcomeOf(entry)));
  return others.every((other) => other === role) ? role : undefined;
}

/** Between `migrate_to` and `migrate_from`, only the source's history shows that the resource has arrived. */
function hasArrived(history: Element, status: Element): boolean {
  const source = history.get(MIGRATION_SOURCE);
  const sourceHistory = source && historiesIn(status.child('node_state', source)).find(({ id }) => id === history.id);
  return !!sourceHistory && sourceHistory.elements('lrm_rsc_op').some((entry) => outcomeOf(entry) === 'migrate_to 0');
}

/** @param isConfigured whether a node ID is in the configuration; removed nodes are assumed to be down */
export function holdingsXml(cib: Element, isConfigured: (node: string) => boolean): Element {
  const holdings = new Element('interlock');
  const status = cib.child('status');
  if (!status) return holdings;
  for (const state of status.elements('node_state')) {
    const node = state.id ?? '';
    for (const history of isConfigured(node) ? historiesIn(state) : []) {
      const role = recordedRole(history) ?? (hasArrived(history, status) ? 'started' : undefined);
      if (role) holdings.append(new Element('holding', { node, resource: history.id ?? '', role }));
    }
  }
  return holdings;
}
