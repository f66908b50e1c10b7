/** Mandatory colocations that rule each other out. */
import { parseRole, Role } from '../../../cib/cluster/model/role.js';
import { INFINITY_SCORE, parseScore } from '../../../cib/number/score.js';
import { constraintView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { ConfiguredObject } from '../objects/configured.js';
import { type CheckFinding, findingOn } from './finding.js';
import type { ObjectScope } from './scope.js';

/** The two resources in their roles, whichever is the dependent, and the node attribute that is compared. */
function relationOf(colocation: Element): string {
  const { dependent, primary } = constraintView(colocation);
  const sides = [dependent, primary].map(({ id, role }) => `${id} ${Math.max(parseRole(role), Role.started)}`);
  return [...sides.sort(), colocation.get('node-attribute') ?? '#uname'].join(' ');
}

/** 0 unless it is a colocation of two resources that always applies. */
const scoreOf = (element: Element): number =>
  element.name === 'rsc_colocation' && element.elements().length === 0
    ? (parseScore(element.get('score') ?? '') ?? 0)
    : 0;

export function checkContradiction({ id, element }: ConfiguredObject, { workspace }: ObjectScope): CheckFinding[] {
  const score = scoreOf(element);
  if (Math.abs(score) !== INFINITY_SCORE) return [];
  const { dependent, primary } = constraintView(element);
  const opposite = workspace
    .referrersOf(dependent.id)
    .find((other) => scoreOf(other) === -score && relationOf(other) === relationOf(element));
  if (!opposite) return [];
  const [demanded, forbidden] = score > 0 ? ['together', 'apart'] : ['apart', 'together'];
  const problem = `${dependent.id} and ${primary.id} must run ${demanded}, but by ${opposite.id} ${forbidden}: delete one of the constraints`;
  return [findingOn(id, 'colocations-contradict', problem)];
}
