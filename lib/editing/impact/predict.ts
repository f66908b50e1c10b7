import { failureIndex } from '../../../cib/cluster/failcounts.js';
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { primitivesOf, within } from '../../../cib/cluster/model/relations.js';
import { Role } from '../../../cib/cluster/model/role.js';
import type { Renames } from '../../../cib/merge/recorded.js';
import { CibError } from '../../../cib/result/error.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import { configuredPrimitives } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { InstalledScheduler } from '../../clients/cib/capabilities.js';
import { FEWEST_ABORTS, USUAL_AGENTS } from '../../player/agent-model.js';
import { scheduleWithLoads } from '../../player/loads.js';
import { wholeTransition } from '../../player/player.js';
import type { ScheduledChange } from '../../prediction/exposure.js';
import { stallOf } from '../../scheduler/graph/stall.js';
import { schedule } from '../../scheduler/schedule.js';
import type { Edits } from '../workspace/merge.js';
import { doubtsAbout, otherCourses, withAlternatives } from './alternatives.js';
import { awaitedBy, withDelays } from './awaited.js';
import { Causes, type Evidence } from './causes.js';
import { type Commit, type Course, courseOf, effectsOfCourse } from './course.js';
import { doubtsAboutDueStarts, withoutRecoveries } from './due.js';
import { withGroups } from './fold.js';
import type { Effect, ExposureFinder, Impact } from './impact.js';
import { DOUBTS, type Doubt, VALID_UNTIL } from './impact.js';
import { maintenanceNotices } from './maintenance.js';
import { interruptionsUntilProbed } from './probes.js';
import { replicationNotices } from './replicas.js';
import { requestedRestarts, requestNotice, requestsIn, withScores } from './requests.js';
import { byService, lastingOutages } from './services.js';
import { decisionOf, effectOf, effectsOf, isInterruption, keyOf, withCause, without } from './summary.js';
import { type Outlook, outlookOf } from './timers.js';

/** The CIBs before and after a change, and our scheduler's results for them. */
interface Runs {
  readonly given: Element;
  readonly changed: Element;
  /** `given` in the latest schema. */
  readonly base: Element;
  /** Undefined if no action of `after` can be pending already. */
  readonly before: Cluster | undefined;
  readonly after: Cluster;
  /** The summary of `after`, and the part of it that is not pending already. Only that part is traced to edits. */
  readonly summary: readonly Effect[];
  readonly effects: readonly Effect[];
  readonly causes: Causes;
}

/** The resources that stop before a change, and the CIB that stops them. */
export interface OrderedStop {
  readonly ids: readonly string[];
  /** The cause of the effects on their dependants. */
  readonly cause: string;
  readonly cib: Element;
}

/**
 * Play both configurations until the cluster is idle. The impact consists of the actions that only the new one causes.
 * Both CIBs have the current status.
 * @param now milliseconds since 1970-01-01 UTC
 * @param installed the cluster's scheduler, if it is not ours
 */
export async function predict(
  given: Element,
  changed: Element,
  now: number,
  installed?: InstalledScheduler,
  findExposures?: ExposureFinder,
  stop?: OrderedStop,
  edits: Pick<Edits, 'renames' | 'erased'> = {},
): Promise<Impact> {
  try {
    const { impact, change } = await predictActions(given, changed, now, installed, stop, edits);
    const exposures = await findExposures?.(change);
    return exposures?.length ? { ...impact, exposures } : impact;
  } catch (error) {
    return unknownImpact(error);
  }
}

