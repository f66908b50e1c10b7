/** A cleanup or refresh, for crm and crm_resource. */

import { doubleRunsOf } from '../../../../cib/cluster/double-runs.js';
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../../cib/cluster/model/node.js';
import { isRemoteNode, topResource, within, withinAll } from '../../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { DOUBLE_RUN, DOUBLE_RUNS, readDoubleRun } from '../../../../cib/document/double-runs.js';
import { hashOrder } from '../../../../cib/order/hash.js';
import { xpathLiteral } from '../../../../cib/xpath/literal.js';
import type { CibClient } from '../../../clients/cib/client.js';
import { withClient } from '../../../clients/with-client.js';
import type { Daemons } from '../../../command/daemons.js';
import { noticesIn } from '../../../services/obstacles/views.js';
import type { State } from '../../locations/plan.js';
import { type OperationEdits, OperationFailed, type Remark } from '../operation.js';
import { checksOf, checksRemark } from './checks.js';
import { Cleaner, type FailureFilter, type HistoryDaemons, isLost, keepsNodeOnline, type Target } from './cleaner.js';
import { routeTo, unreachable } from './route.js';
import { cleanedStatus } from './status.js';

export interface Cleanup {
  /** By the names that the user gave; undefined for all resources. */
  readonly resources: ReadonlyMap<string, Resource> | undefined;
  readonly node: Node | undefined;
  /** Only the named resource, instead of its whole service. */
  readonly force: boolean;
  /** The user accepts a second copy. A cleanup then confirms that a resource has stopped where its agent cannot tell. */
  readonly confirmsStop?: boolean;
  /** Undefined for a refresh, which clears the whole history. */
  readonly failures: FailureFilter | undefined;
}

interface CleanupTarget {
  readonly backend: CibClient['backend'];
  readonly daemons: Pick<Daemons, 'controller' | 'attributes'>;
  readonly shadow: string | undefined;
}

/** The daemons do it on a running cluster. A shadow copy gets the status without the histories, and a file stays as it is. */
export function cleanup(state: State, wanted: Cleanup, target: CleanupTarget, remarks: Remark[]): OperationEdits {
  const { resources, node, failures } = wanted;
  const { backend, daemons, shadow } = target;
  if (!failures && !resources && node && isLost(node) && backend !== 'file') throw refusalOn(node);
  // Throws if the remote node has no connection through which to probe it.
  if (!failures && !resources && node && isRemoteNode(node)) routeTo(node);
  const skip = (text: string): number => remarks.push({ code: 'skipped', text });
  const roots = resources && [...resources.values()].map((each) => rootOf(each, wanted));
  const edits = cleanedStatus(state, roots, wanted, backend !== 'shadow');
  if (backend === 'file') {
    const send = async (): Promise<false> => {
      const text = `Dry run: skipping clean-up of ${node?.name ?? 'all nodes'} due to CIB_file`;
      if (resources) await cleanEach(wanted, remarks, undefined);
      else remarks.push({ code: 'note', text });
      return false;
    };
    return { ...edits, send };
  }
  if (backend === 'preview') skip('The resources would be probed again; this assumes that the probes find no change');
  if (backend === 'shadow') {
    for (const name of resources?.keys() ?? ['all resources'])
      skip(
        `Cleaned up ${name} on ${node?.name ?? 'all nodes'} in shadow copy ${shadow} only; the cluster is unchanged`,
      );
  }
  if (backend !== 'live') return edits;
  return {
    ...edits,
    async send(client) {
      await withDaemons(client, daemons, (connected) => request(state.cluster, wanted, connected, remarks));
      await dismissDoubleRuns(client, state.cluster, roots, node);
      // A refresh is how the cluster learns that a copy has been stopped.
      const resources = failures ? withinAll(roots ?? state.cluster.resources) : [];
      for (const text of noticesIn(state.cluster, { resources })) remarks.push({ code: 'overridden', text });
    },
  };
}

/**
 * The record of a double run stays while both copies run.
 * @param roots undefined for all resources, including deleted ones
 */
async function dismissDoubleRuns(
  client: CibClient,
  cluster: Cluster,
  roots: readonly Resource[] | undefined,
  node: Node | undefined,
): Promise<void> {
  const lasting = doubleRunsOf(cluster).map(({ resource }) => resource);
  for (const { resource, nodes } of cluster.cib.child('status')?.elements(DOUBLE_RUN).map(readDoubleRun) ?? []) {
    const isNamed = roots?.some((root) => [...within(root)].some(({ xml }) => xml.id === resource)) ?? true;
    if (!isNamed || lasting.includes(resource) || (node && !nodes.split(' ').includes(node.name))) continue;
    const xpath = `${DOUBLE_RUNS}[@id=${xpathLiteral(resource)}]`;
    await client.call({ operation: 'delete', xpath, options: { multiple: true } });
  }
}

