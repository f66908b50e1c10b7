import { isTrue } from '../../../../cib/options/boolean.js';
import type { Element } from '../../../../cib/xml/element.js';
import type { PcsContext } from '../../cli/context.js';
import { isImplicitIn } from '../../resource/find.js';
import { currentRole } from '../../validation/schema.js';
import { statusSection } from '../section.js';

export const TYPES = ['primitive', 'group', 'clone', 'bundle'] as const;
export type ResourceType = (typeof TYPES)[number];

/** A resource as the cluster runs it: one instance of it, if there are many. */
export interface Running {
  readonly type: ResourceType;
  readonly id: string;
  /** Which of the instances of a unique clone, or of a cloned group. */
  readonly instance: string | undefined;
  /** As the status has it. */
  readonly element: Element;
  /** Where it runs; of containers, their members know. */
  readonly nodes: readonly string[];
  /** Members of a group, instances of a clone; what runs in the replicas of a bundle, or their containers. */
  readonly members: readonly Running[];
  readonly parent: Running | undefined;
}

/** All resources of the cluster, each before what it is made of. */
export async function runningResources(context: PcsContext): Promise<readonly Running[]> {
  const top = (await statusSection(context, 'resources')).elements();
  const flat = (each: Running): Running[] => [each, ...each.members.filter(isConfigured).flatMap(flat)];
  return top.map((element) => read(element, undefined, false)).flatMap(flat);
}

/** Containers of bundles are made by the cluster. */
const isConfigured = ({ parent, element }: Running): boolean =>
  parent?.type !== 'bundle' || element.get('resource_agent') !== `ocf:heartbeat:${parent.element.get('type')}`;

/** @param numbered whether ids of primitives end in the number of their instance */
function read(element: Element, parent: Running | undefined, numbered: boolean): Running {
  const [id = '', instance] = numbered || element.name === 'group' ? idOf(element) : [element.id];
  const type = element.name === 'resource' ? 'primitive' : (element.name as ResourceType);
  const members: Running[] = [];
  const nodes = element.elements('node').map((node) => node.get('name') ?? '');
  const running: Running = { type, id, instance, element, nodes, members, parent };
  const isUnique = type === 'group' ? numbered : isTrue(element.get('unique'));
  if (type === 'bundle')
    members.push(...element.elements('replica').map((replica) => inReplica(replica, running, isUnique)));
  else if (type !== 'primitive') {
    const inside = element.elements().filter(({ name }) => name === 'resource' || name === 'group');
    members.push(...inside.map((member) => read(member, running, isUnique)));
  }
  return running;
}

function idOf({ id = '' }: Element): [id: string, instance: string | undefined] {
  const at = id.lastIndexOf(':');
  return at < 0 ? [id, undefined] : [id.slice(0, at), id.slice(at + 1)];
}

/** What runs in a replica is where its container is: for Pacemaker it is on a node of its own. */
function inReplica(replica: Element, bundle: Running, isUnique: boolean): Running {
  const all = replica.elements('resource').map((resource) => read(resource, bundle, isUnique));
  const container = all.find(({ id }) => id === `${bundle.id}-${bundle.element.get('type')}-${replica.id}`);
  const member = all.find((each) => !isImplicitIn(bundle.id, each.id));
  const found = member ?? container ?? (all[0] as Running);
  return { ...found, nodes: container?.nodes ?? found.nodes };
}

export const isOrphaned = ({ type, element, members }: Running): boolean =>
  type === 'primitive' ? isTrue(element.get('orphaned')) : members.every(isOrphaned);

/** Instances of a clone that belong to it. */
export const instancesOf = ({ type, members }: Running): readonly Running[] =>
  type === 'clone' ? members.filter((member) => !isOrphaned(member)) : members;

const PENDING = ['Starting', 'Stopping', 'Migrating', 'Promoting', 'Demoting'];

/** States by their names: what in the status tells of them, and which values mean that. */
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

/** What the status says of containers themselves; all else is their members'. */
const OF_CONTAINERS: Readonly<Record<string, readonly string[]>> = {
  group: ['maintenance', 'managed', 'disabled'],
  clone: ['maintenance', 'managed', 'disabled', 'failed', 'failure_ignored'],
  bundle: ['maintenance', 'managed', 'failed'],
};

export type Quantifier = 'all' | 'any' | 'none';

export function quantified<T>(items: readonly T[], quantifier: Quantifier, holds: (item: T) => boolean): boolean {
  if (quantifier === 'all') return items.every(holds);
  return items.some(holds) === (quantifier === 'any');
}

export interface StateQuestion {
  readonly attribute: string;
  readonly holds: (value: string | undefined) => boolean;
  readonly node: string | undefined;
  readonly members: Quantifier | undefined;
  readonly instances: Quantifier | undefined;
}

export function isInState(resource: Running, question: StateQuestion): boolean {
  const { attribute, holds, node } = question;
  const { type, element } = resource;
  if (type === 'primitive') {
    const isStopped = element.get('target_role')?.toLowerCase() === 'stopped';
    const value = attribute === 'disabled' ? String(isStopped) : element.get(attribute);
    return holds(value) && (node === undefined || resource.nodes.includes(node));
  }
  const quantifier = type === 'group' ? question.members : question.instances;
  if (quantifier === undefined && node === undefined && OF_CONTAINERS[type]?.includes(attribute)) {
    return holds(element.get(attribute));
  }
  const inside = instancesOf(resource);
  const usual = type === 'group' ? 'all' : 'any';
  return inside.length > 0 && quantified(inside, quantifier ?? usual, (each) => isInState(each, question));
}
