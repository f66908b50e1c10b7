/** Mandatory colocations that rule each other out, whether they name resources, their groups, tags or sets. */
import { parseRole, Role } from '../../../cib/cluster/model/role.js';
import { RESOURCES } from '../../../cib/document/elements.js';
import { INFINITY_SCORE, parseScore } from '../../../cib/number/score.js';
import { booleanValue } from '../../../cib/options/boolean.js';
import { resourcesOf } from '../../../cib/references/constraints.js';
import { type ColocatedPair, colocatedPairs, constraintView, resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { ConfiguredObject } from '../objects/configured.js';
import { ownerOf } from '../workspace/hidden.js';
import type { Workspace } from '../workspace/workspace.js';
import { type CheckFinding, findingOn } from './finding.js';
import type { ObjectScope } from './scope.js';

/** The resources that a tag stands for, or else the id. */
function expand(workspace: Workspace, id: string): string[] {
  const element = workspace.findResource(id)?.element;
  return element?.name === 'tag' ? element.elements('obj_ref').flatMap((each) => each.id ?? []) : [id];
}

/** The group in which a resource must run with the other members, or else the resource. */
function unitOf(workspace: Workspace, id: string): Element | undefined {
  const element = workspace.findResource(id)?.element;
  if (!element || !RESOURCES.has(element.name)) return undefined;
  const { parent } = resourceView(element);
  const isInGroup = parent && !parent.isClone && !parent.isBundle;
  return isInGroup && booleanValue(parent.meta.usual('collocated')) !== false ? parent.element : element;
}

/** The pairs with this score. A chain keeps its ends together too, unless it leads through a clone. */
function pairsOf(workspace: Workspace, colocation: Element, score: number): ColocatedPair[] {
  const all = colocatedPairs(constraintView(colocation), (id) => expand(workspace, id));
  const pairs = all.filter((pair) => parseScore(pair.score) === score);
  const isSingle = (id: string): boolean => {
    const unit = unitOf(workspace, id);
    return unit !== undefined && ['primitive', 'group'].includes(resourceView(unit).top.kind);
  };
  const primaries = new Map(pairs.map((pair) => [pair.dependent, pair]));
  const implied = (score > 0 ? pairs : []).flatMap((pair) => {
    const further = new Set<ColocatedPair>();
    let next = isSingle(pair.primary) && primaries.get(pair.primary);
    for (; next && !further.has(next); next = isSingle(next.primary) && primaries.get(next.primary)) further.add(next);
    return [...further].map((each) => ({ ...each, dependent: pair.dependent, dependentRole: pair.dependentRole }));
  });
  return [...pairs, ...implied];
}

/** The two units in their roles, whichever is the dependent, and the node attribute that is compared. */
function relationOf(workspace: Workspace, colocation: Element, pair: ColocatedPair): string {
  const side = (id: string, role: string | undefined): string =>
    `${unitOf(workspace, id)?.id ?? id} ${Math.max(parseRole(role), Role.started)}`;
  const sides = [side(pair.dependent, pair.dependentRole), side(pair.primary, pair.primaryRole)];
  return [...sides.sort(), colocation.get('node-attribute') ?? '#uname'].join(' ');
}

/** Whether it always applies, and has this score somewhere. */
const isMandatory = (element: Element, score: number): boolean =>
  element.name === 'rsc_colocation' &&
  element.elements().every(({ name }) => name === 'resource_set') &&
  [element, ...element.elements()].some((each) => parseScore(each.get('score') ?? '') === score);

/** The constraints that may concern the same units. */
function neighboursOf(workspace: Workspace, colocation: Element): Element[] {
  const named = resourcesOf(colocation).flatMap((id) => expand(workspace, id));
  const units = new Set(named.flatMap((id) => unitOf(workspace, id) ?? []));
  const ids = [...units].flatMap((unit) => resourceView(unit).within()).map(({ id }) => id);
  const referrers = (id = ''): Element[] => workspace.referrersOf(id).map(ownerOf);
  const direct = [...named, ...ids].flatMap((id) => referrers(id));
  return [...new Set(direct.flatMap((each) => (each.name === 'tag' ? referrers(each.id) : each)))];
}

export function checkContradiction({ id, element }: ConfiguredObject, { workspace }: ObjectScope): CheckFinding[] {
  for (const score of [INFINITY_SCORE, -INFINITY_SCORE].filter((each) => isMandatory(element, each))) {
    const opposites = neighboursOf(workspace, element).filter((each) => each !== element && isMandatory(each, -score));
    const pairs = opposites.length > 0 ? pairsOf(workspace, element, score) : [];
    const own = new Map(pairs.map((pair) => [relationOf(workspace, element, pair), pair]));
    for (const opposite of opposites)
      for (const other of pairsOf(workspace, opposite, -score)) {
        const pair = own.get(relationOf(workspace, opposite, other));
        if (!pair) continue;
        const [demanded, forbidden] = score > 0 ? ['together', 'apart'] : ['apart', 'together'];
        const problem = `${pair.dependent} and ${pair.primary} must run ${demanded}, but by ${opposite.id} ${forbidden}: delete one of the constraints`;
        return [findingOn(id, 'colocations-contradict', problem)];
      }
  }
  return [];
}
