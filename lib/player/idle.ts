/**
 * The DC goes idle after a transition that was not aborted, even if another scheduler run would plan more actions.
 * Those actions wait for the next event or recheck. The prediction simulates them at once, unless doing so would hide
 * an outage, repeat a failure or loop forever.
 */

import { attributeOf } from '../../cib/cluster/attribute-agents.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesOf, printableId } from '../../cib/cluster/model/relations.js';
import { configuredIdOf, placementOf, promotedOf, servesClients } from '../../cib/cluster/placement/services.js';
import { CLEANUP_TASKS } from './agent-model.js';
import type { PlayedOperation, PlayedTransition } from './play.js';

const NEXT_RUN = 'the next event or cluster-recheck-interval makes the scheduler run again';

export const abortsTransition = ({
  fault,
  primitive,
  task,
}: Pick<PlayedOperation, 'primitive' | 'task'> & Partial<PlayedOperation>): boolean =>
  fault !== undefined ||
  CLEANUP_TASKS.includes(task) ||
  (primitive.isRemoteConnection && task !== 'stop') ||
  (task !== 'monitor' && attributeOf(primitive) !== undefined);

export const isAborted = ({ changesNodes, hasNewState = false, operations }: PlayedTransition): boolean =>
  changesNodes || hasNewState || operations.some(abortsTransition);

/**
 * @param next the scheduler's result after the transitions
 * @param playsLateStarts also simulate deferred starts. Set if the cluster has never run, or if a deferred start could
 * make a resource active twice.
 * @returns the assumption under which the prediction ends here, if it does
 */
export function whyIdle(
  transitions: readonly PlayedTransition[],
  next: Cluster,
  playsLateStarts: boolean,
): string | undefined {
  const sinceLastAbort = transitions.slice(transitions.findLastIndex(isAborted) + 1);
  if (sinceLastAbort.length === 0 || next.changes.length === 0) return undefined;
  const late = playsLateStarts ? [] : lateServices(next);
  if (late.length > 0) return `${late.join(', ')} stays down until ${NEXT_RUN}`;
  const retry = retriedPromotion(transitions, next);
  if (retry) return `the ${operationText(retry)} is retried only when ${NEXT_RUN}`;
  const keys = sinceLastAbort.map(({ operations }) =>
    operations.map(({ task, primitive, node }) => `${task} ${primitive.id} ${node.name}`).join(),
  );
  if (new Set(keys).size === keys.length) return undefined;
  return `the cluster is idle, although its next transition would repeat the ${repeatedAction(transitions)}`;
}

const operationText = ({ task, primitive, node }: PlayedOperation): string =>
  `${task} of ${printableId(primitive)} on ${node.name}`;

/** A failed promotion that the next transition would attempt again, as after `on-fail=demote`. */
function retriedPromotion(transitions: readonly PlayedTransition[], { graph }: Cluster): PlayedOperation | undefined {
  const isPlanned = ({ task, primitive, node }: PlayedOperation): boolean =>
    (graph?.synapses ?? []).some(
      ({ action }) =>
        action.task === task && action.resource?.xml.id === primitive.xml.id && action.node?.name === node.name,
    );
  return transitions
    .flatMap(({ operations }) => operations)
    .find((operation) => operation.fault && operation.task === 'promote' && isPlanned(operation));
}

/** The services that would get their first instance, or their first primary, in the next transition. */
function lateServices(cluster: Cluster): string[] {
  const placement = placementOf(cluster);
  return [
    ...servicesWith(cluster, 'Start').filter((service) => placement.get(service)?.length === 0),
    ...servicesWith(cluster, 'Promote')
      .filter((service) => promotedOf(placement.get(service)).length === 0)
      .map((service) => `the primary of ${service}`),
  ];
}

function servicesWith(cluster: Cluster, change: 'Start' | 'Promote'): string[] {
  const changing = new Set(
    cluster.changes.flatMap((each) =>
      each.kind === 'resource' && each.change === change && !each.blocked ? each.resource : [],
    ),
  );
  const services = primitivesOf(cluster).flatMap(
    (each) => (changing.has(each.id) && servesClients(each) && configuredIdOf(each)) || [],
  );
  return [...new Set(services)];
}

export function repeatedAction(transitions: readonly PlayedTransition[]): string {
  const operations = transitions.slice(-2).flatMap((each) => each.operations);
  const repeated = operations.find(({ fault }) => fault) ?? operations[0];
  return repeated ? operationText(repeated) : 'fencing';
}
