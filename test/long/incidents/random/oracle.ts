/** Judges the incidents that the history lists by the steps and the agents' records. It imports nothing. */

/** Every given field must be that of the reported cause; `text` must be a part of its text. */
export interface TrueCause {
  readonly kind: string;
  readonly node?: string;
  readonly resource?: string;
  readonly comment?: string;
  readonly revision?: string;
  readonly text?: string;
}

export interface PlayedStep {
  readonly text: string;
  /** Milliseconds since 1970. The step lasts until the next one starts. */
  readonly start: number;
  readonly causes: readonly TrueCause[];
  readonly configured: readonly string[];
  /** The services that serve only while an instance is promoted. */
  readonly promotable: readonly string[];
  /** The unique clones. Their instances have numbers, so one without a number is left from an earlier configuration. */
  readonly unique?: readonly string[];
}

/** An interruption in the JSON of `crm history incidents`. */
export interface Reported {
  readonly resource: string;
  readonly change: string;
  readonly start: string;
  readonly end?: string;
  readonly deleted?: boolean;
  readonly cause: TrueCause & { readonly text: string };
  readonly otherCauses?: readonly (TrueCause & { readonly text: string })[];
  readonly downtime?: { readonly atLeast: number; readonly atMost?: number; readonly detection?: number };
}

export const FINDINGS = ['wrong cause', 'invented', 'missed', 'bound below the truth', 'too long', 'unknown'] as const;
export type Finding = { readonly kind: (typeof FINDINGS)[number]; readonly text: string };

/** An agent begins after the executor's clock has started, and its result is logged after it has ended. */
const TOLERANCE_MS = 500;
const NEVER = Number.POSITIVE_INFINITY;

interface Line {
  readonly time: number;
  /** The time in the log, if that is later. */
  readonly recorded?: number;
  readonly node: string;
  readonly name: string;
  readonly event: string;
  /** The step changed the role, and no agent. */
  readonly isByHand?: boolean;
}

/** A time in which no instance had a role. */
interface Gap {
  readonly name: string;
  readonly role: string;
  readonly start: number;
  /** When the agent left the role. It is later than `start` on a node that was cut off. */
  readonly recorded: number;
  end: number;
  /** The history must list it: the role is the one in which the service serves. */
  readonly isRequired: boolean;
}

function linesOf(log: string): Line[] {
  const lines = log
    .split('\n')
    .filter(Boolean)
    .map((line) => {
      const [time, node = '', name = '', event = '', actor] = line.split(' ');
      return { time: Number(time), node, name, event, isByHand: actor === 'by-hand' };
    });
  // Clients may not reach a node that is cut off, so an instance that does not survive the cut may end with it.
  const cuts = new Map<string, number>();
  const backdated = lines.map((line) => {
    if (line.event === 'cut') cuts.set(line.node, line.time);
    if (line.event === 'healed') cuts.clear();
    const isEnd = ['Stopped', 'Started', 'off'].includes(line.event);
    return isEnd ? { ...line, recorded: line.time, time: cuts.get(line.node) ?? line.time } : line;
  });
  return backdated.sort((a, b) => a.time - b.time);
}

const stepAt = (steps: readonly PlayedStep[], time: number): number =>
  steps.findLastIndex(({ start }) => start <= time);

function gapsIn(lines: readonly Line[], steps: readonly PlayedStep[]): Gap[] {
  const roles = new Map<string, Map<string, string>>();
  const gaps: Gap[] = [];
  const change = ({ time, recorded = time, node }: Line, name: string, next: string): void => {
    const byNode = roles.get(name) ?? new Map<string, string>();
    roles.set(name, byNode);
    const has = (role: string): boolean => [...byNode.values()].some((each) => each === role || each === 'Promoted');
    const had = { Started: has('Started'), Promoted: has('Promoted') };
    byNode.set(node, next);
    const serving = steps[stepAt(steps, time)]?.promotable.includes(name.replace(/:\d+$/, '')) ? 'Promoted' : 'Started';
    // A service may outlive its deletion in maintenance mode, and is then no longer the cluster's.
    const index = stepAt(steps, time);
    const exists = [steps[index], steps[index - 1]].some(
      (step) => step?.configured.includes(name.replace(/:\d+$/, '')) && !step.unique?.includes(name),
    );
    for (const role of ['Started', 'Promoted'] as const) {
      if (had[role] && !has(role))
        gaps.push({ name, role, start: time, recorded, end: NEVER, isRequired: role === serving && exists });
      const open = gaps.find((gap) => gap.name === name && gap.role === role && gap.end === NEVER);
      if (open && has(role)) open.end = time;
    }
  };
  for (const line of lines) {
    const { name, event } = line;
    if (event === 'off') for (const each of roles.keys()) change(line, each, 'Stopped');
    else if (event === 'unprobed') roles.get(name)?.delete(line.node);
    else if (event.startsWith('probed-') && !roles.get(name)?.has(line.node))
      change(line, name, event.slice('probed-'.length));
    else if (['Stopped', 'Started', 'Promoted'].includes(event)) change(line, name, event);
  }
  return gaps;
}

/**
 * The records without what no agent has seen. A refresh that probes a service, but not on one node, hides the instance
 * there until an agent runs for it again. It also hides what the step did to that instance by hand. A node whose
 * daemons start knows none of its instances until it probes them, and does not probe those of a deleted service.
 */
