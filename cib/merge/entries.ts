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

const meaningOf: Read = (node, reader) => reader.meaning(node);

const familyOf: Read = (node, reader) => (node.kind === 'element' ? ruleOf(node).family?.(node, reader) : undefined);

const withId =
  (read: Read): Read =>
  (node, reader) => {
    const key = read(node, reader);
    return key === undefined || node.kind !== 'element' ? undefined : `${key}\0${node.id}`;
  };

/**
 * - `edited`: the second list was made from the first, so an added entry may replace a removed one.
 * - `reverted`: like `edited`, for a rollback. An entry with a new identity counts as a later change.
 * - `independent`: the two sides added their entries independently.
 */
export type Relation = 'edited' | 'reverted' | 'independent';

/**
 * The earlier version of each entry that has one. Ids only break ties, because crm generates them by position.
 */
export function matchEntries(before: Entries, after: Entries, relation: Relation): Map<Node, Match<Node>> {
  // A comparison of two versions uses the base as the third.
  if (before.nodes.length === after.nodes.length && before.nodes.every((node, at) => node === after.nodes[at]))
    return new Map(before.nodes.map((node) => [node, { earlier: node }]));
  const pairing = new Pairing(before.nodes, after.nodes);
  const pairBy = (read: Read, doubt?: DoubtOf<Node>): void =>
    pairing.by(
      (node) => read(node, before.reader),
      (node) => read(node, after.reader),
      doubt,
    );
  if (!pairing.isDone && (hasRepeats(before) || hasRepeats(after))) {
    // Equal entries differ only in their ids, which tell which of them was deleted.
    pairBy(withId(meaningOf));
    pairBy(meaningOf);
    pairBy(withId(entryIdentity));
  }
  // An operation that keeps its id, name and role is the same one, whatever its interval.
  if (relation === 'edited') pairBy(withId(kindOf));
  pairBy(entryIdentity);
  if (relation === 'independent') return pairing.matches;
  // So is the only one of its name and role: pcs gives it another id along with another interval.
  if (relation === 'edited' && !pairing.isDone) pairBy(soleKindOf([before, after]));
  const identified = [...pairing.matches];
  pairBy(withId(familyOf), (_, earlier) => (ruleOf(earlier).sameWithId ? 'likely' : 'possible'));
  pairBy(familyOf, () => 'possible');
  markShiftedUncertain(pairing, identified, before, after);
  return pairing.matches;
}

const kindOf: Read = (node, reader) => (node.kind === 'element' ? ruleOf(node).sameWithId?.(node, reader) : undefined);

const soleKindOf =
  (versions: readonly Entries[]): Read =>
  (node, reader) => {
    const kind = kindOf(node, reader);
    const isSole = (entries: Entries): boolean =>
      entries.nodes.filter((each) => kindOf(each, entries.reader) === kind).length === 1;
    return kind !== undefined && versions.every(isSole) ? kind : undefined;
  };

/**
 * If monitors at 10s and 20s were rewritten as monitors at 5s and 10s, the new 10s monitor may correspond to either old
 * monitor. So if one operation was replaced, matches of other changed operations with the same name and role are
 * uncertain.
 * @param identified the certain matches
 */
function markShiftedUncertain(
  pairing: Pairing<Node>,
  identified: readonly (readonly [Node, Match<Node>])[],
  before: Entries,
  after: Entries,
): void {
  const replaced = [...pairing.matches.values()].filter(({ doubt }) => doubt);
  const kinds = new Set(replaced.flatMap(({ earlier }) => kindOf(earlier, before.reader) ?? []));
  for (const [later, { earlier }] of kinds.size > 0 ? identified : []) {
    const isChanged = before.reader.meaning(earlier) !== after.reader.meaning(later);
    if (isChanged && kinds.has(kindOf(earlier, before.reader) ?? '')) pairing.pair(earlier, later, 'likely');
  }
}

const hasRepeats = ({ nodes, reader }: Entries): boolean =>
  nodes.length > 1 && new Set(nodes.map((node) => entryIdentity(node, reader))).size < nodes.length;
