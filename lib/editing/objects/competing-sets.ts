/** Among option sets that have a name in common, their order decides which value counts. */
import type { Element } from '../../../cib/xml/element.js';
import { type ObjectKind, OP_DEFAULTS, PROPERTY, RSC_DEFAULTS } from './kinds.js';

export const OPTION_KINDS: readonly ObjectKind[] = [PROPERTY, RSC_DEFAULTS, OP_DEFAULTS];

export const isOptions = (kind: ObjectKind): boolean => OPTION_KINDS.includes(kind);

/** Whether the order of these sets can matter. A reference may stand for any name. */
export function areCompeting(sets: readonly Element[]): boolean {
  if (sets.length < 2) return false;
  const names = sets.flatMap((set) => [...new Set(set.elements('nvpair').map((pair) => pair.get('name')))]);
  const hasReference = (part: Element): boolean => part.name !== 'rule' && part.has('id-ref');
  return new Set(names).size < names.length || sets.some((set) => set.some(hasReference));
}
