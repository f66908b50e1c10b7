import { withoutInstance } from '../../../cib/cluster/find.js';
import { topResource } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { CibError } from '../../../cib/result/error.js';
import { needsAssign, remainsOf, removableDefinition, withoutRuleBased } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import type { ResourceJob } from '../job.js';
import { assignTo, changeElement, findConfigured, unnamedOwner } from './element.js';
import { changeAttribute } from './holds.js';
import { pairsPath, search } from './search.js';
import { type AttributeChange, targetsOf } from './targets.js';

export async function deleteCommand(job: ResourceJob): Promise<undefined> {
  const { request, resource } = job;
  const { attribute, force } = request;
  if (attribute.set !== 'element') return changeAttribute(job, (each) => deleteAttribute(each, resource));
  if (attribute.pairId === undefined && !force) {
    await search(job, topResource(resource).id, { name: attribute.name });
  }
  await changeElement(job, attribute.name, undefined);
}

/**
 * Delete the requested attribute.
 * @throws CibError `ENXIO` if the last target does not have it
 */
export async function deleteAttribute(
  job: Pick<ResourceJob, 'client' | 'report' | 'request' | 'cib'>,
  resource: Resource,
): Promise<undefined> {
  const { client, report, request, cib } = job;
  const { attribute, force } = request;
  const { pairId, name } = attribute;
  const requestedId = request.resource ?? '';
  const change: AttributeChange = { verb: 'delete', client, report, cib, attribute, requestedId, force };
  if (pairId === undefined && !force) await search(job, topResource(resource).id, { name });
  const targets = attribute.set === 'meta_attributes' ? await targetsOf(resource, change) : [resource];
  let failure: CibError | undefined;
  for (const target of targets) failure = await deleteFrom(change, target);
  if (failure) throw failure;
}

/**
 * @returns the error if the deletion failed.
 * @throws CibError `ENOTUNIQ` if several attributes match
 */
async function deleteFrom(change: AttributeChange, target: Resource): Promise<CibError | undefined> {
  const { client, report, attribute, cib } = change;
  const { setId, name } = attribute;
  const id = withoutInstance(target.id);
  const owner = unnamedOwner(cib, target, attribute);
  if (owner && needsAssign(owner, attribute.set, name)) {
    const own = removableDefinition(owner, attribute.set, name);
    const changed = await assignTo(client, target, attribute);
    if (own) report.note(`Deleted '${id}' option: id=${own.entry.id ?? '(null)'} name=${name}`);
    for (const text of remainsOf(changed.owner, attribute.set, name)) report.error(`warning: ${text}`);
    return own ? undefined : new CibError('ENXIO');
  }
  const matches = await search(change, id, attribute);
  const [found, ...others] = matches.length > 1 ? withoutRuleBased(findConfigured(cib, target), matches) : matches;
  if (others.length > 0) throw new CibError('ENOTUNIQ');
  if (!found) return new CibError('ENXIO');
  const selection =
    found.id === undefined
      ? { xpath: `${pairsPath(id, attribute)}[@id-ref]` }
      : { section: 'resources', input: new Element('nvpair', { id: found.id, name }) };
  try {
    await client.call({ operation: 'delete', ...selection });
  } catch (error) {
    if (error instanceof CibError) return error;
    throw error;
  }
  report.note(
    `Deleted '${id}' option: id=${found.id ?? '(null)'}${setId === undefined ? '' : ` set=${setId}`} name=${name}`,
  );
  return undefined;
}
