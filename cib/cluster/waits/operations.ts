import { type ActionNotice, type DelayNotice, readDelays } from '../../document/blocks.js';
import { int } from '../../number/int.js';
import type { Element } from '../../xml/element.js';
import { withoutInstance } from '../find.js';
import type { SentAction } from '../history/in-flight.js';
import { Exit, isFailureEntry } from '../history/operation.js';
import { isNewerFailure } from '../history/operation-result.js';
import { exitOf, readEntry } from '../history/record.js';
import { isEndedMonitor } from '../history/running.js';
import type { Cluster } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import { primitivesOf } from '../model/relations.js';
import type { Primitive } from '../model/resource.js';
import { findNode } from '../nodes.js';
import { findConfig } from '../operations/config.js';
import { operationMeta } from '../operations/meta.js';
import { onFailOf } from '../operations/on-fail.js';
import { actionTimeoutMs } from '../operations/timeout.js';
import { isPendingEntry, isReachable, operationsOn } from '../placement/instances.js';
import { timing, type Wait } from './wait.js';

/** A transition does not wait for a recurring monitor with a longer start-delay. */
export const MAX_AWAITED_START_DELAY_MS = 5 * 60 * 1000;

/** What a pending entry or the DC's notice says of an operation. */
interface Begun extends Omit<ActionNotice, 'task' | 'timeoutMs'>, Partial<Pick<ActionNotice, 'timeoutMs'>> {
  task: string;
  readonly interval: number;
  /** Seconds since 1970-01-01 UTC. */
  readonly since: number;
}

export interface RunningOperation {
  /** As the DC lists it for the scheduler. */
  readonly sent: SentAction;
  readonly wait: Wait;
}

export const delaysOf = ({ cib, dc }: Cluster): DelayNotice[] =>
  readDelays((cib.child('status')?.elements('node_state') ?? []).filter(({ id }) => id === dc?.id));

/** The DC's slow actions on the nodes that are online. Pacemaker publishes none. */
export const publishedActions = (cluster: Cluster): ActionNotice[] =>
  delaysOf(cluster).flatMap(({ action, nodes }) =>
    action && findNode(cluster, nodes[0])?.online !== false ? action : [],
  );

/** The operations that have a pending entry, or that the DC has published; the oldest first. */
export function runningOperations(cluster: Cluster): RunningOperation[] {
  const primitives = new Map(primitivesOf(cluster).map((each) => [withoutInstance(each.id), each]));
  const delays = delaysOf(cluster);
  const found: RunningOperation[] = [];
  for (const node of cluster.nodes.filter(isReachable)) {
    const running = [...(cluster.history.get(node.name)?.values() ?? [])].flatMap(runningIn).map(begunBy);
    for (const { action, nodes, since } of delays) {
      if (!action || nodes[0] !== node.name) continue;
      const recorded = running.find(({ key }) => key === action.key);
      // The entry of a reload looks like that of a probe.
      if (recorded) recorded.task = action.task;
      else running.push({ ...action, since, interval: 0 });
    }
    for (const begun of running) {
      const primitive = primitives.get(withoutInstance(begun.resource));
      const wait = primitive && waitFor(primitive, node, begun);
      if (wait) found.push({ sent: sentAction(begun, node), wait });
    }
  }
  return found.sort((a, b) => (b.wait.elapsedSeconds ?? 0) - (a.wait.elapsedSeconds ?? 0));
}

export const operationWaits = (cluster: Cluster): Wait[] => runningOperations(cluster).map(({ wait }) => wait);

/** An operation that has failed can stay pending in the history. */
function runningIn(history: Element): Element[] {
  const entries = history.elements('lrm_rsc_op');
  const failure = entries.find(isFailureEntry);
  return entries.filter(
    (entry) => isPendingEntry(entry) && !isEndedMonitor(entry) && !(failure && isNewerFailure(entry, failure)),
  );
}

function begunBy(entry: Element): Begun {
  const { action: task, interval, time } = readEntry(entry);
  return {
    key: entry.get('transition-key') ?? '',
    task,
    resource: entry.parent?.id ?? '',
    interval,
    since: time / 1000,
  };
}

const sentAction = ({ key, task, resource, reports }: Begun, { name }: Node): SentAction => ({
  id: key,
  operation: task,
  node: name,
  host: name,
  resource,
  ...(reports !== undefined && { reports }),
});

const ON_FAILURE: Readonly<Record<string, string>> = {
  fence: ', and the node is fenced',
  block: ', and the resource is blocked',
  standby: ', and the node goes into standby',
};

function waitFor(primitive: Primitive, node: Node, begun: Begun): Wait | undefined {
  const { task, interval } = begun;
  const name = task === 'probe' ? 'monitor' : task;
  const meta = operationMeta(primitive, node, name, interval, findConfig(primitive, name, interval));
  const delayMs = int(meta.get('start-delay'), 0);
  if (interval > 0 && delayMs > MAX_AWAITED_START_DELAY_MS) return undefined;
  const timeoutMs = actionTimeoutMs({ resource: primitive, task: name, meta }) + delayMs;
  const consequence = ON_FAILURE[onFailOf(primitive, name, interval, meta.get('on-fail'))] ?? '';
  const end = task === 'notify' ? 'the cluster goes on without it' : `it fails${consequence}`;
  const delay = delayMs > 0 ? ' The times include its start-delay.' : '';
  return {
    kind: 'operation',
    subject: `${task} of ${begun.resource} on ${node.name}`,
    node: node.name,
    resource: withoutInstance(primitive.id),
    task,
    ...timing(primitive.cluster.run.now, begun.since, begun.timeoutMs ?? timeoutMs),
    detail: `Actions that depend on it wait for its result.${delay}`,
    remedy:
      task === 'stop' && lacksProgram(primitive, node)
        ? `Restore the program that its agent lacks on ${node.name} at once. Otherwise ${end}.`
        : `If it hangs, ${inspection(primitive, node)}. At the timeout ${end}.`,
  };
}

/** The executor then repeats a stop for a short time, whatever its timeout. */
const lacksProgram = (primitive: Primitive, node: Node): boolean =>
  operationsOn(primitive, node).some((entry) => isFailureEntry(entry) && exitOf(entry) === Exit.notInstalled);

function inspection({ agent, isRemoteConnection, fenceDevice, id }: Primitive, { name }: Node): string {
  if (isRemoteConnection) return `check that ${name} can reach pacemaker-remoted on ${id}`;
  if (fenceDevice) return `check that ${name} can reach the device`;
  return agent.class === 'systemd' ? `see \`journalctl -u ${agent.type}\` on ${name}` : `check the service on ${name}`;
}
