import { type Fact, type FactOf, type Operation, ofKind, operationStart, type Transition } from './evidence.js';
import { MUTUAL_LOSS_MS } from './membership.js';

/** How far a run of aborted transitions is followed back. */
const MAX_ABORTED = 10;

type Key = Pick<Operation, 'coordinator' | 'transition'>;

const keyOf = ({ coordinator, transition }: Key): string => `${coordinator}:${transition}`;

/** The logged transitions, and how they relate to each other and to operations. */
export class Transitions {
  readonly all: readonly Transition[];
  private readonly byKey: ReadonlyMap<string, Transition>;
  private readonly completed: ReadonlySet<string>;
  private readonly quorum: readonly FactOf<'quorum'>[];

  constructor(facts: readonly Fact[]) {
    this.all = ofKind(facts, 'transition');
    this.byKey = new Map(this.all.map((transition) => [keyOf(transition), transition]));
    const ends = ofKind(facts, 'transition-end');
    this.completed = new Set(ends.filter(({ outcome }) => outcome === 'complete').map(keyOf));
    this.quorum = ofKind(facts, 'quorum');
  }

  named(key: Key): Transition | undefined {
    return this.byKey.get(keyOf(key));
  }

  /** Syslog has no transition keys, but a DC executes one transition at a time. */
  of(operation: Operation): Transition | undefined {
    if (operation.transition !== undefined || operation.interval > 0) return this.named(operation);
    return this.all.findLast(({ at }) => at <= operationStart(operation));
  }

  /** The previous transition. In a split without a majority, each partition has its own sequence. */
  before(transition: Transition): Transition | undefined {
    const earlier = this.all.slice(0, this.all.indexOf(transition));
    const split = this.quorumLoss(transition);
    const isOfOtherPartition = (other: Transition): boolean =>
      split !== undefined &&
      other.node !== transition.node &&
      Math.abs((this.quorumLoss(other) ?? 0) - split) <= MUTUAL_LOSS_MS;
    const own = earlier.findLast(({ node }) => node === transition.node);
    const last = earlier.findLast((each) => !isOfOtherPartition(each));
    return own?.coordinator === transition.coordinator ? own : last;
  }

  /** The time at which the transition's DC lost quorum; undefined if the DC was quorate. */
  private quorumLoss({ node, at }: Transition): number | undefined {
    const change = this.quorum.findLast((fact) => fact.node === node && fact.at <= at);
    return change?.quorate === false ? change.at : undefined;
  }

  /** The transition that a DC was executing at a time. */
  on(node: string, time: number): Transition | undefined {
    return this.all.findLast((transition) => transition.node === node && transition.at <= time);
  }

  /** The first transition at or after a time, or else the last one. */
  after(time: number): Transition | undefined {
    return this.all.find(({ at }) => at >= time) ?? this.all.at(-1);
  }

  /** An operation's transition and the aborted ones that led up to it, latest first. */
  leadingTo(operation: Operation): Transition[] {
    const run: Transition[] = [];
    for (let next = this.of(operation); next && run.length < MAX_ABORTED; next = this.before(next)) {
      if (run.length > 0 && this.completed.has(keyOf(next))) break;
      run.push(next);
    }
    return run;
  }
}
