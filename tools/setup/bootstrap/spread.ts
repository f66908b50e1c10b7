import { CibError } from '../../../cib/result/error.js';
import type { SetupContext } from '../../hosts/context.js';
import { pushFile } from '../../hosts/copy.js';
import { nodeError } from '../../hosts/fanout.js';

/** Files that are the same on all nodes. */

/** @throws CibError `EIO` with the nodes that do not have it now */
export async function pushTo(context: SetupContext, path: string, nodes: readonly string[]): Promise<void> {
  const results = await pushFile(context, path, nodes);
  const errors = results.flatMap((result) => (result.ok ? [] : [nodeError(result.node, result.error)]));
  const [first, ...rest] = errors;
  if (first !== undefined) throw new CibError('EIO', `${path} was not copied to all nodes: ${first}`, {}, rest);
}
