import { CibError } from '../../../cib/result/error.js';
import { actualId, isGeneratedCloneId } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { queryCib } from '../../../lib/clients/cib/find.js';
import type { CibJob } from '../job.js';
import { Fault } from '../report.js';

/** Delete a resource from the CIB. Deleting a missing resource succeeds. */
export async function deleteResource({ client, request, context }: CibJob): Promise<undefined> {
  const { resource = '', type } = request;
  if (type === undefined) throw new Fault('USAGE', 'You need to specify a resource type with -t');
  try {
    const id = isGeneratedCloneId(resource) ? actualId(await queryCib(client), resource) : resource;
    if (id !== resource)
      context.warn(`${context.program}: warning: there is no ${resource}; using the promotable clone ${id}\n`);
    await client.call({ operation: 'delete', section: 'resources', input: new Element(type, { id }) });
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    throw new Fault(error.rc.exit, `Could not delete resource ${resource}: ${error.rc.description}`);
  }
  return undefined;
}
