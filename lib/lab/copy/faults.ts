/** Injects faults into the stand-in agents of a lab copy. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isPrimitive, within } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { serviceOf } from '../../../cib/cluster/placement/services.js';
import type { Fault } from '../../agents/stand-ins/model.js';
import type { CopyStore } from '../../agents/stand-ins/store.js';
import { systemClock } from '../../os/time/clock.js';
import type { Lab } from '../lab.js';

/** A resource's primitives. For a bundle, this is the bundled primitive or, if there is none, the containers. */
const partsOf = (resource: Resource): Primitive[] =>
  [...within(resource)].filter(isPrimitive).filter((part) => part === resource || serviceOf(part) !== undefined);

/** The resources with a configured id: several if it is inside a clone. */
export const resourcesNamed = ({ resources }: Cluster, id: string): Resource[] =>
  resources.flatMap((top) => [...within(top)]).filter((each) => !each.removed && withoutInstance(each.id) === id);

export const primitivesNamed = (cluster: Cluster, id: string): Primitive[] =>
  resourcesNamed(cluster, id).flatMap(partsOf);

/** The instances to fail for a resource id. For a group, only the first member fails. */
export function failureTargets(cluster: Cluster, id: string): Primitive[] {
  const all = primitivesNamed(cluster, id);
  return all.filter((each) => all[0] && serviceOf(each) === serviceOf(all[0]));
}

function recordCrash(store: CopyStore, node: string, resource: string): void {
  store.record({ kind: 'crashed', node, resource, role: 'stopped' }, systemClock.now());
  store.setRole(node, resource, 'stopped');
}

/** Powering off a guest node also crashes its container resource. */
export function recordPowerOff(store: CopyStore, node: string): void {
  const host = store.hostOf(node);
  const container = store.cluster.remotes.find(({ name }) => name === node)?.container;
  if (host !== undefined && container !== undefined) recordCrash(store, host, container);
  store.record({ kind: 'power-off', node }, systemClock.now());
}

/** Stops an instance without the cluster's knowledge, then triggers all monitors. */
export async function crash(lab: Lab, store: CopyStore, node: string, resource: string): Promise<void> {
  const guest = store.cluster.remotes.find(({ container }) => container === resource);
  if (guest && store.isPowered(guest.name)) lab.kill(guest.name);
  else recordCrash(store, node, resource);
  await store.change(() => ({}));
}

export const addFaults = (store: CopyStore, added: readonly Fault[]): Promise<void> =>
  store.change(({ faults }) => ({ faults: [...faults, ...added] }));

/**
 * @param resources the resources whose faults are removed, including their children; all if omitted
 * @param kept faults to retain regardless
 */
export function removeFaults(
  store: CopyStore,
  resources?: readonly Resource[],
  kept: readonly Fault[] = [],
): Promise<void> {
  const ids = resources?.flatMap((top) => [...within(top)]).map(({ id }) => withoutInstance(id));
  return store.change(({ faults }) => ({
    faults: [...kept, ...faults.filter(({ resource }) => ids && !ids.includes(resource))],
  }));
}
