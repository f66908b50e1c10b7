import { withoutInstance } from '../../cib/cluster/find.js';
import { timingText, type Wait, waitLines } from '../../cib/cluster/waits/wait.js';
import { scoreText } from '../../cib/number/score.js';
import { firstOf } from '../../cib/order/lists.js';
import { printable } from '../os/logging/printable.js';
import type { Explanation, NodeAccount, Part, Standing } from '../services/explain/explanation.js';
import { outputLines } from '../services/explain/output-text.js';
import { withoutRepeatedFailures } from '../services/explain/scores.js';
import { isFaulty, stateWord } from '../services/states.js';
import { areTransient, type ExplainOptions } from './explain.js';
import { authorLines, triggerLines } from './past-text.js';

/** More would push the suggested change off the first screen. */
const MAX_CAUSES = 6;
export const MAX_NAMES = 4;

const section = (title: string, lines: readonly string[]): string[] =>
  lines.length > 0 ? [title, ...lines.map((line) => `  ${line}`)] : [];

const textOf = (paragraphs: readonly (readonly string[])[]): string =>
  paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => `${lines.join('\n')}\n`)
    .join('\n');

interface TextOptions extends Pick<ExplainOptions, 'remedy'> {
  /** Milliseconds since 1970. Without it, the text omits the past. */
  readonly now?: number;
}

/** An explanation as sentences: the verdict, its causes and the fix, then a paragraph for each kind of detail. */
export function explanationText(explanation: Explanation, options: TextOptions = {}): string {
  const { standings, nodes, tie, obstacles, node, runs, remedy, chain, tolerance = [] } = explanation;
  const { now } = options;
  const states = standings.map((each) => {
    const isBlocked = obstacles.some(({ kind, resource }) => kind === 'blocked' && resource === each.resource);
    return standingText(each, runningOf(each, explanation), isBlocked);
  });
  const noted = obstacles.filter(({ kind }) => kind !== 'no-node').map(({ text }) => text);
  const causes = runs ? noted : explanation.causes;
  const further = causes.slice(MAX_CAUSES);
  const isSettled = runs && !remedy;
  const summary = [
    [`${stagedPrefix(explanation)}${verdictOf(explanation)}`, ...(isSettled ? states.map((line) => `  ${line}`) : [])],
    section(runs ? 'Notes:' : 'Cause:', causes.slice(0, MAX_CAUSES)),
    section('Trigger:', now === undefined ? [] : triggerLines(explanation, now).map((line) => printable(line))),
    section('Set by:', now === undefined ? [] : authorLines(explanation, now).map((line) => printable(line))),
    waitLines(explanation.waits ?? []),
    outputLines(explanation.outputs),
    remedyLines(explanation, options),
  ];
  const accounts = nodes.filter((each) => node === undefined || each.node === node || each.chosen);
  const details = [
    section(runs ? 'Further notes:' : 'Further causes:', further),
    isSettled ? [] : section(explanation.unseen ? 'State in this partition:' : 'State:', states),
    section('Ignored failures:', tolerance),
    section(
      'Dependencies:',
      chain.flatMap(({ text, reasons }) => [text, ...reasons.map((reason) => `  ${reason}`)]),
    ),
    accounts.length > 0 ? ['Node scores:', ...accounts.flatMap(accountLines)] : [],
    tie === undefined ? [] : [`${tie}.`],
  ];
  return textOf([...summary, ...details]);
}

export const stagedPrefix = ({ staged }: Explanation): string => (staged ? 'With the staged edits, ' : '');

/** A service that is not well gets the word that the other views have for its state. */
export function verdictOf(explanation: Explanation, since = ''): string {
  const { resource, node, state, missing, standings, obstacles } = explanation;
  if (state === 'failed' && obstacles.some(({ kind }) => kind === 'blocked')) {
    const nodes = [...new Set(standings.flatMap(({ activeOn }) => activeOn))].sort();
    return `${resource} is failed${since}: it is blocked on ${firstOf(nodes, MAX_NAMES)}.`;
  }
  const text = activityText(explanation) ?? verdict(explanation);
  // If it is down but on its way, the other views too say what the cluster is doing.
  if (node !== undefined || state === 'unknown' || state === 'down' || !isFaulty(state)) return text;
  const detail = text.slice(resource.length).replace(/^ is running, (?:and|but)(?= will )/, '');
  return `${resource} is ${stateWord(state, missing.length > 0)}${since}: it${detail}`;
}

function remedyLines({ remedy, runs, obstacles, waits }: Explanation, options: TextOptions): string[] {
  if (!remedy) {
    const wasSought = options.remedy !== false && !runs && !waits && !areTransient(obstacles);
    return wasSought ? ['No safe change was found that would resolve this.'] : [];
  }
  return [
    `Suggested change: ${remedy.change}. Then ${remedy.result}.`,
    ...remedy.commands.map((command) => `  ${command}`),
    ...(remedy.cost.length > 0 ? [`Cost: ${remedy.cost.join('; ')}.`] : []),
  ];
}

const ACTIVITIES: ReadonlyMap<string | undefined, string> = new Map([
  ['start', 'starting on'],
  ['stop', 'stopping on'],
  ['promote', 'being promoted on'],
  ['demote', 'being demoted on'],
  ['migrate_to', 'migrating from'],
  ['migrate_from', 'migrating to'],
]);

