import { RESOURCES } from '../../../cib/document/elements.js';
import { resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { areLastFenceDevices } from '../../../lib/editing/checks.js';
import type { RemovalPolicy } from '../../../lib/editing/transaction.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { rejectDuplicates } from '../cli/words.js';
import { finderIn } from '../editing/elements.js';
import { type Removal, removeElements, reportRemoval } from '../editing/removal.js';
import { byCharacters, listed, plural } from '../output/text.js';
import { isFenceDevice } from '../stonith/find.js';
import { primitivesIn, resourcesBy, warnOfFenceDevices } from './find.js';

/** `pcs resource remove`: stops the resources first, so that they do not become orphans. */
export async function remove(ids: readonly string[], context: PcsContext): Promise<void> {
  if (!context.isAboutCluster && context.has('no-stop')) {
    throw new CommandLineError("Only one of '--no-stop', '-f' can be used");
  }
  if (ids.length === 0) throw new CommandLineError();
  rejectDuplicates(ids);
  const { cib } = await context.workspace();
  const find = finderIn(cib);
  const unknown = ids.filter((id) => resourcesBy(find, [id]).length === 0);
  if (unknown.length > 0) {
    throw new CommandLineError(`Unable to find ${plural(unknown, 'resource')}: ${listed(unknown)}`);
  }
  warnOfFenceDevices(context, cib, ids, 'pcs stonith remove');
  if (!context.isAboutCluster) {
    context.warnOfUnchecked(
      'Resources are not going to be stopped before deletion because the command does not run on a live cluster',
    );
  } else if (context.has('force') && !context.has('future') && !context.has('no-stop')) {
    context.reports.deprecation(
      "Using '--force' to skip resource stopping is deprecated and will be removed in a future release. Specify '--future' to switch to the future behavior and use '--no-stop' to skip resource stopping.",
    );
  } else if (!context.has('no-stop')) return removeResources(context, ids, { stopsFirst: true });
  await removeResources(context, ids);
}

/**
 * Remove resources or fence devices with their dependants, and commit.
 * @throws Refused if one is missing or still runs
 */
export async function removeResources(
  context: PcsContext,
  ids: readonly string[],
  { stopsFirst = false } = {},
): Promise<void> {
  const { reports } = context;
  const workspace = await context.workspace();
  const before = workspace.cib;
  let removal: Removal = { removed: new Map(), requested: ids, holders: new Map() };
  workspace.edit((editor) => {
    removal = removeElements(editor, ids, reports);
    return [];
  });
  // Look up the removed resources in the original CIB, where their templates can still be resolved.
  const find = (id: string): Element | undefined => workspace.original.findResource(id)?.element;
  const resources = [...removal.removed].flatMap(([id, { name }]) => (RESOURCES.has(name) && find(id)) || []);
  const nodes = resources.flatMap((resource) => providedNode(context, resource) ?? []);
  const remote = nodes.length > 0 ? await import('./remote-removal.js') : undefined;
  await remote?.checkResourcesStop(context, nodes);
  checkFencingRemains(context, before, resources);
  const ordinaryResources = resources.filter((resource) => !isFenceDevice(resource));
  await checkStopped(context, ordinaryResources.map(({ id = '' }) => id).sort(byCharacters), stopsFirst);
  reports.check();
  reportRemoval(reports, removal);
  remote?.removeLocationsOn(context, workspace, nodes);
  await context.commit(workspace, stopsFirst ? removalPolicy(context) : undefined);
  await remote?.purgeNodes(context, nodes);
}

/** The remote or guest node that is removed with a resource, as up to pcs 0.11. Prints a notice. */
function providedNode({ reports }: PcsContext, resource: Element): string | undefined {
  if (resource.name !== 'primitive') return undefined;
  const { id, guestNode, isRemoteConnection } = resourceView(resource);
  if (guestNode === undefined && !isRemoteConnection) return undefined;
  const [kind, node] = guestNode === undefined ? ['remote', id] : ['guest', guestNode];
  reports.deprecation(
    `Using this command for ${kind} node '${node}' is deprecated, and leaves pacemaker_remote enabled there. Use 'pcs cluster node remove-${kind}' instead.`,
  );
  return node;
}

/** Report a forceable error if removing or disabling these resources leaves no means of fencing. */
export function checkFencingRemains({ reports }: PcsContext, cib: Element, resources: readonly Element[]): void {
  const ids = new Set(
    resources
      .flatMap(primitivesIn)
      .filter(isFenceDevice)
      .map(({ id }) => id),
  );
  if (ids.size === 0 || !areLastFenceDevices(cib, ids)) return;
  reports.forceableError(
    'Requested action leaves the cluster with no enabled means to fence nodes, resulting in the cluster not being able to recover from certain failure conditions',
  );
}

export async function checkStopped(context: PcsContext, ids: readonly string[], stopsFirst: boolean): Promise<void> {
  if (ids.length === 0) return;
  const { reports } = context;
  if (!context.isAboutCluster) {
    context.warnOfUnchecked(
      `Not checking if ${plural(ids, 'resource')} ${listed(ids)} ${plural(ids, 'is')} stopped before deletion because the command does not run on a live cluster. Deleting unstopped resources may result in orphaned resources being present in the cluster.`,
    );
    return;
  }
  const { activeNodes, currentState, isBlocked, unmanagedPart } = await import('../../../lib/waiting/waiting.js');
  const { cluster } = await currentState(await context.cib(), context.world.now());
  const running = ids.filter(
    (id) => activeNodes(cluster, id).length > 0 && (!stopsFirst || unmanagedPart(cluster, id) !== undefined),
  );
  for (const id of stopsFirst ? running : [])
    reports.warning(`'${id}' is ${isBlocked(cluster, id) ? 'blocked' : 'unmanaged'}`);
  if (running.length === 0) return;
  reports.forceableError(
    `${plural(running, 'Resource')} ${listed(running)} ${plural(running, 'is')} not stopped, removing unstopped resources can lead to orphaned resources being present in the cluster.`,
  );
}

export const removalPolicy = (context: PcsContext): RemovalPolicy => ({
  waiter: context.world,
  force: context.has('force'),
  leavesNoOrphan: true,
  stopping: (ids) => context.reports.info(`Stopping ${plural(ids, 'resource')} ${listed(ids)}`),
});

export const pushRemovalPolicy = (context: PcsContext): RemovalPolicy => ({
  ...removalPolicy(context),
  leavesNoOrphan: false,
  sparesRemaining: true,
});
