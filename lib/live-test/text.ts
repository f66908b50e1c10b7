/** The wording that the terminal and the report share. */
import { groupBy } from '../../cib/order/lists.js';
import { boundsText, secondsText } from '../history/incidents/format.js';
import type { LiveResult, ProbeResult, ServiceDowntime } from './result.js';

export const titleOf = ({ name, node }: { readonly name: string; readonly node?: string | undefined }): string =>
  node === undefined ? name : `${name} (${node})`;

export function measuredText({ change, measured }: ServiceDowntime): string {
  if (measured) return `down ${boundsText(measured)}`;
  return change === undefined ? 'not interrupted' : 'still down';
}

export function predictedText({
  predicted,
  isPartial,
  monitorDelay,
}: Omit<ServiceDowntime, 'event' | 'resource'>): string | undefined {
  if (predicted === undefined) return undefined;
  return [
    `about ${secondsText(predicted)}`,
    ...(isPartial ? ['steps not yet timed'] : []),
    ...(monitorDelay ? [`up to ${secondsText(monitorDelay)} until a monitor runs`] : []),
  ].join(', plus ');
}

export function probeText({ runs, failed, outages }: ProbeResult): string {
  if (failed === 0) return `all ${runs} runs succeeded`;
  return `${failed} of ${runs} runs failed; down ${outages.map(boundsText).join(', then ')}`;
}

export function downtimeLine(row: ServiceDowntime): string {
  const predicted = predictedText(row);
  const text = [row.change, measuredText(row)].filter(Boolean).join(', ');
  return `${row.resource} ${text}${predicted ? ` (predicted: ${predicted})` : ''}`;
}

/** What a live test adds to the verdict of a scenario. */
export const observationLines = ({ downtimes = [], probe, needsOperator, failures }: LiveResult): string[] => [
  ...[...groupBy(downtimes, ({ event }) => event)].flatMap(([event, rows]) => [
    `${event}:`,
    ...rows.map((row) => `  ${downtimeLine(row)}`),
  ]),
  ...(probe ? [`probe: ${probeText(probe)}`] : []),
  ...(needsOperator && !failures.some(({ problem }) => problem === needsOperator)
    ? [`NEEDS AN OPERATOR: ${needsOperator}`]
    : []),
];
