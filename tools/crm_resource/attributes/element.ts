import { guardedRequest } from '../../../cib/patch/guarded.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { rejectAsOutdated, retrying } from '../../../lib/clients/cib/retry.js';
import { Configuration } from '../../../lib/editing/workspace.js';
import type { ResourceJob } from '../job.js';
import { Fault } from '../report.js';

/** Set an XML attribute of a resource, or delete it if `value` is undefined. */
export async function changeElement(job: ResourceJob, name: string, value: string | undefined): Promise<undefined> {
  const { client, resource, report } = job;
  if (name === 'id') throw new Fault('USAGE', "Cannot change the id of a resource: use 'crm configure rename'");
  await retrying(
    () => client.call({ operation: 'query' }),
    async ({ output }) => {
      const input = new Configuration(output as Element).findResource(resource.xml.id ?? '')?.element.clone();
      if (!input) throw new CibError('ENXIO');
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
