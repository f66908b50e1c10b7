/** The plan of a command that stops or fences nodes. */

import { checkConfirmation } from '../../../lib/command/fencer-guard.js';
import {
  impactText,
  type NodeCommand,
  type NodePlan,
  outageWarnings,
  planOnLiveNodes,
} from '../../../lib/editing/impact.js';
import { checkShutdown } from '../../../lib/hosts/blocked-shutdown.js';
import type { PcsResult } from './command.js';
import { isForcedBeyondYes } from './confirm.js';
import type { PcsContext } from './context.js';

async function planOf({ world }: PcsContext, command: NodeCommand): Promise<NodePlan> {
  const { openCib } = await import('../../../lib/clients/cib/open.js');
  return planOnLiveNodes({ env: world.env, now: () => world.now() }, (env) => openCib(env, 'pcs', world.log), command);
}

export async function dryRunOnNodes(context: PcsContext, command: NodeCommand): Promise<PcsResult> {
  if (command.kind === 'confirm')
    for (const node of command.nodes) await checkConfirmation(context.env, 'pcs', node, isForcedBeyondYes(context));
  const { impact } = await planOf(context, command);
  return { text: () => [impactText(impact).trimEnd()] };
}

/** @throws CibError if a node's shutdown cannot finish */
export async function reviewStop(context: PcsContext, command: NodeCommand, hasPlan: boolean): Promise<void> {
  const { present, nodes, impact } = await planOf(context, command);
  const blocked = present && checkShutdown(present, nodes, context.env, context.has('force'));
  if (blocked) context.reports.warning(blocked);
  if (hasPlan && !context.has('force') && !context.has('all') && !context.has('dry-run'))
    for (const text of outageWarnings(impact)) context.reports.warning(text);
}
