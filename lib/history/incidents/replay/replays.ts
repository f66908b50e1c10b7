/** Finds the transition that first planned an action, and the differences in its input that made it do so. */
import type { Input } from '../../../simulation/causes/difference.js';
import { CauseSearch, type Causes, differencesBetween } from '../../../simulation/causes/search.js';
import { type Evidence, ofKind, type Transition } from '../evidence.js';
import { LruCache } from '../lru-cache.js';
import type { Transitions } from '../transitions.js';
import { Decision, keyOf, type Planned, plannedIn, requiredKeyOf } from './decision.js';

const MAX_CACHED_DECISIONS = 12;
const MAX_CACHED_SEARCHES = 6;
const MAX_MISSING_INPUTS = 5;
const MAX_REPLAYS = 200;
/** How far an action is followed back through the transitions that planned it. */
const MAX_TRANSITIONS = 50;

/** Two inputs, of which only the later one leads to an action. */
export interface DecisionChange {
  readonly transition: Transition;
  readonly before: Input;
  readonly after: Input;
  /** The scheduler's decisions on `before` and `after`. */
  readonly previous: Decision;
  readonly decision: Decision;
}

export type ReplayResult =
  | (DecisionChange & { readonly causes: Causes })
  /** Describes the missing evidence. */
  | { readonly gap: string };

const inputText = ({ input, node }: Transition): string => `Scheduler input ${input} of ${node}`;

export class Replays {
  private readonly decisions = new LruCache<Input, Decision>(MAX_CACHED_DECISIONS);
  private readonly searches = new LruCache<Transition, CauseSearch>(MAX_CACHED_SEARCHES);
  private readonly executed = new Map<Transition | undefined, Set<string>>();

  constructor(
    private readonly evidence: Evidence,
    private readonly transitions: Transitions,
  ) {
    for (const operation of ofKind(evidence.facts, 'action').filter(({ interval }) => interval === 0)) {
      const transition = transitions.of(operation);
      const keys = this.executed.get(transition) ?? new Set();
      this.executed.set(transition, keys.add(keyOf({ ...operation, node: operation.target })));
    }
  }

  async decisionOf(transition: Transition | undefined): Promise<Decision | undefined> {
    const input = transition && (await this.evidence.inputs.of(transition));
    return input && this.decide(input);
  }

  private decide(input: Input): Decision {
    return this.decisions.get(input, () => new Decision(input));
  }

  /** @param last a transition that planned the action */
  async explain(planned: Planned, last: Transition): Promise<ReplayResult> {
    const requiredKey = requiredKeyOf(keyOf(planned));
    let key = keyOf(planned);
    let transition = last;
    let after = await this.evidence.inputs.of(transition);
    if (!after) return { gap: `${inputText(transition)} is missing or unreadable` };
    if (!this.decide(after).planned.has(key)) return { gap: `${inputText(transition)} does not reproduce the action` };
    for (let count = 0; count < MAX_TRANSITIONS; count++) {
      const { earlier, before, passed } = await this.predecessor(transition);
      if (!before && earlier) return { gap: `${inputText(earlier)} is missing or unreadable` };
      if (!before) return { gap: `The report has no scheduler input from before ${transition.input}` };
      const inputPair = { transition, before, after, previous: this.decide(before), decision: this.decide(after) };
      // Without a log of the earlier transition, only the replays can tell whether it left the action undone.
      const wasExecuted = !earlier || passed.some((each) => this.executed.get(each)?.has(keyOf(planned)));
      const isInherited = inputPair.previous.planned.has(key) && !wasExecuted;
      const causes = isInherited ? [] : this.search(inputPair).causesOf(key);
      // An action that only had to wait for the cluster's own work was decided earlier.
      const hasWaited =
        inputPair.previous.planned.has(requiredKey) &&
        !wasExecuted &&
        causes.flat().every(({ kind }) => kind === 'progress');
      if (!earlier || (!isInherited && !hasWaited)) {
        if (causes.length > 0) return { ...inputPair, causes };
        return { gap: `${inputText(transition)} leads to the action also without its differences to the previous one` };
      }
      if (!isInherited) key = requiredKey;
      transition = earlier;
      after = before;
    }
    return { gap: `The action was planned more than ${MAX_TRANSITIONS} transitions earlier` };
  }

  /** The latest earlier input that was saved. Skipping a missing one only adds differences. */
  private async predecessor(transition: Transition) {
    const passed: Transition[] = [];
    let earlier = this.transitions.before(transition);
    for (; earlier; earlier = this.transitions.before(earlier)) {
      passed.push(earlier);
      const before = await this.evidence.inputs.of(earlier);
      if (before || passed.length > MAX_MISSING_INPUTS) return { earlier, before, passed };
    }
    return { earlier, before: await this.evidence.inputs.beforeLogs(), passed };
  }

  private search({ transition, before, after }: DecisionChange): CauseSearch {
    return this.searches.get(
      transition,
      () => new CauseSearch(after, differencesBetween(before, after), plannedIn, MAX_REPLAYS),
    );
  }
}
