/** The course of a commit: the stop of the resources that it removes, and then the change, until the cluster is idle. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { printableId } from '../../../cib/cluster/model/relations.js';
import { firstOf, groupBy } from '../../../cib/order/lists.js';
import type { Element } from '../../../cib/xml/element.js';
import { type AgentModel, maySetScore } from '../../prediction/engine/agent-model.js';
import { type Reaction, reactionTo, type Transition, wholeTransition } from '../../prediction/engine/change.js';
import { schedule } from '../../scheduler/schedule.js';
import { withStatus } from './edits.js';
import type { Effect } from './impact.js';
import { isRoleChange, type NetEffects, nameIn, nameOf, netEffects } from './net.js';
import { effectOf, effectsOf, withCause, without } from './summary.js';

export interface Commit {
  /** The scheduler's result for the new configuration with the current status. */
  readonly after: Cluster;
  /** The resources that stop first, and the scheduler's result for that. */
  readonly hold?: { readonly ids: readonly string[]; readonly cause: string; readonly cluster: Cluster } | undefined;
  /** The CIB may be incomplete, so no abort is played. */
  readonly isSingle?: boolean;
}

export interface Course extends Reaction {
  readonly commit: Commit;
  /** Those of the transitions that precede the change. */
  readonly stops: readonly Transition[];
  readonly net: NetEffects;
}

const MAX_NAMED_RESOURCES = 3;

export const rescheduled = (
  { cib, run, configurationCache, safeguards }: Cluster,
  status: Element | undefined,
  now = run.now,
): Cluster => schedule(withStatus(cib, status), { now, configurationCache, safeguards, noCounts: true });

/** @param unfenceable the nodes whose fencing or unfencing fails */
export function courseOf(commit: Commit, agents: AgentModel, unfenceable?: readonly string[]): Course {
  const { after, hold, isSingle = false } = commit;
  const options = { agents, isSingle, origin: hold?.cluster, unfenceable };
  const stop = hold && reactionTo(hold.cluster, { ...options, held: hold.ids });
  const change = reactionTo(stop ? rescheduled(after, stop.status()) : after, options);
  const stops = stop?.transitions ?? [];
  const transitions = [...stops, ...change.transitions];
  return { ...change, commit, stops, transitions, net: netEffects(transitions) };
}

/** Whether a transition summary names every node on which a resource is interrupted. It names one of a multiply active one. */
const namesAllNodes = (summary: readonly Effect[], net: readonly Effect[]): boolean =>
  net.every(({ from, interrupts }) => !interrupts || summary.some((each) => each.from === from));

/** A transition summary does not show the new role of an instance that restarts or moves. */
const unlistedRoleChanges = (summary: readonly Effect[], net: readonly Effect[]): Effect[] =>
  net.filter(isRoleChange).filter(({ to }) => !summary.some((each) => isRoleChange(each) && each.to === to));

/**
 * The effects of a course, by resource. A resource keeps its lines of the transition summary if it ends as they say.
 * @param summary of `commit.after`, with the causes
 */
export function effectsOfCourse(course: Course, summary: readonly Effect[]): Effect[] {
  const { commit, net, transitions, isEndless } = course;
  if (isEndless) return [...summary];
  const direct = netEffects([wholeTransition(commit.after)]);
  const lines = groupBy(summary, (effect) => nameIn(commit.after, effect));
  const later = transitions.flatMap(({ cluster }) =>
    effectsOf(cluster).map((effect) => ({ effect, name: nameIn(cluster, effect) })),
  );
  const laterLines = groupBy(later, ({ name }) => name);
  const causeOf = laterCauses(course);
  const explained = (name: string, effect: Effect): Effect => {
    const own = lines.get(name)?.filter(({ interrupts }) => interrupts || !effect.interrupts) ?? [];
    const line = own.find(({ from }) => from === effect.from) ?? own[0];
    const { reason, causes } = line ?? laterLines.get(name)?.[0]?.effect ?? {};
    // A later scheduler run may have given the instance another number.
    const { subject } = own.find(({ from, to }) => (effect.from ? from === effect.from : to === effect.to)) ?? effect;
    return withCause(
      { ...effect, subject, ...(reason !== undefined && { reason }) },
      line?.causes ?? causeOf(name) ?? causes,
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
  const nodes =
    transitions
      .at(-1)
      ?.cluster.changes.filter(({ kind }) => kind === 'node')
      .map(effectOf) ?? [];
  return [
    ...without(nodes, summary),
    ...first,
    ...[...added].flatMap(([name, effects]) => (lines.has(name) ? [] : effects)),
  ];
}

/** The causes of the effects that the change's own transition lacks. */
function laterCauses({ commit, stops, transitions }: Course): (name: string) => string | undefined {
  if (transitions.length === 1) return () => undefined;
  const held = new Set(stops.flatMap(({ operations }) => operations.map(({ primitive }) => nameOf(primitive))));
  const operations = transitions.flatMap((each) => each.operations);
  const [cleared, scored] = [
    operations.filter(({ task }) => task === 'clear_failcount'),
    operations.filter(({ action }) => maySetScore(action)),
  ].map((found) => firstOf([...new Set(found.map(({ primitive }) => printableId(primitive)))], MAX_NAMED_RESOURCES));
  const stop = commit.hold?.cause;
  const abort = cleared
    ? `the failures of ${cleared} are cleared`
    : scored && `the promotion scores of ${scored} change`;
  return (name) => (held.has(name) ? stop : abort || stop);
}
