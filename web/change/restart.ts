/** Restarts a resource for the page. A restart that fails has a verdict like any other change. */
import { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { localDaemons } from '../../lib/command/daemons.js';
import type { Impact } from '../../lib/editing/impact.js';
import { restartResources, type Waiter } from '../../lib/editing/live.js';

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
  const review = async (planned: Impact): Promise<void> => {
    await approve();
    if (planned.effects.length === 0 && planned.unknown === undefined)
      throw new CibError('ENXIO', `${id} is not running anywhere and so cannot be restarted`);
  };
  waiter ??= { ...localDaemons(process.env, 'pcsd'), now: () => new Date(now()) };
  const { problems } = await restartResources(client, waiter, { ids: [id], review });
  return problems.map(({ text }) => text);
}
