/** What other actors have done since a change, so that it can be lifted. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { isReachable } from '../../cib/cluster/placement/instances.js';
import { sectionIn } from '../../cib/view/view.js';
import { type Element, equal } from '../../cib/xml/element.js';
import type { Copy, Excuse } from '../services/cib-copy.js';
import { absenceOf, cleanUp } from '../services/obstacles/edits.js';
import { instancesNamed } from '../services/presence.js';
import { requestsSince } from '../services/requests.js';
import type { Expectation } from './expectation.js';
import { fencedSince } from './placement.js';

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

/** Node attributes stay, since the change's agents may have set them. A lost node excuses only its own clone instances. */
export function* laterChanges(expected: Expectation, cluster: Cluster): Iterable<Excuse> {
  const { before, after, absent, scope } = expected;
  const revert = (copy: Copy): void => {
    for (const section of after.cib.child('configuration')?.elements() ?? []) {
      if (section.name === 'nodes') continue;
      sectionIn(copy.cib, section.name)?.remove();
      copy.cib.child('configuration')?.append(section.clone());
    }
    cleanUp(copy, (name) => !scope.has(name) && isRedefined(expected, cluster, name));
  };
  if (!isAsWritten(expected, cluster)) yield { text: 'a later change is in effect', apply: revert };
  for (const request of requestsSince(after, cluster)) if (!request.suspends) yield request;
  const fenced = fencedSince(before, cluster);
  for (const node of cluster.nodes) {
    const { name, kind, shutdown, unclean, expectedUp } = node;
    const hasLeft = (!isReachable(node) || shutdown) && isReachable(findNode(after, name));
    if (kind !== 'cluster' || !hasLeft || absent.includes(name)) continue;
    const isLost = unclean || fenced.includes(name) || (expectedUp && !shutdown);
    yield { ...absenceOf(node, after.quorate), isPartial: isLost };
  }
}
