import type { ResourceJob } from '../job.js';
import { routeTo } from './route.js';

/** Tell the cluster that a resource has failed: in a file there is nobody to tell. */
export async function fail({ request, node, report, resource, daemons }: ResourceJob): Promise<undefined> {
  if (daemons) {
    const { controller } = daemons;
    const [standard = '', provider, type = ''] = ['class', 'provider', 'type'].map((name) => resource.xml.get(name));
    await controller.fail(resource.historyId ?? resource.id, { standard, provider, type }, node ? routeTo(node) : {});
    return;
  }
  report.error(`Dry run: skipping fail of ${request.resource} on ${node?.name} due to CIB_file`);
}
