import { type Fact, type Operation, ofKind, type Transition } from './evidence.js';
import { isOrdered, type Outage } from './outages.js';

/** How far a run of aborted transitions is followed back. */
const MAX_ABORTED = 10;

const keyOf = ({ coordinator, transition }: Pick<Operation, 'coordinator' | 'transition'>): string =>
  `${coordinator}:${transition}`;

/** The logged transitions, and how they relate to each other and to operations. */
export class Transitions {
  readonly all: readonly Transition[];
  private readonly byKey: ReadonlyMap<string, Transition>;
  private readonly completed: ReadonlySet<string>;

  constructor(private readonly facts: readonly Fact[]) {
    this.all = ofKind(facts, 'transition');
    this.byKey = new Map(this.all.map((transition) => [keyOf(transition), transition]));
    const ends = ofKind(facts, 'transition-end');
    this.completed = new Set(ends.filter(({ outcome }) => outcome === 'complete').map(keyOf));
  }

  of(operation: Operation): Transition | undefined {
    return this.byKey.get(keyOf(operation));
  }

  before(transition: Transition): Transition | undefined {
    return this.all[this.all.indexOf(transition) - 1];
  }

  /** The transition that a DC was executing at a time. */
  on(node: string, time: number): Transition | undefined {
    return this.all.findLast((transition) => transition.node === node && transition.at <= time);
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

  /** The transitions whose decisions explain these outages. */
  explaining(outages: readonly Outage[]): Set<Transition> {
    const ofOutages = outages.flatMap(({ onset, end }) => [
      ...(onset.kind === 'action' && isOrdered(onset) ? this.leadingTo(onset) : []),
      ...(end ? this.leadingTo(end) : []),
    ]);
    const ofFencing = ofKind(this.facts, 'fencing').map(({ node, at }) => this.on(node, at));
    return new Set([...ofOutages, ...ofFencing].filter((transition) => transition !== undefined));
  }
}
