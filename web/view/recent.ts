/** Recent events, from the CIB and the fencing history. So every node lists the same ones, also after a reload. */

import { Exit } from '../../cib/cluster/history/operation.js';
import { callOf } from '../../cib/cluster/history/order.js';
import { readEntry } from '../../cib/cluster/history/record.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { bundleOf, primitivesIn } from '../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../cib/cluster/model/resource.js';
import { operationsOn } from '../../cib/cluster/placement/instances.js';
import { configuredIdOf } from '../../cib/cluster/placement/services.js';
import { firstOf, groupBy } from '../../cib/order/lists.js';
import { newestFirst } from './order.js';
import { failureText } from './services.js';
import type { EventView, FailureView, FencingView } from './view.js';

/** Of each kind, so that the starts of a recovery do not push out its cause. */
const MAX_FAULTS = 5;
const MAX_ACTIONS = 6;
const MAX_NAMED = 3;
/** Actions of one kind on one node share a line if they are this close. */
const BURST_MS = 30_000;

const VERBS: Readonly<Record<string, string>> = {
  start: 'started on',
  migrate_from: 'migrated to',
  promote: 'promoted on',
  demote: 'demoted on',
  stop: 'stopped on',
};

export function recentEvents(
  cluster: Cluster,
  failures: readonly FailureView[],
  fencing: readonly FencingView[],
): EventView[] {
  const faults = [...fencing.flatMap(fencingEvent), ...failures.flatMap(failureEvent)];
  const actions = actionEvents(cluster.resources.flatMap(lastActions));
  return [...actions.slice(0, MAX_ACTIONS), ...faults.sort(newestFirst).slice(0, MAX_FAULTS)].sort(newestFirst);
}

function fencingEvent({ id, target, state, time, action }: FencingView): EventView[] {
  if (time === undefined || action === 'on') return [];
  const text = state === 'success' ? `${target} was fenced` : `${target} could not be fenced`;
  // The CIB has whole seconds, and the starts of the same second came after the fencing.
  return [{ id, time: time - (time % 1000), text, isFault: true, node: target }];
}

function failureEvent(failure: FailureView): EventView[] {
  const { id, time, resource } = failure;
  return time === undefined ? [] : [{ id, time, text: failureText(failure), isFault: true, resource }];
}

interface ServiceAction {
  /** A service, or one of its members. */
  readonly subject: string;
  /** Such as `started on node1`. */
  readonly phrase: string;
  readonly time: number;
}

/** An action names the service if it is the last one of every member, and otherwise the members. */
function lastActions(service: Resource): ServiceAction[] {
  // The parts of a bundle run on different nodes, and are generated.
  const members = groupBy(primitivesIn([service]), (each) => (bundleOf(each) ? service.id : configuredIdOf(each)));
  const actions = [...members].flatMap(([id = service.id, instances]) => lastActionsOf(id, instances, service.cluster));
  return [...groupBy(actions.sort(newestFirst), ({ phrase }) => phrase).values()].flatMap((same) =>
    same.length === members.size ? { ...(same[0] as ServiceAction), subject: service.id } : same,
  );
}

/** On each node, the last successful change of role. A move's start implies its stop. */
function lastActionsOf(subject: string, instances: readonly Primitive[], { nodes }: Cluster): ServiceAction[] {
  const actions = nodes.flatMap((node) => {
    const { task = '', time = 0 } =
      instances
        .flatMap((each) => operationsOn(each, node))
        .sort((a, b) => callOf(b) - callOf(a))
        .map(readEntry)
        .find(({ task, exit }) => exit === Exit.ok && Object.hasOwn(VERBS, task)) ?? {};
    return time > 0 ? { subject, phrase: `${VERBS[task]} ${node.name}`, time, task } : [];
  });
  return actions.filter(
    ({ task, time }) => task !== 'stop' || !actions.some((each) => each.task !== 'stop' && each.time >= time),
  );
}

function actionEvents(actions: readonly ServiceAction[]): EventView[] {
  const bursts = [...groupBy(actions.toSorted(newestFirst), ({ phrase }) => phrase).values()].flatMap(burstsIn);
  return bursts
    .map((burst): EventView => {
      const { phrase, time } = burst[0] as ServiceAction;
      const names = burst.map(({ subject }) => subject);
      return { id: `${phrase} ${time}`, time, text: `${firstOf(names, MAX_NAMED)} ${phrase}`, isFault: false };
    })
    .sort(newestFirst);
}

/** @param actions newest first */
function burstsIn(actions: readonly ServiceAction[]): ServiceAction[][] {
  const bursts: ServiceAction[][] = [];
  for (const action of actions) {
    const burst = bursts.at(-1);
    if (burst?.[0] && burst[0].time - action.time < BURST_MS) burst.push(action);
    else bursts.push([action]);
  }
  return bursts;
}