const refusalOn = ({ name }: Node): OperationFailed =>
  new OperationFailed(
    'ENOTCONN',
    `Cannot refresh resources on ${name}: ${name} is UNCLEAN, and only its history shows what may still run there. Fence it, or power it off and only then run: stonith_admin --confirm ${name}`,
  );

const rootOf = (resource: Resource, { force }: Cleanup): Resource => (force ? resource : topResource(resource));

function withDaemons(
  client: CibClient,
  daemons: CleanupTarget['daemons'],
  use: (connected: HistoryDaemons) => Promise<void>,
): Promise<void> {
  return withClient(daemons.controller().catch(unreachable), (controller) =>
    withClient(daemons.attributes().catch(unreachable), (attributes) => use({ client, controller, attributes })),
  );
}

async function request(cluster: Cluster, wanted: Cleanup, daemons: HistoryDaemons, remarks: Remark[]): Promise<void> {
  const { resources, node, failures } = wanted;
  const nodes = node ? [node] : cluster.nodes;
  for (const entry of resources ?? [undefined]) {
    if (await delegate(entry, wanted, daemons, remarks)) continue;
    const cleaner = new Cleaner(daemons, cluster, remarks);
    if (entry) await cleanEach({ ...wanted, resources: new Map([entry]) }, remarks, cleaner);
    else if (failures) await cleaner.cleanFailures(nodes, node, failures);
    else await cleaner.refreshAll(nodes, node);
    await cleaner.finish();
  }
}

/**
 * Clean up each primitive on each node, then report settings that may still keep it from running.
 * @param cleaner undefined for a CIB file
 */
async function cleanEach(wanted: Cleanup, remarks: Remark[], cleaner: Cleaner | undefined): Promise<void> {
  const { resources = new Map<string, Resource>(), node, force, failures } = wanted;
  const skip = (text: string): number => remarks.push({ code: 'skipped', text });
  for (const resource of resources.values()) {
    const root = rootOf(resource, wanted);
    const targets = cleanupTargets(root, node, force);
    const end = targets.findIndex(([, place]) => !place.probesAllowed);
    const reached = end < 0 ? targets : targets.slice(0, end);
    if (cleaner) await cleaner.cleanResources(reached, node, failures, wanted.confirmsStop);
    else
      for (const [part, place] of reached)
        skip(`Dry run: skipping clean-up of ${part.id} on ${place.name} due to CIB_file`);
    const [part, place] = targets[end] ?? [];
    const checks = checksOf(root, node);
    const isReleased = cleaner && !failures && checks.lockedTo === node?.name;
    // Pacemaker exits with 0 in this case.
    if (part && place) skip(`Unable to clean up ${part.id} because resource discovery disabled on ${place.name}`);
    else remarks.push(checksRemark(isReleased ? { ...checks, lockedTo: undefined } : checks));
  }
}

/**
 * Delegate the whole request if the controller client supports that, as on Pacemaker.
 * @returns whether it did
 */
async function delegate(
  [name, resource]: readonly [string?, Resource?] = [],
  wanted: Cleanup,
  { controller }: HistoryDaemons,
  remarks: Remark[],
): Promise<boolean> {
  const { node, force, failures } = wanted;
  if (!controller.cleanUp) return false;
  // Pacemaker's refresh of a working connection or guest would interrupt everything on that node.
  const parts = resource && !failures ? [...within(rootOf(resource, wanted))] : [];
  if (parts.some((part) => part.activeNodes.some((host) => keepsNodeOnline(part, host)))) return false;
  const action = failures ? 'cleanup' : 'refresh';
  const output = await controller.cleanUp({ action, resource: name, node: node?.name, force, ...failures });
  for (const text of output.split('\n').filter(Boolean)) remarks.push({ code: 'note', text });
  // Pacemaker's text output already includes these checks.
  if (resource) remarks.push({ ...checksRemark(checksOf(resource, node)), text: '' });
  return true;
}

/** The pairs of primitive and node to clean up. */
function cleanupTargets(resource: Resource, node: Node | undefined, force: boolean): Target[] {
  if (resource.children.length > 0) return resource.children.flatMap((child) => cleanupTargets(child, node, force));
  const nodes = node ? [node] : nodesFor(resource, force).filter(({ online }) => online);
  return nodes.map((each) => [resource, each] as const);
}

/** The nodes that may have history for the resource, in Pacemaker's order. */
function nodesFor(resource: Resource, force: boolean): Node[] {
  const { probed, candidates, cluster } = resource;
  if (probed.size > 0) return pacemakerOrder([...probed.keys()]);
  if (force) return [...cluster.nodes];
  const nodes = pacemakerOrder([...candidates.nodes]);
  return resource.exclusiveProbes ? nodes.filter((node) => (candidates.get(node)?.score ?? -1) >= 0) : nodes;
}

/** Pacemaker's node lists are in reverse hash table order. */
function pacemakerOrder(nodes: readonly Node[]): Node[] {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  return hashOrder(byId.keys())
    .flatMap((id) => byId.get(id) ?? [])
    .reverse();
}