/** The result holds only one scheduler run, since the search for exposures needs memory for several of its own. */
async function predictActions(
  given: Element,
  changed: Element,
  now: number,
  installed: InstalledScheduler | undefined,
  stop: OrderedStop | undefined,
  { renames, erased = [] }: Pick<Edits, 'renames' | 'erased'>,
): Promise<{ impact: Impact; change: ScheduledChange }> {
  let runs = await scheduleBoth(given, changed, now, renames);
  const { base } = runs;
  let scheduled = runs.before;
  const before = (): Cluster => (scheduled ??= schedule(base, { now }));
  const requests = requestsIn(runs.after, before);
  const scored = withScores(changed, requests);
  if (scored !== changed) runs = await scheduleBoth(given, scored, now, renames);
  const { after } = runs;
  const hold = stop && { ...stop, cluster: await scheduleConfigured(stop.cib, now) };
  let { timed, settled, ...impact } = impactUntilIdle(runs, hold, before);
  if (installed) impact = await reconcileWithInstalled(impact, runs, installed);
  if (installed && stop)
    impact = withInstalledStops(impact, stop, await predictTransition(given, stop.cib, now, installed));
  if (erased.length > 0) impact = withInterruptions(impact, interruptionsUntilProbed(after, erased));
  const restarts = requests.flatMap(requestedRestarts);
  if (restarts.length > 0) impact = { ...impact, effects: [...impact.effects, ...restarts], interrupts: true };
  const deferred = await deferredEffects(base, after, runs.summary);
  const renamed = await runs.causes.renamed();
  const awaited = awaitedBy(impact.effects, { before, hold: hold?.cluster, after }, installed !== undefined);
  const effects = byService(impact.effects, after, scheduled, renamed);
  const outages = lastingOutages(effects, after);
  const notices = [
    ...maintenanceNotices(base, after, before),
    ...requests.map(requestNotice),
    ...replicationNotices(effects, scheduled ?? after),
  ];
  const timers = [after, scheduled].flatMap((cluster) => (cluster && nextTimer(cluster)) || []);
  const whole: Impact = {
    ...impact,
    effects,
    ...(outages.length > 0 && { outages }),
    ...(notices.length > 0 && { notices }),
    ...(awaited.length > 0 && { awaited }),
    ...(deferred.length > 0 && { deferred: byService(deferred, after, scheduled, renamed) }),
    ...(timed.length > 0 && { timed }),
    ...(timers.length > 0 && { [VALID_UNTIL]: 1000 * Math.min(...timers) }),
  };
  return {
    impact: withGroups(whole, base, after.cib),
    change: { base, cib: after.cib, now, after: settled ?? after, renames },
  };
}

/** In seconds since 1970; 0 if there is none. Pacemaker sets no timer for some failures that expire. */
function nextTimer(cluster: Cluster): number {
  const { safeguards, failedOperations, nodes, recheckBy, run } = cluster;
  const hasFailures = failedOperations.length > 0 || nodes.some((node) => failureIndex(cluster, node).exact.size > 0);
  return !safeguards && hasFailures ? run.now / 1000 : recheckBy;
}

/** Only the first transition, as `crm_simulate` shows it. For decisions that must not rest on assumptions about agents. */
export async function predictTransition(
  given: Element,
  changed: Element,
  now: number,
  installed?: InstalledScheduler,
): Promise<Impact> {
  try {
    const runs = await scheduleBoth(given, changed, now);
    const impact = impactOf(runs.effects, runs);
    return installed ? await reconcileWithInstalled(impact, runs, installed) : impact;
  } catch (error) {
    return unknownImpact(error);
  }
}

export function unknownImpact(error: unknown): Impact {
  if (!(error instanceof CibError)) throw error;
  return { effects: [], interrupts: false, unknown: error.message };
}

async function scheduleBoth(given: Element, changed: Element, now: number, renames?: Renames): Promise<Runs> {
  const cibs = { before: (await upgradeConfigured(given)).root, after: (await upgradeConfigured(changed)).root };
  const primitives = { before: primitivesIn(cibs.before), after: primitivesIn(cibs.after) };
  const after = scheduleWithLoads(cibs.after, { now });
  const wanted = effectsOf(after);
  const before = !stallOf(after) && areAllNew(wanted, primitives) ? undefined : schedule(cibs.before, { now });
  const alreadyPending = new Set((before ? effectsOf(before) : []).map(keyOf));
  const isNew = (effect: Effect): boolean => !alreadyPending.has(keyOf(effect));
  const causes = new Causes({ cibs, primitives, cluster: after, earlier: before, renames, effectsOf });
  const summary: Effect[] = [];
  for (const effect of wanted) summary.push(isNew(effect) ? withCause(effect, await causes.of(effect)) : effect);
  return { given, changed, base: cibs.before, before, after, summary, effects: summary.filter(isNew), causes };
}

