import { INFINITY_SCORE } from '../number/score.js';
import type { Colocation } from './model/constraint.js';
import { isClone, topResource } from './model/relations.js';
import { Role } from './model/role.js';

/** Whether a colocation limits a clone to the node of a single resource. Its author usually meant the reverse. */
export function confinesClone({ dependent, dependentRole, primary, score, attribute }: Colocation): boolean {
  if (score < INFINITY_SCORE || attribute !== '#uname' || dependentRole !== Role.unknown) return false;
  if (!isClone(dependent) || dependent.cloneNodeMax > 1 || dependent.meta.get('clone-max') === '1') return false;
  return ['primitive', 'group'].includes(topResource(primary).xml.name);
}
