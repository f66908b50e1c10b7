/** Checks the `restarted` and `not restarted` expectations. */
import { groupOf } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { hostOf, type Instance } from '../../cib/cluster/placement/instances.js';
import { configuredIdOf, nodesOf, promotedOf } from '../../cib/cluster/placement/services.js';
import { agentSpec } from '../health/survey.js';
import type { PlayedOperation } from '../player/play.js';
import { effectsOf, startsOf } from '../prediction/engine/effects.js';
import type { Prediction } from '../prediction/engine/predict.js';
import { nodeNames, type Progress, placesOf, stateText } from './progress.js';
import type { ResourceReference, ScenarioExpectation } from './scenario.js';
import { StepFailure } from './step-failure.js';

/** @throws StepFailure */
export function checkRestarts(
  progress: Progress,
  { resource, node, is }: Extract<ScenarioExpectation, { kind: 'restarted' }>,
): void {
  const named = node && nodeNames(progress, node);
  for (const { service, nodes } of placesOf(progress, resource)) {
    if (named?.some((name) => !nodes.includes(name))) throw new StepFailure(stateText(progress, service), service);
    const firstActive = progress.predictions.findIndex(({ before }) => before.get(service)?.length);
    for (const name of named ?? [undefined]) {
      const found = progress.predictions.find(
        (prediction, at) =>
          (name !== undefined &&
            firstActive >= 0 &&
            at >= firstActive &&
            startsOf(prediction).get(service)?.includes(name)) ||
          predecessorOf(prediction, service) !== undefined ||
          (name === undefined && !resource.role
            ? restarts(prediction, service)
            : interrupts(prediction, service, resource.role, name)),
      );
      if ((found !== undefined) === is) continue;
      const cause = found && causeOf(found, service);
      const verb = resource.role === 'promoted' ? 'restarted or demoted' : 'restarted';
      throw new StepFailure(
        `${stateText(progress, service)}, and was ${is ? 'not ' : ''}${verb}${cause ? ` (${cause})` : ''}`,
        service,
      );
    }
  }
}

const operationsOf = ({ transitions }: Prediction): PlayedOperation[] =>
  transitions.flatMap(({ operations }) => operations);

/** Whether an instance was restarted on its node, or no instance ran continuously. */
export function restarts(prediction: Prediction, service: string): boolean {
  if (!prediction.before.get(service)?.length) return false;
  const starts = startsOf(prediction).get(service) ?? [];
  const nodes = nodesOf(prediction.placement.get(service));
  const areAllNew = starts.length >= nodes.length && nodes.every((node) => starts.includes(node));
  // A resource that is started and then migrates has been interrupted, although not on its last node.
  const isSingle = prediction.before.get(service)?.every(({ primitive }) => primitive.id === service);
  return (
    areAllNew ||
    ((isSingle === true || prediction.twice.some(({ resource }) => resource === service)) && starts.length > 0) ||
    nodesOf(prediction.before.get(service)).some((node) => starts.includes(node) && !nodes.includes(node)) ||
    effectsOf(prediction).restarted.some(({ resource }) => resource === service)
  );
}

/** Whether an instance with the given role and node was stopped, lost or demoted. */
function interrupts(
  prediction: Prediction,
  service: string,
  role: ResourceReference['role'],
  name: string | undefined,
): boolean {
  const matches = ({ node, isPromoted }: Instance): boolean =>
    (name ?? node) === node && (!role || isPromoted === (role === 'promoted'));
  const after = prediction.placement.get(service);
  const kept = nodesOf(role === 'promoted' ? promotedOf(after) : after);
  const touched = operationsOf(prediction)
    .filter(
      ({ primitive, task }) =>
        configuredIdOf(primitive) === service && (task === 'stop' || (task === 'demote' && role === 'promoted')),
    )
    .map(({ node }) => hostOf(node, 'current').name);
  const restarted = effectsOf(prediction).restarted.find(({ resource }) => resource === service)?.nodes ?? [];
  return nodesOf(prediction.before.get(service)?.filter(matches)).some(
    (node) => !kept.includes(node) || touched.includes(node) || restarted.includes(node),
  );
}

/**
 * Finds the deleted primitive that a new one replaces. A new member of a running group replaces a member of that group.
 * Otherwise only the agent shows a rename; so too for an orphan, whose group is unknown.
 */
function predecessorOf(prediction: Prediction, service: string): Primitive | undefined {
  const [instance] = prediction.placement.get(service) ?? [];
  if (!instance || prediction.before.get(service)?.length) return undefined;
  const group = groupOf(instance.primitive)?.xml.id;
  const isMember = (primitive: Primitive): boolean => group !== undefined && groupOf(primitive)?.xml.id === group;
  const hasGroupRun = [...prediction.before.values()].flat().some(({ primitive }) => isMember(primitive));
  return operationsOf(prediction).find(
    ({ primitive, task }) =>
      task === 'stop' &&
      !prediction.placement.has(configuredIdOf(primitive) ?? service) &&
      (hasGroupRun && !primitive.removed
        ? isMember(primitive)
        : agentSpec(primitive) === agentSpec(instance.primitive)),
  )?.primitive;
}

/** The scheduler's reason, as `crm_simulate` shows it. */
function causeOf(prediction: Prediction, service: string): string | undefined {
  const predecessor = predecessorOf(prediction, service);
  if (predecessor) return `it replaces ${predecessor.xml.id}`;
  for (const { cluster, operations } of prediction.transitions) {
    const ids = operations.flatMap(({ primitive }) => (configuredIdOf(primitive) === service ? primitive.id : []));
    const change = cluster.changes.find(
      (each) => each.kind === 'resource' && each.reason && ids.includes(each.resource),
    );
    if (change) return `due to ${change.reason}`;
  }
  return undefined;
}
