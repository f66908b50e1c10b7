/** An explanation in at most ten lines, for an operator on call. `text.ts` has the full one. */

import { withoutInstance } from '../../cib/cluster/find.js';
import { waitSummary } from '../../cib/cluster/waits/wait.js';
import { INFINITY_SCORE } from '../../cib/number/score.js';
import { firstOf } from '../../cib/order/lists.js';
import { fixText } from '../services/explain/correction.js';
import type { Explanation, Failure } from '../services/explain/explanation.js';
import { logsCommand, outputHeading } from '../services/explain/output-text.js';
import { stateWord } from '../services/states.js';
import { areTransient } from './explain.js';
import { authorLines, authorText, sinceText, timeText, triggerLines } from './past-text.js';
import { MAX_NAMES, stagedPrefix, verdictOf } from './text.js';

const MAX_LINES = 10;
const LABEL_WIDTH = 'Waiting: '.length;
const MAX_COSTS = 2;

/** Lines under a label. Where they do not all fit, a section keeps its first ones, at least `least`. */
interface Section {
  readonly label: string;
  readonly lines: readonly string[];
  readonly least: number;
}

function headline(explanation: Explanation, now: number): string {
  const { resource, node, state, runs, missing, standings, obstacles, waits } = explanation;
  const since = sinceText(explanation, now);
  const nodesOf = (all: typeof standings): string =>
    firstOf([...new Set(all.flatMap(({ activeOn }) => activeOn))].sort(), MAX_NAMES);
  const isUnpromoted = obstacles.some((each) => each.kind === 'unpromoted');
  const isLasting = node === undefined && !waits && (!runs || isUnpromoted) && !areTransient(obstacles);
  const word = stateWord(state, missing.length > 0);
  if (isLasting && (word === 'stopped' || word === 'down')) {
    const members = `: ${firstOf(missing, MAX_NAMES)} ${missing.length > 1 ? 'are' : 'is'} not running`;
    return `${resource} is ${word}${since}${runs ? ': no instance is promoted' : state === 'degraded' ? members : ''}.`;
  }
  const promoted = nodesOf(standings.filter(({ role }) => role === 'Promoted'));
  const places = `running on ${nodesOf(standings)}${promoted && `, promoted on ${promoted}`}.`;
  return verdictOf(explanation, since).replace(/(?<= is )running\.$/, places);
}

function failureText(failure: Failure, now: number): string {
  const { resource, operation, nodes, error, time, failCount, threshold, isCause } = failure;
  const isCounted = failCount < INFINITY_SCORE && (failCount > nodes.length || (isCause && operation === 'monitor'));
  const notes = [
    isCounted && `fail count ${failCount}`,
    isCause && threshold && `migration-threshold=${threshold}`,
    !isCause && time && timeText(time, now),
  ].filter(Boolean);
  const where = firstOf(nodes, MAX_NAMES);
  return `${operation} of ${resource} failed on ${where}: ${error}${notes.length > 0 ? ` (${notes.join(', ')})` : ''}`;
}

/** The agent's output, without the error that a cause has already stated. */
function outputLines({ outputs = [], failures }: Explanation): string[] {
  return outputs.flatMap((output, at) => {
    const isStated = failures.some((each) => each.resource === output.resource && each.operation === output.operation);
    const lines = output.lines.filter((line) => !failures.some(({ error }) => line.endsWith(error)));
    const isRedundant = lines.length === 0 ? output.target === undefined || isStated : isStated && at === 0;
    const heading = isRedundant && !output.unavailable ? [] : [outputHeading(output)];
    return [...heading, ...lines.map((line) => `| ${line}`)];
  });
}

/** Whether the outage began with this failure. */
const isTrigger = ({ operation, resource, nodes }: Failure, { trigger }: Explanation): boolean =>
  trigger?.operation === operation &&
  withoutInstance(trigger.resource ?? '') === resource &&
  nodes.includes(trigger.node ?? '');

function fixLines({ remedy, waits }: Explanation): string[] {
  if (!remedy) return waits?.[0] ? [waits[0].remedy] : [];
  const { change, repair, command, commands, result, cost } = remedy;
  const effects = [result, ...(cost.length > 0 ? [`but ${firstOf(cost, MAX_COSTS)}`] : [])].join(', ');
  if (command === '') return [`${change}; then ${effects}`];
  if (repair === undefined) return [command, `then ${effects}`];
  return [fixText(repair, commands), ...(cost.length > 0 ? [`then ${effects}`] : [])];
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
    failures
      .filter((each) => each.isCause === isCause && (isCause || !isTrigger(each, explanation)))
      .map((each) => failureText(each, now));
  const isTriggerACause = failures.some((each) => each.isCause && isTrigger(each, explanation));
  const isWell = runs && explanation.missing.length === 0;
  const more = [['crm resource why', resource, node, '--full'].filter(Boolean).join(' '), logsCommand(outputs)];
  const sections: Section[] = [
    { label: 'Trigger', lines: isTriggerACause ? [] : triggerLines(explanation, now), least: 1 },
    {
      label: isWell ? 'Note' : 'Cause',
      lines: [...failureLines(true), ...reasons, ...tolerance].slice(0, 4),
      least: 1,
    },
    { label: 'Set by', lines: authorLines(explanation, now).slice(0, outputs.length > 0 ? 1 : 2), least: 1 },
    { label: 'Waiting', lines: waits.slice(0, 2).map((wait) => `for ${waitSummary(wait)}`), least: 1 },
    { label: 'Failed', lines: failureLines(false).slice(0, 2), least: 1 },
    { label: 'Output', lines: outputLines(explanation), least: 1 },
    { label: 'Placed', lines: explanation.placement ?? [], least: 0 },
    {
      label: 'Changed',
      lines: change && !change.isCause && !explanation.authors ? [authorText(change, now)] : [],
      least: 0,
    },
    {
      label: isWell && explanation.remedy && node !== undefined ? 'To move' : 'Fix',
      lines: fixLines(explanation),
      least: 2,
    },
    { label: 'More', lines: [more.filter(Boolean).join('; ')], least: 1 },
  ];
  // Comments and exit reasons must not control the terminal.
  return [stagedPrefix(explanation) + headline(explanation, now), ...fitted(sections, MAX_LINES - 1)]
    .map((line) => `${line.replace(/\p{Cc}+/gu, ' ')}\n`)
    .join('');
}
