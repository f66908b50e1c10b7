/** Configurations that are valid, but seldom do what their authors meant. Advice changes no exit status. */

import { confinesClone } from '../../../cib/cluster/confined-clone.js';
import { parameters } from '../../../cib/cluster/meta.js';
import type { Ordering } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import {
  cloneOf,
  isClone,
  isPrimitive,
  primitivesOf,
  topResource,
  within,
} from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { configuredOperations, isForPromoted, isRecurringMonitor } from '../../../cib/cluster/operations/config.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { firstOf } from '../../../cib/order/lists.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import { configuredPrimitives } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { crm } from '../../protection/fixes.js';
import { schedule } from '../../scheduler/schedule.js';
import { withStatus } from '../impact/edits.js';
import { freeId } from '../workspace/meta.js';
import { type CheckFinding, finding } from './finding.js';
import { repeatedOptions } from './overridden.js';

export interface Advice {
  readonly code:
    | 'primary-unmonitored'
    | 'colocation-without-effect'
    | 'address-not-colocated'
    | 'promotion-not-awaited'
    | 'clones-not-interleaved'
    | 'replica-unmonitored'
    | 'clone-follows-single'
    | 'ping-unused';
  readonly resource: string;
  /** The mistake and its consequence. Includes the remedy if no `fix` command can be generated. */
  readonly text: string;
  readonly fix?: string;
}

/** @param ignored codes, and `CODE:RESOURCE` */
export async function adviceOn(cib: Element, ignored: readonly string[], now: number): Promise<Advice[]> {
  // Verification reports a CIB that describes no cluster.
  const cluster = await upgradeConfigured(cib)
    .then(({ root }) => schedule(withStatus(root, undefined), { now, noCounts: true, locationOnly: true }))
    .catch(ignoreCibError);
  if (!cluster) return [];
  const found = [
    unmonitoredPrimaries,
    unmonitoredReplicas,
    confinedClones,
    ineffectiveColocations,
    uncolocatedAddresses,
    unawaitedPromotions,
    uninterleavedClones,
    unusedPings,
  ]
    .flatMap((rule) => [...rule(cluster)])
    .filter(({ code, resource }) => !isIgnored(ignored, code, resource));
  return [...new Map(found.map((each) => [each.text, each])).values()];
}

export const isIgnored = (ignored: readonly string[], code: string, id: string | undefined): boolean =>
  ignored.includes(code) || ignored.includes(`${code}:${id}`);

const UNMONITORED = 'resource-unmonitored';
const MAX_LISTED = 10;

/** One line on the primitives whose failure the cluster would not notice. That is often intended, so health omits it. */
function unmonitoredNotes(cib: Element, ignored: readonly string[]): CheckFinding[] {
  const ids = configuredPrimitives(cib)
    .filter(({ isFenceDevice, operations }) => !isFenceDevice && !operations.some(({ intervalMs }) => intervalMs > 0))
    .flatMap(({ id }) => (isIgnored(ignored, UNMONITORED, id) ? [] : id));
  const [first] = ids;
  if (first === undefined) return [];
  const subject = `${firstOf(ids, MAX_LISTED)} ${ids.length > 1 ? 'have' : 'has'}`;
  const fix = crm('configure', 'monitor', first, '30s');
  const text = `${subject} no monitor, so the cluster would not notice a failure: add one as in \`${fix}\` [${UNMONITORED}]`;
  return [{ ...finding(UNMONITORED, text), object: first, resources: ids }];
}

