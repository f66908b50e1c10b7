import { withoutInstance } from '../../../cib/cluster/find.js';
import { isClone, isPrimitive } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import type { Attribute } from '../request.js';
import { type Searcher, search } from './search.js';

/** A change of an attribute of a resource, as it was asked for. */
export interface AttributeChange extends Searcher {
  readonly attribute: Attribute;
  /** The name that was given for the resource. */
  readonly asked: string;
  /** Work on just the resource that was named. */
  readonly force: boolean;
}

/**
 * The resources whose attribute is meant: of a clone and what it clones, the one that has it; of
 * others, those inside it that have it, and itself, which comes last.
 */
export async function targetsOf(
  resource: Resource,
  change: AttributeChange,
  verb: 'update' | 'delete',
): Promise<Resource[]> {
  const { attribute, asked, report, force } = change;
  if (force) return [resource];
  const { parent } = resource;
  if (isClone(parent)) {
    if ((await search(change, asked, attribute)).length === 1) return [resource];
    report.note(`Performing ${verb} of '${attribute.name}' on '${parent.id}', the parent of '${asked}'`);
    return [parent];
  }
  if (!parent && isClone(resource)) {
    const [child] = resource.children;
    if (!isPrimitive(child) || !(await hasOne(child, change))) return [resource];
    report.note(
      `A value for '${attribute.name}' already exists in child '${withoutInstance(child.id)}', performing ${verb} on that instead of '${asked}'`,
    );
    return [child];
  }
  return [...(await insideThatHave(resource, change)), resource];
}

const hasOne = async (resource: Resource, change: AttributeChange): Promise<boolean> =>
  (await search(change, withoutInstance(resource.id), change.attribute)).length === 1;

/** What has the attribute, inside first; one instance stands for all. */
async function insideThatHave(resource: Resource, change: AttributeChange): Promise<Resource[]> {
  const found: Resource[] = [];
  const parts = isClone(resource) ? resource.children.slice(0, 1) : resource.children;
  for (const part of parts) {
    found.push(...(await insideThatHave(part, change)));
    if (await hasOne(part, change)) found.push(part);
  }
  return found;
}
