import type { MemberKey } from '../../lib/clients/membership/membership.js';
import { type Attribute, type AttributeTable, fromSent } from './attribute.js';
import type { Contribution } from './messages.js';

export interface Merged {
  readonly table: AttributeTable;
  readonly changes: number;
  readonly writer: MemberKey | undefined;
  readonly departed: ReadonlySet<number>;
}

/**
 * One state of several that have grown apart. What a group of nodes holds of itself counts; of nodes
 * that are nobody's (remote ones, those that are down) the largest group knows most, and of equal ones
 * the one that has seen more.
 *
 * A manager that has started with its node holds nothing. Others may have been told of that node since
 * it came: that it is to shut down, say. That counts, unless they still hold what was before it left.
 */
export function merge(told: readonly Contribution[]): Merged {
  const byRank = [...told].sort(
    (a, b) => b.speaksFor.length - a.speaksFor.length || b.changes - a.changes || (a.host < b.host ? -1 : 1),
  );
  const departed = new Set(told.flatMap((one) => one.departed));
  const spokenFor = ({ isFresh, host, names, speaksFor }: Contribution) =>
    isFresh && !names.some(([id, name]) => name === host && departed.has(id)) ? [] : speaksFor;
  // What is left over from an earlier meeting may speak for a node that now speaks for itself.
  const speakers = new Map(byRank.filter((one) => spokenFor(one).includes(one.host)).map((one) => [one.host, one]));
  for (const one of byRank) for (const node of spokenFor(one)) if (!speakers.has(node)) speakers.set(node, one);
  const table: AttributeTable = new Map();
  for (const one of byRank) {
    for (const sent of one.attributes) {
      const attribute = known(table, fromSent({ ...sent, values: [] }));
      for (const [node, value] of sent.values) {
        if ((speakers.get(node) ?? byRank[0]) === one) attribute.values.set(node, value);
        // What is no longer so may still be in the CIB: it is unset, not forgotten.
        else if (!attribute.values.has(node)) attribute.values.set(node, { ...value, value: undefined });
      }
    }
  }
  return {
    table,
    changes: Math.max(0, ...told.map(({ changes }) => changes)),
    writer: byRank[0]?.writer,
    departed,
  };
}

/** Who ranks higher also says what kind of attribute it is. */
function known(table: AttributeTable, attribute: Attribute): Attribute {
  const there = table.get(attribute.name);
  if (there) return there;
  table.set(attribute.name, attribute);
  return attribute;
}
