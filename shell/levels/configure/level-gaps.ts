/** A deleted fence device leaves the other levels at their indexes, since pcs and stonith_admin address them so. */
import { groupBy } from '../../../cib/order/lists.js';
import type { Element } from '../../../cib/xml/element.js';
import { targetOf } from '../../syntax/kinds/fencing_topology.js';
import { asWord } from './paths/text.js';

const indexOf = (level: Element): number => Number(level.get('index'));

/** How to renumber the levels; undefined if they have no gap. */
export function gapAdvice(levels: readonly Element[]): string | undefined {
  const targets = [...groupBy(levels, targetOf)].map(([target = '', own]) => ({
    target,
    own: own.toSorted((a, b) => indexOf(a) - indexOf(b)),
  }));
  if (targets.every(({ own }) => own.every((level, at) => indexOf(level) === at + 1))) return undefined;
  const words = targets.flatMap(({ target, own }) => [target, ...own.map((level) => level.get('devices') ?? '')]);
  const statement = ['fencing_topology', ...words.map((word) => asWord(word))].join(' ');
  return `the other fencing levels keep their indexes, and only XML can show the gaps; to renumber them, use \`delete fencing_topology\` and \`${statement}\` in one commit`;
}
