/** Applies an event to one branch of a scenario. A race between partitions creates a branch for each result. */

import type { Fault } from '../player/world.js';
import { onlineNodes } from '../prediction/audit.js';
import { withoutFencingRetry } from '../prediction/engine/fencing-retry.js';
import type { Prediction } from '../prediction/engine/predict.js';
import { heal, isolate, predictSides, type Situation, split, undivided } from '../prediction/engine/split.js';
import { type Resolved, resolveEvent, type SideEvent } from './events.js';
import { nodeNames, type Progress } from './progress.js';
import type { NodeReference, ScenarioEvent } from './scenario.js';
import { StepFailure } from './step-failure.js';

export interface Branch extends Progress {
  /** How the races so far have ended. */
  readonly conditions: readonly string[];
  /** True from `isolate` or `split` until `heal`, even if only one partition survives. */
  readonly isSplit: boolean;
  /** The events so far, with the faults that each has added. */
  readonly faults: ReadonlyMap<ScenarioEvent, readonly Fault[]>;
}

export const firstBranch = (start: Prediction, each?: string): Branch => ({
  current: start,
  predictions: [start],
  each,
  that: [],
  situation: undivided(start),
  conditions: [],
  isSplit: false,
  faults: new Map(),
});

/** @throws StepFailure */
export function advance(branch: Branch, event: ScenarioEvent): Branch[] {
  const { situations, nodes = branch.that, events = [] } = apply(branch, event);
  for (const { whole } of situations) refuseIgnoredRoleChange(whole);
  const faults = events.flatMap((each) => (each.kind === 'fault' ? each.fault : []));
  return situations.map((situation) => ({
    current: situation.whole,
    predictions: [...(branch.faults.size > 0 ? branch.predictions : []), situation.whole],
    each: branch.each,
    that: nodes,
    situation,
    conditions: [...branch.conditions, ...situation.conditions],
    isSplit: event.kind === 'isolate' || event.kind === 'split' || (branch.isSplit && event.kind !== 'heal'),
    faults: new Map([...branch.faults, [event, faults]]),
  }));
}

/**
 * Rejects a failed promote or demote with `on-fail=ignore`, because the cluster would record a role that the instance
 * does not have.
 * @throws StepFailure
 */
function refuseIgnoredRoleChange({ transitions }: Prediction): void {
  for (const { fault, task, action } of transitions.flatMap(({ operations }) => operations))
    if (fault && (task === 'promote' || task === 'demote') && action.meta.get('on-fail') === 'ignore')
      throw new StepFailure(`cannot predict a failed ${task} of ${fault.resource} with on-fail=ignore: use --lab`);
}

type Applied = Partial<Resolved> & { readonly situations: readonly Situation[] };

function apply(branch: Branch, event: ScenarioEvent): Applied {
  const { current, situation, isSplit } = branch;
  if (event.kind === 'heal') {
    if (!isSplit) throw new StepFailure('the network is not split');
    return { situations: [undivided(heal(situation))] };
  }
  const addsDevice = event.kind === 'quorum-device' && event.change !== 'fail' && event.change !== 'return';
  if (isSplit && (addsDevice || ['isolate', 'split', 'return'].includes(event.kind)))
    throw new StepFailure("the network is still split: add 'heal' before this event");
  if (event.kind === 'split') {
    const sides = sidesOf(branch, event.sides);
    return { nodes: sides[0], situations: split(current, sides) };
  }
  if (event.kind !== 'isolate') return applyToSides(branch, event);
  const nodes = nodeNames(branch, event.node);
  const isolated = onlineNodes(current.cluster).filter(({ name, kind }) => nodes.includes(name) && kind !== 'guest');
  if (isolated.length === 0) throw new StepFailure(`${nodes.join(', ')}: not an online cluster node or remote node`);
  if (current.members.length > 1 && current.members.every((name) => nodes.includes(name)))
    throw new StepFailure("these nodes would stay together: use 'split NODE from NODE'");
  return {
    nodes,
    situations: isolate(
      current,
      isolated.map(({ name }) => name),
    ),
  };
}

/**
 * The members of each partition.
 * @throws StepFailure
 */
export function sidesOf(branch: Branch, references: readonly NodeReference[]): string[][] {
  const { members } = branch.current;
  const named = references.map((reference) => {
    const names = nodeNames(branch, reference);
    const side = members.filter((name) => names.includes(name));
    if (side.length === 0) throw new StepFailure(`${names.join(', ')}: not an online cluster node`);
    return side;
  });
  const repeated = named.flat().find((name, at, all) => all.indexOf(name) < at);
  if (repeated !== undefined) throw new StepFailure(`${repeated} is on two sides`);
  const sides = [...named, members.filter((name) => !named.flat().includes(name))].filter((side) => side.length > 0);
  if (sides.length < 2) throw new StepFailure('all online nodes are on one side');
  return sides;
}

/** Events that can apply to any partition. Other events are commands, which run in the first partition. */
const ON_ANY_SIDE: ReadonlySet<string> = new Set([
  'fail-node',
  'shutdown',
  'attribute',
  'crash',
  'fault',
  'fail-device',
  'quorum-device',
  'time',
]);

function applyToSides(branch: Branch, original: SideEvent): Applied {
  const { current, situation } = branch;
  const names = 'node' in original && original.node ? nodeNames(branch, original.node) : undefined;
  const event = names
    ? { ...original, node: { kind: 'list', items: names.map((name) => ({ kind: 'name', name }) as const) } as const }
    : original;
  const refusals: StepFailure[] = [];
  const affected = situation.sides.slice(0, ON_ANY_SIDE.has(event.kind) ? undefined : 1);
  const resolved = affected.map((side): Resolved => {
    try {
      return resolveEvent({ ...branch, current: side }, event);
    } catch (error) {
      if (!(error instanceof StepFailure)) throw error;
      refusals.push(error);
      return { events: [] };
    }
  });
  if (refusals.length === affected.length) throw refusals[0];
  const events = resolved.flatMap((each) => each.events);
  // A repair also takes effect in the partitions that the command does not reach.
  const repairs = events.filter(({ kind }) => kind === 'repair');
  const sides = situation.sides.map((side, at) => ({
    from: { ...side, assumptions: current.assumptions },
    members: side.members,
    events: resolved[at]?.events ?? repairs,
  }));
  return {
    situations: [...predictSides(current, sides), ...withoutFencingRetry(current, sides)],
    nodes: resolved.find(({ nodes }) => nodes)?.nodes,
    events,
  };
}
