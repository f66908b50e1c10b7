import { recordedId } from '../../../../cib/cluster/find.js';
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import { primitivesIn, topResource } from '../../../../cib/cluster/model/relations.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import type { Inventory, ResourceState } from '../evidence.js';

export function inventoryOf({ resources }: Cluster): Inventory {
  const inventory = new Map<string, ResourceState>();
  for (const primitive of primitivesIn(resources)) {
    const { removed, fenceDevice, managed, failed, role, activeNodes } = primitive;
    const sibling = inventory.get(recordedId(primitive));
    const roles = new Map(sibling?.roles);
    for (const { name, online } of activeNodes) {
      if (online && !failed) roles.set(name, role === Role.promoted ? 'Promoted' : 'Started');
    }
    inventory.set(recordedId(primitive), {
      isConfigured: !removed || sibling?.isConfigured === true,
      isFenceDevice: fenceDevice,
      isPromotable: (!removed && topResource(primitive).promotable) || sibling?.isPromotable === true,
      isManaged: managed && sibling?.isManaged !== false,
      roles,
    });
  }
  return inventory;
}
