import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { within } from '../../../cib/cluster/model/relations.js';
import { bundle } from './bundle/bundle.js';
import { clone } from './clone/clone.js';
import { group } from './group/group.js';
import { primitive } from './primitive/primitive.js';

const KINDS = { primitive, group, clone, bundle };

/**
 * Hang on each resource what its kind does in each pass, for `kindOf` to find (Pacemaker's
 * `pcmk__set_assignment_methods`): so no pass needs to import the kinds, which import the passes.
 */
export function giveKinds({ resources }: Cluster): void {
  for (const top of resources) for (const resource of within(top)) resource.scheduling = KINDS[resource.kind];
}
