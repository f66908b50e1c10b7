/** What each resource needs, as plain data, from the constraints as the scheduler has unpacked them. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { type Ordering, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { bundleOf, isGroup, isPrimitive, within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role, roleName } from '../../../cib/cluster/model/role.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { groupBy } from '../../../cib/order/lists.js';
import { constraintsIn, resourcesIn } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { unpackConstraints } from '../constraints/constraints.js';

export const DEPENDENCY_KINDS = [
  'group',
  'order',
  'colocation',
  'anti-colocation',
  'ticket',
  'container',
  'connection',
] as const;

export interface Dependency {
  readonly dependent: string;
  /** A resource, or for the kind `ticket` a ticket. An anti-colocation avoids it instead. */
  readonly needs: string;
  /** `connection`: the dependent now runs on the remote or guest node that `needs` provides. */
  readonly kind: (typeof DEPENDENCY_KINDS)[number];
  readonly mandatory: boolean;
  /** The id of the constraint or group, or the name of the node. */
  readonly source?: string | undefined;
  /** The tag or template by which the constraint names one of the two. */
  readonly via?: string | undefined;
  /** The role or action of `needs`, other than Started or start. */
  readonly role?: string | undefined;
  /** The same for the dependent. */
  readonly dependentRole?: string | undefined;
  /** Another member of the set, or another instance, can take its place. */
  readonly anyOf?: boolean | undefined;
}

export interface DependencyGraph {
  /** Every configured resource, containers before their members. `service` is its top-level resource. */
  readonly resources: readonly { id: string; kind: string; parent: string | undefined; service: string }[];
  readonly dependencies: readonly Dependency[];
}

/**
 * The input of `dependencyGraph`.
 * @param now milliseconds since 1970-01-01 UTC
 */
export function unpackWithConstraints(cib: Element, now: number): Cluster {
  const cluster = unpack(cib, { now, noCounts: true });
  unpackConstraints(cluster);
  return cluster;
}

type IdOf = (resource: Resource) => string;

/** @param cluster from `unpackWithConstraints` */
export function dependencyGraph(cluster: Cluster): DependencyGraph {
  const resources = resourcesIn(cluster.cib).map(({ id, kind, parent, top }) => ({
    id,
    kind,
    parent: parent?.id,
    service: top.id,
  }));
  const known = new Set(resources.map(({ id }) => id));
  // An implicit resource stands for its bundle, or for the virtual machine of its guest node.
  const idOf: IdOf = (resource) => {
    const id = known.has(resource.id) ? resource.id : withoutInstance(resource.id);
    const owner = known.has(id) ? undefined : (bundleOf(resource) ?? resource.container);
    return owner ? idOf(owner) : id;
  };
  const all = cluster.resources.flatMap((top) => [...within(top)]).filter(({ removed }) => !removed);
  const constrained = [...orders(cluster, idOf), ...colocations(cluster, idOf), ...tickets(all, idOf)];
  const found = [...all.flatMap((each) => implied(each, idOf)), ...withSources(cluster, constrained)].filter(
    ({ dependent, needs, kind }) => kind === 'ticket' || dependent !== needs,
  );
  const keyOf = (each: Dependency): string => `${each.dependent} ${each.needs} ${each.kind} ${each.source}`;
  return { resources, dependencies: [...new Map(found.map((each) => [keyOf(each), each])).values()] };
}

/** The dependencies that no constraint states. */
function implied(resource: Resource, idOf: IdOf): Dependency[] {
  const found: Dependency[] = [];
  const add = (dependent: Resource, needs: Resource | undefined, kind: Dependency['kind'], source?: string): void => {
    if (needs) found.push({ dependent: idOf(dependent), needs: idOf(needs), kind, mandatory: true, source });
  };
  if (isGroup(resource) && (resource.ordered || resource.colocated))
    for (const [at, member] of resource.children.entries())
      add(member, resource.children[at - 1], 'group', idOf(resource));
  if (!isPrimitive(resource)) return found;
  if (resource.container && !bundleOf(resource)) add(resource, resource.container, 'container');
  for (const { remote, name } of resource.activeNodes)
    if (remote && !bundleOf(remote)) add(resource, remote, 'connection', name);
  return found;
}

