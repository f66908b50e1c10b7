/** Helpers shared by the text entries of all resource kinds. */
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { item, type Mark, type Outline } from '../../command/outline.js';
import { primitiveText } from '../primitive.js';
import type { Selection, Show } from '../view.js';

/** Renders a resource. Collective resources receive this function to render their children. */
export type Describe = (resource: Resource, selection: Selection) => Outline[];

/** Renders a primitive under the given name. Implicit resources are hidden unless requested. */
export function namedPrimitive(primitive: Primitive, name: string, node: Node | undefined, show: Show): Outline[] {
  if (isTrue(primitive.meta.get('internal-rsc')) && !show.implicit) return [];
  return [item(primitiveText(primitive, { name, node, show }), markOf(primitive))];
}

function markOf({ managed, failed, failureIgnored, activeNodes }: Primitive): Mark {
  if (!managed) return 'rsc-managed';
  if (failed || activeNodes.length === 0) return 'rsc-failed';
  if (activeNodes.length > 1) return 'rsc-multiple';
  return failureIgnored ? 'rsc-failure-ignored' : 'rsc-ok';
}

/** The description in parentheses, where it is shown. */
export function descriptionText(resource: Resource, show: Show): string {
  const description = show.resourceOnly || show.description ? resource.xml.get('description') : undefined;
  return description === undefined ? '' : ` (${description})`;
}

/** Flags of a collective resource. */
export const managementFlag = ({ maintenance, managed }: Resource): string[] =>
  maintenance ? ['maintenance'] : managed ? [] : ['unmanaged'];
