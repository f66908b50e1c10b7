/** An explanation in at most ten lines, for an operator on call. `text.ts` has the full one. */

import { waitSummary } from '../../cib/cluster/waits/wait.js';
import { INFINITY_SCORE, scoreText } from '../../cib/number/score.js';
import { firstOf } from '../../cib/order/lists.js';
import { clockText, dateText, stampText } from '../../cib/time/text.js';
import type { Explanation, Failure, NodeAccount } from '../services/explain/explanation.js';
import { logsCommand, outputHeading } from '../services/explain/output-text.js';
import { FOLLOWS_MS } from './change.js';
import { areTransient } from './explain.js';
import { stagedPrefix, verdictOf } from './text.js';

const MAX_LINES = 10;
const LABEL_WIDTH = 'Waiting: '.length;
const MAX_NAMES = 4;
const MAX_EDITS = 2;

/** Lines under a label. Where they do not all fit, a section keeps its first ones, at least `least`. */
interface Section {
  readonly label: string;
  readonly lines: readonly string[];
  readonly least: number;
}

const UNITS = [
  ['d', 86_400],
  ['h', 3600],
  ['m', 60],
] as const;

function spanText(milliseconds: number): string {
  const seconds = Math.max(0, Math.round(milliseconds / 1000));
  const [unit, size] = UNITS.find(([, each]) => seconds >= 2 * each) ?? ['s', 1];
  return `${Math.floor(seconds / size)}${unit}`;
}

function timeText(time: string, now: number): string {
  const seconds = Date.parse(time) / 1000;
  return dateText(seconds) === dateText(now / 1000) ? clockText(seconds) : stampText(seconds);
}

function sinceText({ since }: Explanation, now: number): string {
  if (!since) return '';
  return ` since ${timeText(since.time, now)}${since.isExact ? '' : ' or earlier'} (${spanText(now - Date.parse(since.time))})`;
}

function headline(explanation: Explanation, now: number): string {
  const { resource, node, state, runs, missing, standings, obstacles, waits } = explanation;
  const isUnpromoted = obstacles.some((each) => each.kind === 'unpromoted');
  const isLasting = node === undefined && !waits && (!runs || isUnpromoted) && !areTransient(obstacles);
  if (isLasting && state === 'stopped') return `${resource} is stopped${sinceText(explanation, now)}.`;
  if (isLasting && (state === 'down' || state === 'degraded') && missing.length > 0) {
    const members =
      state === 'down' ? '' : `: ${firstOf(missing, MAX_NAMES)} ${missing.length > 1 ? 'are' : 'is'} not running`;
    return `${resource} is down${sinceText(explanation, now)}${runs ? ': no instance is promoted' : members}.`;
  }
  const verdict = verdictOf(explanation);
  const nodesOf = (all: typeof standings): string =>
    firstOf([...new Set(all.flatMap(({ activeOn }) => activeOn))].sort(), MAX_NAMES);
  if (state === 'failed' && obstacles.some(({ kind }) => kind === 'blocked'))
    return `${resource} has failed, and is blocked on ${nodesOf(standings)}.`;
  const promoted = nodesOf(standings.filter(({ role }) => role === 'Promoted'));
  if (verdict !== `${resource} is running.`) return verdict;
  return `${resource} is running on ${nodesOf(standings)}${promoted && `, promoted on ${promoted}`}.`;
}

function failureText({ resource, operation, nodes, error, time, failCount, isCause }: Failure, now: number): string {
  const isCounted = failCount < INFINITY_SCORE && (failCount > nodes.length || (isCause && operation === 'monitor'));
  const notes = [...(isCounted ? [`fail count ${failCount}`] : []), ...(time && !isCause ? [timeText(time, now)] : [])];
  const where = firstOf(nodes, MAX_NAMES);
  return `${operation} of ${resource} failed on ${where}: ${error}${notes.length > 0 ? ` (${notes.join(', ')})` : ''}`;
}

/** Why the scheduler has chosen the node of a resource that runs once, or of a promoted instance. */
function placementLines({ nodes, standings, runs, missing, tie, node }: Explanation): string[] {
  const promoted = standings.flatMap(({ next }) => (next?.role === 'Promoted' ? next.node : []));
  const chosen = nodes.filter((each) => (promoted.length > 0 ? promoted.includes(each.node) : each.chosen));
  // An unmanaged resource stays where it is, whatever its score.
  if (chosen.length !== 1 || missing.length > 0 || (chosen[0]?.score ?? 0) <= -INFINITY_SCORE) return [];
  const scoreLine = (account: NodeAccount): string => {
    const { score, contributions } = (promoted.length > 0 && account.promotion) || account;
    const parts = [
      ...new Set(contributions.filter((part) => part.score !== 0 && !part.id?.startsWith('#')).map(({ text }) => text)),
    ];
    const reasons = parts.length > 0 ? `: ${firstOf(parts, 2)}` : '';
    return `${account.node} has ${promoted.length > 0 ? 'promotion ' : ''}score ${scoreText(score ?? 0)}${reasons}`;
  };
  const asked = nodes.filter((each) => each.node === node && !each.chosen && (each.score ?? -1) >= 0);
  if (!runs && asked.length === 0) return [];
  return tie === undefined ? [...chosen, ...asked].map(scoreLine) : [tie];
}

