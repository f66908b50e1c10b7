/** An incident as a table, with one row for each service, for the shell and the web UI. */
import { groupBy } from '../../../cib/order/lists.js';
import { boundsText, downText, isStillDown } from './format.js';
import type { Downtime, Interruption } from './incident.js';

type Bounds = Pick<Downtime, 'atLeast' | 'atMost'>;

export interface ServiceOutage {
  readonly service: string;
  readonly from: string;
  /** Undefined if it has not come back. */
  readonly to: string | undefined;
  /** Undefined if it is still down, or was deleted or disabled. */
  readonly downtime: Bounds | undefined;
  /** Those of the member that was down longest, oldest first. */
  readonly interruptions: readonly Interruption[];
}

export const isOngoing = ({ interruptions }: ServiceOutage): boolean => interruptions.some(isStillDown);

/** The time before detection counts, or a service that only restarted could outrank those of a lost node. */
const lengthOf = (outage: ServiceOutage): number =>
  isOngoing(outage) ? Number.MAX_VALUE : (outage.downtime?.atMost ?? outage.downtime?.atLeast ?? -1);

const longestFirst = (a: ServiceOutage, b: ServiceOutage): number =>
  lengthOf(b) - lengthOf(a) || (b.downtime?.atLeast ?? 0) - (a.downtime?.atLeast ?? 0);

/** A bound that is unknown for one is unknown for all. */
const combined = (all: readonly Bounds[], combine: (a: number, b: number) => number): Bounds =>
  all.reduce((a, b) => ({
    atLeast: combine(a.atLeast, b.atLeast),
    atMost: a.atMost === undefined || b.atMost === undefined ? undefined : combine(a.atMost, b.atMost),
  }));

function outageOf(service: string, ofMember: readonly Interruption[]): ServiceOutage {
  const interruptions = ofMember.toSorted((a, b) => a.start.localeCompare(b.start));
  const downtimes = interruptions.flatMap(({ downtime }) => downtime ?? []);
  return {
    service,
    from: interruptions[0]?.from ?? '',
    to: interruptions.at(-1)?.to,
    downtime: downtimes.length === interruptions.length ? combined(downtimes, (a, b) => a + b) : undefined,
    interruptions,
  };
}

/** The longest first. */
export const serviceOutages = (interruptions: readonly Interruption[]): ServiceOutage[] =>
  [...groupBy(interruptions, ({ service, resource }) => service ?? resource)]
    .flatMap(([service, all]) =>
      [...groupBy(all, ({ resource }) => resource).values()]
        .map((ofMember) => outageOf(service, ofMember))
        .sort(longestFirst)
        .slice(0, 1),
    )
    .sort(longestFirst);

export const outageText = ({ downtime, interruptions }: ServiceOutage): string =>
  downtime ? boundsText(downtime) : downText(interruptions.findLast((each) => !each.downtime) as Interruption);

/** The services of an incident, and the bounds of the longest downtime among them. */
export function outagesSummary(outages: readonly ServiceOutage[]): string {
  const [only] = outages;
  if (only && outages.length === 1) return `${only.service} · ${only.downtime ? 'down ' : ''}${outageText(only)}`;
  const ongoing = outages.filter(isOngoing).length;
  const downtimes = outages.flatMap(({ downtime }) => downtime ?? []);
  const longest = downtimes.length > 0 && `longest down ${boundsText(combined(downtimes, Math.max))}`;
  return [`${outages.length} services`, ongoing > 0 ? `${ongoing} still down` : longest].filter(Boolean).join(' · ');
}