const MANDATORY = OrderingFlag.firstImpliesThen | OrderingFlag.unrunnableFirstBlocks | OrderingFlag.asymmetric;

/** Undefined for a start. */
const actionOf = (task: string): string | undefined => /(?:^|_)(stop|promote|demote)(?:_0)?$/.exec(task)?.[1];
const isDown = (task: string): boolean => /^(?:stop|demote)$/.test(actionOf(task) ?? '');

/** Leaves out serializations, and the inverse that a symmetrical order adds. */
const isForward = ({ flags, thenTask }: Ordering): boolean =>
  (flags & MANDATORY) !== 0 || ((flags & OrderingFlag.ordered) !== 0 && !isDown(thenTask));

function orders({ orderings }: Cluster, idOf: IdOf): Dependency[] {
  const stated = orderings.filter(({ constraint }) => constraint !== undefined);
  // With `require-all=false` or `clone-min`, a pseudo-action stands between the resources.
  const before = groupBy(
    stated.filter(({ thenResource }) => !thenResource),
    ({ thenAction }) => thenAction,
  );
  return stated.filter(isForward).flatMap((ordering) => {
    const { thenResource, firstResource, firstAction, flags } = ordering;
    const firsts = firstResource ? [ordering] : ((firstAction && before.get(firstAction)) ?? []);
    return firsts.flatMap(({ firstResource: first, firstTask }): Dependency | [] => {
      if (!first || !thenResource) return [];
      return {
        dependent: idOf(thenResource),
        needs: idOf(first),
        kind: 'order',
        mandatory: (flags & MANDATORY) !== 0,
        source: ordering.constraint,
        role: actionOf(firstTask),
        dependentRole: actionOf(ordering.thenTask),
        anyOf: !firstResource || undefined,
      };
    });
  });
}

const roleOf = (role: Role): string | undefined => (role === Role.unknown ? undefined : roleName(role));

const colocations = (cluster: Cluster, idOf: IdOf): Dependency[] =>
  cluster.colocations.map(({ id, dependent, primary, score, primaryRole, dependentRole }) => ({
    dependent: idOf(dependent),
    needs: idOf(primary),
    kind: score > 0 ? 'colocation' : 'anti-colocation',
    mandatory: Math.abs(score) >= INFINITY_SCORE,
    source: id,
    role: roleOf(primaryRole),
    dependentRole: roleOf(dependentRole),
  }));

const tickets = (all: readonly Resource[], idOf: IdOf): Dependency[] =>
  all
    .flatMap((each) => each.tickets)
    .map(({ id, resource, ticket, role }) => ({
      dependent: idOf(resource),
      needs: ticket.id,
      kind: 'ticket',
      mandatory: true,
      source: id,
      dependentRole: roleOf(role),
    }));

/** Names the constraint where the scheduler names its set, and adds the tags and templates that it has expanded. */
function withSources({ cib, tags, templates }: Cluster, found: readonly Dependency[]): Dependency[] {
  const members = new Map([...tags, ...templates].map(([id, tag]) => [id, new Set(tag.members)]));
  const sources = new Map<string | undefined, { id: string | undefined; named: string[] }>();
  for (const { element, dependent, primary, sets } of constraintsIn(cib)) {
    const sides = element.name === 'rsc_order' ? [primary.id, dependent.id] : [dependent.id, primary.id];
    const named = [...sides, ...sets.flatMap((set) => set.members)].filter((id) => members.has(id));
    const source = { id: element.id, named };
    for (const part of [element, ...sets.map((set) => set.element)]) sources.set(part.id, source);
    if (element.has('ticket')) sources.set(`${element.get('rsc')} ${element.get('ticket')}`, source);
  }
  return found.map((each) => {
    const source = sources.get(each.source) ?? sources.get(`${each.source} ${each.needs}`);
    const via = source?.named.find((id) => members.get(id)?.has(each.dependent) || members.get(id)?.has(each.needs));
    return { ...each, source: source?.id ?? each.source, via };
  });
}
