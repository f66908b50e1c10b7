/** The steps before and after the removal of a remote or guest node from the configuration. */

import { sectionEntries } from '../../../cib/view/view.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { checkLeftRunning } from '../../../lib/hosts/left-running.js';
import type { PcsContext } from '../cli/context.js';
import { removeElements } from '../editing/removal.js';
import { listed, plural } from '../output/text.js';
import { runTool } from '../system/tool.js';

export async function checkResourcesStop(context: PcsContext, names: readonly string[]): Promise<void> {
  if (!context.isAboutCluster) return;
  const { currentState } = await import('../../../lib/waiting/waiting.js');
  const { cluster } = await currentState(await context.cib(), context.world.now());
  const warning = checkLeftRunning(cluster, names, context.env);
  if (warning) context.reports.warning(warning);
}

export function removeLocationsOn({ reports }: PcsContext, workspace: Workspace, names: readonly string[]): void {
  const ids = sectionEntries(workspace.cib, 'constraints', 'rsc_location')
    .filter((location) => names.includes(location.get('node') ?? ''))
    .map(({ id = '' }) => id);
  for (const id of ids) reports.info(`Removing Constraint - ${id}`);
  workspace.edit((editor) => {
    removeElements(editor, ids, reports);
    return [];
  });
}

/**
 * Purges nodes from the CIB and the daemons' caches.
 * @param severity how a failure is reported
 */
export async function purgeNodes(
  context: PcsContext,
  names: readonly string[],
  severity: 'warning' | 'error' = 'warning',
): Promise<void> {
  if (!context.isLive) {
    context.warnOfUnchecked(
      `Skipping removal of ${plural(names, 'node')} ${listed(names)} from pacemaker because the command does not run on a live cluster`,
    );
    return;
  }
  for (const name of names) {
    const { status, errorOutput } = await runTool(context, 'crm_node', ['--force', '--remove', name]);
    if (status !== 0)
      context.reports[severity](`Unable to remove node(s) '${name}' from pacemaker: ${errorOutput.trim()}`);
  }
}
