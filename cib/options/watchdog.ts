/** The rules for SBD's timeouts, shared by set-up, the daemons and the health check. All times are in seconds. */

import { tryInterval } from '../time/interval.js';
import { resourceView } from '../view/view.js';
import type { Element } from '../xml/element.js';

/** The fence device whose host list names the nodes that self-fence, and its agent. */
export const WATCHDOG_ID = 'watchdog';
export const WATCHDOG_AGENT = 'fence_watchdog';

/** For how long a partitioned node may believe that it has quorum, with a quorum device: its default `sync_timeout`. */
export const DEVICE_SYNC = 30;
/** `SBD_WATCHDOG_TIMEOUT` with a quorum device. */
export const watchdogForQdevice = (sync: number): number => Math.ceil(sync) + 5;
export const outlastsQdevice = (sbd: number, sync = DEVICE_SYNC): boolean => sbd > sync;

/** The shortest safe `msgwait` of a disk. */
export const msgwaitFor = (watchdog: number): number => 2 * watchdog;

/** The shortest safe timeout for fencing that is known to wait this long. */
export const withMargin = (wait: number): number => Math.ceil(1.2 * wait);
/** The `fencing-timeout` to configure for this wait: never below the default. */
export const fencingTimeoutFor = (wait: number): number => Math.max(60, withMargin(wait));

/** A time as sbd and Pacemaker read it: `30`, `30s`, `1min`. Undefined if it is absent, zero or invalid. */
export const watchdogSeconds = (text = '0'): number | undefined => (tryInterval(text) ?? 0) / 1000 || undefined;

/**
 * How long the cluster waits for a node to self-fence; undefined if it does not.
 * @param option `fencing-watchdog-timeout`: a negative value stands for twice `SBD_WATCHDOG_TIMEOUT`
 */
export function fencingWatchdogSeconds(option: string, sbd: number | undefined): number | undefined {
  return option.trim().startsWith('-') ? 2 * (sbd ?? 0) || undefined : watchdogSeconds(option);
}

/** The safe `fencing-watchdog-timeout`: sbd takes some seconds to detect a failure before its own timeout begins. */
export const selfFencingTime = (sbd: number): number => sbd + Math.max(sbd, 10);

/**
 * - `too-short`: resources would be recovered before the watchdog fires. A node refuses to run.
 * - `no-margin`: equal to `SBD_WATCHDOG_TIMEOUT`. Tools refuse to set it; a node runs, as Pacemaker's does, and warns.
 * - `tight`: shorter than `selfFencingTime`. A node warns.
 */
export type WatchdogVerdict = 'too-short' | 'no-margin' | 'tight' | 'safe';

export function judgeWatchdogTimeout(fencing: number, sbd: number): WatchdogVerdict {
  if (fencing <= sbd) return fencing < sbd ? 'too-short' : 'no-margin';
  return fencing < selfFencingTime(sbd) ? 'tight' : 'safe';
}

/**
 * The host list of the watchdog device, in lower case; empty if all nodes self-fence. The device's placement is
 * ignored, because all nodes must use the same list. For the same reason, a list with a rule counts at all times.
 */
export function watchdogNodes(resources: Element | undefined): string[] {
  const device = resources && watchdogDevices(resources)[0];
  if (!device) return [];
  const view = resourceView(device);
  if (view.agent?.type !== WATCHDOG_AGENT) return [];
  const { definitions } = view.parameters.get('pcmk_host_list');
  return definitions.flatMap(({ value }) => value.toLowerCase().match(/[^\s,;]+/g) ?? []);
}

const watchdogDevices = (parent: Element): Element[] => [
  ...parent.elements('primitive').filter(({ id }) => id === WATCHDOG_ID),
  ...['clone', 'group'].flatMap((tag) => parent.elements(tag)).flatMap(watchdogDevices),
];

/** @param nodes the result of `watchdogNodes` */
export const selfFences = (nodes: readonly string[], node: string): boolean =>
  nodes.length === 0 || nodes.includes(node.toLowerCase());

/** Whether a value of `no-quorum-policy` makes a node with sbd self-fence when it loses quorum. */
export const isFencingPolicy = (policy: string): boolean => /^(?:fence|suicide)$/i.test(policy);
