/** The plan of a command that stops or fences nodes. */
import {
  impactText,
  type NodeCommand,
  type NodePlan,
  outageWarnings,
  planOnNodes,
} from '../../../lib/editing/impact.js';
import type { PcsResult } from './command.js';
import type { PcsContext } from './context.js';

/** These commands act on the running cluster, whichever CIB the environment names. */
async function planOf({ world }: PcsContext, command: NodeCommand): Promise<NodePlan> {
  const env = { ...world.env, CIB_shadow: undefined, CIB_file: undefined };
  const { openCib } = await import('../../../lib/clients/cib/open.js');
  const opening = openCib(env, 'pcs', world.log);
  try {
    return await planOnNodes({ env, now: () => world.now(), cib: () => opening }, command);
  } finally {
    await (await opening.catch(() => undefined))?.close();
  }
}

export async function dryRunOnNodes(context: PcsContext, command: NodeCommand): Promise<PcsResult> {
  const { impact } = await planOf(context, command);
  return { text: () => [impactText(impact).trimEnd()] };
}

export async function warnOfOutages(context: PcsContext, command: NodeCommand): Promise<void> {
  for (const text of outageWarnings((await planOf(context, command)).impact)) context.reports.warning(text);
}
