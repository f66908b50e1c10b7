import type { Resource } from '../../../cib/cluster/model/resource.js';
import { guardedRequest } from '../../../cib/patch/guarded.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { writeSetting } from '../../../lib/attributes/write.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { rejectAsOutdated, retrying } from '../../../lib/clients/cib/retry.js';
import type { ResourceJob } from '../job.js';
import { Fault } from '../report.js';
import type { Attribute } from '../request.js';

/**
 * The resource's element in the stored CIB.
 * @throws CibError `ENXIO` for an implicit resource
 */
export function configured(cib: Element, resource: Resource): Element {
  const element = findConfigured(cib, resource);
  if (!element) throw new CibError('ENXIO');
  return element;
}

export function findConfigured(cib: Element, resource: Resource): Element | undefined {
  const { id } = resource.xml;
  for (const element of cib.child('configuration')?.child('resources')?.walk() ?? []) {
    if (element.id === id) return element;
  }
  return undefined;
}

/** The resource's element, unless the user has named the set or the pair. */
export const unnamedOwner = (cib: Element, resource: Resource, { setId, pairId }: Attribute): Element | undefined =>
  setId === undefined && pairId === undefined ? findConfigured(cib, resource) : undefined;

export const assignTo = (client: CibClient, resource: Resource, { set, name }: Attribute, value?: string) =>
  writeSetting(client, {
    owner: (cib) => findConfigured(cib, resource),
    kind: set,
    name,
    value,
    setId: `${resource.xml.id}-${set}`,
  });

/** Set an XML attribute of a resource, or delete it if `value` is undefined. */
export async function changeElement(job: ResourceJob, name: string, value: string | undefined): Promise<void> {
  const { client, resource, report } = job;
  if (name === 'id') throw new Fault('USAGE', "Cannot change the id of a resource: use 'crm configure rename'");
  await retrying(
    () => client.call({ operation: 'query' }),
    async ({ output }) => {
      const input = configured(output as Element, resource).clone();
      if (value === undefined) input.unset(name);
      else input.set(name, value);
      const replace = { operation: 'replace', section: 'resources', input } as const;
      const guarded = guardedRequest(output?.get('admin_epoch') ?? 0, output?.get('epoch') ?? 0, replace);
      // The version guard prevents overwriting a concurrent change. Files skip it, so their epochs match Pacemaker's.
      return () => client.call(client.backend === 'live' ? guarded : replace).catch(rejectAsOutdated);
    },
  );
  report.note(value === undefined ? `Deleted attribute: ${name}` : `Set attribute: name=${name} value=${value}`);
}
