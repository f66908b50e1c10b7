import type { Resource } from '../../../cib/cluster/model/resource.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { ResourceJob } from '../job.js';

/** The resource's element in the stored CIB. @throws CibError `ENXIO` for an implicit resource */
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

/** Set an XML attribute of a resource, or delete it if `value` is undefined. */
export async function changeElement(job: ResourceJob, name: string, value: string | undefined): Promise<void> {
  const { client, cib, resource, report } = job;
  const input = configured(cib, resource).clone();
  if (value === undefined) input.unset(name);
  else input.set(name, value);
  await client.call({ operation: 'replace', section: 'resources', input });
  report.note(value === undefined ? `Deleted attribute: ${name}` : `Set attribute: name=${name} value=${value}`);
}
