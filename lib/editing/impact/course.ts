/** The course of a commit: the stop of the resources that it removes, and then the change, until the cluster is idle. */

import { recordedId } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { groupBy } from '../../../cib/order/lists.js';
import { memoized } from '../../../cib/order/memo.js';
import type { Element } from '../../../cib/xml/element.js';
import type { AgentModel } from '../../player/agent-model.js';
import { scheduleWithLoads } from '../../player/loads.js';
import { movingParts } from '../../player/moving-parts.js';
import {
  type PlayOptions,
  playUntilIdle,
  type Reaction,
  type Transition,
  wholeTransition,
} from '../../player/player.js';
import { withStatus } from './edits.js';
import type { Effect } from './impact.js';
import { isRoleChange, type NetEffects, nameIn, netEffects } from './net.js';
import { recordedCauses } from './recorded.js';
import { effectOf, effectsOf, keyOf, withCause, without } from './summary.js';

export interface Commit {
  /** The scheduler's result for the new configuration with the current status. */
  readonly after: Cluster;
  /** The resources that stop first, and the scheduler's result for that. */
  readonly hold?: { readonly ids: readonly string[]; readonly cause: string; readonly cluster: Cluster } | undefined;
  /** The CIB may be incomplete, so no abort is played. */
  readonly isSingle?: boolean;
}

export interface Course extends Pick<Reaction, 'transitions' | 'ending' | 'status'> {
  readonly commit: Commit;
  readonly agents: AgentModel;
  /** Those of the transitions that precede the change. */
  readonly stops: readonly Transition[];
  readonly net: NetEffects;
}

export const rescheduled = (
  { cib, run, configurationCache, safeguards }: Cluster,
  status: Element | undefined,
  now = run.now,
): Cluster => scheduleWithLoads(withStatus(cib, status), { now, configurationCache, safeguards, noCounts: true });

export function courseOf(
  commit: Commit,
  agents: AgentModel,
  variant: Pick<PlayOptions, 'unfenceable' | 'explains'> = {},
): Course {
  const { after, hold, isSingle = false } = commit;
  const options = { agents, isSingle, origin: hold?.cluster, ...variant };
  const stop = hold && playUntilIdle(hold.cluster, { ...options, held: hold.ids });
  const change = playUntilIdle(stop ? rescheduled(after, stop.status()) : after, options);
  const stops = stop?.transitions ?? [];
  const transitions = [...stops, ...change.transitions];
  return { ...change, commit, agents, stops, transitions, net: netEffects(transitions) };
}

/** Whether a transition summary names every node on which a resource is interrupted. It names one of a multiply active one. */
const namesAllNodes = (summary: readonly Effect[], net: readonly Effect[]): boolean =>
  net.every(({ from, interrupts }) => !interrupts || summary.some((each) => each.from === from));

/** A transition summary does not show the new role of an instance that restarts or moves. */
const unlistedRoleChanges = (summary: readonly Effect[], net: readonly Effect[]): Effect[] =>
  net.filter(isRoleChange).filter(({ to }) => !summary.some((each) => isRoleChange(each) && each.to === to));

/** The scores of the resources that have an action. */
const recordOfFirst = memoized(
  (after: Cluster): Cluster => movingParts(after)?.(after.cib, { now: after.run.now, explain: true }) ?? after,
);

/**
 * The effects of a course, by resource. A resource keeps its lines of the transition summary if it ends as they say.
 * @param summary of `commit.after`, with the causes
 */
export function effectsOfCourse(course: Course, summary: readonly Effect[]): Effect[] {
  const { commit, agents, net, stops, transitions, ending } = course;
  if (ending === 'endless') return [...summary];
  const direct = netEffects([wholeTransition(commit.after)]);
  const lines = groupBy(summary, (effect) => nameIn(commit.after, effect));
  const later = transitions.flatMap(({ cluster }, at) =>
    effectsOf(cluster).map((effect) => ({ effect, at, name: nameIn(cluster, effect) })),
  );
  const laterLines = groupBy(later, ({ name }) => name);
  const held = new Set(stops.flatMap(({ operations }) => operations.map(({ primitive }) => recordedId(primitive))));
  let replay: Course | undefined;
  // The status of a later transition has changed since, so only a replay gives its record.
  const recordAt = (at: number): Cluster =>
    transitions[at]?.cluster === commit.after
      ? recordOfFirst(commit.after)
      : ((replay ??= courseOf(commit, agents, { explains: true })).transitions[at] as Transition).cluster;
  const laterCauses = (name: string, { from }: Effect): string | readonly string[] | undefined => {
    if (held.has(name)) return commit.hold?.cause;
    const line = laterLines.get(name)?.find(({ effect }) => effect.from === from);
    return line && (recordedCauses(() => recordAt(line.at), line.effect) ?? line.effect.causes);
  };
  const explained = (name: string, effect: Effect): Effect => {
    const own = lines.get(name)?.filter(({ interrupts }) => interrupts || !effect.interrupts) ?? [];
    const line = own.find(({ from }) => from === effect.from) ?? own[0];
    const { reason } = line ?? laterLines.get(name)?.[0]?.effect ?? {};
    // A later scheduler run may have given the instance another number.
    const { subject } = own.find(({ from, to }) => (effect.from ? from === effect.from : to === effect.to)) ?? effect;
    return withCause(
      { ...effect, subject, ...(reason !== undefined && { reason }) },
      line?.causes ?? laterCauses(name, effect),
    );
  };
  const replaced = new Set<string>();
  const added = new Map<string, Effect[]>();
  for (const name of new Set([...lines.keys(), ...laterLines.keys()])) {
    const own = lines.get(name) ?? [];
    const real = net.get(name) ?? [];
    const planned = direct.get(name) ?? [];
    const missing = without(real, planned);
    const isKept = without(planned, real).length === 0 && missing.every(isRoleChange) && namesAllNodes(own, planned);
    if (!isKept) replaced.add(name);
    const effects = isKept ? unlistedRoleChanges(own, real) : real;
    added.set(
      name,
      effects.map((effect) => explained(name, effect)),
    );
  }
  const first = summary.flatMap((effect) => {
    const name = nameIn(commit.after, effect);
    return [
      ...(replaced.has(name) ? [] : [effect]),
      ...((lines.get(name)?.at(-1) === effect && added.get(name)) || []),
    ];
  });
  const ofNodes = transitions.flatMap(({ cluster }) => cluster.changes.filter(({ kind }) => kind === 'node'));
  const nodes = new Map(ofNodes.map(effectOf).map((effect) => [keyOf(effect), effect]));
  return [
    ...without([...nodes.values()], summary),
    ...first,
    ...[...added].flatMap(([name, effects]) => (lines.has(name) ? [] : effects)),
  ];
}
