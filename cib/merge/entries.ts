/** Finds the same entries in two versions of one parent: settings, operations, permissions and the like. */
import type { Node } from '../xml/element.js';
import { type DoubtOf, type Match, Pairing } from './pairing.js';
import { type Reader, ruleOf } from './table.js';

export interface Entries {
  readonly nodes: readonly Node[];
  readonly reader: Reader;
}

type Read = (node: Node, reader: Reader) => string | undefined;

export function entryIdentity(node: Node, reader: Reader): string {
  if (node.kind !== 'element') return reader.meaning(node);
  return `${node.name}\0${ruleOf(node).identity?.(node, reader) ?? ''}`;
}

const familyOf: Read = (node, reader) => (node.kind === 'element' ? ruleOf(node).family?.(node, reader) : undefined);

const withId =
  (read: Read): Read =>
  (node, reader) => {
    const key = read(node, reader);
    return key === undefined || node.kind !== 'element' ? undefined : `${key}\0${node.id}`;
  };

/**
 * The earlier version of each entry that has one. Ids only break ties, because crm generates them by position.
 * @param isEdit `after` was made from `before`, so an added entry may replace a removed one
 */
export function matchEntries(before: Entries, after: Entries, isEdit: boolean): Map<Node, Match<Node>> {
  const pairing = new Pairing(before.nodes, after.nodes);
  const pairBy = (read: Read, doubt?: DoubtOf<Node>): void =>
    pairing.by(
      (node) => read(node, before.reader),
      (node) => read(node, after.reader),
      doubt,
    );
  if (!pairing.isDone && (hasRepeats(before) || hasRepeats(after))) {
    pairBy((node, reader) => reader.meaning(node));
    pairBy(withId(entryIdentity));
  }
  pairBy(entryIdentity);
  if (!isEdit) return pairing.matches;
  pairBy(withId(familyOf), (_, earlier) => (ruleOf(earlier).hasStableId ? 'likely' : 'possible'));
  pairBy(familyOf, () => 'possible');
  return pairing.matches;
}

const hasRepeats = ({ nodes, reader }: Entries): boolean =>
  nodes.length > 1 && new Set(nodes.map((node) => entryIdentity(node, reader))).size < nodes.length;
