/** What orders and colocations say about pairs of resources, whether they are written with sets or without. */
import { parseScore } from '../number/score.js';
import { booleanValue } from '../options/boolean.js';
import type { Element } from '../xml/element.js';
import { actionsOf, type ConfiguredConstraint, type ConstraintSet } from './constraint.js';

export interface OrderedPair {
  readonly first: string;
  readonly firstAction: string;
  readonly next: string;
  readonly nextAction: string;
  /** `Mandatory`, `Optional` or `Serialize`. */
  readonly kind: string;
  /** `first` is one of several resources, any one of which is enough. */
  readonly isAlternative: boolean;
}

export interface ColocatedPair {
  readonly dependent: string;
  readonly dependentRole: string | undefined;
  readonly primary: string;
  readonly primaryRole: string | undefined;
  readonly score: string;
}

/** The resources that an id stands for: the members of a tag, the users of a template, or else itself. */
export type Expand = (id: string) => readonly string[];

type Pair = readonly [string, string];

const product = (some: readonly string[], others: readonly string[]): Pair[] =>
  some.flatMap((one) => others.map((other): Pair => [one, other]));
const neighbours = (ids: readonly string[]): Pair[] =>
  ids.flatMap((id, at) => product([id], ids.slice(at + 1, at + 2)));
const allPairs = (ids: readonly string[]): Pair[] => ids.flatMap((id, at) => product([id], ids.slice(at + 1)));

const isUnlessFalse = ({ element }: ConstraintSet, name: string): boolean => booleanValue(element.get(name)) !== false;
export const isSequential = (set: ConstraintSet): boolean => isUnlessFalse(set, 'sequential');
const headOf = (set: ConstraintSet): readonly string[] => (isSequential(set) ? set.members.slice(0, 1) : set.members);
const tailOf = (set: ConstraintSet): readonly string[] => (isSequential(set) ? set.members.slice(-1) : set.members);

const expanded = (sets: readonly ConstraintSet[], expand: Expand): ConstraintSet[] =>
  sets.map((set) => ({ ...set, members: set.members.flatMap(expand) }));

/** The kind of an order. Its deprecated score only tells optional from mandatory. */
export const orderKindOf = (order: Element): string =>
  order.get('kind') ?? (parseScore(order.get('score') ?? 'INFINITY') === 0 ? 'Optional' : 'Mandatory');

/** Whether the next set waits for only one member of this one. */
export const needsAnyOne = (set: ConstraintSet): boolean =>
  !isUnlessFalse(set, 'require-all') && set.role !== 'stop' && set.role !== 'demote';

/** Without the inverses of a symmetrical order, and without the pairs that follow from a sequence. */
export function orderedPairs(order: ConfiguredConstraint, expand: Expand): OrderedPair[] {
  const kind = orderKindOf(order.element);
  const described = (pairs: readonly Pair[], how: Omit<OrderedPair, 'first' | 'next'>): OrderedPair[] =>
    pairs.map(([first, next]) => ({ first, next, ...how }));
  if (order.sets.length === 0) {
    const [firstAction, nextAction] = actionsOf(order);
    const pairs = product(expand(order.primary.id), expand(order.dependent.id));
    return described(pairs, { firstAction, nextAction, kind, isAlternative: false });
  }
  return expanded(order.sets, expand).flatMap((set, at, sets) => {
    const { role: action = 'start', members, element } = set;
    const ownKind = element.get('kind') ?? kind;
    const within = ownKind === 'Serialize' || isSequential(set) ? neighbours(members) : [];
    const own = described(within, { firstAction: action, nextAction: action, kind: ownKind, isAlternative: false });
    const earlier = sets[at - 1];
    if (!earlier) return own;
    const isAlternative = needsAnyOne(earlier) && earlier.members.length > 1;
    const between = product(isAlternative ? earlier.members : tailOf(earlier), headOf(set));
    const how = { firstAction: earlier.role ?? 'start', nextAction: action, kind, isAlternative };
    return [...described(between, how), ...own];
  });
}

/** A member of a set depends on the one before it, but a set on the one after it. A score of 0 has no effect. */
export function colocatedPairs(colocation: ConfiguredConstraint, expand: Expand): ColocatedPair[] {
  type Side = Pick<ConstraintSet, 'role'>;
  const described = (pairs: readonly Pair[], of: Side, on: Side, score = '0'): ColocatedPair[] =>
    (parseScore(score) === 0 ? [] : pairs).map(([dependent, primary]) => ({
      dependent,
      dependentRole: of.role,
      primary,
      primaryRole: on.role,
      score,
    }));
  const { dependent, primary, score } = colocation;
  if (colocation.sets.length === 0)
    return described(product(expand(dependent.id), expand(primary.id)), dependent, primary, score);
  return expanded(colocation.sets, expand).flatMap((set, at, sets) => {
    const ownScore = set.element.get('score') ?? score;
    const own = described(colocatedWithin(set, ownScore), set, set, ownScore);
    const later = sets[at + 1];
    return later ? [...described(product(headOf(set), tailOf(later)), set, later, score), ...own] : own;
  });
}

function colocatedWithin(set: ConstraintSet, score = '0'): Pair[] {
  if (!isSequential(set)) return [];
  const isApart = (parseScore(score) ?? 0) < 0;
  if (!isApart && (set.element.get('ordering') ?? 'group').toLowerCase() !== 'group') return neighbours(set.members);
  return (isApart ? allPairs : neighbours)(set.members).map(([earlier, later]) => [later, earlier]);
}
