import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { schedule } from '../../lib/scheduler/schedule.js';
import type { Explanation, Remedy } from '../../lib/services/explain/explanation.js';
import { answerWhy } from '../../lib/why/answer.js';
import { pcsArguments, pcsCommand } from '../../tools/pcs/resource/why.js';
import { readCib } from '../access.js';
import { isAllowed } from '../change/commands.js';
import { withOperations } from '../change/operations.js';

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
  // pcsd runs as root, so the user's name decides on access to the event log.
  const context = { env: { ...process.env, CIB_user: user }, cib: async () => client };
  const [explanation] = (await answerWhy(context, cluster, {
    resources: [resource],
    secret: configuredSecrets(),
    commandOf: pcsCommand,
    argumentsOf: pcsArguments,
    program: 'pcs',
  })) as [Explanation];
  return explanation.remedy ? { ...explanation, remedy: await offered(explanation.remedy) } : explanation;
}

/** A remedy keeps its `arguments` only if the page can run them. */
async function offered(remedy: Remedy): Promise<Remedy> {
  const { arguments: lines, ...rest } = remedy;
  if (!lines) return remedy;
  if (withOperations({ kind: 'commands', lines }).kind === 'operation') return remedy;
  return (await Promise.all(lines.map(isAllowed))).every(Boolean) ? remedy : rest;
}
