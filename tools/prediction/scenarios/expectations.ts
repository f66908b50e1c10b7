/** Judges an expectation. One about a group holds if it holds for every member. */
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Graph } from '../../../cib/cluster/model/graph.js';
import { nodesOf, serviceOf } from '../../../cib/cluster/placement/services.js';
import { effectsOf, startsOf } from '../../../daemon/simulation/prediction/effects.js';
import type { Outcome } from '../../../daemon/simulation/prediction/predict.js';
import {
  doubtfulIn,
  instancesIn,
  nodeNames,
  type Progress,
  placesOf,
  StepFailure,
  servicesNamed,
  stateText,
} from './progress.js';
import type { Condition, OperationReference, ResourceReference, ScenarioExpectation } from './scenario.js';

/** @throws StepFailure */
export function checkExpectation(progress: Progress, expectation: ScenarioExpectation): void {
  if (expectation.kind === 'order') {
    checkOrder(progress, expectation.first, expectation.second);
    return;
  }
  if (expectation.kind === 'fenced') {
    const fenced = progress.outcomes.flatMap((outcome) => outcome.fenced);
    const odd = nodeNames(progress, expectation.node).find((node) => fenced.includes(node) !== expectation.is);
    if (odd !== undefined) throw new StepFailure(`${odd} is ${expectation.is ? 'not ' : ''}fenced`);
    return;
  }
  const { id, role } = expectation.resource;
  if (expectation.kind === 'stopped') {
    const named = expectation.node && nodeNames(progress, expectation.node);
    const active = servicesNamed(progress, id).find((service) =>
      [...instancesIn(progress, service, role), ...doubtfulIn(progress, service, role)].some(
        ({ node }) => named?.includes(node) ?? true,
      ),
    );
    if (active !== undefined) throw new StepFailure(stateText(progress, active), active);
    return;
  }
  for (const { service, nodes } of placesOf(progress, expectation.resource)) {
    const problems =
      expectation.kind === 'active'
        ? expectation.conditions.map((condition) => violationOf(progress, condition, service, role, nodes))
        : [restartViolation(progress, service, expectation.is)];
    const problem = problems.find((text) => text !== undefined);
    if (problem !== undefined) throw new StepFailure(problem, service);
  }
}

function violationOf(
  progress: Progress,
  condition: Condition,
  service: string,
  role: ResourceReference['role'],
  nodes: readonly string[],
): string | undefined {
  const state = stateText(progress, service);
  const possible = [...nodes, ...nodesOf(doubtfulIn(progress, service, role))];
  switch (condition.kind) {
    case 'on':
      return nodeNames(progress, condition.node).every((node) => nodes.includes(node)) ? undefined : state;
    case 'not-on':
      return nodeNames(progress, condition.node).some((node) => possible.includes(node)) ? state : undefined;
    case 'instances':
      return nodes.length === condition.count ? undefined : state;
    case 'with':
    case 'apart': {
      const odd = placesOf(progress, condition.resource).find((other) => {
        if (condition.kind === 'with') return nodes.some((node) => !other.nodes.includes(node));
        const doubtful = nodesOf(doubtfulIn(progress, other.service, condition.resource.role));
        return [...other.nodes, ...doubtful].some((node) => possible.includes(node));
      });
      return odd && `${state}; ${stateText(progress, odd.service)}`;
    }
  }
}

/** The order has to be enforced: by a dependency in the transition, or by an earlier transition. */
function checkOrder(progress: Progress, first: OperationReference, second: OperationReference): void {
  const actionsOf = ({ task, resource }: OperationReference) =>
    servicesNamed(progress, resource.id).map((service) => {
      const found = progress.current.transitions.flatMap(({ operations, cluster }, position) =>
        operations
          .filter((each) => !each.fault && each.task === task && serviceOf(each.primitive) === service)
          .map(({ action }) => ({ action, position, graph: cluster.graph })),
      );
      if (found.length === 0) throw new StepFailure(`the latest event causes no ${task} of ${service}`, service);
      return found;
    });
  const firsts = actionsOf(first);
  for (const { action, position, graph } of actionsOf(second).flat()) {
    const awaited = prerequisitesOf(action, graph);
    if (firsts.every((own) => own.some((each) => each.position < position || awaited.has(each.action)))) continue;
    throw new StepFailure(
      `the ${second.task} of ${second.resource.id} does not wait for the ${first.task} of ${first.resource.id}`,
    );
  }
}

function prerequisitesOf(action: Action, graph: Graph | undefined): Set<Action> {
  const inputs = new Map(graph?.synapses.map((synapse) => [synapse.action, synapse.inputs]));
  const found = new Set(inputs.get(action));
  for (const each of found) for (const input of inputs.get(each) ?? []) found.add(input);
  return found;
}

function restartViolation(progress: Progress, service: string, isWanted: boolean): string | undefined {
  if (progress.outcomes.some((outcome) => restarts(outcome, service)) === isWanted) return undefined;
  return `${stateText(progress, service)}, and was ${isWanted ? 'not ' : ''}restarted`;
}

/** An instance was restarted on its node, or no instance ran throughout. */
function restarts(outcome: Outcome, service: string): boolean {
  if (!outcome.before.get(service)?.length) return false;
  const starts = startsOf(outcome).get(service) ?? [];
  const nodes = nodesOf(outcome.placement.get(service));
  const areAllNew = starts.length >= nodes.length && nodes.every((node) => starts.includes(node));
  return areAllNew || effectsOf(outcome).restarted.some(({ resource }) => resource === service);
}
