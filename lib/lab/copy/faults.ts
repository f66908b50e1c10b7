/** Injects faults into the stand-in agents of a lab copy. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import type { Fault } from '../../agents/stand-ins/model.js';
import type { CopyStore } from '../../agents/stand-ins/store.js';
import { systemClock } from '../../os/time/clock.js';
import type { Lab } from '../lab.js';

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
