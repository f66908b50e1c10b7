/** Shortens a plan for a terminal. Effects share a line only if they are the same action, so none is hidden. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import { groupBy } from '../../../cib/order/lists.js';
import { type GroupIndex, groupIndex, wholeGroup } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { type Effect, type Fold, GROUPS, type Impact, impactText, notesOf } from './impact.js';
import { withCause } from './summary.js';

/** With more, the lines often wrap beyond a screen of 80x24. */
const MAX_SHORT_PLAN = 10;

const sizeOf = ({ effects, deferred = [], timed = [] }: Impact): number =>
  effects.length + deferred.length + timed.flatMap((each) => each.effects).length;

export const isLongPlan = (impact: Impact): boolean => sizeOf(impact) > MAX_SHORT_PLAN;

/** Gives a plan the groups after the change, and those that the change deletes. */
export function withGroups(impact: Impact, before: Element, after: Element): Impact {
  if (sizeOf(impact) < 2) return impact;
  const groups = groupIndex(after);
  const remaining = new Set([...groups.values()].map(({ id }) => id));
  const deleted = [...groupIndex(before)].filter(([, { id }]) => !remaining.has(id));
  return { ...impact, [GROUPS]: new Map([...deleted, ...groups]) };
}

export function folding(impact: Impact): Fold {
  const groups = impact[GROUPS];
  if (!groups) return (effects) => effects;
  return (effects) => {
    const lines = foldInstances(foldMembers(effects, groups));
    return isLongPlan(impact) ? withoutRepeatedCauses(lines) : lines;
  };
}

export const foldedImpactText = (impact: Impact, isShadow = false): string =>
  impactText(impact, isShadow, folding(impact));

const withoutRepeatedCauses = (lines: readonly Effect[]): Effect[] =>
  lines.map((line, at) => (line.cause && line.cause === lines[at - 1]?.cause ? withCause(line, 'same cause') : line));

const actionOf = (effect: Effect): string =>
  [
    effect.what,
    effect.blocked,
    effect.uncertain,
    effect.interrupts,
    effect.delayed && effect.staysDown,
    notesOf(effect),
  ].join(' ');
const instanceOf = ({ subject }: Effect): string => subject.slice(withoutInstance(subject).length);

/** @param keyOf undefined for an effect that keeps its own line */
function merged(
  effects: readonly Effect[],
  keyOf: (effect: Effect) => string | undefined,
  merge: (first: Effect, all: readonly Effect[]) => Effect,
): Effect[] {
  return [...groupBy(effects, (effect) => keyOf(effect) ?? effect).values()].flatMap((all) =>
    all.length > 1 ? merge(all[0] as Effect, all) : all,
  );
}

const causesOf = (effects: readonly Effect[]): string[] =>
  effects.flatMap(({ causes, cause, reason }) => causes ?? cause ?? reason ?? []);

function foldMembers(effects: readonly Effect[], groups: GroupIndex): Effect[] {
  const keyOf = (effect: Effect): string | undefined => {
    const group = groups.get(withoutInstance(effect.subject));
    return group && [group.id, instanceOf(effect), actionOf(effect), effect.from, effect.to].join(' ');
  };
  return merged(effects, keyOf, (first, all) => {
    const subjects = all.map(({ subject }) => subject);
    const group = wholeGroup(groups, subjects.map(withoutInstance));
    // That members follow each other needs no mention.
    const causes = causesOf(all).filter(
      (cause) => !subjects.includes(/^\S+ (?:depends on|must run with) ([^\s,]+)/.exec(cause)?.[1] ?? ''),
    );
    const subject = group ? `group ${group.id}${instanceOf(first)}` : subjects.join(', ');
    // A member's own cause leaves out its name, which those of the later members give.
    const unnamed = new Set(causes.flatMap((cause) => (/ of \S+/.test(cause) ? cause.replace(/ of \S+/, '') : [])));
    return withCause({ ...first, subject }, [...new Set(causes.filter((cause) => !unnamed.has(cause)))]);
  });
}

function foldInstances(effects: readonly Effect[]): Effect[] {
  const keyOf = (effect: Effect): string | undefined => {
    const { subject, from, to } = effect;
    const isMove = from !== undefined && to !== undefined && from !== to;
    return !isMove && /^[^:]+:\d+$/.test(subject) ? `${withoutInstance(subject)} ${actionOf(effect)}` : undefined;
  };
  return merged(effects, keyOf, (first, all) => {
    const nodes = [...new Set(all.map(({ from, to }) => to ?? from))].join(', ');
    const subject = `${all.length} instances of ${withoutInstance(first.subject)}`;
    return withCause({ ...first, subject, from: nodes, to: nodes }, [...new Set(causesOf(all))]);
  });
}
