/** What the scheduler's result shows: actions that it blocks, and instances that it does not place. */

import { blocksOf } from '../../../cib/cluster/blocks.js';
import { canFence } from '../../../cib/cluster/fence.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { cloneOf, isPrimitive } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { Role, roleName } from '../../../cib/cluster/model/role.js';
import { lacksQuorum } from '../../../cib/cluster/quorum.js';
import { targetRole } from '../../../cib/cluster/target-role.js';
import { runsOnlyCorosync } from '../../../cib/cluster/waits/nodes.js';
import { memoized } from '../../../cib/order/memo.js';
import { latestAction } from '../../scheduler/actions/find.js';
import { isAvailable } from '../../scheduler/assignment/nodes.js';
import { stallOf } from '../../scheduler/graph/stall.js';
import { orderingCycles } from '../../scheduler/orderings/cycles.js';
import { inactivePrerequisites, rootsOf, staysDown } from '../explain/prerequisites.js';
import { type BlockedStop, blockedStopOf, destinationOf, isUp, type Subject } from '../explain/subject.js';
import { stopByHand } from './edits.js';
import { type Row, row, type Scopes } from './row.js';

const cyclesOf = memoized((cluster: Cluster) => orderingCycles(cluster));

/** A cycle is reported even while its resources run: they will not come back after their next stop. */
function deadlocksOf({ primitives, resource: { cluster } }: Subject): { text: string }[] {
  const stall = stallOf(cluster);
  const isStalled = stall && primitives.some(({ actions }) => actions.some((action) => stall.actions.has(action)));
  const ids = new Set(primitives.map(({ xml }) => xml.id));
  const cycles = cyclesOf(cluster);
  const own = cycles.filter(({ resources }) => resources.some((id) => ids.has(id)));
  return [...(isStalled && own.length === 0 ? cycles : own), ...(isStalled ? [stall] : [])].map(({ text }) => ({
    text,
  }));
}

export const DEADLOCK = row('subject', ({ subject }) => deadlocksOf(subject), {
  kind: 'ordering',
  text: ({ text }) => text,
});

const safeguardsOf = ({ cluster, subject }: Scopes['subject']) =>
  blocksOf(cluster).flatMap((block) => {
    const resource = subject.primitives.find(({ xml }) => xml.id === block.resource);
    const applies = block.resource === undefined ? block.kind !== 'held-node' || !isUp(subject) : resource;
    return applies ? { block, ...(resource && { resource }) } : [];
  });

/** The daemons and the exporter know these too, so `blocksOf` has their words. */
export const SAFEGUARD = row('subject', safeguardsOf, {
  kind: 'safeguard',
  text: ({ block }) => `${block.text}. ${block.release}`,
});

const REMOVED = row('resource', ({ resource }) => resource.removed, {
  kind: 'removed',
  settings: ['clone-max', 'clone-node-max', 'globally-unique'],
  text({ resource }) {
    const clone = cloneOf(resource);
    if (clone) return `${resource.id} exceeds the instance limit (clone-max=${clone.cloneMax})`;
    return `${resource.id} is orphaned (removed from the configuration)`;
  },
});

const unfencedHosts = ({ cluster, resource }: Scopes['resource']) =>
  resource.activeNodes.flatMap((host) =>
    host.unclean && (!canFence(cluster, host) || latestAction(resource, 'stop', host)?.runnable === false)
      ? { host }
      : [],
  );

const UNFENCED_HOST = row('resource', unfencedHosts, {
  kind: 'held',
  text: ({ resource, host }) => `${resource.id} cannot stop until ${host.name}, which is unclean, is fenced`,
});

function blockedStopText({ id }: Resource, { node, holders: [holder], order }: BlockedStop): string {
  const state = holder?.failed ? 'blocked after a failure' : holder?.maintenance ? 'in maintenance' : 'unmanaged';
  const cause = holder
    ? `${holder.id}, which is ${state}`
    : `${order?.task} of ${order?.first.id}, which is not scheduled (constraint ${order?.constraint})`;
  return `${id} cannot stop before ${cause}${node.shutdown ? `, so the shutdown of ${node.name} waits too` : ''}`;
}

const blockedStops = ({ resource }: Scopes['resource']) =>
  [isPrimitive(resource) ? blockedStopOf(resource) : undefined].flatMap((stop) => (stop ? { stop } : []));

/** The rows of a holder end its state. An ordering is a protection, and stays. */
const BLOCKED_STOP = row('resource', blockedStops, {
  kind: 'held',
  setBy: ({ stop }) => stop.order?.constraint,
  text: ({ resource, stop }) => blockedStopText(resource, stop),
  notice: ({ resource, stop }) => stop.node.shutdown && blockedStopText(resource, stop),
  end: ({ resource, stop: { node, order } }) => order && stopByHand(resource, [node], node.name),
});

const wantsStart = (resource: Resource): boolean =>
  resource.managed && !resource.removed && targetRole(resource) !== Role.stopped && !blockedStopOf(resource);

const hasCandidate = ({ candidates }: Resource): boolean => [...candidates.values()].some(isAvailable);

/** The scores say why. */
const NO_NODE = row(
  'resource',
  ({ resource }) => wantsStart(resource) && !resource.assigned && !hasCandidate(resource),
  {
    kind: 'no-node',
    settings: ['symmetric-cluster', 'placement-strategy', 'resource-stickiness', 'clone-node-max', 'node-health-base'],
    text: ({ resource }) => `no node can run ${resource.id}`,
  },
);

