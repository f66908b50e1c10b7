/** What changed just before a transition, where no failure explains its decision. */
import { type Decision, type Fact, type FactOf, ofKind, type PlannedChange, type Transition } from './evidence.js';
import { type Cause, timeText } from './incident.js';

export interface Trigger {
  readonly cause: Cause;
  readonly gaps: readonly string[];
}

export interface Occasion {
  readonly facts: readonly Fact[];
  readonly transition: Transition;
  readonly previous: Transition | undefined;
  readonly decision: Decision;
  readonly change: PlannedChange;
}

/** Of an attribute without dampening, including one retry. */
const MAX_WRITE_DELAY_MS = 3000;

const revisionOf = (version: string): string => version.split('.').slice(0, 2).join('.');

export function triggerOf(occasion: Occasion): Trigger {
  const { facts, transition, previous, decision, change } = occasion;
  const recent = facts.filter(({ at }) => at > (previous?.at ?? 0) && at <= transition.at);
  const time = timeText(transition.at);
  if (hasNewConfiguration(occasion, recent) && !change.isPlannedWithoutCommit) return commitOf(occasion, recent);
  if (change.isPlannedEarlier === false) {
    const text = `the time of a rule${decision.hasFailureTimeout ? ' or a failure-timeout' : ''} was reached`;
    return { cause: { kind: 'time', time, text }, gaps: [] };
  }
  const attributes = changedAttributes(occasion, recent);
  const joined = ofKind(facts, 'member').findLast(({ at }) => at <= transition.at);
  if (joined && (recent.includes(joined) || transition.reasons.includes('Node join'))) {
    const { target: node, at } = joined;
    return { cause: { kind: 'join', time: timeText(at), node, text: `${node} joined the cluster` }, gaps: [] };
  }
  const [first] = attributes;
  if (first) {
    const texts = [...new Set(attributes.map(attributeText))];
    const gaps = texts.length > 1 ? ['Several attributes changed together; any of them can be the cause'] : [];
    return { cause: { kind: 'attribute', time: timeText(first.at), node: first.target, text: texts.join(', ') }, gaps };
  }
  const reasons = transition.reasons.length > 0 ? `; the DC logged: ${transition.reasons.join(', ')}` : '';
  const gap = `The logs do not show what changed before transition ${transition.transition}${reasons}`;
  return { cause: { kind: 'unknown', time, text: 'unknown' }, gaps: [gap] };
}

/** A value is logged when it is set, and other transitions may pass before it is written to the CIB. */
function changedAttributes({ facts, transition }: Occasion, recent: readonly Fact[]): FactOf<'attribute'>[] {
  const changed = ofKind(recent, 'attribute').filter(isSchedulingInput);
  if (changed.length > 0 || !transition.reasons.some((reason) => reason.startsWith('Transient attribute change')))
    return changed;
  const mayBeDelayed = ({ at }: Fact): boolean => at <= transition.at && at > transition.at - MAX_WRITE_DELAY_MS;
  return ofKind(facts, 'attribute').filter(mayBeDelayed).filter(isSchedulingInput);
}

/** A rising fail count is the effect of a failure, but a cleared one can move a resource back. */
const isSchedulingInput = ({ name, value }: FactOf<'attribute'>): boolean =>
  !/^(?:last-failure-|#)/.test(name) && (value === undefined || !name.startsWith('fail-count-'));

const attributeText = ({ name, target, value }: FactOf<'attribute'>): string =>
  `attribute ${name} of ${target} was ${value === undefined ? 'deleted' : `set to ${value}`}`;

function hasNewConfiguration({ decision, transition }: Occasion, recent: readonly Fact[]): boolean {
  const { previousRevision, configuration } = decision;
  if (previousRevision !== undefined) return previousRevision !== configuration.revision;
  return (
    ofKind(recent, 'configuration').some(({ version }) => revisionOf(version) === configuration.revision) ||
    transition.reasons.some((reason) => reason.startsWith('Configuration change'))
  );
}

function commitOf({ facts, decision, transition }: Occasion, recent: readonly Fact[]): Trigger {
  const { revision } = decision.configuration;
  const logged = ofKind(facts, 'configuration').find(({ version }) => revisionOf(version) === revision);
  const { user, client, node } = logged ?? decision.configuration;
  const time = timeText(logged?.at ?? transition.at);
  const others = new Set(ofKind(recent, 'configuration').map(({ version }) => revisionOf(version)));
  others.delete(revision);
  const gaps = others.size > 0 ? [`The same transition also applied revision ${[...others].join(', ')}`] : [];
  // Any client can take that name, but only as its own user.
  if (client === 'rollback' && user === 'root') {
    const text = `an unconfirmed commit was rolled back (revision ${revision})`;
    return { cause: { kind: 'rollback', time, text, revision }, gaps };
  }
  const comment = logged?.comment;
  const author = `${user ? ` by ${user}` : ''}${node ? ` on ${node}` : ''}`;
  const command = logged?.command || client;
  const text = `commit ${revision}${author}${command ? ` (${command})` : ''}${comment ? `: "${comment}"` : ''}`;
  return { cause: { kind: 'commit', time, text, node, revision, user, comment }, gaps };
}
