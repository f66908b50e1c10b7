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
 * Merges the states of several partitions. Each partition is the authority on its own nodes. For remote and absent
 * nodes the largest partition wins, and then the one that has seen more changes.
 *
 * A manager that has started with its node has no values. Its peers may have received some since the node joined, such
 * as a shutdown request. Those are kept, unless the peers still hold values from before the node left.
 */
export function merge(told: readonly Contribution[]): Merged {
  const byRank = [...told].sort(
    (a, b) => b.speaksFor.length - a.speaksFor.length || b.changes - a.changes || (a.host < b.host ? -1 : 1),
  );
  const departed = new Set(told.flatMap((one) => one.departed));
  const spokenFor = ({ isFresh, host, names, speaksFor }: Contribution) =>
    isFresh && !names.some(([id, name]) => name === host && departed.has(id)) ? [] : speaksFor;
  // A node's own contribution overrides one that claims to cover it from an earlier round.
  const speakers = new Map(byRank.filter((one) => spokenFor(one).includes(one.host)).map((one) => [one.host, one]));
  for (const one of byRank) for (const node of spokenFor(one)) if (!speakers.has(node)) speakers.set(node, one);
  const table: AttributeTable = new Map();
  for (const one of byRank) {
    for (const sent of one.attributes) {
      const attribute = known(table, fromSent({ ...sent, values: [] }));
      for (const [node, value] of sent.values) {
        if ((speakers.get(node) ?? byRank[0]) === one) attribute.values.set(node, value);
        // An outdated value may still be in the CIB, so it is unset rather than dropped.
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

/** The highest-ranking contribution also decides an attribute's set, dampening and privacy. */
function known(table: AttributeTable, attribute: Attribute): Attribute {
  const there = table.get(attribute.name);
  if (there) return there;
  table.set(attribute.name, attribute);
  return attribute;
}
