/** Finds the interruptions that timers will cause within a day, and would not cause without the change. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { HORIZON_SECONDS } from '../../../cib/rules/changes.js';
import { tryInterval } from '../../../cib/time/interval.js';
import type { Element } from '../../../cib/xml/element.js';
import { USUAL_AGENTS } from '../../player/agent-model.js';
import { type Course, courseOf, effectsOfCourse, rescheduled } from './course.js';
import { type Effect, EXPIRY_SETTINGS, RECHECK, type TimedImpact } from './impact.js';
import { byService } from './services.js';
import { effectsOf, isInterruption, without } from './summary.js';
import { ruleTimes } from './time-rules.js';

/** The limit on examined times multiplied by resources, for rules and for other timers. */
const TIME_BUDGET = 2000;
const MIN_TIMES = 2;
const MAX_TIMES = 48;

/** A run of the scheduler in the idle cluster. */
interface Wakeup {
  /** Seconds since 1970. */
  readonly time: number;
  readonly course: Course;
  readonly interruptions: readonly Effect[];
}

function wakeupAt(time: number, previous: Course): Wakeup {
  const after = rescheduled(previous.commit.after, previous.status(), time * 1000);
  const course = courseOf({ after }, USUAL_AGENTS);
  return {
    time,
    course,
    interruptions: byService(effectsOfCourse(course, effectsOf(after)), after).filter(isInterruption),
  };
}

/** A scheduler run can decide otherwise than the one before, if resources have moved since. */
function recheckTime({ commit: { after }, net }: Course): number | undefined {
  const interval = tryInterval(after.options.text.get(RECHECK) ?? '') ?? 0;
  return net.size > 0 && interval > 0 ? Math.floor((after.run.now + interval) / 1000) : undefined;
}

/** The scheduler's runs at the given times, and at up to `limit` that it asks for itself. */
function wakeups(start: Course, times: readonly number[], limit: number): Wakeup[] {
  const horizon = start.commit.after.run.now / 1000 + HORIZON_SECONDS;
  const found: Wakeup[] = [];
  let course = start;
  let left = limit;
  for (let time = 0; ; ) {
    const given = Math.min(...times.filter((each) => each > time));
    const requested = (left > 0 && course.transitions.at(-1)?.cluster.recheckBy) || given;
    if (requested < given) left--;
    time = Math.max(time + 1, Math.min(given, requested));
    if (time > horizon) return found;
    const wakeup = wakeupAt(time, course);
    found.push(wakeup);
    course = wakeup.course;
  }
}

const expiriesIn = ({ cib }: Cluster): string[] =>
  EXPIRY_SETTINGS.filter((name) => cib.child('configuration')?.some((each) => each.get('name') === name));

const keyOf = ({ what, subject }: Effect): string => `${what} ${withoutInstance(subject)}`;

export interface Outlook {
  readonly timed: readonly TimedImpact[];
  /** The scheduler's result for the idle cluster, if it was calculated and no timer has changed it. */
  readonly settled?: Cluster | undefined;
}

/**
 * @param base the CIB before the change
 * @param unchanged the course that the cluster would take without the change
 */
export function outlookOf(base: Element, course: Course, unchanged: () => Course): Outlook {
  const { after } = course.commit;
  if (course.ending === 'endless' || !after.nodes.some(({ online }) => online)) return { timed: [] };
  const limit = Math.min(MAX_TIMES, Math.max(MIN_TIMES, TIME_BUDGET / after.resourcesById.size));
  const rules = ruleTimes(base, after);
  const isIdle = course.ending === 'idle';
  const recheck = isIdle ? recheckTime(course) : undefined;
  const times = [...[...rules.keys()].slice(0, limit), ...(recheck === undefined ? [] : [recheck])];
  const found = wakeups(course, times, isIdle ? limit : 0);
  const needed = found.slice(0, found.findLastIndex(({ interruptions }) => interruptions.length > 0) + 1);
  const named = new Set<string>();
  let anyway: Course | undefined;
  const timed = needed.flatMap(({ time, interruptions }) => {
    const other = wakeupAt(time, anyway ?? unchanged());
    anyway = other.course;
    const added = without(interruptions, other.interruptions, keyOf).filter((each) => !named.has(keyOf(each)));
    if (added.length === 0) return [];
    for (const effect of added) named.add(keyOf(effect));
    const timers = rules.has(time) ? undefined : time === recheck ? [RECHECK] : expiriesIn(after);
    return {
      at: new Date(time * 1000).toISOString(),
      rules: [...new Set(rules.get(time))],
      ...(timers && { timers }),
      effects: added,
    };
  });
  const [first] = found;
  return { timed, settled: first && first.time === recheck ? first.course.commit.after : undefined };
}
