import { CibError } from '../../../cib/result/error.js';
import type { CibClient } from '../../clients/cib/client.js';
import { withStatus } from '../impact/edits.js';
import type { Workspace } from '../workspace/workspace.js';
import { type CheckFinding, finding } from './finding.js';

/** An error if, with the current status, a configuration leads to a transition that cannot complete. */
export async function stallFindings(client: CibClient, { cib }: Workspace, now: Date): Promise<CheckFinding[]> {
  try {
    const { output: status } = await client.call({ operation: 'query', section: 'status' });
    if (!status?.child('node_state')) return [];
    const [{ scheduleConfigured }, { stallOf }] = await Promise.all([
      import('../impact/predict.js'),
      import('../../scheduler/graph/stall.js'),
    ]);
    const stall = stallOf(await scheduleConfigured(withStatus(cib, status), now.getTime()));
    return stall ? [{ ...finding('transition-stalled', stall.text), serious: true }] : [];
  } catch (error) {
    // The part of the CIB that an ACL user sees may not describe a cluster.
    if (error instanceof CibError) return [];
    throw error;
  }
}
