/** The failures for want of a secret ban their resources, or block them, until they are cleaned up. */
import { withoutInstance } from '../../cib/cluster/find.js';
import { secretFailures } from '../../cib/cluster/secret-faults.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { queryCib } from '../../lib/clients/cib/find.js';
import type { Context } from '../../lib/command/context.js';
import { cleanup } from '../../lib/editing/operations.js';
import { changeBy, Transaction } from '../../lib/editing/transaction.js';

/** Has each node that lacked a secret probe its resource again. */
export async function cleanUpFailures(
  client: CibClient,
  context: Context,
  note: (line: string) => void,
): Promise<void> {
  if (client.backend !== 'live') return;
  const now = (): Date => context.now();
  const cluster = unpack(await queryCib(client), { now: now().getTime() });
  const target = { backend: client.backend, daemons: context, shadow: undefined };
  for (const { resource, node } of secretFailures(cluster)) {
    const id = withoutInstance(resource.id);
    const wanted = { resources: new Map([[id, resource]]), node, force: true, failures: {} };
    try {
      const change = await changeBy(client, (cib, remarks) => cleanup({ cib, cluster }, wanted, target, remarks));
      await new Transaction(client, change, { now, checks: 'none' }).commit();
      note(`Cleaned up ${id} on ${node.name}`);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      context.warn(`warning: cannot clean up ${id} on ${node.name}: ${error.message}\n`);
    }
  }
}
