/** Checks an expectation. An expectation about a group must hold for every member. */

import type { Action } from '../../cib/cluster/model/action.js';
import type { Graph } from '../../cib/cluster/model/graph.js';
import { configuredIdOf, nodesOf } from '../../cib/cluster/placement/services.js';
import type { PlayedTransition } from '../player/play.js';
import { doubleRunsIn } from '../prediction/engine/double-runs.js';
import { doubleRunTexts } from '../prediction/engine/effects.js';
import { meets } from '../services/presence.js';
import { clusterFailure } from './cluster-state.js';
import {
  doubtfulIn,
  nodeNames,
  type Progress,
  placesOf,
  presenceIn,
  type Scene,
  servicesNamed,
  stateText,
} from './progress.js';
import { checkRestarts } from './restarts.js';
import {
  type Condition,
  isAboutCluster,
  type OperationReference,
  type PlacementExpectation,
  type ResourceReference,
  type ScenarioExpectation,
  type StateExpectation,
} from './scenario.js';
import { StepFailure } from './step-failure.js';

/** @throws StepFailure */
export function checkExpectation(progress: Progress, expectation: ScenarioExpectation): void {
  const fenced = [...new Set(progress.predictions.flatMap((prediction) => prediction.fenced))];
  switch (expectation.kind) {
    case 'order':
      checkOrder(progress, expectation.first, expectation.second);
      break;
    case 'fenced': {
      const mismatch = nodeNames(progress, expectation.node).find((node) => fenced.includes(node) !== expectation.is);
      if (mismatch !== undefined) throw new StepFailure(`${mismatch} is ${expectation.is ? 'not ' : ''}fenced`);
      break;
    }
    case 'one-fenced':
      if (fenced.length !== 1)
        throw new StepFailure(fenced.length > 1 ? `${fenced.join(', ')} are fenced` : 'no node is fenced');
      break;
    case 'none-twice':
      checkDoubleRuns(progress, [...progress.current.placement.keys()], false);
      break;
    case 'twice':
      checkDoubleRuns(progress, servicesNamed(progress, expectation.resource.id), expectation.is);
      break;
    case 'restarted':
      checkRestarts(progress, expectation);
      break;
    default:
      checkState(progress, expectation);
  }
}

function checkDoubleRuns({ predictions }: Progress, services: readonly string[], isWanted: boolean): void {
  const texts = new Map(
    predictions.flatMap((prediction) => {
      const twice = [...[prediction.before, prediction.placement].flatMap(doubleRunsIn), ...prediction.twice];
      return doubleRunTexts({ ...prediction, twice }).map((text, at) => [twice[at]?.resource, text] as const);
    }),
  );
  const mismatch = services.find((service) => texts.has(service) !== isWanted);
  if (mismatch !== undefined) throw new StepFailure(texts.get(mismatch) ?? `${mismatch} does not run twice`);
}

/** @throws StepFailure */
export function checkState(scene: Scene, expectation: StateExpectation): void {
  if (isAboutCluster(expectation)) {
    const { cluster, members } = scene.current;
    const failure = clusterFailure(members?.length === 0 ? undefined : cluster, expectation, (node) =>
      nodeNames(scene, node),
    );
    if (failure) throw failure;
  } else checkPlacement(scene, expectation);
}

function checkPlacement(scene: Scene, expectation: PlacementExpectation): void {
  const { id, role } = expectation.resource;
  if (expectation.kind === 'stopped') {
    const nodes = expectation.node ? nodeNames(scene, expectation.node) : [undefined];
    const active = servicesNamed(scene, id).find(
      (service) => !nodes.every((node) => meets(presenceIn(scene, service), { kind: 'stopped', role, node })),
    );
    if (active !== undefined) throw new StepFailure(stateText(scene, active), active);
    return;
  }
  for (const { service, nodes } of placesOf(scene, expectation.resource)) {
    for (const condition of expectation.conditions) {
      const problem = violationOf(scene, condition, service, role, nodes);
      if (problem === undefined) continue;
      const wanted = condition.kind === 'on' ? nodeNames(scene, condition.node) : [];
      const missing = wanted.find((node) => !nodes.includes(node));
      throw new StepFailure(problem, service, missing);
    }
  }
}

