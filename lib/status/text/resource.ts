import { partsOf, whereActive } from '../../../cib/cluster/kinds/status.js';
import { isPrimitive, printableId } from '../../../cib/cluster/model/relations.js';
import type { Bundle, Primitive, Replica, Resource } from '../../../cib/cluster/model/resource.js';
import { item, list, type Outline } from '../../command/outline.js';
import { isElsewhere, isFiltered } from '../filter.js';
import { includes, type Selection, type Show } from '../view.js';
import { cloneText } from './clone.js';
import { type Describe, descriptionText, namedPrimitive } from './entry.js';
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

function bundleText(bundle: Bundle, selection: Selection, describe: Describe): Outline[] {
  const { nodes, resources, show } = selection;
  const named = includes(resources, bundle.id);
  const below: Outline[] = [];
  let shown = false;
  for (const replica of bundle.replicas) {
    if (isElsewhere(replica.container, nodes)) continue;
    const parts = partsOf(replica).filter((part) => !isFiltered(part, resources, named));
    if (show.implicit || (!named && parts.length > 0)) {
      const detail = { ...selection, show: { ...show, implicit: true } };
      if (bundle.replicas.length > 1) below.push(item(`Replica[${replica.offset}]`));
      below.push({ below: parts.flatMap((part) => describe(part, detail)) });
    } else if (named || parts.length > 0) below.push(...replicaLine(replica, selection));
    else continue;
    shown = true;
  }
  return shown ? [list(header(bundle, selection), below)] : [];
}

/** A replica's status line: the bundled resource's state under its node's name. */
function replicaLine(replica: Replica, { show }: Selection): Outline[] {
  const { container, ipAddress } = replica;
  const child = replica.child ?? container;
  if (!isPrimitive(child)) return [];
  const address = ipAddress === undefined ? '' : ` (${ipAddress})`;
  const name = `${printableId(replica.remote ?? container)}${address}`;
  return namedPrimitive(child, name, whereActive(container).node, show);
}

function header(bundle: Bundle, { show }: Selection): string {
  const set = bundle.replicaCount > 1 ? ' set' : '';
  const unique = bundle.unique ? ' (unique)' : '';
  const management = bundle.maintenance ? ' (maintenance)' : bundle.managed ? '' : ' (unmanaged)';
  return `Container bundle${set}: ${bundle.id} [${bundle.image}]${unique}${descriptionText(bundle, show)}${management}`;
}