/** The agent's output, without the error that a cause has already stated. */
function outputLines({ outputs = [], failures }: Explanation): string[] {
  return outputs.flatMap((output, at) => {
    const isStated = failures.some((each) => each.resource === output.resource && each.operation === output.operation);
    const lines = output.lines.filter((line) => !failures.some(({ error }) => line.endsWith(error)));
    const heading = isStated && !output.unavailable && (at === 0 || lines.length === 0) ? [] : [outputHeading(output)];
    return [...heading, ...lines.map((line) => `| ${line}`)];
  });
}

function changeLines({ change, since }: Explanation, now: number): string[] {
  if (!change) return [];
  const { revision, time, user, command, comment, edits, isCause } = change;
  const lead = since?.isExact ? Date.parse(since.time) - Date.parse(time) : Number.NaN;
  const when = isCause && Math.abs(lead) <= FOLLOWS_MS ? 'just before' : `${spanText(now - Date.parse(time))} ago`;
  const title = `${revision} by ${user} at ${timeText(time, now)}, ${when}: ${comment ?? command}`;
  return [title, ...(isCause && edits.length > 0 ? [firstOf(edits, MAX_EDITS)] : [])];
}

function fixLines({ remedy, runs, waits, obstacles, failures }: Explanation): string[] {
  if (!remedy) {
    if (waits?.[0]) return [waits[0].remedy];
    return runs || areTransient(obstacles) ? [] : ['no single change was found that would resolve this'];
  }
  const { change, command, commands, result, cost } = remedy;
  const needsRepair = failures.some(({ isCause }) => isCause) && commands.some((each) => / cleanup /.test(each));
  const effects = [result, ...(cost.length > 0 ? [`but ${firstOf(cost, MAX_EDITS)}`] : [])].join(', ');
  if (command === '') return [`${change}; then ${effects}`];
  return needsRepair ? [`correct that error, then run \`${command}\``] : [command, `then ${effects}`];
}

function fitted(sections: readonly Section[], room: number): string[] {
  let spare = room - sections.reduce((sum, { lines, least }) => sum + Math.min(least, lines.length), 0);
  return sections.flatMap(({ label, lines, least }) => {
    const extra = Math.max(0, Math.min(spare, lines.length - least));
    spare -= extra;
    return lines.slice(0, least + extra).map((line, at) => (at === 0 ? `${label}:` : '').padEnd(LABEL_WIDTH) + line);
  });
}

/** @param now milliseconds since 1970 */
export function briefText(explanation: Explanation, now: number): string {
  const { resource, node, runs, reasons, failures, waits = [], outputs = [], tolerance = [], change } = explanation;
  const failureLines = (isCause: boolean): string[] =>
    failures.filter((each) => each.isCause === isCause).map((each) => failureText(each, now));
  const isWell = runs && explanation.missing.length === 0;
  const more = [['crm resource why', resource, node, '--full'].filter(Boolean).join(' '), logsCommand(outputs)];
  const sections: Section[] = [
    {
      label: isWell ? 'Note' : 'Cause',
      lines: [...failureLines(true), ...reasons, ...tolerance].slice(0, 4),
      least: 1,
    },
    { label: 'Waiting', lines: waits.slice(0, 2).map((wait) => `for ${waitSummary(wait)}`), least: 1 },
    { label: 'Failed', lines: failureLines(false).slice(0, 2), least: 1 },
    { label: 'Output', lines: outputLines(explanation), least: 1 },
    { label: 'Placed', lines: placementLines(explanation), least: 0 },
    {
      label: change?.isCause ? 'After' : 'Changed',
      lines: changeLines(explanation, now),
      least: change?.isCause ? 2 : 1,
    },
    { label: isWell && explanation.remedy ? 'To move' : 'Fix', lines: fixLines(explanation), least: 2 },
    { label: 'More', lines: [more.filter(Boolean).join('; ')], least: 1 },
  ];
  // Comments and exit reasons must not control the terminal.
  return [stagedPrefix(explanation) + headline(explanation, now), ...fitted(sections, MAX_LINES - 1)]
    .map((line) => `${line.replace(/\p{Cc}+/gu, ' ')}\n`)
    .join('');
}
