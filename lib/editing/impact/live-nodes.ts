/** Reads what the plan of a command on nodes needs from the running cluster. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import { CibError } from '../../../cib/result/error.js';
import type { CibClient } from '../../clients/cib/client.js';
import { queryCib, requireVisibleRoot } from '../../clients/cib/find.js';
import type { Environment } from '../../os/environment.js';
import { HIDDEN_STATUS } from './impact.js';
import type { NodeCommand, NodePrediction } from './nodes.js';
import { scheduleConfigured, unknownImpact } from './predict.js';

/** An operator must be able to stop or fence a node while a daemon hangs. */
const READ_TIMEOUT_MS = 5000;

interface NodePlanContext {
  readonly env: Environment;
  now(): Date;
  cib(): Promise<CibClient>;
}

export interface NodePlan extends NodePrediction {
  /** The command's nodes, as the CIB spells them. */
  readonly nodes: readonly string[];
  /** The cluster before the command. Undefined if it could not be read, so that the impact is unknown. */
  readonly present?: Cluster;
}

export async function planOnNodes(context: NodePlanContext, command: NodeCommand): Promise<NodePlan> {
  const { withTimeLimit } = await import('../../clients/abort.js');
  const { votesOf } = await import('../../prediction/start.js');
  const { predictOnNodes } = await import('./nodes.js');
  try {
    const cib = await withTimeLimit(READ_TIMEOUT_MS, async () => queryCib(await context.cib()));
    if (!requireVisibleRoot(cib).child('status')) throw new CibError('EACCES', HIDDEN_STATUS);
    const present = await scheduleConfigured(cib, context.now().getTime());
    const votes = await withTimeLimit(READ_TIMEOUT_MS, () => votesOf(context, present));
    const nodes = command.nodes.map((name) => findNode(present, name)?.name ?? name);
    return { ...predictOnNodes(present, command, votes), nodes, present };
  } catch (error) {
    return { impact: unknownImpact(error), nodes: command.nodes };
  }
}

/** As `planOnNodes`, on a connection of its own: these commands act on the running cluster, whichever CIB is in use. */
export async function planOnLiveNodes(
  { env: given, now }: Omit<NodePlanContext, 'cib'>,
  open: (env: Environment) => Promise<CibClient>,
  command: NodeCommand,
): Promise<NodePlan> {
  const env = { ...given, CIB_shadow: undefined, CIB_file: undefined };
  let client: CibClient | undefined;
  try {
    return await planOnNodes({ env, now, cib: async () => (client = await open(env)) }, command);
  } finally {
    await client?.close();
  }
}
