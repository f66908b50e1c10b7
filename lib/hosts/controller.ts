import { CibError } from '../../cib/result/error.js';
import type { SetupContext, ToolRun } from './context.js';

/** What only the daemons of a running cluster know or can do, asked through the tools that ask them. */

/** Name of the node that coordinates the cluster; undefined if there is none, or no cluster. */
export async function askForCoordinator(context: Pick<SetupContext, 'runTool'>): Promise<string | undefined> {
  const { status, output } = await context.runTool('crmadmin', ['-q', '-D']);
  return status === 0 ? output.trim() || undefined : undefined;
}

/**
 * Ask the fencer.
 * @param what is to be done, for the message that it cannot be
 * @throws CibError `ENOTCONN` if there is no fencer here
 */
export async function askFencer(context: SetupContext, args: readonly string[], what: string): Promise<ToolRun> {
  try {
    return await context.runTool('stonith_admin', args);
  } catch (error) {
    if (!(error instanceof CibError) || error.code !== 'ENOTSUP') throw error;
    throw new CibError('ENOTCONN', `${what} needs a running cluster on this node`);
  }
}

/**
 * Let the daemons of a running cluster forget a node that has left it.
 * @param force go on if they cannot be asked
 * @returns why they could not, a line each; none if they were
 * @throws CibError `ENOTCONN` if they cannot be asked
 */
export async function forgetMember(context: SetupContext, node: string, force: boolean): Promise<readonly string[]> {
  const { status, complaints } = await context.runTool('crm_node', ['--force', '-R', node]);
  if (status === 0) return [];
  const problem = `the controller could not remove the node: ${complaints.trim()}`;
  if (!force) throw new CibError('ENOTCONN', problem);
  return [problem, `proceeding with node ${node} removal`];
}
