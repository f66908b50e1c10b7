/** Words predicted downtimes, for the shell and the web UI. */
import { groupBy } from '../../cib/order/lists.js';
import { type GroupIndex, shortNames } from '../../cib/view/view.js';
import type { Downtime } from './downtime.js';

export function downtimeText({ resource, seconds, detection, fencing, recovery, unrecorded }: Downtime): string {
  if (seconds === 0 && unrecorded.length > 0) {
    return `${resource} is down for an unknown time (not recorded: ${unrecorded.join(', ')})`;
  }
  const parts = `detection ${detection}s, fencing ${fencing}s, recovery ${recovery}s`;
  return unrecorded.length === 0
    ? `${resource} is down for about ${seconds}s (${parts})`
    : `${resource} is down for at least ${seconds}s (${parts}; not recorded: ${unrecorded.join(', ')})`;
}

/** One downtime for each service, the longest first. A service is down until its last member is back. */
export function serviceDowntimes(downtimes: readonly Downtime[], services: GroupIndex): Downtime[] {
  const sorted = downtimes.toSorted((a, b) => b.seconds - a.seconds);
  return [...groupBy(sorted, ({ resource }) => services.get(resource)?.id ?? resource).values()].map((members) => {
    const ids = members.map(({ resource }) => resource);
    const unrecorded = [...new Set(members.flatMap((each) => each.unrecorded))];
    return { ...(members[0] as Downtime), resource: shortNames(services, ids).join(', '), unrecorded };
  });
}
