import { isClone } from '../../../cib/cluster/model/relations.js';
import type { NodeAccount } from './explanation.js';
import type { Subject } from './subject.js';

/** Describes the tie-break between equal scores. Must match `preferCurrent` and `compareEqual` in the assignment. */
export function tieOf({ primitives }: Subject, accounts: readonly NodeAccount[]): string | undefined {
  const [primitive, ...others] = primitives;
  if (!primitive?.managed || others.length > 0) return undefined;
  const chosen = accounts.find((each) => each.chosen);
  const equals = accounts.filter(({ score, unavailable }) => score === chosen?.score && unavailable.length === 0);
  if (chosen?.score === undefined || chosen.score < 0 || equals.length < 2) return undefined;
  const tie = `${equals.map(({ node }) => node).join(', ')} have equal scores: the tie is broken by`;
  if (chosen.active && chosen.score > 0 && !(isClone(primitive.parent) && primitive.unique))
    return `${tie} current node`;
  const { placementStrategy } = primitive.cluster.options;
  const criteria = [
    ...(placementStrategy === 'balanced' ? ['most free capacity'] : []),
    ...(placementStrategy === 'minimal' ? [] : ['fewest assigned resources', 'current node']),
    'node name',
  ];
  const rule = `${tie} ${criteria.join(', then ')}`;
  return primitive.stickiness > 0 ? rule : `${rule}; resource-stickiness would keep it on its current node`;
}
