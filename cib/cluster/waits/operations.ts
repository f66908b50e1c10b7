import { int } from '../../number/int.js';
import type { Element } from '../../xml/element.js';
import { withoutInstance } from '../find.js';
import { intervalOf } from '../history/operation.js';
import { isNewerFailure } from '../history/operation-result.js';
import { isEndedMonitor, timeOf } from '../history/running.js';
import type { Cluster } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import { primitivesOf } from '../model/relations.js';
import type { Primitive } from '../model/resource.js';
import { findConfig } from '../operations/config.js';
import { isProbe } from '../operations/key.js';
import { operationMeta } from '../operations/meta.js';
import { onFailOf } from '../operations/on-fail.js';
import { isPendingEntry, isReachable } from '../placement/instances.js';
import { timing, type Wait } from './wait.js';

/** A transition does not wait for a recurring monitor with a longer start-delay. */
export const MAX_AWAITED_START_DELAY_MS = 5 * 60 * 1000;

/** The operations that are running, the oldest first. */
export function operationWaits(cluster: Cluster): Wait[] {
  const primitives = new Map(primitivesOf(cluster).map((each) => [withoutInstance(each.id), each]));
  const waits: Wait[] = [];
  for (const node of cluster.nodes.filter(isReachable))
    for (const [id, history] of cluster.history.get(node.name) ?? []) {
      const primitive = primitives.get(withoutInstance(id));
      if (primitive) waits.push(...runningIn(history).flatMap((entry) => waitFor(primitive, node, entry) ?? []));
    }
  return waits.sort((a, b) => (b.elapsedSeconds ?? 0) - (a.elapsedSeconds ?? 0));
}

/** An operation that has failed can stay pending in the history. */
function runningIn(history: Element): Element[] {
  const entries = history.elements('lrm_rsc_op');
  const failure = entries.find(({ id }) => id?.endsWith('_last_failure_0'));
  return entries.filter(
    (entry) => isPendingEntry(entry) && !isEndedMonitor(entry) && !(failure && isNewerFailure(entry, failure)),
  );
}

const ON_FAILURE: Readonly<Record<string, string>> = {
  fence: ', and the node is fenced',
  block: ', and the resource is blocked',
  standby: ', and the node goes into standby',
};

function waitFor(primitive: Primitive, node: Node, entry: Element): Wait | undefined {
  const name = entry.get('operation') ?? '';
  const interval = intervalOf(entry);
  const meta = operationMeta(primitive, node, name, interval, findConfig(primitive, name, interval));
  const delayMs = int(meta.get('start-delay'), 0);
  if (interval > 0 && delayMs > MAX_AWAITED_START_DELAY_MS) return undefined;
  const task = isProbe(name, interval) ? 'probe' : name;
  const consequence = ON_FAILURE[onFailOf(primitive, name, interval, meta.get('on-fail'))] ?? '';
  const delay = delayMs > 0 ? ' The times include its start-delay.' : '';
  return {
    kind: 'operation',
    subject: `${task} of ${entry.parent?.id} on ${node.name}`,
    node: node.name,
    resource: withoutInstance(primitive.id),
    task,
    ...timing(primitive.cluster.run.now, timeOf(entry), int(meta.get('timeout'), 0) + delayMs),
    detail: `Dependent actions and the next transition wait for its result.${delay}`,
    remedy: `If it hangs, ${inspection(primitive, node)}. At the timeout it fails${consequence}.`,
  };
}

function inspection({ agent, isRemoteConnection, fenceDevice, id }: Primitive, { name }: Node): string {
  if (isRemoteConnection) return `check that ${name} can reach pacemaker-remoted on ${id}`;
  if (fenceDevice) return `check that ${name} can reach the device`;
  return agent.class === 'systemd' ? `see \`journalctl -u ${agent.type}\` on ${name}` : `check the service on ${name}`;
}
