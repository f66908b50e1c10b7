import { recordedId } from '../../../../cib/cluster/find.js';
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import { outermost, primitivesIn, topResource } from '../../../../cib/cluster/model/relations.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import { configuredIdOf } from '../../../../cib/cluster/placement/services.js';
import { nodesOutOfSight } from '../../../services/account.js';
import { downServices } from '../../../services/down.js';
import type { Inventory, ResourceState } from '../evidence.js';

/**
 * It also says what is missing, unless the partition lacks quorum and cannot know.
 * @param cluster with its constraints unpacked
 */
export function presentInventory(cluster: Cluster): Inventory {
  if (nodesOutOfSight(cluster).length > 0) return inventoryOf(cluster);
  return inventoryOf(cluster, new Set(downServices(cluster).flatMap(({ missing }) => missing)));
}

export function inventoryOf({ resources }: Cluster, missing?: ReadonlySet<string | undefined>): Inventory {
  const inventory = new Map<string, ResourceState>();
  for (const primitive of primitivesIn(resources)) {
    const { removed, fenceDevice, managed, failed, role, activeNodes } = primitive;
    const sibling = inventory.get(recordedId(primitive));
    const roles = new Map(sibling?.roles);
    for (const { name, online } of activeNodes) {
      if (online && !failed) roles.set(name, role === Role.promoted ? 'Promoted' : 'Started');
    }
    inventory.set(recordedId(primitive), {
      service: outermost(primitive).id,
      ...(missing && { isMissing: missing.has(configuredIdOf(primitive)) }),
      isConfigured: !removed || sibling?.isConfigured === true,
      isFenceDevice: fenceDevice,
      isCloned: ['clone', 'bundle'].includes(outermost(primitive).kind),
      isPromotable: (!removed && topResource(primitive).promotable) || sibling?.isPromotable === true,
      isManaged: managed && sibling?.isManaged !== false,
      roles,
    });
  }
  return inventory;
}
