import type { Element } from '../../../cib/xml/element.js';
import type { PcsContext } from '../cli/context.js';
import { RESOURCES } from '../editing/elements.js';
import { valueIn } from '../editing/nvset.js';
import { type Removal, removeElements, reportRemoval } from '../editing/removal.js';
import { byCharacters, listed, plural } from '../output/text.js';
import { removalPolicy } from './ordered.js';
import { isRemoteAgent } from './remote.js';

/**
 * Remove resources or fence devices with all that only makes sense with them, and write the configuration.
 * @throws Refused if some are not there, still run, or have to go in another way
 */
export async function removeResources(
  context: PcsContext,
  ids: readonly string[],
  { stopsFirst = false } = {},
): Promise<void> {
  const { reports } = context;
  const workspace = await context.workspace();
  const before = workspace.cib;
  let removal: Removal = { removed: new Map(), asked: ids, holders: new Map() };
  workspace.edit((editor) => {
    removal = removeElements(editor, ids, reports);
    return [];
  });
  const resources = [...removal.removed.values()].filter(({ name }) => RESOURCES.includes(name));
  for (const resource of resources) checkIsNoNode(context, resource);
  checkFencingStays(context, before, resources);
  const others = resources.filter((resource) => resource.get('class') !== 'stonith');
  await checkStopped(context, others.map(({ id = '' }) => id).sort(byCharacters), stopsFirst);
  reports.check();
  reportRemoval(reports, removal);
  await context.commit(workspace, stopsFirst ? removalPolicy(context) : undefined);
}

function checkIsNoNode({ reports }: PcsContext, primitive: Element): void {
  if (primitive.name !== 'primitive') return;
  const agent = ['class', 'provider', 'type'].map((name) => primitive.get(name)).join(':');
  if (valueIn(primitive, 'meta_attributes', 'remote-node') !== undefined) {
    reports.error(
      `this command is not sufficient for removing a guest node: '${primitive.id}', use 'pcs cluster node remove-guest'`,
    );
  }
  if (isRemoteAgent(agent)) {
    reports.error(
      `this command is not sufficient for removing a remote node: '${primitive.id}', use 'pcs cluster node remove-remote'`,
    );
  }
}

/** Fence devices that do not cut a node off by themselves. */
const HELPERS = new Set(['fence_heuristics_ping', 'fence_kdump', 'fence_sbd', 'fence_watchdog']);

/** Is anything left that can fence nodes, when these no longer do? */
export function checkFencingStays({ reports }: PcsContext, cib: Element, going: readonly Element[]): void {
  const ids = new Set(going.filter((element) => element.get('class') === 'stonith').map(({ id }) => id));
  if (ids.size === 0) return;
  const active = [...(cib.child('configuration')?.child('resources')?.walk() ?? [])].filter(
    (element) =>
      element.get('class') === 'stonith' &&
      !HELPERS.has(element.get('type') ?? '') &&
      valueIn(element, 'meta_attributes', 'target-role')?.toLowerCase() !== 'stopped',
  );
  const options = cib.child('configuration')?.child('crm_config');
  // The cluster notes here whether SBD runs
  const hasWatchdog = options && valueIn(options, 'cluster_property_set', 'have-watchdog') === 'true';
  if (hasWatchdog || active.length === 0 || active.some(({ id }) => !ids.has(id))) return;
  reports.objection(
    'Requested action leaves the cluster with no enabled means to fence nodes, resulting in the cluster not being able to recover from certain failure conditions',
  );
}

export async function checkStopped(context: PcsContext, ids: readonly string[], stopsFirst: boolean): Promise<void> {
  if (ids.length === 0) return;
  const { reports } = context;
  if (!context.isAboutCluster) {
    reports.warning(
      `Not checking if ${plural(ids, 'resource')} ${listed(ids)} ${plural(ids, 'is')} stopped before deletion because the command does not run on a live cluster. Deleting unstopped resources may result in orphaned resources being present in the cluster.`,
    );
    return;
  }
  const { activeResources, currentState, unmanagedPart } = await import('../../../lib/editing/state.js');
  const { cluster } = await currentState(await context.cib(), context.world.now());
  const active = activeResources(cluster);
  const running = ids.filter((id) => active.has(id) && (!stopsFirst || unmanagedPart(cluster, id) !== undefined));
  for (const id of stopsFirst ? running : [])
    reports.warning(`'${id}' is ${active.get(id)?.isBlocked ? 'blocked' : 'unmanaged'}`);
  if (running.length === 0) return;
  reports.objection(
    `${plural(running, 'Resource')} ${listed(running)} ${plural(running, 'is')} not stopped, removing unstopped resources can lead to orphaned resources being present in the cluster.`,
  );
}
