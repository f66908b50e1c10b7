/** Finds resources that share the values of parameters that their agent declares unique. */
import { groupBy } from '../../../cib/order/lists.js';
import { type AgentName, agentText } from '../../../cib/view/agent.js';
import { type ResourceView, resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { AgentCatalog } from '../../agents/catalog.js';
import { type ConfiguredObject, enclosingObject } from '../objects/configured.js';
import type { Workspace } from '../workspace/workspace.js';
import { agentOf } from './agents.js';
import { type CheckFinding, finding } from './finding.js';

/** Parameters whose values are unique together: one with OCF 1.0's `unique`, or those of a `unique-group`. */
interface UniqueGroup {
  readonly names: readonly string[];
  /** Those without a default in the metadata. The agent may derive them from the resource's id. */
  readonly needed: readonly string[];
  /** crmsh refuses a clash only for `unique`, so a configuration that works there may have one in a group. */
  readonly blocks: boolean;
}

interface Users {
  readonly group: UniqueGroup;
  readonly values: readonly string[];
  readonly ids: string[];
}

async function uniqueGroupsOf(agent: AgentName, agents: AgentCatalog): Promise<UniqueGroup[]> {
  const parameters = (await agents.metadata(agent))?.parameters ?? [];
  const unique = parameters.filter(({ unique, uniqueGroup }) => unique || uniqueGroup);
  const groups = groupBy(unique, ({ name, uniqueGroup }) => (uniqueGroup ? `group ${uniqueGroup}` : name));
  return [...groups.values()].map((members) => ({
    names: members.map(({ name }) => name),
    needed: members.filter((member) => !member.default).map(({ name }) => name),
    blocks: members.every(({ unique }) => unique),
  }));
}

/** The lists of values, one value for each name, that another resource must not have too. */
function valuesOf(resource: ResourceView, { names, needed }: UniqueGroup): string[][] {
  const all = resource.local('instance_attributes').reachable.filter(({ name }) => names.includes(name));
  // As in crmsh, a reference to another resource's value counts as intended.
  const own = all.filter(({ pair, entry }) => pair === entry);
  if (names.length === 1) return own.map(({ value }) => [value]);
  if (own.length === 0 || own.length < all.length) return [];
  const byName = groupBy(own, ({ name }) => name);
  if (!needed.every((name) => byName.has(name))) return [];
  return [names.map((name) => (byName.get(name) ?? []).map(({ value }) => value).join(' or '))];
}

/** @param changed only clashes that involve one of these ids are reported */
export async function checkUnique(
  workspace: Workspace,
  changed: ReadonlySet<string>,
  agents: AgentCatalog,
): Promise<CheckFinding[]> {
  const groupsByAgent = new Map<string, readonly UniqueGroup[]>();
  let setsUnique = false;
  for (const { kind, element } of [...changed].flatMap((id) => workspace.named(id))) {
    const resource = resourceView(element);
    const agent = kind.name === 'primitive' ? agentOf(resource) : undefined;
    if (!agent) continue;
    const groups = groupsByAgent.get(agentText(agent)) ?? (await uniqueGroupsOf(agent, agents));
    groupsByAgent.set(agentText(agent), groups);
    setsUnique ||= groups.some((group) => valuesOf(resource, group).length > 0);
  }
  if (!setsUnique) return [];
  return usersOf(workspace, groupsByAgent)
    .filter(({ ids }) => ids.length > 1 && ids.some((id) => changed.has(id)))
    .map((users) => clashOf(users, changed));
}

function usersOf(workspace: Workspace, groupsByAgent: ReadonlyMap<string, readonly UniqueGroup[]>): Users[] {
  const byKey = new Map<string, Users>();
  for (const { id, element } of workspace.ofKind('primitive')) {
    const resource = resourceView(element);
    const agent = agentOf(resource);
    if (!agent) continue;
    for (const group of groupsByAgent.get(agentText(agent)) ?? []) {
      for (const values of valuesOf(resource, group)) {
        const key = JSON.stringify([agentText(agent), group.names, values]);
        const users = byKey.get(key) ?? { group, values, ids: [] };
        if (users.ids.at(-1) !== id) users.ids.push(id);
        byKey.set(key, users);
      }
    }
  }
  return [...byKey.values()];
}

function clashOf({ group: { names, blocks }, values, ids }: Users, changed: ReadonlySet<string>): CheckFinding {
  const sorted = ids.toSorted();
  const subject = `${names.length > 1 ? 'parameters' : 'parameter'} "${names.join(', ')}": "${values.join(', ')}"`;
  return {
    ...finding('parameter-not-unique', `Resources ${sorted.join(',')} violate uniqueness for ${subject}`),
    serious: blocks,
    resources: sorted,
    object: sorted.findLast((id) => changed.has(id)),
    word: values[0],
    after: [names[0]],
  };
}

/** Whether another object in `cib` has the value of a unique parameter of these objects. */
export async function mayShareUnique(
  objects: readonly ConfiguredObject[],
  cib: Element,
  agents: AgentCatalog,
): Promise<boolean> {
  const owners = new Map<string | undefined, string>();
  for (const { id, element } of objects.filter(({ kind }) => kind.name === 'primitive')) {
    const resource = resourceView(element);
    const agent = agentOf(resource);
    const groups = agent ? await uniqueGroupsOf(agent, agents) : [];
    for (const { name, value } of resource.local('instance_attributes').all)
      if (groups.some(({ names }) => names.includes(name))) owners.set(value, id);
  }
  const isShared = (pair: Element): boolean => {
    const owner = pair.name === 'nvpair' ? owners.get(pair.get('value')) : undefined;
    return owner !== undefined && owner !== enclosingObject(pair)?.id;
  };
  return owners.size > 0 && cib.child('configuration')?.some(isShared) === true;
}