/** An unrunnable start stays optional. */
function neededStart(resource: Resource): Action | undefined {
  const start =
    resource.assigned && wantsStart(resource) ? latestAction(resource, 'start', resource.assigned) : undefined;
  return start?.optional && start.runnable ? undefined : start;
}

const fencingsBefore = (resource: Resource): Action[] =>
  (neededStart(resource)?.before ?? []).flatMap(({ action }) =>
    action.task === 'stonith' && !action.optional ? action : [],
  );

/** The nodes that may have to be fenced before it is recovered. */
export const awaitedFencings = (resource: Resource): Node[] =>
  [...resource.activeNodes, ...fencingsBefore(resource).flatMap(({ node }) => node ?? [])].filter(
    ({ unclean }) => unclean,
  );

const AWAITED_FENCING = row('resource', ({ resource }) => fencingsBefore(resource).map((action) => ({ action })), {
  kind: 'fencing',
  settings: ['requires'],
  text: ({ resource, action }) =>
    `${resource.id} is waiting for ${action.node?.name} to be ${action.meta.get('stonith_action') === 'on' ? 'unfenced' : 'fenced'}`,
});

function blockedStart(resource: Resource): Action | undefined {
  const start = neededStart(resource);
  return start?.runnable || destinationOf(resource) ? undefined : start;
}

const rootsOfStart = (resource: Resource): Action[] =>
  [blockedStart(resource)].flatMap((start) => (start ? rootsOf(start, new Set()) : []));

const joiningNode = ({ task, node }: Action): Node | undefined =>
  task === 'monitor' && node?.pending ? node : undefined;

const JOINING = row(
  'resource',
  ({ resource }) =>
    rootsOfStart(resource)
      .flatMap((root) => joiningNode(root) ?? [])
      .map((peer) => ({ peer })),
  {
    kind: 'joining',
    text: ({ cluster, resource, peer }) =>
      `${peer.name} ${runsOnlyCorosync(cluster, peer) ? 'runs only Corosync' : 'is joining'}: ${resource.id} starts after it is probed there`,
  },
);

function orderingTexts(primitive: Primitive): string[] {
  const { id, assigned, cluster } = primitive;
  // An interleaved instance is unassigned if the other clone has no matching instance.
  if (!assigned) return wantsStart(primitive) && hasCandidate(primitive) ? prerequisiteTexts(primitive) : [];
  const start = blockedStart(primitive);
  const roots = rootsOfStart(primitive);
  if (!start || roots.length > 0 || lacksQuorum(cluster))
    return roots.filter((root) => !joiningNode(root)).map((root) => rootText(primitive, root));
  const absent = prerequisiteTexts(primitive);
  const reason = requirementOf(start) ?? start.reason;
  return absent.length > 0
    ? absent
    : [`${id} cannot be started on ${assigned.name}${reason === undefined ? '' : ` (${reason})`}`];
}

const prerequisiteTexts = (primitive: Primitive): string[] =>
  inactivePrerequisites(primitive).map((first) => {
    const why = targetRole(first) === Role.stopped ? ': its target-role is Stopped' : '';
    const state = staysDown(first) ? 'will not run' : 'will run only in part';
    return `${primitive.id} is ordered after ${first.id}, which ${state}${why}`;
  });

function rootText({ id }: Primitive, root: Action): string {
  const target = root.resource ? ` of ${root.resource.id}` : root.node ? ` of ${root.node.name}` : '';
  const requirement = root.node?.online === false ? undefined : requirementOf(root);
  const state = requirement ? `blocked: ${requirement}` : `not possible${whyUnrunnable(root)}`;
  return `${id} is ordered after ${root.task}${target}, which is ${state}`;
}

/** Rewords the scheduler's reason `unrunnable RESOURCE TASK`. */
function requirementOf({ reason = '' }: Action): string | undefined {
  const [, id, task = ''] = /^unrunnable (\S+) (\S+)$/.exec(reason) ?? [];
  if (id === undefined) return undefined;
  return /^running$|ed$/.test(task) ? `it needs ${id} to be ${task}` : `it needs the ${task} of ${id}`;
}

function whyUnrunnable({ resource, node, reason, task }: Action): string {
  if (node && !node.online) return `: ${node.name} is ${node.unclean ? 'unclean and cannot be fenced' : 'offline'}`;
  if (reason !== undefined) return `: ${reason}`;
  if (!resource || task !== 'start') return '';
  if (resource.nextRole === Role.stopped && targetRole(resource) === Role.stopped) {
    return `: its target-role is ${roleName(Role.stopped)}`;
  }
  return resource.assigned ? '' : ': no node can run it';
}

const ORDERING = row(
  'resource',
  ({ resource }) => isPrimitive(resource) && orderingTexts(resource).map((text) => ({ text })),
  {
    kind: 'ordering',
    settings: ['clone-min'],
    text: ({ text }) => text,
  },
);

export const ACTIONS: readonly Row[] = [
  REMOVED,
  UNFENCED_HOST,
  BLOCKED_STOP,
  NO_NODE,
  AWAITED_FENCING,
  JOINING,
  ORDERING,
];
