import { currentRole, whereActive } from '../../../cib/cluster/kinds/status.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';

export interface Activity {
  /** The node to report, if any. */
  readonly node: Node | undefined;
  readonly count: number;
}

/** Where a resource is active. Unclean nodes count only if the resource requires fencing. */
export function activityOf(resource: Resource): Activity {
  const { node, all, clean } = whereActive(resource);
  const fenced = resource.requires === 'fencing' || resource.requires === 'unfencing';
  return { node, count: fenced ? all : clean };
}

/** The instances of a resource that are promoted, and the node of the last of them. */
export function promotedOf({ children }: Resource): Activity & { readonly instance: Resource | undefined } {
  const promoted = children.filter((child) => currentRole(child) === Role.promoted);
  const instance = promoted.at(-1);
  const node = instance && whereActive(instance).node;
  return { node, count: promoted.length, instance };
}
