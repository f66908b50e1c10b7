import { isActive, replicaParts } from '../../cib/cluster/kinds/status.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { outermost, printableId, topResource } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { includes, includesNode, isNamed, type Names, type View } from './view.js';

/** Whether the filter excludes a resource, because it names neither the resource nor a descendant. */
export function isFiltered(resource: Resource, only: Names, checkParent: boolean): boolean {
  switch (resource.kind) {
    case 'primitive': {
      if (includes(only, printableId(resource)) || includes(only, resource.id)) return false;
      return !checkParent || !resource.parent || isFiltered(outermost(resource), only, false);
    }
    case 'group': {
      if (checkParent && includes(only, printableId(topResource(resource)))) return false;
      return !isNamed(only, resource) && resource.children.every((child) => isFiltered(child, only, false));
    }
    case 'clone': {
      if (includes(only, printableId(resource)) || includes(only, resource.childXml.id)) return false;
      return resource.children.every((child) => isFiltered(child, only, false));
    }
    case 'bundle':
      if (includes(only, printableId(resource))) return false;
      return [...replicaParts(resource)].every((part) => isFiltered(part, only, false));
  }
}

/** Whether a resource is active, but not on any selected node. */
export const isElsewhere = (resource: Resource, only: Names): boolean =>
  isActive(resource, false) && !runsOnAny(resource, only);

const runsOnAny = (resource: Resource, only: Names): boolean =>
  resource.activeNodes.some((node: Node) => includesNode(only, node));

/** The resources that the filter names directly or by their parent, in reverse order as in Pacemaker. */
export const filterByName = (resources: readonly Resource[], only: Names): Resource[] =>
  resources
    .filter(
      (resource) =>
        includes(only, printableId(resource)) || (resource.parent && includes(only, printableId(resource.parent))),
    )
    .reverse();

/** Whether `test` is true for all (or any) of a resource and its descendants. */
export function testTree(resource: Resource, test: (resource: Resource) => boolean, any: boolean): boolean {
  if (test(resource) === any) return any;
  for (const child of resource.children) if (testTree(child, test, any) === any) return any;
  return !any;
}

/** The top-level resources of the resource list. When grouping by node, the active ones are listed with their nodes. */
export const shownResources = ({ resources }: Cluster, { show, onlyNodes }: View): Resource[] =>
  resources.filter((resource) => {
    const isFullyActive = isActive(resource, true);
    if (resource.removed && !isFullyActive) return false;
    if (show.byNode) return !isFullyActive;
    return isActive(resource, false) ? runsOnAny(resource, onlyNodes) : show.inactive;
  });
