import { isTrue } from '../../../../cib/options/boolean.js';
import type { Element } from '../../../../cib/xml/element.js';
import type { PcsContext } from '../../cli/context.js';
import { isImplicitIn } from '../../resource/find.js';
import { statusSection } from '../../system/tool.js';
import { currentRole } from '../../validation/schema.js';

export const TYPES = ['primitive', 'group', 'clone', 'bundle'] as const;
export type ResourceType = (typeof TYPES)[number];

/** The status of a resource, or of one of its instances. */
export interface ResourceStatus {
  readonly type: ResourceType;
  readonly id: string;
  /** The instance number in a unique clone or cloned group. */
  readonly instance: string | undefined;
  /** crm_mon's element. */
  readonly element: Element;
  /** The nodes that a primitive runs on; empty for other types. */
  readonly nodes: readonly string[];
  /** A group's members, a clone's instances, or each bundle replica's primitive (its container if it has none). */
  readonly members: readonly ResourceStatus[];
  readonly parent: ResourceStatus | undefined;
}

/** All resources, with parents before their members. */
export async function resourceStatuses(context: PcsContext): Promise<readonly ResourceStatus[]> {
  const top = await statusSection(context, 'resources');
  const flat = (each: ResourceStatus): ResourceStatus[] => [each, ...each.members.filter(isConfigured).flatMap(flat)];
  return top.map((element) => read(element, undefined, false)).flatMap(flat);
}

/** A bundle's containers are implicit resources. */
const isConfigured = ({ parent, element }: ResourceStatus): boolean =>
  parent?.type !== 'bundle' || element.get('resource_agent') !== `ocf:heartbeat:${parent.element.get('type')}`;

/** @param numbered whether ids of primitives end in the number of their instance */
function read(element: Element, parent: ResourceStatus | undefined, numbered: boolean): ResourceStatus {
  const [id = '', instance] = numbered || element.name === 'group' ? splitInstanceId(element) : [element.id];
  const type = element.name === 'resource' ? 'primitive' : (element.name as ResourceType);
  const members: ResourceStatus[] = [];
  const nodes = element.elements('node').map((node) => node.get('name') ?? '');
  const status: ResourceStatus = { type, id, instance, element, nodes, members, parent };
  const isUnique = type === 'group' ? numbered : isTrue(element.get('unique'));
  if (type === 'bundle')
    members.push(...element.elements('replica').map((replica) => replicaStatus(replica, status, isUnique)));
  else if (type !== 'primitive') {
    const inside = element.elements().filter(({ name }) => name === 'resource' || name === 'group');
    members.push(...inside.map((member) => read(member, status, isUnique)));
  }
  return status;
}

function splitInstanceId({ id = '' }: Element): [id: string, instance: string | undefined] {
  const at = id.lastIndexOf(':');
  return at < 0 ? [id, undefined] : [id.slice(0, at), id.slice(at + 1)];
}

/** Report a replica's primitive on its container's host, rather than on the bundle's guest node. */
function replicaStatus(replica: Element, bundle: ResourceStatus, isUnique: boolean): ResourceStatus {
  const all = replica.elements('resource').map((resource) => read(resource, bundle, isUnique));
  const container = all.find(({ id }) => id === `${bundle.id}-${bundle.element.get('type')}-${replica.id}`);
  const member = all.find((each) => !isImplicitIn(bundle.id, each.id));
  const found = member ?? container ?? (all[0] as ResourceStatus);
  return { ...found, nodes: container?.nodes ?? found.nodes };
}

export const isOrphaned = ({ type, element, members }: ResourceStatus): boolean =>
  type === 'primitive' ? isTrue(element.get('orphaned')) : members.every(isOrphaned);

/** The members, without a clone's orphaned instances. */
export const instancesOf = ({ type, members }: ResourceStatus): readonly ResourceStatus[] =>
  type === 'clone' ? members.filter((member) => !isOrphaned(member)) : members;

const PENDING = ['Starting', 'Stopping', 'Migrating', 'Promoting', 'Demoting'];

/** For each state: the crm_mon attributes that indicate it, with a predicate on the value. */
export const STATES: Readonly<
  Record<string, readonly (readonly [attribute: string, (value: string | undefined) => boolean])[]>
> = {
  ...Object.fromEntries(
    ['Started', 'Stopped', 'Promoted', 'Unpromoted', ...PENDING].map((role) => [
      role.toLowerCase(),
      [['role', (value: string | undefined) => currentRole(value ?? '') === role]],
    ]),
  ),
  monitoring: [['pending', (value) => value === 'Monitoring']],
  disabled: [['disabled', isTrue]],
  enabled: [['disabled', (value) => !isTrue(value)]],
  managed: [['managed', isTrue]],
  unmanaged: [['managed', (value) => !isTrue(value)]],
  maintenance: [['maintenance', isTrue]],
  failed: [['failed', isTrue]],
  active: [['active', isTrue]],
  orphaned: [['orphaned', isTrue]],
  blocked: [['blocked', isTrue]],
  failure_ignored: [['failure_ignored', isTrue]],
  pending: [
    ['role', (value) => PENDING.includes(value ?? '')],
    ['pending', (value) => value === 'Monitoring'],
  ],
  locked_to: [['locked_to', (value) => value !== undefined]],
};

/** Attributes that crm_mon reports for collective resources. Other states derive from their members. */
const COLLECTIVE_ATTRIBUTES: Readonly<Record<string, readonly string[]>> = {
  group: ['maintenance', 'managed', 'disabled'],
  clone: ['maintenance', 'managed', 'disabled', 'failed', 'failure_ignored'],
  bundle: ['maintenance', 'managed', 'failed'],
};

export type Quantifier = 'all' | 'any' | 'none';

export function quantified<T>(items: readonly T[], quantifier: Quantifier, predicate: (item: T) => boolean): boolean {
  if (quantifier === 'all') return items.every(predicate);
  return items.some(predicate) === (quantifier === 'any');
}

export interface StateQuery {
  readonly attribute: string;
  readonly predicate: (value: string | undefined) => boolean;
  readonly node: string | undefined;
  readonly members: Quantifier | undefined;
  readonly instances: Quantifier | undefined;
}

export function isInState(resource: ResourceStatus, query: StateQuery): boolean {
  const { attribute, predicate, node } = query;
  const { type, element } = resource;
  if (type === 'primitive') {
    const isStopped = element.get('target_role')?.toLowerCase() === 'stopped';
    const value = attribute === 'disabled' ? String(isStopped) : element.get(attribute);
    return predicate(value) && (node === undefined || resource.nodes.includes(node));
  }
  const quantifier = type === 'group' ? query.members : query.instances;
  if (quantifier === undefined && node === undefined && COLLECTIVE_ATTRIBUTES[type]?.includes(attribute)) {
    return predicate(element.get(attribute));
  }
  const inside = instancesOf(resource);
  const defaultQuantifier = type === 'group' ? 'all' : 'any';
  return inside.length > 0 && quantified(inside, quantifier ?? defaultQuantifier, (each) => isInState(each, query));
}
