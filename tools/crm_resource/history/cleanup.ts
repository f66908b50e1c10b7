import { cleanup as cleanupOf } from '../../../lib/editing/operations.js';
import { type ClusterJob, operate } from '../job.js';

/** `--cleanup` and `--refresh`. */
export function cleanup(job: ClusterJob): Promise<undefined> {
  const { request, resource, node, cluster, client, context } = job;
  const { command, operation, interval, force } = request;
  const wanted = {
    resources: resource && new Map([[request.resource ?? '', resource]]),
    node,
    force,
    failures: command === 'refresh' ? undefined : { operation, interval },
  };
  const target = { backend: client.backend, daemons: context, shadow: context.env['CIB_shadow'] };
  return operate(job, (cib, remarks) => cleanupOf({ cib, cluster }, wanted, target, remarks));
}
