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
 * as a shutdown request. Those are kept, unless the peers still hold values from before it joined.
 */
export function merge(contributions: readonly Contribution[]): Merged {
  const byRank = [...contributions].sort(
    (a, b) => b.speaksFor.length - a.speaksFor.length || b.changes - a.changes || (a.host < b.host ? -1 : 1),
  );
  const departed = new Set(contributions.flatMap((contribution) => contribution.departed));
  const ownedNodes = ({ isFresh, host, names, speaksFor }: Contribution) =>
    isFresh && !names.some(([id, name]) => name === host && departed.has(id)) ? [] : speaksFor;
  // A node's own contribution overrides a peer's claim to represent it, which dates from an earlier round.
  const authorities = new Map(
    byRank
      .filter((contribution) => ownedNodes(contribution).includes(contribution.host))
      .map((contribution) => [contribution.host, contribution]),
  );
  for (const contribution of byRank)
    for (const node of ownedNodes(contribution)) if (!authorities.has(node)) authorities.set(node, contribution);
  const table: AttributeTable = new Map();
  for (const contribution of byRank) {
    for (const sent of contribution.attributes) {
      const attribute = getOrAdd(table, fromSent({ ...sent, values: [] }));
      for (const [node, value] of sent.values) {
        if ((authorities.get(node) ?? byRank[0]) === contribution) attribute.values.set(node, value);
        // An outdated value may still be in the CIB, so it is unset rather than dropped.
        else if (!attribute.values.has(node)) attribute.values.set(node, { ...value, value: undefined });
      }
    }
  }
  return {
    table,
    changes: Math.max(0, ...contributions.map(({ changes }) => changes)),
    writer: byRank[0]?.writer,
    departed,
  };
}

/** The highest-ranking contribution also decides an attribute's set, dampening and privacy. */
function getOrAdd(table: AttributeTable, attribute: Attribute): Attribute {
  const existing = table.get(attribute.name);
  if (existing) return existing;
  table.set(attribute.name, attribute);
  return attribute;
}
