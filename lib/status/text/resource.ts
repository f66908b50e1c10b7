import { whereActive } from '../../../cib/cluster/kinds/status.js';
import { printableId } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import type { Outline } from '../../command/outline.js';
import { isFiltered } from '../filter.js';
import type { Selection, Show } from '../view.js';
import { bundleText } from './bundle.js';
import { cloneText } from './clone.js';
import { namedPrimitive } from './entry.js';
import { groupText } from './group.js';

/** Renders a resource, unless the filter excludes it. */
export function resourceText(resource: Resource, selection: Selection): Outline[] {
  if (isFiltered(resource, selection.resources, true)) return [];
  switch (resource.kind) {
    case 'primitive':
      return primitiveEntry(resource, selection.show);
    case 'group':
      return groupText(resource, selection, resourceText);
    case 'clone':
      return cloneText(resource, selection, resourceText);
    case 'bundle':
      return bundleText(resource, selection, resourceText);
  }
}

function primitiveEntry(primitive: Primitive, show: Show): Outline[] {
  return namedPrimitive(primitive, printableId(primitive), whereActive(primitive).node ?? primitive.pendingNode, show);
}
