/** Whether the recorded cause of an outage leads away from a change: to another actor, or to a wait that will end. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { isReachable } from '../../cib/cluster/placement/instances.js';
import { memoized } from '../../cib/order/memo.js';
import { type Element, equal } from '../../cib/xml/element.js';
import { schedule } from '../scheduler/schedule.js';
import { type Cause, NODE_STATES } from '../services/cause.js';
import { instancesNamed, type ResourceExpectation, started } from '../services/presence.js';
import { runsOnlyWithout, willRun } from '../services/wanted.js';
import type { Expectation } from './expectation.js';
import { isStoppedOnPurpose } from './outages.js';
import { fencedSince } from './placement.js';
import { type OperationRecord, repeats } from './records.js';

export function isAsWritten({ after, epoch }: Expectation, { cib }: Cluster): boolean {
  const [written, current] = [after.cib, cib].map((each) => each.child('configuration'));
  return Number(cib.get('epoch')) <= epoch && written !== undefined && current !== undefined && equal(written, current);
}

/** Whether a later commit has given a primitive other parameters, or another agent. */
export function isRedefined({ after }: Expectation, cluster: Cluster, id: string): boolean {
  const [written, current] = [after, cluster].map((each) => instancesNamed(each, id)[0]?.xml);
  if (!written || !current) return false;
  const [then, now] = [written, current].map((xml) => xml.elements('instance_attributes')) as [Element[], Element[]];
  const isSame = then.length === now.length && then.every((set, at) => equal(set, now[at] as Element));
  return !isSame || written.get('type') !== current.get('type');
}

const revertedStates = memoized((_: Cluster) => new WeakMap<Expectation, Cluster>());

/** The cluster without the later commits. It keeps their node attributes, which the change's agents may have set. */
function withoutLaterCommits(expected: Expectation, cluster: Cluster): Cluster {
  const known = revertedStates(cluster).get(expected);
  if (known) return known;
  const cib = cluster.cib.clone();
  const configuration = cib.child('configuration');
  for (const section of configuration?.elements() ?? []) if (section.name !== 'nodes') section.remove();
  for (const section of expected.after.cib.child('configuration')?.elements() ?? [])
    if (section.name !== 'nodes') configuration?.append(section.clone());
  const state = schedule(cib, { now: cluster.run.now });
  revertedStates(cluster).set(expected, state);
  return state;
}

const isAvailable = (node: Node | undefined): boolean =>
  isReachable(node) && !node.standby && !node.maintenance && !node.shutdown;

/** An operator has put the node in standby or maintenance mode since the change, or has shut it down. */
function wasTakenAway({ before, after, absent }: Expectation, cluster: Cluster, name: string): boolean {
  const node = findNode(cluster, name);
  if (!node || node.unclean || absent.includes(name) || !isAvailable(findNode(after, name))) return false;
  if (node.online) return !node.standbyOnFail && !isAvailable(node);
  return node.kind === 'cluster' && !fencedSince(before, cluster).includes(name);
}

export function isDueToOthers(expected: Expectation, cluster: Cluster, need: ResourceExpectation): boolean {
  const isForeign = ({ kind, node, resource }: Cause): boolean =>
    kind === 'failure'
      ? !expected.scope.has(resource) && isRedefined(expected, cluster, resource)
      : NODE_STATES.includes(kind) && node !== undefined && wasTakenAway(expected, cluster, node);
  if (runsOnlyWithout(cluster, need.id, isForeign)) return true;
  // The change is untested until maintenance mode has ended.
  if (expected.scope.has(need.id) && instancesNamed(cluster, need.id).some(({ managed }) => !managed)) return false;
  return (
    !isAsWritten(expected, cluster) && !willRun(cluster, need) && willRun(withoutLaterCommits(expected, cluster), need)
  );
}

/** Whether another actor keeps down what the change should start. */
export const isWithdrawn = (expected: Expectation, cluster: Cluster, id: string): boolean =>
  isDueToOthers(expected, cluster, started(id)) ||
  (isStoppedOnPurpose(cluster, started(id)) && !isStoppedOnPurpose(expected.after, started(id)));

/** Whether the cluster is moving or recovering it. A recovery after which it has failed again is no wait that ends. */
export const isReturning = (
  results: readonly OperationRecord[],
  cluster: Cluster,
  need: ResourceExpectation,
): boolean =>
  willRun(cluster, need) && !repeats(results.filter(({ resource, failed }) => failed && resource === need.id));
