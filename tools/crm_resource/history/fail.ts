import { CibError } from '../../../cib/result/error.js';
import { historyName, routeTo, unreachable } from '../../../lib/editing/operations.js';
import type { ResourceJob } from '../job.js';

/** Inject a resource failure. On a CIB file or shadow copy this is a dry run. */
export async function fail({ request, node, report, resource, context, client }: ResourceJob): Promise<undefined> {
  if (client.backend === 'live') {
    if (resource.xml.name !== 'primitive') {
      report.error(`We can only process primitive resources, not ${request.resource}`);
      throw new CibError('EINVAL');
    }
    if (node && !node.online) {
      report.error(`Node ${node.name} is not online`);
      throw new CibError('ENOTCONN');
    }
    const [standard = '', provider, type = ''] = ['class', 'provider', 'type'].map((name) => resource.xml.get(name));
    const route = node ? routeTo(node) : {};
    const controller = await context.controller().catch(unreachable);
    await controller.fail(historyName(resource), { standard, provider, type }, route).finally(() => controller.close());
    return;
  }
  report.error(`Dry run: skipping fail of ${request.resource} on ${node?.name} due to CIB_${client.backend}`);
}