function seenByAgents(lines: readonly Line[], steps: readonly PlayedStep[]): Line[] {
  const seen = new Set(lines);
  const nodes = new Set(lines.map(({ node }) => node));
  const names = new Set(lines.map(({ name }) => name));
  for (const { time, node } of lines.filter(({ event }) => event === 'boot')) {
    for (const name of names) seen.add({ time, node, name, event: 'unprobed' });
  }
  for (const refresh of lines.filter(({ event }) => event === 'refresh')) {
    const ofStep = lines.filter(({ time }) => stepAt(steps, time) === stepAt(steps, refresh.time));
    const later = ofStep.filter(({ time }) => time >= refresh.time);
    for (const name of new Set(later.filter(({ event }) => event.startsWith('probed-')).map(({ name }) => name))) {
      for (const node of nodes) {
        const isOfInstance = (line: Line): boolean => line.node === node && line.name === name;
        if (later.some((line) => isOfInstance(line) && !line.isByHand)) continue;
        const byHand = ofStep.filter((line) => isOfInstance(line) && line.isByHand);
        for (const line of byHand) seen.delete(line);
        seen.add({ time: (byHand[0] ?? refresh).time, node, name, event: 'unprobed' });
      }
    }
  }
  return [...seen].sort((a, b) => a.time - b.time);
}

/** The history must list a gap that is real and that the agents have seen, and may list one that is only either. */
function listableGaps(lines: readonly Line[], steps: readonly PlayedStep[]): Gap[] {
  const real = gapsIn(lines, steps);
  const seen = gapsIn(seenByAgents(lines, steps), steps);
  const isIn = (gaps: readonly Gap[], { name, role, start }: Gap): boolean =>
    gaps.some((gap) => gap.name === name && gap.role === role && gap.start === start);
  return [
    ...seen.map((gap) => ({ ...gap, isRequired: gap.isRequired && isIn(real, gap) })),
    ...real.filter((gap) => !isIn(seen, gap)).map((gap) => ({ ...gap, isRequired: false })),
  ];
}

const fits = (reported: Reported['cause'], { text = '', ...fields }: TrueCause): boolean =>
  reported.text.includes(text) &&
  Object.entries(fields).every(([name, value]) => reported[name as keyof TrueCause] === value);

export function judge(steps: readonly PlayedStep[], log: string, reports: readonly Reported[]): Finding[] {
  const lines = linesOf(log);
  const gaps = listableGaps(lines, steps);
  const failures = lines.filter(({ event }) => event.startsWith('failed-'));
  const findings: Finding[] = [];
  const find = (kind: Finding['kind'], name: string, time: number, text: string): void => {
    const index = stepAt(steps, time);
    const place = `${new Date(time).toISOString()} ${name}, step ${index} (${steps[index]?.text})`;
    findings.push({ kind, text: `${place}: ${text}` });
  };
  const listed = new Set<Gap>();
  for (const report of reports) {
    const { resource, change, cause, downtime, otherCauses = [] } = report;
    const start = Date.parse(report.start);
    const end = report.end === undefined ? NEVER : Date.parse(report.end);
    // A service that is moved by hand runs again before a probe finds that it was down.
    const earliest = Math.min(start - 1000 * (downtime?.detection ?? 0), steps[stepAt(steps, start)]?.start ?? start);
    const distance = (gap: Gap): number => Math.abs(gap.start - start);
    const [gap] = gaps
      .filter(({ role }) => change === 'recovery' || (change === 'demotion') === (role === 'Promoted'))
      .filter(
        (each) => each.name === resource && each.start <= (report.deleted ? start + 5000 : end) && each.end >= earliest,
      )
      .sort(
        (a, b) =>
          Number(listed.has(a)) - Number(listed.has(b)) ||
          Number(b.isRequired) - Number(a.isRequired) ||
          distance(a) - distance(b),
      );
    // The cluster cannot know that a service works although its agent reports a failure.
    // The recovery may fail too, so take the failure that is nearest to the report.
    const [failure] = failures
      .filter(({ name, time }) => name === resource && time >= earliest && time <= start + TOLERANCE_MS * 10)
      .sort((a, b) => Math.abs(a.time - start) - Math.abs(b.time - start));
    if (gap) listed.add(gap);
    const began = Math.min(gap?.start ?? NEVER, failure?.time ?? NEVER);
    if (began === NEVER) {
      find('invented', resource, start, cause.text);
      continue;
    }
    const index = stepAt(steps, began);
    const failed = failures.filter(({ time }) => stepAt(steps, time) === index);
    const causes = [
      ...(steps[index]?.causes ?? []),
      ...failed.map(({ name, node }) => ({ kind: 'failure', resource: name, node })),
    ];
    if (cause.kind === 'unknown') find('unknown', resource, began, '');
    for (const each of cause.kind === 'unknown' ? otherCauses : [cause, ...otherCauses]) {
      if (!causes.some((truth) => fits(each, truth))) find('wrong cause', resource, began, each.text);
    }
    if (!gap || report.deleted) continue;
    const truth = `down for ${gap.end - gap.start} ms, reported ${JSON.stringify(downtime ?? 'as still down')}`;
    const [least, most] = downtime ? [downtime.atLeast, downtime.atMost ?? NEVER] : [NEVER, NEVER];
    if (1000 * most + TOLERANCE_MS < gap.end - gap.recorded) find('bound below the truth', resource, began, truth);
    if (1000 * least > gap.end - began + 2 * TOLERANCE_MS) find('too long', resource, began, truth);
  }
  for (const gap of gaps) {
    if (gap.isRequired && !listed.has(gap))
      find('missed', gap.name, gap.start, `${gap.role} for ${gap.end - gap.start} ms`);
  }
  return findings;
}
