/** Finds the parts of a plan that depend on the agents, by playing the commit with other models of them. */

import { recordedId, withoutInstance } from '../../../cib/cluster/find.js';
import { cloneOf, groupOf, printableId } from '../../../cib/cluster/model/relations.js';
import { firstOf, groupBy } from '../../../cib/order/lists.js';
import { EXTREME_AGENTS, FEWEST_ABORTS, maySetScore, scoringFirst } from '../../player/agent-model.js';
import { type Course, courseOf } from './course.js';
import type { Doubt, Effect } from './impact.js';
import { isRoleChange, nameIn } from './net.js';
import { isInterruption, withCause } from './summary.js';

/** The limit on scheduler runs multiplied by resources. */
const REPLAY_BUDGET = 6000;
const MAX_NAMED_RESOURCES = 5;
/** Above this, only an abort that is sure to matter is worth another course. */
const MAX_REPLAYED_RESOURCES = 500;

export function otherCourses({ commit, transitions, net, ending }: Course): Course[] {
  if (transitions.length === 1 || net.size === 0 || ending === 'endless' || commit.isSingle) return [];
  const { size } = commit.after.resourcesById;
  const isRacing = transitions.some(
    ({ hasNewState, operations }) => hasNewState || operations.some(({ task }) => task === 'clear_failcount'),
  );
  const affordable = size > MAX_REPLAYED_RESOURCES ? 0 : Math.floor(REPLAY_BUDGET / size / transitions.length);
  const scoring = transitions.flatMap(({ operations }) =>
    operations.flatMap(({ action, task, node }) => (task === 'start' && maySetScore(action) ? node.name : [])),
  );
  // Our DC keeps the destinations, so there it does not matter which resources are stopped at an abort.
  const timings = commit.after.safeguards ? [] : EXTREME_AGENTS;
  return [FEWEST_ABORTS, ...timings, ...[...new Set(scoring)].map(scoringFirst)]
    .slice(0, Math.max(affordable, isRacing ? 1 : 0))
    .map((agents) => courseOf(commit, agents))
    .filter((course) => course.ending !== 'endless');
}

/** Adds the interruptions that only other courses have, and the other nodes on which each effect may end. */
export function withAlternatives(effects: readonly Effect[], course: Course, others: readonly Course[]): Effect[] {
  if (others.length === 0) return [...effects];
  const all = [...effects];
  const known = interruptionsIn(course);
  const causes = new Map(effects.map((effect) => [withoutInstance(effect.subject), effect.causes]));
  for (const effect of others.flatMap(({ net }) => [...net.values()].flat()).filter(isInterruption)) {
    if (known.has(interruptionKey(effect))) continue;
    all.push(withCause(effect, causes.get(withoutInstance(effect.subject)) ?? timingCause(effect, course)));
    for (const key of impliedKeys(effect)) known.add(key);
  }
  const { after } = course.commit;
  const byName = groupBy(all, (effect) => nameIn(after, effect));
  return markUncertain(all, [course, ...others]).map((effect) => {
    if (effect.blocked || effect.what === 'Demote') return effect;
    const name = nameIn(after, effect);
    const targetsOf = (list: readonly Effect[] = []): string[] =>
      list.flatMap((each) => (each.what !== 'Demote' && isRoleChange(each) === isRoleChange(effect) && each.to) || []);
    // Of a clone's lines, those that change the node carry the alternatives.
    const hasArrival = byName
      .get(name)
      ?.some((each) => !isRoleChange(each) && each.to !== undefined && each.to !== each.from);
    if (hasArrival && !isRoleChange(effect) && (effect.to ?? effect.from) === effect.from) return effect;
    const planned = [...targetsOf(byName.get(name)), ...targetsOf(course.net.get(name))];
    const possible = others.flatMap((other) =>
      isRoleChange(effect) ? promotedIn(other, name) : targetsOf(other.net.get(name)),
    );
    const alternatives = [...new Set(possible)].filter((node) => !planned.includes(node)).sort();
    return alternatives.length > 0 ? { ...effect, alternatives } : effect;
  });
}

/** The lines of the other members describe the usual course, so a move alone would read as a split of the group. */
function timingCause({ subject, from, to = from }: Effect, { commit }: Course): string {
  const resource = commit.after.resourcesById.get(subject);
  const group = resource && groupOf(resource);
  const condition = group?.colocated && to !== from ? `only if all of group ${printableId(group)} moves, ` : '';
  return `${condition}depending on timing`;
}

const interruptionKey = (effect: Effect): string =>
  `${isRoleChange(effect) ? 'demote' : 'stop'} ${withoutInstance(effect.subject)} ${effect.from}`;

/** A stop includes the demotion. */
const impliedKeys = (effect: Effect): string[] => [effect, { ...effect, what: 'Demote' }].map(interruptionKey);

const interruptionsIn = ({ net }: Course): Set<string> =>
  new Set([...net.values()].flat().filter(isInterruption).flatMap(impliedKeys));

/** Marks the interruptions that only some of the courses have. */
function markUncertain(effects: readonly Effect[], courses: readonly Course[]): Effect[] {
  const interrupted = courses.map(interruptionsIn);
  const isUncertain = (effect: Effect): boolean =>
    isInterruption(effect) && new Set(interrupted.map((keys) => keys.has(interruptionKey(effect)))).size > 1;
  return effects.map((effect) => (isUncertain(effect) ? { ...effect, uncertain: true } : effect));
}

/** The nodes on which a course promotes a resource, and leaves it promoted. */
function promotedIn({ transitions }: Course, name: string): string[] {
  const nodes = new Set<string>();
  for (const { operations } of transitions) {
    const own = operations.filter(
      ({ task, primitive }) => (task === 'promote' || task === 'demote') && recordedId(primitive) === name,
    );
    for (const { node } of own) nodes.delete(node.name);
    for (const { node, task } of own) if (task === 'promote') nodes.add(node.name);
  }
  return [...nodes].sort();
}

/** What `alternatives` cannot express about the planned effects. */
export function doubtsAbout(
  effects: readonly Effect[],
  course: Course,
  others: readonly Course[],
  unscored: readonly string[],
): Doubt[] {
  if (course.ending === 'endless')
    return [{ text: 'the cluster may not become idle, because each transition causes another', mayInterrupt: true }];
  const uncertain = effects.filter((effect) => effect.uncertain);
  const planned = new Set(effects.map((effect) => nameIn(course.commit.after, effect)));
  const promoted = course.transitions.flatMap(({ operations }) => operations.filter(({ task }) => task === 'promote'));
  const contested = promoted.flatMap(({ primitive }) => {
    const name = recordedId(primitive);
    const clone = cloneOf(primitive)?.id ?? '';
    const nodes = promotedIn(course, name).join();
    const differs = others.some((other) => promotedIn(other, name).join() !== nodes);
    return differs && planned.has(name) && !unscored.includes(clone) ? clone : [];
  });
  const [clones, resources] = [contested, uncertain.map(({ subject }) => withoutInstance(subject))].map((names) =>
    firstOf([...new Set(names)], MAX_NAMED_RESOURCES),
  );
  return [
    ...(clones
      ? [{ text: `the primary of ${clones} depends on when agents set promotion scores`, mayInterrupt: false }]
      : []),
    ...(resources ? [{ text: `the interruption of ${resources} depends on timing`, mayInterrupt: true }] : []),
  ];
}
