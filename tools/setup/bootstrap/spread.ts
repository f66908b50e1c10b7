import { CibError } from '../../../cib/result/error.js';
import { pushFile } from '../../hosts/compare.js';
import type { SetupContext } from '../../hosts/context.js';
import { configurationFile } from '../../hosts/corosync/file.js';
import { nodeError } from '../../hosts/fanout.js';
import { otherNodes } from '../../hosts/members.js';
import type { Setup } from '../../hosts/setup.js';

/** Files that are the same on all nodes. */

/** Give the other nodes this node's corosync.conf. @throws CibError `EIO` if one does not take it */
export const pushToOthers = async ({ context }: Setup): Promise<void> =>
  pushTo(context, configurationFile(context.env), await otherNodes(context));

/** @throws CibError `EIO` with the nodes that do not have it now */
export async function pushTo(context: SetupContext, path: string, nodes: readonly string[]): Promise<void> {
  const results = await pushFile(context, path, nodes);
  const errors = results.flatMap((result) => (result.ok ? [] : [nodeError(result.node, result.error)]));
  const [first, ...rest] = errors;
  if (first !== undefined) throw new CibError('EIO', `${path} was not copied to all nodes: ${first}`, {}, rest);
}
