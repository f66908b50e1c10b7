import { CibError } from '../../../cib/result/error.js';
import type { CibClient } from '../../../daemon/clients/cib/client.js';
import { Configuration } from '../workspace/configuration.js';
import type { Workspace } from '../workspace/workspace.js';
import type { CheckFinding } from './finding.js';

/**
 * Warnings about running resources that edits delete or rename. Removing a blocked one is an error: without its
 * `on-fail=block`, the failed stop gets the node fenced.
 */
export async function removalFindings(client: CibClient, workspace: Workspace, now: Date): Promise<CheckFinding[]> {
  if (client.backend !== 'live') return [];
  const before = new Configuration(workspace.base);
  const removed = [...before.ofKind('primitive'), ...before.ofKind('bundle')].filter(
    ({ id }) => !workspace.findResource(id),
  );
  if (removed.length === 0) return [];
  const { activeResources, currentState } = await import('../state.js');
  const state = await currentState(client, now).catch((error) => {
    // The part of the CIB that an ACL user sees may not describe a cluster.
    if (!(error instanceof CibError)) throw error;
  });
  if (!state) return [];
  const { cluster } = state;
  const active = activeResources(cluster);
  const { maintenanceMode, stopRemovedResources } = cluster.options;
  const fate = maintenanceMode || !stopRemovedResources ? 'will be left as an orphan' : 'will be stopped';
  return removed.flatMap(({ id }): CheckFinding[] => {
    const presence = active.get(id);
    if (!presence) return [];
    const nodes = [...presence.nodes].join(', ');
    if (!presence.isBlocked) return [{ level: 'warning', text: `resource ${id} is running on ${nodes} and ${fate}` }];
    const text = `resource ${id} is blocked on ${nodes}, and removing it may get the node fenced; clean it up first, or use force`;
    return [{ level: 'error', text, serious: true }];
  });
}
