import { IN_FLIGHT } from '../../../cib/cluster/history/in-flight.js';
import { failureId } from '../../../cib/cluster/history/operation.js';
import { MIGRATION_SOURCE } from '../../../cib/cluster/history/order.js';
import type { Request } from '../../../cib/operations/request.js';
import { Element } from '../../../cib/xml/element.js';
import { xpathLiteral } from '../../../cib/xpath/literal.js';

/** XPath of a `node_state`, by node id. */
export const statePath = (id: string): string => `/cib/status/node_state[@id=${xpathLiteral(id)}]`;

/** XPath of a resource's history on a named node, or of one entry in it. */
export function historyPath(node: string, resource: string, entry?: string): string {
  const state = `/cib/status/node_state[@uname=${xpathLiteral(node)}]`;
  const history = `${state}/lrm/lrm_resources/lrm_resource[@id=${xpathLiteral(resource)}]`;
  return entry === undefined ? history : `${history}/lrm_rsc_op[@id=${xpathLiteral(entry)}]`;
}

/**
 * XPath of a resource's last failure, with the entry of the recurring operation that reported it.
 * @param predicate XPath predicates that the failure has to meet
 */
export function failurePath(node: string, resource: string, predicate = ''): string {
  const failure = `lrm_rsc_op[@id=${xpathLiteral(failureId(resource))}]${predicate}`;
  const isReporter = `@interval!='0' and @transition-key=../${failure}/@transition-key`;
  return `${historyPath(node, resource)}/${failure}|${historyPath(node, resource)}/lrm_rsc_op[${isReporter}]`;
}

/** XPath of a resource's pending `migrate_to` and `migrate_from` entries. */
export const pendingMigrationsPath = (node: string, resource: string): string =>
  `${historyPath(node, resource)}/lrm_rsc_op[@call-id='-1'][@operation='migrate_to' or @operation='migrate_from']`;

/** Set attributes of a remote node's `node_state`. */
export const remoteState = (name: string, values: Readonly<Record<string, string>>): Request =>
  addHistory(new Element('node_state', { remote_node: 'true', id: name, uname: name, ...values }));

/** Merges a `node_state` into the status section. */
export const addHistory = (state: Element): Request => ({
  operation: 'modify',
  section: 'status',
  input: state,
  options: { canCreate: true },
});

/** Replaces a node's whole resource history. */
export const replaceHistory = (state: Element, keepsLocks: boolean): Request[] => [
  ...removeHistory(state.id ?? '', keepsLocks),
  addHistory(state),
];

/**
 * XPath of the resource histories on the targets of migrations from `source`. Only the source's history shows that the
 * resource may run on the target, so when that history is erased, the target must be probed again.
 */
export function migrationTargetsPath(source: string, resource?: string): string {
  const predicate = resource === undefined ? '' : `[@id=${xpathLiteral(resource)}]`;
  return `/cib/status/node_state/lrm/lrm_resources/lrm_resource${predicate}[@${MIGRATION_SOURCE}=${xpathLiteral(source)}]`;
}

/**
 * Deletes a node's resource history.
 * @param keepsLocks keep its shutdown locks
 */
export function removeHistory(id: string, keepsLocks: boolean): Request[] {
  const history = `${statePath(id)}/lrm`;
  const resources = `${history}/lrm_resources/lrm_resource`;
  const unlocked = [
    `${resources}[not(@shutdown-lock) or @shutdown-lock='0']`,
    `${resources}/lrm_rsc_op`,
    `${history}/@${IN_FLIGHT}`,
  ];
  const old = [migrationTargetsPath(id), ...(keepsLocks ? unlocked : [history])];
  return old.map((xpath) => ({ operation: 'delete', xpath, options: { multiple: true } }));
}
