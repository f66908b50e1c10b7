/** The state of a cluster as flat rows. */
import { failureIndex } from '../../../cib/cluster/failcounts.js';
import { withoutInstance } from '../../../cib/cluster/find.js';
import { heldOutText } from '../../../cib/cluster/held-nodes.js';
import { historyKey } from '../../../cib/cluster/history/operation.js';
import { readEntry } from '../../../cib/cluster/history/record.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { bundleOf, isGuest, primitivesOf, printableId } from '../../../cib/cluster/model/relations.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { parseRole, Role, roleName } from '../../../cib/cluster/model/role.js';
import { type Instance, instancesWithin } from '../../../cib/cluster/placement/instances.js';
import { maskedValue } from '../../../cib/options/secrets.js';
import { transientAttributes } from '../../../cib/view/view.js';
import { shownFailures } from '../failures.js';
import { healthOf } from '../node-state.js';
import { parseOperationKey } from '../operation-key.js';
import { agentText, stateText } from '../primitive.js';
import { ALL } from '../view.js';
import { type Row, type TableName, timeCell } from './columns.js';
import { constraintRows } from './constraints.js';
import { operationRows } from './operations.js';
import { type IdKind, type RowSelection, selectionOf, selects } from './selection.js';
import { serviceRows } from './services.js';

function resourceRows(cluster: Cluster, selection: RowSelection): Row<'resources'>[] {
  const isOnNode = (instance: Instance | undefined): boolean =>
    selects(selection.node, instance?.place, instance && cluster.nodesByName.get(instance.node.toLowerCase()));
  return primitivesOf(cluster)
    .filter((primitive) => selects(selection.resource, primitive))
    .flatMap((primitive) => {
      const instances = instancesWithin(primitive);
      const listed = instances.length > 0 || primitive.removed ? instances : [undefined];
      return listed.filter(isOnNode).map((instance) => resourceRow(primitive, instance));
    });
}

function resourceRow(primitive: Primitive, instance: Instance | undefined): Row<'resources'> {
  const targetRole = parseRole(primitive.meta.get('target-role'));
  return {
    id: printableId(primitive),
    role: stateText(primitive, true),
    node: instance?.node ?? null,
    failed: primitive.failed,
    state: instance?.state ?? 'stopped',
    managed: primitive.managed,
    target_role: targetRole === Role.unknown ? null : roleName(targetRole),
    parent: (bundleOf(primitive) ?? primitive.parent)?.xml.id ?? null,
    agent: agentText(primitive),
  };
}

const nodeRows = (cluster: Cluster, selection: RowSelection): Row<'nodes'>[] =>
  cluster.nodes
    .filter((node) => selects(selection.node, node))
    .map((node) => ({
      name: node.name,
      state: nodeState(node),
      online: node.online,
      standby: node.standby,
      maintenance: node.maintenance,
      dc: node === cluster.dc,
      type: isGuest(node) ? 'guest' : node.kind,
      resources: node.running.length,
      id: node.id,
      health: healthOf(cluster, node),
      quorate: node.online && cluster.quorate,
      held: heldOutText(cluster, node) !== undefined,
    }));

export function nodeState({ unclean, pending, online, maintenance, standby }: Node): string {
  if (unclean) return 'unclean';
  if (pending) return 'pending';
  if (!online) return 'offline';
  if (maintenance) return 'maintenance';
  return standby ? 'standby' : 'online';
}

export function failureRows(cluster: Cluster, selection: RowSelection): Row<'failures'>[] {
  const selected = selection.resource && new Set([...selection.resource].map(printableId));
  return shownFailures(cluster, { onlyNodes: ALL, onlyResources: ALL }).flatMap((entry) => {
    const key = parseOperationKey(historyKey(entry));
    const node = cluster.nodesByName.get(entry.get('uname')?.toLowerCase() ?? '');
    if (!key || !node) return [];
    if (!selects(selected, key.resource, withoutInstance(key.resource)) || !selects(selection.node, node)) return [];
    const { exact, stripped } = failureIndex(cluster, node);
    const { time, exit, result, reason = null } = readEntry(entry);
    return {
      resource: key.resource,
      node: node.name,
      operation: key.task,
      interval_ms: key.intervalMs,
      fail_count: (stripped.get(key.resource) ?? exact.get(key.resource))?.failCount ?? 0,
      time: timeCell(time / 1000),
      exit_code: exit,
      result,
      reason,
    };
  });
}

/** Attributes that the cluster keeps for itself. */
export const INTERNAL_ATTRIBUTE = /^(?:fail-count-|last-failure-|shutdown$|terminate$|#(?!health))/;

function attributeRows({ cib, nodes }: Cluster, selection: RowSelection, { secret }: RowOptions): Row<'attributes'>[] {
  return nodes
    .filter((node) => selects(selection.node, node))
    .flatMap((node) => {
      const state = cib.child('status')?.child('node_state', node.id);
      const transient = state && transientAttributes(state).values();
      return [...node.attributes]
        .filter(([name]) => !INTERNAL_ATTRIBUTE.test(name))
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([name, value]) => ({
          node: node.name,
          name,
          lifetime: transient?.get(name) === value ? 'reboot' : 'forever',
          value: maskedValue(name, value, secret),
        }));
    });
}

const ticketRows = ({ tickets }: Cluster, selection: RowSelection): Row<'tickets'>[] =>
  [...tickets.values()]
    .filter(({ id }) => selects(selection.ticket, id))
    .map(({ id, granted, standby, lastGranted }) => ({ id, granted, standby, last_granted: timeCell(lastGranted) }));

interface RowOptions {
  /** The names of the attributes to mask. */
  readonly secret?: RegExp | undefined;
  /** For the activities of services. */
  readonly scheduled?: Cluster | undefined;
}

interface Table<Name extends TableName> {
  /** What an id may name. */
  readonly kinds: readonly IdKind[];
  rows(cluster: Cluster, selection: RowSelection, options: RowOptions): Row<Name>[];
}

const TABLES: { readonly [Name in TableName]: Table<Name> } = {
  resources: { kinds: ['resource', 'node'], rows: resourceRows },
  nodes: { kinds: ['node'], rows: nodeRows },
  failures: { kinds: ['resource', 'node'], rows: failureRows },
  attributes: { kinds: ['node'], rows: attributeRows },
  constraints: { kinds: ['constraint', 'resource', 'node'], rows: constraintRows },
  tickets: { kinds: ['ticket'], rows: ticketRows },
  operations: { kinds: ['resource'], rows: operationRows },
  services: {
    kinds: ['resource', 'node'],
    rows: (cluster, selection, { scheduled }) => serviceRows(cluster, selection, failureRows(cluster, {}), scheduled),
  },
};

/**
 * @param cluster with its constraints unpacked, for services or if any is about a ticket
 * @throws CibError `ENXIO` for an unknown id
 */
export function rowsOf<Name extends TableName>(
  cluster: Cluster,
  name: Name,
  ids: readonly string[],
  options: RowOptions = {},
): Row<Name>[] {
  const { kinds, rows }: Table<Name> = TABLES[name];
  return rows(cluster, selectionOf(cluster, kinds, ids), options);
}
