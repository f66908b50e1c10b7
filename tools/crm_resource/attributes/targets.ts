import { withoutInstance } from '../../../cib/cluster/find.js';
import { bundleOf, isClone, isPrimitive } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { needsAssign, removableDefinition } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { Attribute } from '../request.js';
import { unnamedOwner } from './element.js';
import { type Searcher, search } from './search.js';

/** A requested change of a resource attribute. */
export interface AttributeChange extends Searcher {
  readonly verb: 'update' | 'delete';
  readonly cib: Element;
  readonly attribute: Attribute;
  /** The resource id as given on the command line. */
  readonly requestedId: string;
  /** Work on just the resource that was named. */
  readonly force: boolean;
}

/**
 * The resources to change. For a clone and its child, that is the one that has the attribute. Otherwise it is the
 * descendants that have it, followed by the resource itself.
 */
export async function targetsOf(resource: Resource, change: AttributeChange): Promise<Resource[]> {
  const { verb, attribute, requestedId, report, force } = change;
  if (force) return [resource];
  const { parent } = resource;
  // The clone inside a bundle is implicit, so it cannot hold attributes.
  if (isClone(parent) && !bundleOf(parent)) {
    if (await hasAttribute(resource, change)) return [resource];
    report.note(`Performing ${verb} of '${attribute.name}' on '${parent.id}', the parent of '${requestedId}'`);
    return [parent];
  }
  if (!parent && isClone(resource)) {
    const [child] = resource.children;
    if (!isPrimitive(child) || !(await hasAttribute(child, change))) return [resource];
    report.note(
      `A value for '${attribute.name}' already exists in child '${withoutInstance(child.id)}', performing ${verb} on that instead of '${requestedId}'`,
    );
    return [child];
  }
  return [...(await descendantsWithAttribute(resource, change)), resource];
}

async function hasAttribute(resource: Resource, change: AttributeChange): Promise<boolean> {
  const { verb, cib, attribute } = change;
  const owner = unnamedOwner(cib, resource, attribute);
  if (owner && needsAssign(owner, attribute.set, attribute.name))
    return verb === 'update' || removableDefinition(owner, attribute.set, attribute.name) !== undefined;
  return (await search(change, withoutInstance(resource.id), attribute)).length === 1;
}

/** The descendants that have the attribute, innermost first. One instance represents a clone. */
async function descendantsWithAttribute(resource: Resource, change: AttributeChange): Promise<Resource[]> {
  const found: Resource[] = [];
  const parts = isClone(resource) ? resource.children.slice(0, 1) : resource.children;
  for (const part of parts) {
    found.push(...(await descendantsWithAttribute(part, change)));
    if (await hasAttribute(part, change)) found.push(part);
  }
  return found;
}