/** An idle cluster has no orphans to clean up, but resources that ACLs hide from the user look like them. */
const hasOrphans = (cluster: Cluster): boolean =>
  wholeTransition(cluster).operations.some(({ primitive }) => primitive.removed);

function impactUntilIdle(runs: Runs, hold: Commit['hold'], before: () => Cluster): Impact & Outlook {
  const { base, after, summary } = runs;
  const isSingle = hasOrphans(after) && hasOrphans(before());
  const agents = isSingle ? FEWEST_ABORTS : USUAL_AGENTS;
  const course = courseOf({ after, hold, isSingle }, agents);
  let played: Course | undefined;
  const unchanged = (): Course => (played ??= courseOf({ after: before(), isSingle }, agents));
  const others = otherCourses(course);
  let effects: readonly Effect[] = withAlternatives(effectsOfCourse(course, summary), course, others);
  if (effects.length > 0 && (runs.before || course.transitions.length > 1)) {
    // Actions that are already pending are not part of the impact.
    const pending = withAlternatives(
      effectsOfCourse(unchanged(), effectsOf(before())),
      unchanged(),
      otherCourses(unchanged()),
    );
    effects = without(without(effects, pending, keyOf), without(pending, effects, keyOf));
    effects = withoutRecoveries(effects, before, after);
  }
  const doubts = effects.length > 0 ? doubtsAbout(effects, course, others, clonesAwaitingScores(after, effects)) : [];
  doubts.push(...doubtsAboutDueStarts(course, primitivesIn(base), before));
  return { ...impactOf(withDelays(effects, course), runs, doubts), ...outlookOf(base, course, unchanged) };
}

const MANAGEMENT_OPTIONS: ReadonlySet<string | undefined> = new Set(['maintenance-mode', 'maintenance', 'is-managed']);

/** What the change would cause in addition if the cluster managed all resources. */
async function deferredEffects(base: Element, after: Cluster, planned: readonly Effect[]): Promise<Effect[]> {
  const suspends = (element: Element): boolean =>
    element.name === 'nvpair' && MANAGEMENT_OPTIONS.has(element.get('name'));
  const isAllManaged =
    primitivesOf(after).every(({ managed }) => managed) && !after.nodes.some(({ maintenance }) => maintenance);
  if (isAllManaged || !after.cib.some(suspends)) return [];
  const whenManaged = (original: Element): Cluster => {
    const cib = original.clone();
    for (const pair of [...cib.walk()].filter(suspends)) pair.remove();
    return schedule(cib, { now: after.run.now });
  };
  const cluster = whenManaged(after.cib);
  const effects = effectsOf(cluster);
  if (effects.length === 0) return [];
  // An action that is planned now is not also deferred, even if it would then choose another node.
  const unplanned = without(without(effects, planned), without(planned, effects), (effect) =>
    decisionOf({ ...effect, to: '' }),
  );
  if (unplanned.length === 0) return [];
  const earlier = whenManaged(base);
  const cibs = { before: earlier.cib, after: cluster.cib };
  const primitives = { before: primitivesIn(cibs.before), after: primitivesIn(cibs.after) };
  const causes = new Causes({ cibs, primitives, cluster, earlier, effectsOf });
  const deferred: Effect[] = [];
  for (const effect of without(unplanned, effectsOf(earlier)))
    deferred.push(withCause(effect, await causes.of(effect)));
  return deferred;
}

function impactOf(
  effects: readonly Effect[],
  { before, after }: Pick<Runs, 'before' | 'after'>,
  doubts: readonly Doubt[] = [],
): Impact {
  const stall = stallOf(after);
  if (stall && before && !stallOf(before)) return { effects, interrupts: true, stalled: stall.text };
  const unscored = clonesAwaitingScores(after, effects).join(', ');
  const awaited = `agents will set promotion scores for ${unscored}; promotions and their dependants may follow`;
  const all = [...(unscored ? [{ text: awaited, mayInterrupt: false }] : []), ...doubts];
  const unknown = all.map(({ text }) => text).join('; ');
  return { effects, interrupts: effects.some(isInterruption), ...(unknown && { unknown, [DOUBTS]: all }) };
}

