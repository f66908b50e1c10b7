import { blocksOf } from '../../../cib/cluster/blocks.js';
import { canFence } from '../../../cib/cluster/fence.js';
import { isProbeEntry, mayBeActive } from '../../../cib/cluster/history/operation.js';
import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { cloneOf, primitivesIn, printableId, withAncestors, within } from '../../../cib/cluster/model/relations.js';
import type { Clone, Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { Role, roleName } from '../../../cib/cluster/model/role.js';
import { operationsOn } from '../../../cib/cluster/placement/instances.js';
import { missingTickets } from '../../../cib/cluster/placement/services.js';
import { lacksQuorum } from '../../../cib/cluster/quorum.js';
import { isDisabled, targetRole } from '../../../cib/cluster/target-role.js';
import { runsOnlyCorosync } from '../../../cib/cluster/waits/nodes.js';
import { memoized } from '../../../cib/order/memo.js';
import type { Element } from '../../../cib/xml/element.js';
import { latestAction } from '../../scheduler/actions/find.js';
import { isAvailable } from '../../scheduler/assignment/nodes.js';
import { stallOf } from '../../scheduler/graph/stall.js';
import { orphanedPrimaryNodes } from '../../scheduler/kinds/clone/orphans.js';
import { missingTicket } from '../../scheduler/kinds/clone/promote.js';
import { promotionScores } from '../../scheduler/kinds/clone/promotion-score.js';
import { orderingCycles } from '../../scheduler/orderings/cycles.js';
import type { Obstacle } from './explanation.js';
import { blockingFailureText } from './failure.js';
import { blockedStopOf, destinationOf, isUp, type Subject } from './subject.js';

/** Conditions other than node scores that keep a resource from running or being managed. */
export function obstaclesOf(subject: Subject): Obstacle[] {
  const { primitives, resource } = subject;
  const found = [...clusterObstacles(resource.cluster), ...deadlocks(resource.cluster, primitives)];
  found.push(...safeguardObstacles(subject), ...promotionObstacles(primitives));
  for (const each of primitives) found.push(...ownObstacles(each));
  const seen = new Set<string>();
  return found.filter(({ text }) => !seen.has(text) && seen.add(text));
}

/** The members that may run although their group or clone is stopped. */
export function stopOverridesOf({ primitives }: Subject): Obstacle[] {
  const found = new Map<string, Obstacle>();
  for (const primitive of primitives) {
    const stopped = [...withAncestors(primitive)].findLast((each) => targetRole(each) === Role.stopped);
    if (!stopped || targetRole(primitive) === Role.stopped) continue;
    const role = primitive.meta.get('target-role');
    const text = `target-role of ${stopped.xml.id} is Stopped, but ${primitive.xml.id} overrides it with ${role}`;
    found.set(text, { kind: 'target-role', resource: primitive.id, text });
  }
  return [...found.values()];
}

/** The resources that keep a subject from stopping. */
export const stopBlockersOf = ({ primitives }: Subject): Resource[] =>
  primitives.flatMap((each) => blockedStopOf(each)?.holders ?? []);

function* clusterObstacles(cluster: Cluster): IterableIterator<Obstacle> {
  const { options, haveFencing } = cluster;
  if (options.stopAll) yield { kind: 'stop-all-resources', text: 'all resources are disabled (stop-all-resources)' };
  if (options.maintenanceMode) {
    yield { kind: 'maintenance', text: 'the cluster is in maintenance mode (maintenance-mode)' };
  }
  if (lacksQuorum(cluster)) {
    yield { kind: 'quorum', text: `the cluster has no quorum (no-quorum-policy=${options.noQuorumPolicy})` };
  }
  if (options.fencingEnabled && !haveFencing) {
    const text = 'fencing is enabled, but no fencing device is configured: nothing is started, stopped or moved';
    yield { kind: 'no-fencing-device', text };
  }
}

function* safeguardObstacles(subject: Subject): IterableIterator<Obstacle> {
  const { primitives } = subject;
  for (const { kind, resource, text, release } of blocksOf(subject.resource.cluster)) {
    if (kind === 'held-node' && isUp(subject)) continue;
    if (resource === undefined || primitives.some(({ xml }) => xml.id === resource))
      yield { kind: 'safeguard', ...(resource !== undefined && { resource }), text: `${text}. ${release}` };
  }
}

function* promotionObstacles(primitives: readonly Primitive[]): IterableIterator<Obstacle> {
  const active = primitives.find(
    (each) => cloneOf(each)?.promotable && each.activeNodes.length > 0 && destinationOf(each),
  );
  const clone = active && cloneOf(active);
  if (!active || !clone || targetRole(active) === Role.unpromoted) return;
  const instances = primitivesIn([clone]);
  if (instances.some((each) => destinationOf(each)?.role === Role.promoted)) return;
  const reason = whyUnpromoted(clone, instances, active);
  const text = `no instance of ${clone.id} can be promoted${reason ? `: ${reason}` : ''}`;
  yield { kind: 'unpromoted', resource: clone.id, text };
}

function whyUnpromoted(clone: Clone, instances: readonly Primitive[], active: Primitive): string | undefined {
  if (clone.promotedMax === 0) return 'promoted-max is 0';
  const ticket = missingTicket(clone);
  if (ticket) return `promotion requires ticket ${ticket.id}`;
  const nodes = orphanedPrimaryNodes(clone).map(({ name }) => name);
  if (nodes.length >= clone.promotedMax)
    return `an orphaned instance may be promoted on ${nodes.join(', ')}, and is unmanaged`;
  if (instances.some((each) => each.assigned && promotionScores(each)(each.assigned).known))
    return clone.children.every((each) => !each.assigned || each.promotionPriority < 0) && active.parent === clone
      ? `every promotion score is negative${promotionBansText(instances)}`
      : undefined;
  return `no promotion score exists (the agent sets it in the node attribute master-${printableId(active)})`;
}

function promotionBansText(instances: readonly Primitive[]): string {
  const bans = instances
    .flatMap((each) => each.cluster.scoreTrace?.of(each).filter(({ node }) => node === each.assigned) ?? [])
    .filter(({ to, source, score }) => to === 'promotion' && source === 'location' && score < 0);
  const names = new Set(bans.map(({ constraint, id }) => `location constraint ${constraint ?? id}`));
  return names.size > 0 ? ` (${[...names].join(', ')})` : '';
}

const cyclesOf = memoized((cluster: Cluster) => orderingCycles(cluster));

/** A cycle is reported even while its resources run: they will not come back after their next stop. */
function* deadlocks(cluster: Cluster, primitives: readonly Primitive[]): IterableIterator<Obstacle> {
  const stall = stallOf(cluster);
  const isStalled = stall && primitives.some(({ actions }) => actions.some((action) => stall.actions.has(action)));
  const ids = new Set(primitives.map(({ xml }) => xml.id));
  const cycles = cyclesOf(cluster);
  const own = cycles.filter(({ resources }) => resources.some((id) => ids.has(id)));
  for (const { text } of isStalled && own.length === 0 ? cycles : own) yield { kind: 'ordering', text };
  if (isStalled) yield { kind: 'ordering', text: stall.text };
}

/** Whether only the defaults set its target-role. */
export function isLimitedByDefault(primitive: Primitive): boolean {
  const setsRole = (owner: Element | undefined): boolean =>
    owner?.elements('meta_attributes').some((set) => set.some((pair) => pair.get('name') === 'target-role')) === true;
  const defaults = primitive.cluster.cib.child('configuration')?.child('rsc_defaults');
  return isDisabled(primitive) && setsRole(defaults) && ![...withAncestors(primitive)].some(({ xml }) => setsRole(xml));
}

function* ownObstacles(primitive: Primitive): IterableIterator<Obstacle> {
  const { id, managed, blocked, maintenance, removed, meta, activeNodes, cluster } = primitive;
  const limit = targetRole(primitive);
  if (limit === Role.stopped || limit === Role.unpromoted) {
    const role = limit === Role.stopped ? 'Stopped' : meta.get('target-role');
    const source = [...withAncestors(primitive)].findLast((each) => targetRole(each) === limit) ?? primitive;
    const inherited = source === primitive ? '' : `, as is that of ${source.xml.id}`;
    const origin = isLimitedByDefault(primitive) ? ', by rsc_defaults' : inherited;
    yield { kind: 'target-role', resource: id, text: `target-role of ${id} is ${role}${origin}` };
  }
  if (removed) yield { kind: 'removed', resource: id, text: removedText(primitive) };
  if (blocked) yield { kind: 'blocked', resource: id, text: blockedText(primitive) };
  else if (activeNodes.some((node) => node.maintenance)) {
    const [node] = activeNodes.filter((each) => each.maintenance);
    yield { kind: 'maintenance', resource: id, text: `${id} is active on ${node?.name}, which is in maintenance` };
  } else if (maintenance && !cluster.options.maintenanceMode) {
    yield { kind: 'maintenance', resource: id, text: `${id} is in maintenance` };
  } else if (!managed && !maintenance && (cluster.haveFencing || !cluster.options.fencingEnabled)) {
    yield { kind: 'unmanaged', resource: id, text: `${id} is unmanaged (is-managed=false)` };
  }
  for (const { ticket, id: constraint } of [...withAncestors(primitive)].flatMap(missingTickets)) {
    const how = ticket.granted ? 'in standby' : 'not granted';
    yield { kind: 'ticket', resource: id, text: `ticket ${ticket.id} is ${how} (constraint ${constraint})` };
  }
  for (const node of activeNodes.filter(({ unclean }) => unclean)) {
    if (canFence(cluster, node) && latestAction(primitive, 'stop', node)?.runnable !== false) continue;
    yield { kind: 'held', resource: id, text: `${id} cannot stop until ${node.name}, which is unclean, is fenced` };
  }
  const held = blockedStopOf(primitive);
  if (held) {
    for (const holder of held.holders) {
      const state = holder.failed ? 'blocked after a failure' : holder.maintenance ? 'in maintenance' : 'unmanaged';
      const shutdown = held.node.shutdown ? `, so the shutdown of ${held.node.name} waits too` : '';
      yield { kind: 'held', resource: id, text: `${id} cannot stop before ${holder.id}, which is ${state}${shutdown}` };
    }
  } else if (managed && !removed && limit !== Role.stopped) yield* startObstacles(primitive);
}

function removedText(primitive: Primitive): string {
  const clone = cloneOf(primitive);
  if (clone) return `${primitive.id} exceeds the instance limit (clone-max=${clone.cloneMax})`;
  return `${primitive.id} is orphaned (removed from the configuration)`;
}

function blockedText(primitive: Primitive): string {
  const { id, failed, activeNodes, multipleActive } = primitive;
  const tickets = [...withAncestors(primitive)].flatMap((each) => each.tickets);
  const frozen = tickets.find(({ ticket, lossPolicy }) => !ticket.granted && lossPolicy === 'freeze');
  if (frozen) return `${id} is frozen, as ticket ${frozen.ticket.id} was lost`;
  if (activeNodes.length > 1 && multipleActive === 'block')
    return `${id} is active on several nodes and blocked (multiple-active=block)`;
  const failure = blockingFailureText(primitive);
  const entries = activeNodes.flatMap((node) => operationsOn(primitive, node));
  const isBlind = entries.some((entry) => mayBeActive(entry) && isProbeEntry(entry));
  return `${id} is blocked${failed ? ' after a failure' : ''}: no recovery until ${isBlind ? 'a probe works' : 'it is cleaned up'}${failure ? `. ${failure}` : ''}`;
}

function* startObstacles(primitive: Primitive): IterableIterator<Obstacle> {
  const { id, assigned } = primitive;
  if (!assigned) {
    const any = [...primitive.candidates.values()].some(isAvailable);
    if (!any) yield { kind: 'no-node', resource: id, text: `no node can run ${id}` };
    // An interleaved instance is unassigned if the other clone has no matching instance.
    else yield* prerequisiteObstacles(primitive);
    return;
  }
  const start = latestAction(primitive, 'start', assigned);
  // An unrunnable start stays optional.
  if (!start || (start.optional && start.runnable)) return;
  for (const { action } of start.before) {
    if (action.task === 'stonith' && !action.optional) {
      const state = action.meta.get('stonith_action') === 'on' ? 'unfenced' : 'fenced';
      yield { kind: 'fencing', resource: id, text: `${id} is waiting for ${action.node?.name} to be ${state}` };
    }
  }
  if (start.runnable || destinationOf(primitive)) return;
  const roots = rootsOf(start, new Set());
  for (const root of roots) yield orderingObstacle(primitive, root);
  if (roots.length > 0 || lacksQuorum(primitive.cluster)) return;
  const absent = [...prerequisiteObstacles(primitive)];
  yield* absent;
  if (absent.length > 0) return;
  const reason = requirementOf(start) ?? start.reason;
  const text = `${id} cannot be started on ${assigned.name}${reason === undefined ? '' : ` (${reason})`}`;
  yield { kind: 'ordering', resource: id, text };
}

const BLOCKS = OrderingFlag.unrunnableFirstBlocks | OrderingFlag.minRunnable;

/** The unrunnable actions that are the root causes of a blocked action. */
function rootsOf(action: Action, seen: Set<Action>): Action[] {
  const roots: Action[] = [];
  for (const { action: first, flags } of action.before) {
    if ((flags & BLOCKS) === 0 || first.runnable || seen.has(first)) continue;
    seen.add(first);
    const deeper = rootsOf(first, seen);
    if (deeper.length > 0) roots.push(...deeper);
    else roots.push(first);
  }
  return roots;
}

/** The other resources whose unrunnable actions block its start or promotion. */
export function blockersOf({ primitives }: Subject): Resource[] {
  const blocked = primitives
    .flatMap(({ actions }) => actions)
    .filter(({ task, runnable }) => !runnable && (task === 'start' || task === 'promote'));
  const roots = blocked.flatMap((action) => rootsOf(action, new Set())).flatMap(({ resource }) => resource ?? []);
  const isOwn = (root: Resource): boolean => primitives.some((each) => [...withAncestors(each)].includes(root));
  return [...new Set([...primitives.flatMap(inactivePrerequisites), ...roots])].filter((root) => !isOwn(root));
}

function* prerequisiteObstacles(primitive: Primitive): IterableIterator<Obstacle> {
  for (const first of inactivePrerequisites(primitive)) {
    const why = targetRole(first) === Role.stopped ? ': its target-role is Stopped' : '';
    const state = staysDown(first) ? 'will not run' : 'will run only in part';
    const text = `${primitive.id} is ordered after ${first.id}, which ${state}${why}`;
    yield { kind: 'ordering', resource: primitive.id, text };
  }
}

/** The resources that it is ordered after and that will not run, or only in part. */
export const inactivePrerequisites = (primitive: Primitive): Resource[] =>
  requiredBefore(primitive).filter((first) => staysDown(first) || staysIncomplete(first));

const staysDown = (resource: Resource): boolean =>
  [...within(resource)].every((each) => each.children.length > 0 || !destinationOf(each));

/** Whether a missing member keeps a collective resource from counting as running. */
function staysIncomplete(resource: Resource): boolean {
  if (!resource.actions.some(({ task, runnable }) => task === 'running' && !runnable)) return false;
  return !isUp({ resource, primitives: primitivesIn([resource]) });
}

/** Rewords the scheduler's reason `unrunnable RESOURCE TASK`. */
function requirementOf({ reason = '' }: Action): string | undefined {
  const [, id, task = ''] = /^unrunnable (\S+) (\S+)$/.exec(reason) ?? [];
  if (id === undefined) return undefined;
  return /^running$|ed$/.test(task) ? `it needs ${id} to be ${task}` : `it needs the ${task} of ${id}`;
}

/** The resources that must start or be promoted before it. */
function requiredBefore(primitive: Primitive): Resource[] {
  const whole = new Set(withAncestors(primitive));
  const firsts = new Set<Resource>();
  for (const { thenResource, thenTask, firstResource, firstTask, flags } of primitive.cluster.orderings) {
    if (!thenResource || !firstResource || (flags & BLOCKS) === 0 || !whole.has(thenResource)) continue;
    if (!UPWARD.test(thenTask) || !UPWARD.test(firstTask) || whole.has(firstResource)) continue;
    // A group or clone counts as running after all its members, which does not order one member after another.
    if (firstResource.parent === thenResource) continue;
    firsts.add(firstResource);
  }
  return [...firsts];
}

const UPWARD = /_(?:start|running|promote|promoted)_0$|^(?:start|running|promote|promoted)$/;

function orderingObstacle({ id, cluster }: Primitive, root: Action): Obstacle {
  if (root.task === 'monitor' && root.node?.pending) {
    const state = runsOnlyCorosync(cluster, root.node) ? 'runs only Corosync' : 'is joining';
    const text = `${root.node.name} ${state}: ${id} starts after it is probed there`;
    return { kind: 'joining', resource: id, text };
  }
  const target = root.resource ? ` of ${root.resource.id}` : root.node ? ` of ${root.node.name}` : '';
  const requirement = root.node?.online === false ? undefined : requirementOf(root);
  const state = requirement ? `blocked: ${requirement}` : `not possible${whyUnrunnable(root)}`;
  return {
    kind: 'ordering',
    resource: id,
    text: `${id} is ordered after ${root.task}${target}, which is ${state}`,
  };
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
