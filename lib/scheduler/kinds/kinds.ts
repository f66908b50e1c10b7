import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { within } from '../../../cib/cluster/model/relations.js';
import { bundle } from './bundle/bundle.js';
import { clone } from './clone/clone.js';
import { group } from './group/group.js';
import { primitive } from './primitive/primitive.js';

const KINDS = { primitive, group, clone, bundle };

/**
 * Attaches each resource's scheduling methods (Pacemaker's `pcmk__set_assignment_methods`).
 * This avoids an import cycle between the passes and the kinds.
 */
export function attachKinds({ resources }: Cluster): void {
  for (const top of resources) for (const resource of within(top)) resource.scheduling = KINDS[resource.kind];
}
