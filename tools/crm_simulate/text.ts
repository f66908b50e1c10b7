import type { ScoreEntry } from '../../cib/cluster/model/score.js';
import { item, list, outlineText } from '../../lib/command/outline.js';
import { scoreLine } from '../../lib/scheduler/assignment/score-output.js';
import { changeLines } from '../../lib/scheduler/graph/summary.js';
import type { Part, Simulation } from './simulation.js';
import { stepLine } from './steps.js';

/** A simulation as text: a blank line before each list but the first. */
export function simulationText({ parts, fancy }: Simulation): string {
  let out = '';
  let begun = false;
  for (const part of parts) {
    if (part.kind === 'remark') {
      out += `${part.text}\n`;
      continue;
    }
    if (part.kind === 'scores' && !fancy) {
      const scores = part.entries.filter(({ kind }) => kind !== 'remark');
      out += scores.map((entry) => `${scoreLine(entry)}\n`).join('');
      continue;
    }
    out += begun ? '\n' : '';
    out += part.kind === 'disabled' ? MAINTENANCE_BANNER : partText(part);
    begun = true;
  }
  return out;
}

type Listed = Exclude<Part, { kind: 'remark' | 'disabled' }>;

function partText(part: Listed): string {
  switch (part.kind) {
    case 'counts':
      return `${part.text}\n`;
    case 'status':
      return `${part.title}:\n${nested('text' in part.content ? part.content.text : '')}`;
    case 'modifications':
      return eventsText('Performing Requested Modifications', part.entries);
    case 'scores':
      return `${part.title}:\n${part.entries.map(scoreText).join('')}`;
    case 'changes':
      return outlineText([
        list(
          'Transition Summary',
          changeLines(part.changes).map((line) => item(line)),
        ),
      ]);
    case 'execution':
      return eventsText('Executing Cluster Transition', part.steps);
    case 'timings':
      return outlineText([
        list(
          'Timings',
          part.files.map(({ file, seconds }) => item(`Testing ${file} ... ${seconds.toFixed(2)} secs`)),
        ),
      ]);
  }
}

/** Remarks get no bullet. */
const scoreText = (entry: ScoreEntry): string => `${entry.kind === 'remark' ? '' : '  * '}${scoreLine(entry)}\n`;

/** A bulleted list, with unindented remarks between its items. */
function eventsText(title: string, events: readonly Parameters<typeof stepLine>[0][]): string {
  let out = `${title}:\n`;
  for (const event of events) {
    const line = stepLine(event);
    if (line) out += outlineText([line], 1);
    else if (event.kind === 'remark') out += `${event.text}\n`;
  }
  return out;
}

/** Nests rendered lists one level deeper. */
const nested = (text: string): string => text.replace(/^(?=.)/gm, '  ').replace(/^ {2}(?=\S)/gm, '  * ');

const MAINTENANCE_BANNER =
  '\n              *** Resource management is DISABLED ***\n  The cluster will not attempt to start, stop or recover services\n';
