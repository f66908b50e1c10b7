/** Restarts a resource for the page. A restart that fails has a verdict like any other change. */
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { retrying } from '../../lib/clients/cib/retry.js';
import { localDaemons } from '../../lib/command/daemons.js';
import { activeResources, restartResources, stateIn, type Waiter } from '../../lib/editing/live.js';

export interface Restarter {
  now(): number;
  /** By default, it asks the daemons of this host. */
  readonly waiter?: Waiter | undefined;
}

/**
 * @param approve throws unless the present plan is the approved one
 * @returns the problems
 */
export async function restart(
  client: CibClient,
  id: string,
  { now, waiter }: Restarter,
  approve: () => Promise<void>,
): Promise<string[]> {
  const waiting = waiter ?? { ...localDaemons(process.env, 'pcsd'), now: () => new Date(now()) };
  const { problems } = await retrying(
    () => client.call({ operation: 'query' }),
    async ({ output }) => {
      await approve();
      const { cib, cluster } = await stateIn(output as Element, client, waiting.now());
      if (!activeResources(cluster).has(id))
        throw new CibError('ENXIO', `${id} is not running anywhere and so cannot be restarted`);
      return () => restartResources(client, waiting, { ids: [id], reviewed: cib });
    },
  );
  return problems.map(({ text }) => text);
}