function violationOf(
  scene: Scene,
  condition: Condition,
  service: string,
  role: ResourceReference['role'],
  nodes: readonly string[],
): string | undefined {
  const state = stateText(scene, service);
  const possible = [...nodes, ...nodesOf(doubtfulIn(scene, service, role))];
  switch (condition.kind) {
    case 'on':
    case 'not-on': {
      const kind = condition.kind === 'on' ? 'started' : 'stopped';
      const presence = presenceIn(scene, service);
      return nodeNames(scene, condition.node).every((node) => meets(presence, { kind, role, node }))
        ? undefined
        : state;
    }
    case 'instances':
      return nodes.length === condition.count && possible.length === condition.count ? undefined : state;
    case 'with':
    case 'apart': {
      const mismatch = placesOf(scene, condition.resource).find((other) => {
        if (condition.kind === 'with') return nodes.some((node) => !other.nodes.includes(node));
        const doubtful = nodesOf(doubtfulIn(scene, other.service, condition.resource.role));
        return [...other.nodes, ...doubtful].some((node) => possible.includes(node));
      });
      return mismatch && `${state}; ${stateText(scene, mismatch.service)}`;
    }
  }
}

/**
 * Checks that the order is guaranteed: by a dependency in the graph, or because `first` ran in an earlier transition of
 * the same partition.
 */
function checkOrder(progress: Progress, first: OperationReference, second: OperationReference): void {
  const actionsOf = ({ task, resource }: OperationReference) =>
    servicesNamed(progress, resource.id).map((service) => {
      const found = progress.current.transitions.flatMap((transition) =>
        transition.operations
          .filter((each) => !each.fault && each.task === task && configuredIdOf(each.primitive) === service)
          .map(({ action }) => ({ action, transition })),
      );
      if (found.length === 0) throw new StepFailure(`the latest event causes no ${task} of ${service}`, service);
      return found;
    });
  const firsts = actionsOf(first);
  for (const { action, transition } of actionsOf(second).flat()) {
    const awaited = prerequisitesOf(action, transition.cluster.graph);
    const earlier = progress.situation.sides.flatMap(({ transitions }) =>
      transitions.slice(0, Math.max(0, transitions.indexOf(transition))),
    );
    const isEnforced = firsts.every((own) =>
      own.some(
        (each) =>
          awaited.has(each.action) ||
          (earlier.includes(each.transition) &&
            !wasOnlyAborted(
              action,
              each.transition,
              own.map((run) => run.action),
            )),
      ),
    );
    if (isEnforced) continue;
    throw new StepFailure(
      `the ${second.task} of ${second.resource.id} does not wait for the ${first.task} of ${first.resource.id}`,
    );
  }
}

/** An earlier transition planned the same operation independently of `firsts`, and was aborted before it ran. */
function wasOnlyAborted(
  { task, resource }: Action,
  { cluster: { graph }, operations }: PlayedTransition,
  firsts: readonly Action[],
): boolean {
  const service = resource && configuredIdOf(resource);
  return (graph?.synapses ?? [])
    .map(({ action }) => action)
    .filter((each) => each.task === task && !each.pseudo && each.resource && configuredIdOf(each.resource) === service)
    .filter((planned) => !operations.some(({ action }) => action === planned))
    .map((planned) => prerequisitesOf(planned, graph))
    .some((awaited) => !firsts.some((first) => awaited.has(first)));
}

function prerequisitesOf(action: Action, graph: Graph | undefined): Set<Action> {
  const inputs = new Map(graph?.synapses.map((synapse) => [synapse.action, synapse.inputs]));
  const found = new Set(inputs.get(action));
  for (const each of found) for (const input of inputs.get(each) ?? []) found.add(input);
  return found;
}
