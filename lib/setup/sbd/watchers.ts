import { exemptedNodes, selfFencingNodes, WATCHER_REMEDY } from '../../../cib/options/self-fencing.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { everywhere } from '../../hosts/fanout.js';
import type { Setup } from '../../hosts/setup.js';

/** Pacemaker does not report the watcher, so it is found by its process title. */
const FIND_WATCHER = "grep -qsa '^sbd: watcher: Pacemaker' /proc/[0-9]*/cmdline";

/**
 * After a restart of the daemons, a node that sbd does not watch would not count as self-fencing.
 * @throws CibError `ENOTSUP`
 */
export async function checkSbdWatchers(
  { context, runner }: Setup,
  cib: Element,
  nodes: readonly string[],
): Promise<void> {
  const now = context.now().getTime();
  const exempted = exemptedNodes(cib, now);
  const selfFencing = selfFencingNodes(cib, now).filter((node) => nodes.includes(node));
  await everywhere(selfFencing, async (node) => {
    if (!exempted.includes(node) && (await runner.run(node, ['sh', '-c', FIND_WATCHER])).status === 0) return;
    const text = 'stonith-watchdog-timeout is set, but sbd has no working Pacemaker watcher';
    throw new CibError('ENOTSUP', `${text}: ${WATCHER_REMEDY}`);
  });
}
