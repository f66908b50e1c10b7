/** The failed stop of a resource that another one still uses says nothing about its node. See docs/design/reprobes.md. */
import type { InUse } from '../../document/reprobes.js';
import { isDeletionHold } from '../../merge/holds.js';
import type { Element } from '../../xml/element.js';
import { withoutInstance } from '../find.js';
import type { Node } from '../model/node.js';
import { primitivesOf, withAncestors } from '../model/relations.js';
import type { Resource } from '../model/resource.js';
import { holdOn } from '../waits/holds.js';
import { isFailureEntry } from './operation.js';
import { callOf } from './order.js';
import { reprobeRecordOf } from './outdated.js';

export const recordedUse = ({ cluster, id }: Resource, { name }: Node): InUse | undefined =>
  reprobeRecordOf(cluster).inUse.find(({ resource, node }) => node === name && resource === withoutInstance(id));

const stopsBefore = ({ cluster, id }: Resource, base: Resource): boolean =>
  reprobeRecordOf(cluster).order.get(withoutInstance(id))?.includes(withoutInstance(base.id)) === true;

/** The resources during whose use a stop of this one has failed on a node, so that it is blocked. */
export function usersOf(resource: Resource, node: Node): Resource[] {
  const uses = (each: Resource): boolean => (!each.managed || resource.removed) && stopsBefore(each, resource);
  return resource.blocked && resource.failed && recordedUse(resource, node) ? node.running.filter(uses) : [];
}

/** Whether a stop has failed during a use, and has not been repeated. No failure on that node expires until then. */
export function awaitsRepeatedStop(resource: Resource, node: Node, history: readonly Element[]): boolean {
  if (!recordedUse(resource, node)) return false;
  const stops = history.filter((each) => each.get('operation') === 'stop');
  const failure = stops.find(isFailureEntry);
  return failure !== undefined && stops.every((each) => callOf(each) <= callOf(failure));
}

/** What replaces the fencing after a failed stop: a block while the use lasts, and then one more stop. */
export function policyAfterUse(resource: Resource, node: Node, stop: Element): 'block' | 'restart' | undefined {
  const use = recordedUse(resource, node);
  if (!use) return undefined;
  if (use.failedCall !== undefined) return use.failedCall === callOf(stop) ? 'restart' : undefined;
  const isManaged = (each: Resource): boolean => !each.removed && each.isConfiguredManaged && !each.maintenance;
  const pair = [resource, ...primitivesOf(resource.cluster).filter((each) => stopsBefore(each, resource))];
  const holds = [...withAncestors(resource)].flatMap((each) => holdOn(each) ?? []);
  return pair.every(isManaged) && !holds.some(isDeletionHold) ? 'restart' : 'block';
}
