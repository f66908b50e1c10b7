/** Which remote nodes the cluster may assume to self-fence. */
import type { Element } from '../xml/element.js';
import { judgeWatchdogTimeout, watchdogSeconds } from './watchdog.js';

/** A permanent node attribute, set by a remote node while it guarantees to self-fence: its `SBD_WATCHDOG_TIMEOUT`. */
export const WATCHDOG_ATTRIBUTE = 'sbd-watchdog-timeout';

/** @param nodes the CIB's `nodes` */
export function promisedWatchdogSeconds(nodes: Element | undefined, node: string): number | undefined {
  const entry = nodes?.child('node', node);
  const pairs = entry?.elements('instance_attributes').flatMap((set) => set.elements('nvpair'));
  return watchdogSeconds(pairs?.find((pair) => pair.get('name') === WATCHDOG_ATTRIBUTE)?.get('value'));
}

/**
 * A remote node needs the full margin, because its lease expires before its watchdog timeout begins.
 * @param fencing `fencing-watchdog-timeout`, in seconds
 */
export function remoteSelfFences(nodes: Element | undefined, node: string, fencing: number): boolean {
  const promised = promisedWatchdogSeconds(nodes, node);
  return promised !== undefined && judgeWatchdogTimeout(fencing, promised) === 'safe';
}
