import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { withOutputs } from '../../lib/history/live/explanation-outputs.js';
import { schedule } from '../../lib/scheduler/schedule.js';
import { explain } from '../../lib/services/explain/explain.js';
import type { Explanation } from '../../lib/services/explain/explanation.js';
import { pcsArguments, pcsCommand } from '../../tools/pcs/resource/why.js';
import { readCib } from '../access.js';

/**
 * Explains a resource's placement, with suggestions as `pcs` commands.
 * @throws CibError
 */
export async function explainPlacement(
  client: CibClient,
  resource: string,
  now: number,
  user: string | undefined,
): Promise<Explanation> {
  const { root } = await upgradeConfigured(await readCib(client));
  const cluster = schedule(root, { now, explain: true });
  const explanation = explain(cluster, resource, undefined, {
    commandOf: pcsCommand,
    argumentsOf: pcsArguments,
    program: 'pcs',
    isLive: true,
  });
  // pcsd runs as root, so the user's name decides on access to the event log.
  return withOutputs({ env: { ...process.env, CIB_user: user }, cib: async () => client }, cluster, explanation);
}