/** Replaces the verdict while the resource's state is changing, or unknown. The scheduler assumes success. */
function activityText({ resource, node, standings, unseen, waits = [] }: Explanation): string | undefined {
  if (unseen?.some((name) => name === (node ?? name)))
    return `The state of ${resource} is unknown: this partition has no quorum, and cannot see ${unseen.join(', ')}.`;
  const ids = new Set<string | undefined>(standings.map((each) => withoutInstance(each.resource)));
  const here = waits.filter((wait) => wait.node === (node ?? wait.node));
  const running = here.find((wait) => ids.has(wait.resource) && ACTIVITIES.has(wait.task));
  if (running) return `${resource} is ${ACTIVITIES.get(running.task)} ${running.node}${timingText(running)}.`;
  const lost = here.find(
    (wait) => wait.kind === 'fencing' && standings.some(({ activeOn }) => activeOn.includes(wait.node ?? '')),
  );
  return lost && `${resource} may still be running on ${lost.node}, which has to be fenced first.`;
}

function verdict({ resource, node, state, nodes, runs, standings, obstacles }: Explanation): string {
  const active = standings.filter(({ activeOn }) =>
    node === undefined ? activeOn.length > 0 : activeOn.includes(node),
  );
  const isActive = active.length > 0 || nodes.some((each) => each.node === node && each.active);
  const where = node === undefined ? '' : ` on ${node}`;
  if (isActive && obstacles.some(({ kind }) => kind === 'held'))
    return `${resource} ${state === 'unreachable' ? 'may still be' : 'is'} running${where}; it has to stop, but cannot.`;
  if (isActive && runs && node === undefined && standings.some(moves))
    return `${resource} is running, and will be moved.`;
  if (isActive && runs && standings.some(restarts)) return `${resource} is running${where}, and will be restarted.`;
  if (isActive && runs && obstacles.some(({ kind }) => kind === 'unpromoted'))
    return `${resource} is running${where}, but no instance will be promoted.`;
  if (isActive && runs) return `${resource} is running${where}.`;
  if (active.length > 0 && active.every((each) => each.next && each.actions.length === 0 && !moves(each)))
    return `${resource} is ${active.length < standings.length ? 'partly ' : ''}running${where}.`;
  if (isActive && node !== undefined) return `${resource} is running on ${node}, but will not stay there.`;
  if (isActive && standings.some(({ next }) => next)) return `${resource} is running, but will be partly stopped.`;
  if (isActive) return `${resource} is running, and will be stopped.`;
  if (runs) return `${resource} is not running${where} yet; a start is scheduled.`;
  if (areTransient(obstacles)) return `${resource} is not running${where} yet: its start is waiting.`;
  const isAbsent = node === undefined && (state === 'stopped' || state === 'down');
  return `${resource} is ${isAbsent ? state : `not running${where}`}, and no start is scheduled.`;
}

const moves = ({ activeOn, next }: Standing): boolean =>
  next !== undefined && activeOn.length > 0 && !activeOn.includes(next.node);

const restarts = ({ activeOn, next, actions }: Standing): boolean =>
  next !== undefined &&
  activeOn.includes(next.node) &&
  ['stop', 'start'].every((wanted) => actions.some(({ task, node }) => task === wanted && node === next.node));

/** A stopping resource has no active node, so a stop cannot be matched to one instance of a clone. */
const runningOf = ({ resource, activeOn }: Standing, { waits = [] }: Explanation): Wait | undefined =>
  waits.find(
    (wait) =>
      ACTIVITIES.has(wait.task) &&
      (wait.resource === resource ||
        (wait.resource === withoutInstance(resource) && activeOn.includes(wait.node ?? ''))),
  );

function standingText(
  { resource, activeOn, role, next, managed, actions, failures }: Standing,
  running: Wait | undefined,
  isBlocked: boolean,
): string {
  const recorded = activeOn.length > 0 ? `${role} on ${activeOn.join(', ')}` : 'stopped';
  const now = running ? `${ACTIVITIES.get(running.task)} ${running.node}` : recorded;
  const then = next ? `${next.role} on ${next.node}` : 'stopped';
  const change = now === then || (!managed && next) ? now : `${now}, then ${then}`;
  const how = actions.map(({ task, node = '', reason, cause }) => {
    const where = node === '' ? '' : ` on ${node}`;
    if (cause) return `${task}${where} because ${cause}`;
    return `${task}${where}${reason === undefined ? '' : ` because of ${reason}`}`;
  });
  const failed = failures.length > 0 ? `, failed (${failures.join('; ')})` : '';
  return `${resource}: ${change}${failed}${isBlocked ? ' (blocked)' : managed ? '' : ' (unmanaged)'}${how.length > 0 ? ` [${how.join('; ')}]` : ''}`;
}

function accountLines(account: NodeAccount): string[] {
  const { node, resource, score, contributions, unavailable, promotion, chosen } = account;
  const total = score === undefined ? 'not allowed' : scoreText(score);
  const state = unavailable.length > 0 ? `, ${unavailable.join(', ')}` : '';
  const lines = [
    `  ${node}: ${total}${chosen ? ', chosen' : ''}${state} (${resource})`,
    // A history entry and its last-failure copy would otherwise be listed twice.
    ...new Set(withoutRepeatedFailures(contributions).map(partText)),
  ];
  if (score === undefined)
    lines.push('    no constraint allows it there in an opt-in cluster (symmetric-cluster), or it runs in a bundle');
  if (!promotion) return lines;
  return [
    ...lines,
    `    promotion score: ${scoreText(promotion.score)}`,
    ...promotion.contributions.map((part) => `  ${partText(part)}`),
  ];
}

const partText = ({ score, text }: Part): string =>
  `    ${(score > 0 ? `+${scoreText(score)}` : scoreText(score)).padStart(9)}  ${text}`;
