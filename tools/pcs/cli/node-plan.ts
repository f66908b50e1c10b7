/** The plan of a command that stops or fences nodes. */
import { refuseOnline } from '../../../lib/command/fencer-guard.js';
import {
  impactText,
  type NodeCommand,
  type NodePlan,
  outageWarnings,
  planOnLiveNodes,
} from '../../../lib/editing/impact.js';
import type { PcsResult } from './command.js';
import { isForcedBeyondYes } from './confirm.js';
import type { PcsContext } from './context.js';

async function planOf({ world }: PcsContext, command: NodeCommand): Promise<NodePlan> {
  const { openCib } = await import('../../../lib/clients/cib/open.js');
  return planOnLiveNodes({ env: world.env, now: () => world.now() }, (env) => openCib(env, 'pcs', world.log), command);
}

export async function dryRunOnNodes(context: PcsContext, command: NodeCommand): Promise<PcsResult> {
  if (command.kind === 'confirm' && !isForcedBeyondYes(context))
    for (const node of command.nodes) await refuseOnline(context.world.env, 'pcs', node);
  const { impact } = await planOf(context, command);
  return { text: () => [impactText(impact).trimEnd()] };
}

export async function warnOfOutages(context: PcsContext, command: NodeCommand): Promise<void> {
  for (const text of outageWarnings((await planOf(context, command)).impact)) context.reports.warning(text);
}
