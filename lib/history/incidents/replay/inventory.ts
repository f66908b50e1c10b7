import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import { topResource } from '../../../../cib/cluster/model/relations.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import type { Inventory, ResourceState } from '../evidence.js';
import { loggedName, primitivesIn } from './dependencies.js';

export function inventoryOf({ resources }: Cluster): Inventory {
  const inventory = new Map<string, ResourceState>();
  for (const primitive of resources.flatMap(primitivesIn)) {
    const { removed, fenceDevice, managed, failed, role, activeNodes } = primitive;
    const sibling = inventory.get(loggedName(primitive));
    const roles = new Map(sibling?.roles);
    for (const { name, online } of activeNodes) {
      if (online && !failed) roles.set(name, role === Role.promoted ? 'Promoted' : 'Started');
    }
    inventory.set(loggedName(primitive), {
      isConfigured: !removed || sibling?.isConfigured === true,
      isFenceDevice: fenceDevice,
      isPromotable: (!removed && topResource(primitive).promotable) || sibling?.isPromotable === true,
      isManaged: managed && sibling?.isManaged !== false,
      roles,
    });
  }
  return inventory;
}
