/** The failures for want of a secret ban their resources, or block them, until they are cleaned up. */
import { withoutInstance } from '../../cib/cluster/find.js';
import { secretFaults } from '../../cib/cluster/secret-faults.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { queryCib } from '../../lib/clients/cib/find.js';
import type { Context } from '../../lib/command/context.js';
import { cleanup } from '../../lib/editing/operations.js';
import { changeBy, Transaction } from '../../lib/editing/transaction.js';

/**
 * All nodes probe again at once: a start after the first probe could be a second copy.
 * @param only undefined for all resources
 */
export async function cleanUpFailures(
  client: CibClient,
  context: Context,
  only: string | undefined,
  note: (line: string) => void,
): Promise<void> {
  const now = (): Date => context.now();
  const cluster = unpack(await queryCib(client), { now: now().getTime() });
  const target = { backend: client.backend, daemons: context, shadow: undefined };
  for (const [id, resource] of new Map(
    secretFaults(cluster).map(({ resource }) => [withoutInstance(resource.id), resource]),
  )) {
    if (only !== undefined && id !== withoutInstance(only)) continue;
    const wanted = { resources: new Map([[id, resource]]), node: undefined, force: false, failures: {} };
    try {
      const change = await changeBy(client, (cib, remarks) => cleanup({ cib, cluster }, wanted, target, remarks));
      await new Transaction(client, change, { now, checks: 'none' }).commit();
      note(`Cleaned up ${id}`);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      context.warn(`warning: cannot clean up ${id}: ${error.message}\n`);
    }
  }
}
