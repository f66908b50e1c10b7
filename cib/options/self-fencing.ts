/** Which cluster nodes are configured to self-fence, and which of them report that sbd would not reset them. */
import { clusterOptions } from '../view/cluster.js';
import type { Element } from '../xml/element.js';
import { fencingWatchdogSeconds, selfFences, watchdogNodes } from './watchdog.js';

/** A permanent node attribute, which a node's launcher sets while sbd has no working Pacemaker watcher there. */
export const UNWATCHED_ATTRIBUTE = 'sbd-unwatched';
export const UNWATCHED_PATH = `/cib/configuration/nodes/node/instance_attributes/nvpair[@name='${UNWATCHED_ATTRIBUTE}']`;

export const WATCHER_REMEDY =
  "set SBD_PACEMAKER=yes in sbd's configuration, install Pacemaker's schemas, and run 'crm cluster restart' there";

const clusterNodes = (cib: Element): Element[] =>
  (cib.child('configuration')?.child('nodes')?.elements('node') ?? []).filter((node) => node.get('type') !== 'remote');

const nameOf = (node: Element): string => node.get('uname') ?? '';

export const unwatchedNodes = (cib: Element): string[] =>
  clusterNodes(cib)
    .filter((node) => [...node.walk()].some((pair) => pair.get('name') === UNWATCHED_ATTRIBUTE))
    .map(nameOf);

/**
 * The value of `fencing-watchdog-timeout`, under either name.
 * @param now milliseconds since 1970
 */
export function watchdogOption(cib: Element, now: number): string {
  return clusterOptions(cib).at('fencing-watchdog-timeout', { now }) ?? '0';
}

/** The cluster nodes to which `fencing-watchdog-timeout` applies; none if it is not set. */
export function selfFencingNodes(cib: Element, now: number): string[] {
  // sbd's actual timeout is irrelevant here: a negative option enables watchdog fencing for any timeout.
  if (fencingWatchdogSeconds(watchdogOption(cib, now), 1) === undefined) return [];
  const listed = watchdogNodes(cib.child('configuration')?.child('resources'));
  return clusterNodes(cib)
    .map(nameOf)
    .filter((name) => selfFences(listed, name));
}

/** The nodes that are configured to self-fence, but are exempt because sbd does not watch them. */
export function exemptedNodes(cib: Element, now: number): string[] {
  const unwatched = unwatchedNodes(cib);
  return unwatched.length === 0 ? [] : selfFencingNodes(cib, now).filter((name) => unwatched.includes(name));
}

/** For the status displays. */
export const unwatchedWarnings = (cib: Element, now: number): string[] =>
  exemptedNodes(cib, now).flatMap((node) => [
    `sbd does not watch ${node}, so watchdog fencing does not apply to it: if it is lost, its resources are not recovered without another fence device`,
    `To repair it, ${WATCHER_REMEDY}. If it is powered off, run: stonith_admin --confirm ${node}`,
  ]);
