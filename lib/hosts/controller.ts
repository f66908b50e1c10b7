import { CibError } from '../../cib/result/error.js';
import type { SetupContext, ToolRun } from './context.js';

/** Requests to the daemons of a running cluster, through the command-line tools. */

/** The DC's name; undefined if there is no DC or no cluster. */
export async function lookUpDc(context: Pick<SetupContext, 'runTool'>): Promise<string | undefined> {
  const { status, output } = await context.runTool('crmadmin', ['-q', '-D']);
  return status === 0 ? output.trim() || undefined : undefined;
}

/**
 * Runs `stonith_admin`.
 * @param operation names the operation in the error
 * @throws CibError `ENOTCONN` if there is no fencer here
 */
export async function askFencer(context: SetupContext, args: readonly string[], operation: string): Promise<ToolRun> {
  try {
    return await context.runTool('stonith_admin', args);
  } catch (error) {
    if (!(error instanceof CibError) || error.code !== 'ENOTSUP') throw error;
    throw new CibError('ENOTCONN', `${operation} needs a running cluster on this node`);
  }
}

/**
 * Removes a departed node from the daemons' caches.
 * @param force continue if the request fails
 * @returns the warnings of a forced request that failed
 * @throws CibError `ENOTCONN` if the request fails
 */
export async function purgeNodeFromCaches(
  context: SetupContext,
  node: string,
  force: boolean,
): Promise<readonly string[]> {
  const { status, errorOutput } = await context.runTool('crm_node', ['--force', '-R', node]);
  if (status === 0) return [];
  const problem = `the controller could not remove the node: ${errorOutput.trim()}`;
  if (!force) throw new CibError('ENOTCONN', problem);
  return [problem, `proceeding with node ${node} removal`];
}
