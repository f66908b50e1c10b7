/** Sums up several transitions: a stop in one and a start in another are one restart or move. */
import { recordedId } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Verb } from '../../../cib/cluster/model/graph.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { groupBy } from '../../../cib/order/lists.js';
import type { Step as PlayedStep } from '../../player/player.js';
import type { Effect } from './impact.js';
import { NON_DISRUPTIVE } from './summary.js';

type Step = Pick<PlayedStep, 'primitive' | 'node' | 'task'>;

/** Those of one transition, in any order. */
export interface Operations {
  readonly operations: readonly Step[];
}

/** Effects by the `recordedId` of their resource. */
export type NetEffects = ReadonlyMap<string, readonly Effect[]>;

export function nameIn({ resourcesById }: Cluster, { subject }: Effect): string {
  const resource = resourcesById.get(subject);
  return resource ? recordedId(resource) : subject;
}

/** In the order in which one transition runs them for a resource on a node. */
const TASKS = ['reload', 'reload-agent', 'demote', 'migrate_to', 'stop', 'migrate_from', 'start', 'promote'];

export const netEffects = (transitions: readonly Operations[]): NetEffects =>
  new Map([...stepsByName(transitions)].map(([name, own]) => [name, effectsOfSteps(own)]));

/** The starts and promotions that a later operation undoes, so that `netEffects` omits them. */
export const temporaryEffects = (transitions: readonly Operations[]): Effect[] =>
  [...stepsByName(transitions).values()].flatMap(tracesOf).flatMap((trace) => {
    const { wasActive, isActive, tasks } = trace;
    const roles = tasks.filter((task) => !task.startsWith('reload'));
    const isPromotedMeanwhile = roles.includes('promote') && roles[0] !== 'demote' && roles.at(-1) !== 'promote';
    return [
      ...(!wasActive && !isActive ? [effect('Start', undefined, trace)] : []),
      ...(isPromotedMeanwhile ? [effect('Promote', wasActive ? trace : undefined, trace)] : []),
    ];
  });

function stepsByName(transitions: readonly Operations[]): Map<string, Step[]> {
  const steps = transitions.flatMap(({ operations }) =>
    operations.filter(({ task }) => TASKS.includes(task)).sort((a, b) => TASKS.indexOf(a.task) - TASKS.indexOf(b.task)),
  );
  return groupBy(steps, ({ primitive }) => recordedId(primitive));
}

/** What happens to a resource on one node. */
interface Trace {
  readonly node: string;
  readonly primitive: Resource;
  readonly tasks: readonly string[];
  readonly wasActive: boolean;
  readonly isActive: boolean;
}

function traceOf(steps: readonly Step[]): Trace {
  const { node, primitive, task } = steps[0] as Step;
  const tasks = steps.map((step) => step.task);
  const wasActive = task !== 'start' && task !== 'migrate_from';
  return { node: node.name, primitive, tasks, wasActive, isActive: tasks.at(-1) !== 'stop' };
}

const effect = (what: Verb, from: Trace | undefined, to: Trace | undefined): Effect => ({
  what,
  subject: (from ?? to)?.primitive.id ?? '',
  ...(from && { from: from.node }),
  ...(to && { to: to.node }),
  blocked: false,
  interrupts: !NON_DISRUPTIVE.has(what),
});

const tracesOf = (steps: readonly Step[]): Trace[] =>
  [...groupBy(steps, ({ node }) => node.name).values()].map(traceOf).sort((a, b) => (a.node < b.node ? -1 : 1));

function effectsOfSteps(steps: readonly Step[]): Effect[] {
  const traces = tracesOf(steps);
  const arrivals = traces.filter(({ wasActive, isActive }) => !wasActive && isActive);
  const isLive = !steps.some(({ task }) => task === 'start');
  const changes = traces.flatMap((trace) => {
    const { wasActive, isActive, tasks, primitive } = trace;
    if (!wasActive) return [];
    if (!isActive) {
      const target = arrivals.shift();
      return effect(!target ? 'Stop' : primitive.failed ? 'Recover' : isLive ? 'Migrate' : 'Move', trace, target);
    }
    if (tasks.includes('stop') && !isLive) return effect(primitive.failed ? 'Recover' : 'Restart', trace, trace);
    return tasks.some((task) => task.startsWith('reload')) ? effect('Reload', trace, trace) : [];
  });
  return [...changes, ...arrivals.map((trace) => effect('Start', undefined, trace)), ...traces.flatMap(roleChange)];
}

function roleChange(trace: Trace): Effect[] {
  const tasks = trace.tasks.filter((task) => !task.startsWith('reload'));
  const wasPromoted = tasks[0] === 'demote';
  const isPromoted = tasks.at(-1) === 'promote';
  if (wasPromoted && isPromoted)
    return tasks.includes('stop') ? [] : [effect('Demote', trace, trace), effect('Promote', trace, trace)];
  if (isPromoted) return [effect('Promote', trace.wasActive ? trace : undefined, trace)];
  return wasPromoted && trace.isActive ? [effect('Demote', trace, trace)] : [];
}

export const isRoleChange = ({ what }: Effect): boolean => ['Promote', 'Demote', 'Re-promote'].includes(what);
