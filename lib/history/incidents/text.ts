import { firstOf } from '../../../cib/order/lists.js';
import { clockText, stampText } from '../../../cib/time/text.js';
import { changeText, downText, incidentTitle, longestFirst, sectionsOf } from './format.js';
import type { Incident, Interruption } from './incident.js';
import { outageText, type ServiceOutage, serviceOutages } from './services.js';

/** How many services are listed for one incident. */
const MAX_SERVICES = 8;

const clockOf = (time: string): string => clockText(Date.parse(time) / 1000);
const momentOf = (time: string): string => stampText(Date.parse(time) / 1000);

export function interruptionText(interruption: Interruption): string {
  const { resource, start, partial, cause } = interruption;
  const sections = {
    Cause: [cause.kind === 'unknown' ? cause.text : `${clockOf(cause.time)} ${cause.text}`],
    ...sectionsOf(interruption),
  };
  const lines = Object.entries(sections).flatMap(([title, texts]) =>
    texts.map((text, index) => `${(index === 0 ? `${title}:` : '').padEnd(11)}${text}`),
  );
  return printable([
    `${momentOf(start)} ${partial ? 'an instance of ' : ''}${resource} ${changeText(interruption)}`,
    ...lines,
  ]);
}

/**
 * Unplanned outages come first. Without planned changes, the list needs no headings.
 * @param isAll lists every interruption of every resource, instead of the first services
 */
export function incidentsText(incidents: readonly Incident[], isAll = false): string {
  const [outages, changes] = [false, true].map((kind) =>
    incidents
      .filter(({ planned }) => planned === kind)
      .map((each) => incidentText(each, isAll))
      .join(''),
  );
  if (!changes) return outages ?? '';
  return `${outages && `Unplanned outages:\n${outages}\n`}Planned changes:\n${changes}`;
}

type Row = Readonly<Record<'id' | 'down' | 'change', string>>;

const resourceRow = (each: Interruption): Row => ({
  id: each.resource,
  down: downText(each),
  change: changeText(each),
});

/** It names the member that has not come back. */
function serviceRow(outage: ServiceOutage): Row {
  const { service, downtime, interruptions } = outage;
  const last = interruptions.at(-1) as Interruption;
  const member = !downtime && last.resource !== service ? `${last.resource} ` : '';
  const changes = firstOf([...new Set(interruptions.map(changeText))], 1);
  return { id: service, down: `${downtime ? 'down ' : ''}${outageText(outage)}`, change: member + changes };
}

function incidentText(incident: Incident, isAll: boolean): string {
  const { start, interruptions } = incident;
  const rows = isAll ? longestFirst(interruptions).map(resourceRow) : serviceOutages(interruptions).map(serviceRow);
  const shown = isAll ? rows : rows.slice(0, MAX_SERVICES);
  const width = Math.max(...shown.map(({ id }) => id.length));
  const downWidth = Math.max(...shown.map(({ down }) => down.length));
  const lines = shown.map(({ id, down, change }) => `  ${id.padEnd(width)}  ${down.padEnd(downWidth)}  ${change}`);
  const more = rows.length - shown.length;
  return printable([
    `${momentOf(start)} ${incidentTitle(incident)}`,
    ...lines,
    ...(more > 0 ? [`  and ${more} more`] : []),
  ]);
}

/** Comments and exit reasons must not control the terminal. */
const printable = (lines: readonly string[]): string =>
  lines.map((line) => `${line.replace(/\p{Cc}+/gu, ' ')}\n`).join('');
