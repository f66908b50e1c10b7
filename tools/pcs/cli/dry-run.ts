import { describePatchset } from '../../../cib/patch/describe.js';
import { diff } from '../../../cib/patch/diff.js';
import { impactOfEdits } from '../../configuration/impact/edits.js';
import { impactText } from '../../configuration/impact/impact.js';
import type { Workspace } from '../../configuration/workspace/workspace.js';
import type { PcsContext } from './context.js';

/** Tell which elements edits change, and what the cluster would do; nothing is written. */
export async function show(context: PcsContext, workspace: Workspace): Promise<void> {
  const { world } = context;
  const patch = diff(workspace.base, workspace.cib, { ignoreVersion: true });
  if (patch.changes.length === 0) return world.write('Nothing would be changed.\n');
  const lines = describePatchset({ changes: patch.changes }).map((line) => `  ${line}\n`);
  world.write(`This would be changed:\n${lines.join('')}`);
  world.write(impactText(await impactOfEdits(workspace, await context.cib(), world.now().getTime())));
}