/** Those of `effects` whose resource `known` does not interrupt. */
function ofOtherResources(effects: readonly Effect[], known: readonly Effect[]): Effect[] {
  const names = new Set(known.filter(isInterruption).map(({ subject }) => withoutInstance(subject)));
  return effects.filter(({ subject }) => !names.has(withoutInstance(subject)));
}

/** Adds the dependants that only the installed scheduler stops before the change. */
function withInstalledStops(impact: Impact, { cause }: OrderedStop, stops: Impact): Impact {
  const further = ofOtherResources(stops.effects.filter(isInterruption), impact.effects).map((effect) =>
    withCause({ ...effect, what: effect.what === 'Stop' ? 'Restart' : effect.what }, cause),
  );
  if (!stops.byPacemaker || further.length === 0) return impact;
  return { ...withInterruptions(impact, further), byPacemaker: true };
}

/** Adds the interruptions of resources that the impact does not interrupt yet. */
export function withInterruptions(impact: Impact, interruptions: readonly Effect[]): Impact {
  const further = ofOtherResources(interruptions, impact.effects);
  return further.length > 0 ? { ...impact, effects: [...impact.effects, ...further], interrupts: true } : impact;
}

/** Returns our prediction if the installed scheduler agrees on the first transition, and otherwise puts that one in its place. */
async function reconcileWithInstalled(ours: Impact, runs: Runs, scheduler: InstalledScheduler): Promise<Impact> {
  const { given, changed, before, after } = runs;
  const { ChangeComparison, installedChanges } = await import('./installed.js');
  const comparison = new ChangeComparison(after);
  try {
    const simulate = (cib: Element) => installedChanges(scheduler, cib, { now: after.run.now });
    const theirs = comparison.without(...(await Promise.all([simulate(changed), simulate(given)])));
    if (comparison.areSame(theirs, comparison.without(after.changes, before?.changes ?? []))) return ours;
    const causes = new Map(runs.effects.map((effect) => [keyOf(effect), effect.causes]));
    const effects = theirs.map(effectOf).map((effect) => withCause(effect, causes.get(keyOf(effect))));
    const later = ofOtherResources(without(ours.effects, [...runs.effects, ...effects]), [...runs.effects, ...effects]);
    return { ...impactOf([...effects, ...later], { before: undefined, after }), byPacemaker: true };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const { [DOUBTS]: _, ...rest } = ours;
    return { ...rest, unknown: `the installed Pacemaker may decide otherwise (${error.message})` };
  }
}

/** Promotable clones with a starting instance but no primary. Agents set promotion scores only after a start. */
function clonesAwaitingScores({ resources }: Cluster, effects: readonly Effect[]): string[] {
  const starts = effects.filter(({ what, blocked }) => what === 'Start' && !blocked);
  const starting = new Set(starts.map(({ subject }) => subject));
  return resources
    .filter((clone) => clone.promotable && [...within(clone)].some(({ id }) => starting.has(id)))
    .filter((clone) => ![...within(clone)].some(({ nextRole }) => nextRole === Role.promoted))
    .map(({ id }) => id);
}

/** Upgrades the CIB first, because the scheduler reads only the latest major schema version. */
export const scheduleConfigured = async (cib: Element, now: number): Promise<Cluster> =>
  schedule((await upgradeConfigured(cib)).root, { now });

const primitivesIn = (cib: Element): Set<string> => new Set(configuredPrimitives(cib).map(({ id }) => id));

/** Whether all effects concern new resources, which saves a second scheduler run. */
const areAllNew = (effects: readonly Effect[], { before, after }: Evidence['primitives']): boolean =>
  effects.map(({ subject }) => withoutInstance(subject)).every((id) => after.has(id) && !before.has(id));
