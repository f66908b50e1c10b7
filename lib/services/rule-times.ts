/** The later times at which the time rules on some services have another result than now. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { outermost } from '../../cib/cluster/model/relations.js';
import { evaluateDate } from '../../cib/rules/date.js';
import { passes } from '../../cib/rules/status.js';
import { epochSeconds } from '../../cib/time/arithmetic.js';
import { localFromEpoch, localOffset } from '../../cib/time/local.js';
import { sectionEntries } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';

/** A change beyond these limits is not found, so a wait for it counts as an outage. */
const MAX_SAMPLES = 12_000;
const MAX_TIMES = 32;
const WEEKLY_FIELDS: readonly string[] = ['id', 'seconds', 'minutes', 'hours', 'weekdays'];
const DAY_SECONDS = 86_400;

/** @returns seconds since 1970 */
export function laterTimes(cluster: Cluster, services: ReadonlySet<string>): number[] {
  const own = cluster.locations.filter(({ resource }) => services.has(outermost(resource).id));
  const ids = new Set(own.map(({ id, constraint = id }) => constraint));
  const constraints = sectionEntries(cluster.cib, 'constraints').filter(({ id = '' }) => ids.has(id));
  const expressions = constraints.flatMap((each) => [...each.walk()].filter(({ name }) => name === 'date_expression'));
  return distinctTimes(expressions, cluster);
}

/** @returns the first time of each combination of results but the present one, in seconds since 1970 */
function distinctTimes(expressions: readonly Element[], { run, clock }: Cluster): number[] {
  const evaluate = (time: number) => {
    const now = localFromEpoch(time);
    return expressions.map((each) => evaluateDate(each, { now, clock }));
  };
  const specs = expressions.flatMap((each) => each.child('date_spec') ?? []);
  const firsts = new Map<string, number>();
  // Between two starts, only the specifications change their results.
  for (let start = Math.floor(run.now / 1000); Number.isFinite(start) && firsts.size <= MAX_TIMES; ) {
    const changes = evaluate(start).flatMap(({ nextChange }) => (nextChange ? epochSeconds(nextChange) : []));
    const end = Math.max(start + 1, Math.min(...changes));
    for (const time of samples(specs, start, end)) {
      const results = String(evaluate(time).map(({ status }) => passes(status)));
      if (!firsts.has(results)) firsts.set(results, time);
    }
    start = end;
  }
  return [...firsts.values()].slice(1, MAX_TIMES + 1);
}

/** Steps by the smallest unit that the specifications use. A week shows all results of those that repeat weekly. */
function* samples(specs: readonly Element[], start: number, end: number): Iterable<number> {
  const fields = specs.flatMap((spec) => spec.attributes().map(([name]) => name));
  const step = fields.includes('minutes') ? 60 : fields.includes('hours') ? 3600 : DAY_SECONDS;
  const span = fields.every((name) => WEEKLY_FIELDS.includes(name)) ? 8 * DAY_SECONDS : MAX_SAMPLES * step;
  const last = specs.length === 0 ? start : Math.min(end - 1, start + span);
  const wallClock = (time: number): number => time + localOffset(time);
  for (let time = start; time <= last; time += step - (wallClock(time) % step)) yield time;
}
