import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { explain } from '../../lib/scheduler/explain/explain.js';
import type { Explanation } from '../../lib/scheduler/explain/explanation.js';
import { schedule } from '../../lib/scheduler/schedule.js';
import { pcsArguments, pcsCommand } from '../../tools/pcs/resource/why.js';
import { readCib } from '../access.js';

/** Explains a resource's placement, with suggestions as `pcs` commands. @throws CibError */
export async function explainPlacement(client: CibClient, resource: string, now: number): Promise<Explanation> {
  const { root } = await upgradeConfigured(await readCib(client));
  const cluster = schedule(root, { now, explain: true });
  return explain(cluster, resource, undefined, {
    commandOf: pcsCommand,
    argumentsOf: pcsArguments,
    program: 'pcs',
    isLive: true,
  });
}