/** All advice. Each text ends in its code, by which the user can turn it off. */
export async function adviceNotes(cib: Element, ignored: readonly string[], now: number): Promise<CheckFinding[]> {
  // A check reports this one as an error.
  const advice = await adviceOn(cib, [...ignored, 'colocation-without-effect'], now);
  const notes = advice.map(({ code, resource, text, fix }) => ({
    ...finding(code, `${text}${fix ? `: run \`${fix}\`` : ''} [${code}]`),
    object: resource,
  }));
  const repeated = repeatedOptions(cib)
    .filter(({ code, object }) => !isIgnored(ignored, code, object))
    .map((note) => ({ ...note, text: `${note.text} [${note.code}]` }));
  return [...notes, ...repeated, ...unmonitoredNotes(cib, ignored)];
}

const idOf = ({ xml, id }: Resource): string => xml.id ?? id;

function* unmonitoredPrimaries(cluster: Cluster): Iterable<Advice> {
  for (const primitive of primitivesOf(cluster).filter((each) => cloneOf(each)?.promotable)) {
    const operations = configuredOperations(primitive);
    if (operations.some((each) => isRecurringMonitor(each) && isForPromoted(each))) continue;
    const resource = idOf(primitive);

    yield {
      code: 'primary-unmonitored',
      resource,
      text: `${resource} has no monitor for the promoted role, so the cluster would not notice a failed primary`,
      fix: monitorCommand(primitive, 'Promoted'),
    };
  }
}

function* unmonitoredReplicas(cluster: Cluster): Iterable<Advice> {
  for (const primitive of primitivesOf(cluster)) {
    const clone = cloneOf(primitive);
    // A file may define no nodes, and then the clone has one instance.
    if (!clone?.promotable || (cluster.nodes.length > 0 && clone.promotedMax >= clone.cloneMax)) continue;
    const monitors = configuredOperations(primitive).filter(isRecurringMonitor);
    if (monitors.length === 0 || !monitors.every(isForPromoted)) continue;
    const resource = idOf(primitive);
    const text = `${resource} has a monitor for the promoted role only, so the cluster would not notice a failed replica, or one that has become fit for promotion`;
    yield { code: 'replica-unmonitored', resource, text, fix: monitorCommand(primitive, 'Unpromoted') };
  }
}

function monitorCommand(primitive: Resource, role: string): string {
  const operations = configuredOperations(primitive);
  const timeout = operations.find(isRecurringMonitor)?.xml.get('timeout');
  let seconds = 10;
  // Monitors are told apart by their intervals.
  while (operations.some(({ intervalMs }) => intervalMs === 1000 * seconds)) seconds++;
  return crm('configure', 'monitor', `${idOf(primitive)}:${role}`, `${seconds}s${timeout ? `:${timeout}` : ''}`);
}

function* confinedClones({ colocations }: Cluster): Iterable<Advice> {
  for (const { id, dependent, primary } of colocations.filter(confinesClone)) {
    const text = `${dependent.id} runs only on the node of ${primary.id}, because of colocation ${id}: to place ${primary.id} with an instance instead, swap the two`;
    yield { code: 'clone-follows-single', resource: dependent.id, text };
  }
}

const isPromotable = (resource: Resource): boolean =>
  [...within(topResource(resource))].some((each) => each.promotable || cloneOf(each)?.promotable);

function* ineffectiveColocations({ colocations }: Cluster): Iterable<Advice> {
  for (const { id, dependent, dependentRole, primary, primaryRole } of colocations) {
    for (const [each, role] of [
      [dependent, dependentRole],
      [primary, primaryRole],
    ] as const) {
      if ((role !== Role.promoted && role !== Role.unpromoted) || isPromotable(each)) continue;
      const resource = idOf(each);
      const text = `${resource} is not promotable and never has the role that colocation ${id} names, so that does not place the resources as written: remove the role of ${resource} from it`;
      yield { code: 'colocation-without-effect', resource, text };
    }
  }
}

type Order = Ordering & { readonly firstResource: Resource; readonly thenResource: Resource };

/** The configured orderings by which a start waits for another resource. */
const startOrders = ({ orderings }: Cluster): Order[] =>
  orderings.filter(
    (each): each is Order =>
      each.constraint !== undefined &&
      !!each.firstResource &&
      !!each.thenResource &&
      /(?:^|_)start(?:_0)?$/.test(each.thenTask),
  );

const allowedNodes = (resource: Resource): Node[] =>
  resource.cluster.nodes.filter((node) =>
    [...within(resource)].every(({ candidates }) => (candidates.scoreOn(node) ?? -1) >= 0),
  );

const isColocated = (resource: Resource, other: Resource): boolean =>
  resource.cluster.colocations.some(
    ({ dependent, primary, score }) => dependent === resource && primary === other && score >= INFINITY_SCORE,
  );

/** Whether `resource` may run on every node where `other` may. If not, the suggested fix could stop a resource. */
function canFollow(resource: Resource, other: Resource): boolean {
  const isBound = resource.cluster.colocations.some(({ dependent, primary, score }) => {
    const topDependent = topResource(dependent);
    const topPrimary = topResource(primary);
    if (score <= -INFINITY_SCORE) return topDependent === resource || topPrimary === resource;
    return score >= INFINITY_SCORE && topDependent === resource && topPrimary !== resource && topPrimary !== other;
  });
  const allowed = allowedNodes(resource);
  return !isBound && allowedNodes(other).every((node) => allowed.includes(node));
}

const ADDRESS_AGENTS: ReadonlySet<string> = new Set([
  'IPaddr',
  'IPaddr2',
  'IPv6addr',
  'aws-vpc-move-ip',
  'awsvip',
  'azure-lb',
  'gcp-vpc-move-vip',
]);

function* uncolocatedAddresses(cluster: Cluster): Iterable<Advice> {
  for (const { constraint, firstResource, firstTask, thenResource } of startOrders(cluster)) {
    const top = topResource(thenResource);
    const hasAddress = [...within(thenResource)].some(
      (each) => isPrimitive(each) && ADDRESS_AGENTS.has(each.agent.type),
    );
    if (!isPromotionTask(firstTask) || !hasAddress || !['primitive', 'group'].includes(top.xml.name)) continue;
    if (followsRole(cluster, top, topResource(firstResource)) || !canFollow(top, topResource(firstResource))) continue;
    const resource = idOf(top);
    const clone = idOf(topResource(firstResource));
    const id = freeId(`${resource}-with-${clone}`, new Set([...cluster.cib.walk()].flatMap((each) => each.id ?? [])));
    yield {
      code: 'address-not-colocated',
      resource,
      text: `${resource} starts after the promotion of ${clone} (${constraint}), but is not colocated with that role, so the address can lead to a replica`,
      fix: crm('configure', 'colocation', id, 'inf:', resource, `${clone}:Promoted`),
    };
  }
}

const isPromotionTask = (task: string): boolean => /(?:^|_)promoted?(?:_0)?$/.test(task);

/** The resource starts on the node that will be promoted, as soon as the clone has started there. */
function* unawaitedPromotions(cluster: Cluster): Iterable<Advice> {
  const orders = startOrders(cluster);
  for (const { id, dependent, dependentRole, primary, primaryRole, score } of cluster.colocations) {
    const [top, clone] = [dependent, primary].map(topResource) as [Resource, Resource];
    if (score < INFINITY_SCORE || primaryRole !== Role.promoted || dependentRole === Role.promoted) continue;
    const onClone = orders.filter(({ firstResource }) => topResource(firstResource) === clone);
    const wrong = onClone.find(({ thenResource }) => topResource(thenResource) === top);
    // It may wait for the promotion through another resource.
    const waiting = new Set(
      onClone.flatMap((each) => (isPromotionTask(each.firstTask) ? topResource(each.thenResource) : [])),
    );
    for (const first of waiting)
      for (const each of orders)
        if (topResource(each.firstResource) === first) waiting.add(topResource(each.thenResource));
    if (!wrong || waiting.has(top) || !isPromotable(clone)) continue;
    const resource = idOf(top);
    const text = `${resource} runs with the promoted instance of ${idOf(clone)} (${id}), but waits only for its start, so it can start before the promotion: write \`${idOf(clone)}:promote ${resource}:start\` in order ${wrong.constraint}`;
    yield { code: 'promotion-not-awaited', resource, text };
  }
}

/** Whether a chain of colocations ties a resource to a role of a clone, or a rule on node attributes places it. */
function followsRole({ colocations, cib }: Cluster, start: Resource, clone: Resource): boolean {
  const tied = new Set([start]);
  for (const resource of tied) {
    for (const { dependent, dependentRole, primary, primaryRole, score } of colocations) {
      if (topResource(dependent) !== resource && topResource(primary) !== resource) continue;
      const [other, role] =
        topResource(dependent) === resource
          ? [topResource(primary), primaryRole]
          : [topResource(dependent), dependentRole];
      const hasRole = role === Role.promoted || role === Role.unpromoted;
      if (other === clone && hasRole) return true;
      if (score > 0 && (hasRole || !isClone(other))) tied.add(other);
    }
  }
  const pings = new Set(pingsIn(start.cluster).map(({ name }) => name));
  const isAgentsRule = (element: Element): boolean =>
    !/^#/.test(element.get('attribute') ?? '#') && !pings.has(element.get('attribute') ?? '');
  const locations = cib.child('configuration')?.child('constraints')?.elements('rsc_location') ?? [];
  return locations.some((location) => location.get('rsc') === start.id && location.some(isAgentsRule));
}

/** Skips clones that set `interleave` explicitly, and orderings after a promotion, which apply across nodes. */
function* uninterleavedClones(cluster: Cluster): Iterable<Advice> {
  const constraints = cluster.cib.child('configuration')?.child('constraints');
  for (const { constraint, firstResource: first, firstTask, thenResource: then } of startOrders(cluster)) {
    if (
      !isClone(first) ||
      !isClone(then) ||
      then.meta.has('interleave') ||
      !/(?:^|_)(?:start|running)(?:_0)?$/.test(firstTask)
    )
      continue;
    const order = constraints?.child('rsc_order', constraint);
    const isMandatory =
      (order?.get('kind') ?? (order?.get('score') === '0' ? 'Optional' : 'Mandatory')) === 'Mandatory';
    // Interleaving would stop an instance of `then` on a node that has no instance of `first`.
    const isEverywhere =
      isColocated(then, first) || (first.cloneMax >= allowedNodes(first).length && canFollow(first, then));
    if (!isMandatory || !isEverywhere || !isTrue(order?.get('symmetrical') ?? 'true')) continue;
    yield {
      code: 'clones-not-interleaved',
      resource: then.id,
      text: `${then.id} is ordered after ${first.id} without interleave, so a restart of one instance of ${first.id} restarts ${then.id} on all nodes`,
      fix: crm('resource', 'meta', then.id, 'set', 'interleave', 'true'),
    };
  }
}

const pingsIn = (cluster: Cluster): { readonly primitive: Resource; readonly name: string }[] =>
  primitivesOf(cluster)
    .filter(({ agent }) => agent.provider === 'pacemaker' && agent.type === 'ping')
    .map((primitive) => ({ primitive, name: parameters(primitive, undefined).get('name') || 'pingd' }));

function* unusedPings(cluster: Cluster): Iterable<Advice> {
  for (const { primitive, name } of pingsIn(cluster)) {
    // With failure_score the resource itself fails, and the scheduler reads health attributes without a rule.
    if (name.startsWith('#health') || parameters(primitive, undefined).has('failure_score')) continue;
    const reads = (element: Element): boolean =>
      ['attribute', 'score-attribute', 'node-attribute'].some((key) => element.get(key) === name);
    if (cluster.cib.child('configuration')?.some(reads)) continue;
    const resource = idOf(primitive);
    const text = `no rule reads the attribute ${name} of ${resource}, so no resource leaves a node that loses its network: add \`location ID RESOURCE rule -inf: not_defined ${name} or ${name} lt 1\``;
    yield { code: 'ping-unused', resource, text };
  }
}
