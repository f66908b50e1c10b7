import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { TransitionChange, Verb } from '../../../cib/cluster/model/graph.js';
import { primitivesOf, within } from '../../../cib/cluster/model/relations.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { CibError } from '../../../cib/result/error.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import { configuredPrimitives } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { InstalledScheduler } from '../../clients/cib/capabilities.js';
import { stallOf } from '../../scheduler/graph/stall.js';
import { schedule } from '../../scheduler/schedule.js';
import { Causes, type Evidence } from './causes.js';
import type { Effect, ExposureFinder, Impact } from './impact.js';

/** Actions that do not interrupt a service. */
const NON_DISRUPTIVE: ReadonlySet<Verb> = new Set(['Start', 'Promote', 'Migrate', 'Reload']);

/**
 * Schedule both configurations. The impact consists of the actions that only the new one causes. Both CIBs have the
 * current status.
 * @param now milliseconds since 1970-01-01 UTC
 * @param installed the cluster's scheduler, if it is not ours
 */
export async function predict(
  given: Element,
  changed: Element,
  now: number,
  installed?: InstalledScheduler,
  findExposures?: ExposureFinder,
): Promise<Impact> {
  try {
    const cibs = { before: (await upgradeConfigured(given)).root, after: (await upgradeConfigured(changed)).root };
    const primitives = { before: primitivesIn(cibs.before), after: primitivesIn(cibs.after) };
    const after = schedule(cibs.after, { now });
    const [wanted, stall] = [effectsOf(after), stallOf(after)];
    // Actions that are already pending are not part of the impact.
    const before = !stall && areAllNew(wanted, primitives) ? undefined : schedule(cibs.before, { now });
    const alreadyPending = new Set((before ? effectsOf(before) : []).map(keyOf));
    const causes = new Causes({ cibs, primitives, cluster: after, earlier: before, effectsOf });
    const effects: Effect[] = [];
    for (const effect of wanted.filter((each) => !alreadyPending.has(keyOf(each))))
      effects.push(withCause(effect, await causes.of(effect)));
    const isNewStall = stall && before && !stallOf(before);
    const impact = isNewStall ? { effects, interrupts: true, stalled: stall.text } : impactOf(effects, after);
    const deferred = deferredEffects(cibs.before, after, wanted);
    const exposures = await findExposures?.({
      base: cibs.before,
      before: () => before ?? schedule(cibs.before, { now }),
      after,
    });
    return {
      ...(installed ? await reconcileWithInstalled(impact, { given, changed, before, after }, installed) : impact),
      ...(deferred.length > 0 && { deferred }),
      ...(exposures?.length && { exposures }),
    };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return { effects: [], interrupts: false, unknown: error.message };
  }
}

/** Only the first transition, as `crm_simulate` shows it. For decisions that must not rest on assumptions about agents. */
export const predictTransition = (
  given: Element,
  changed: Element,
  now: number,
  installed?: InstalledScheduler,
): Promise<Impact> => predict(given, changed, now, installed);

const MANAGEMENT_OPTIONS: ReadonlySet<string | undefined> = new Set(['maintenance-mode', 'maintenance', 'is-managed']);

/** What the change would cause in addition if the cluster managed all resources. */
function deferredEffects(base: Element, after: Cluster, planned: readonly Effect[]): Effect[] {
  const suspends = (element: Element): boolean =>
    element.name === 'nvpair' && MANAGEMENT_OPTIONS.has(element.get('name'));
  const isAllManaged =
    primitivesOf(after).every(({ managed }) => managed) && !after.nodes.some(({ maintenance }) => maintenance);
  if (isAllManaged || !after.cib.some(suspends)) return [];
  const whenManaged = (original: Element): Effect[] => {
    const cib = original.clone();
    for (const pair of [...cib.walk()].filter(suspends)) pair.remove();
    return effectsOf(schedule(cib, { now: after.run.now }));
  };
  const effects = whenManaged(after.cib);
  const known = new Set(effects.length === 0 ? [] : [...planned, ...whenManaged(base)].map(keyOf));
  return effects.filter((effect) => !known.has(keyOf(effect)));
}

const withCause = (effect: Effect, cause: string | undefined): Effect =>
  cause === undefined ? effect : { ...effect, cause };

function impactOf(effects: readonly Effect[], cluster: Cluster): Impact {
  const interrupts = effects.some((effect) => effect.interrupts && !effect.blocked);
  const unscored = clonesAwaitingScores(cluster, effects).join(', ');
  const unknown = `agents will set promotion scores for ${unscored}; promotions and their dependants may follow`;
  return unscored === '' ? { effects, interrupts } : { effects, interrupts, unknown };
}

/** The CIBs before and after a change, and our scheduler's results for them. */
interface Runs {
  readonly given: Element;
  readonly changed: Element;
  readonly before: Cluster | undefined;
  readonly after: Cluster;
}

/** Returns our prediction if the installed scheduler agrees, and otherwise the installed scheduler's. */
async function reconcileWithInstalled(ours: Impact, runs: Runs, scheduler: InstalledScheduler): Promise<Impact> {
  const { given, changed, before, after } = runs;
  const { ChangeComparison, installedChanges } = await import('./installed.js');
  const comparison = new ChangeComparison(after);
  try {
    const simulate = (cib: Element) => installedChanges(scheduler, cib, { now: after.run.now });
    const theirs = comparison.without(...(await Promise.all([simulate(changed), simulate(given)])));
    if (comparison.areSame(theirs, comparison.without(after.changes, before?.changes ?? []))) return ours;
    const causes = new Map(ours.effects.map((effect) => [keyOf(effect), effect.cause]));
    const effects = theirs.map(effectOf).map((effect) => withCause(effect, causes.get(keyOf(effect))));
    return { ...impactOf(effects, after), byPacemaker: true };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return { ...ours, unknown: `the installed Pacemaker may decide otherwise (${error.message})` };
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

const keyOf = ({ what, subject, from, to, blocked }: Effect): string =>
  [what, subject, from, to, blocked].join('\u0000');

function effectsOf(cluster: Cluster): Effect[] {
  const stalled = new Set([...(stallOf(cluster)?.actions ?? [])].map(({ resource }) => resource?.id));
  return cluster.changes
    .map(effectOf)
    .map((effect) => (stalled.has(effect.subject) ? { ...effect, blocked: true } : effect));
}

export function effectOf(change: TransitionChange): Effect {
  const reason = change.reason === undefined ? {} : { reason: change.reason };
  if (change.kind === 'node') {
    const interrupts = change.task !== 'Fence (on)';
    return { what: change.task, subject: change.node ?? '', ...reason, blocked: false, interrupts };
  }
  const { resource, origin, destination, blocked } = change;
  return {
    what: change.change,
    subject: resource,
    ...(origin === undefined ? {} : { from: origin }),
    ...(destination === undefined ? {} : { to: destination }),
    ...reason,
    blocked,
    interrupts: !NON_DISRUPTIVE.has(change.change),
  };
}
