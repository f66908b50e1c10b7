import { int } from '../number/int.js';
import { INFINITY_SCORE } from '../number/score.js';
import type { Element } from '../xml/element.js';
import { epoch, recheckBy } from './context.js';
import { FENCING_REQUESTED, requireFencing } from './fence.js';
import { toSeconds } from './interval.js';
import { note } from './log.js';
import type { Cluster } from './model/cluster.js';
import type { Node } from './model/node.js';

/** The membership fields of a node_state. Times are seconds since 1970. */
interface Membership {
  /** When the node joined the cluster layer; 0 if it is not a member, -1 if it was never seen. */
  readonly member: number;
  /** When its controller joined the process group; 0 if it did not. */
  readonly online: number;
  readonly join: string | undefined;
  readonly expected: string | undefined;
}

const TRUE = /^(?:true|on|yes|y|1)$/i;
const FALSE = /^(?:false|off|no|n|0)$/i;

/** Whether a node asked to be shut down. */
export function shutdownRequested({ attributes }: Node): boolean {
  const value = attributes.get('shutdown');
  return value !== undefined && value !== '0';
}

/** Determines from a node_state whether a cluster node is online, and whether it must be fenced. */
export function determineOnlineStatus(cluster: Cluster, node: Node, state: Element): void {
  const membership = readMembership(cluster, state);
  node.shutdown = shutdownRequested(node);
  if (!node.shutdown && membership.expected?.toLowerCase() === 'member') node.expectedUp = true;
  const online = cluster.options.fencingEnabled
    ? isOnlineWithFencing(cluster, node, membership)
    : isOnlineWithoutFencing(cluster, node, membership);
  if (online) node.online = true;
  if (!online || node.shutdown) node.score = -INFINITY_SCORE;
  logState(cluster, node);
}

function logState(cluster: Cluster, node: Node): void {
  const source = 'determine_online_status';
  if (node.unclean) note(cluster, 'warning', source, `${node.name} is unclean`);
  else if (node.online) {
    const what = node.shutdown
      ? 'shutting down'
      : node.pending
        ? 'pending'
        : node.standby
          ? 'in standby'
          : node.maintenance
            ? 'in maintenance'
            : 'online';
    note(cluster, 'info', source, `${node.name} is ${what}`);
  }
}

/** Whether a node_state shows its node as a member of the cluster layer. */
export const isMember = (state: Element | undefined): boolean => (memberTime(state?.get('in_ccm') ?? '0') ?? 0) > 0;

/** Whether a node_state shows its node's controller in the process group. */
export const isControllerOnline = (state: Element | undefined): boolean => (onlineTime(state?.get('crmd')) ?? 0) > 0;

/**
 * Older releases write words where newer ones write a time.
 * @returns undefined if the value is invalid
 */
function parseMembershipTime(text: string, yes: RegExp, no: RegExp): number | undefined {
  const time = yes.test(text) ? 1 : no.test(text) ? 0 : int(text, undefined);
  return time !== undefined && time >= 0 ? time : undefined;
}

const memberTime = (text: string): number | undefined => parseMembershipTime(text, TRUE, FALSE);
const onlineTime = (text = 'offline'): number | undefined => parseMembershipTime(text, /^online$/i, /^offline$/i);

function readMembership(cluster: Cluster, state: Element): Membership {
  return {
    member: memberSince(cluster, state.get('in_ccm')),
    online: onlineSince(cluster, state.get('crmd')),
    join: state.get('join'),
    expected: state.get('expected'),
  };
}

function memberSince(cluster: Cluster, text: string | undefined): number {
  if (text === undefined) return -1;
  const time = TRUE.test(text) ? epoch(cluster) : memberTime(text);
  if (time !== undefined) return time;
  note(cluster, 'warning', 'unpack_node_member', `Unrecognized value '${text}' for in_ccm in node_state entry`);
  return -1;
}

function onlineSince(cluster: Cluster, text: string | undefined): number {
  const time = onlineTime(text);
  if (time !== undefined) return time;
  const warning = `Unrecognized value '${text}' for crmd in node_state entry, assuming offline`;
  note(cluster, 'warning', 'unpack_node_online', warning);
  return 0;
}

/** Whether the `terminate` attribute requests fencing. */
function terminationRequested(cluster: Cluster, node: Node): boolean {
  const text = node.attributes.get('terminate');
  if (text === undefined || FALSE.test(text)) return false;
  if (TRUE.test(text)) return true;
  const time = int(text, undefined);
  if (time !== undefined) return time > 0;
  const warning = `Ignoring unrecognized value '${text}' for terminatenode attribute for ${node.name}: Bad input value provided`;
  note(cluster, 'warning', 'unpack_node_terminate', warning);
  return false;
}

function isOnlineWithoutFencing(cluster: Cluster, node: Node, { member, online, join }: Membership): boolean {
  if (member <= 0) return false;
  if (online > 0) return join?.toLowerCase() === 'member';
  if (node.expectedUp) requireFencing(cluster, node, 'peer is unexpectedly down');
  return false;
}

function isOnlineWithFencing(cluster: Cluster, node: Node, membership: Membership): boolean {
  const terminate = terminationRequested(cluster, node);
  const { member, online, join, expected } = membership;
  // The node left without shutting down or being fenced. Pacemaker assumes that a requested shutdown or fencing has
  // completed.
  const isLost = cluster.safeguards && online <= 0 && expected === 'member';
  if (node.shutdown && !isLost) return online > 0;
  if (member < 0) {
    requireFencing(cluster, node, 'peer has not been seen by the cluster');
    return false;
  }
  if (join === 'banned') requireFencing(cluster, node, 'peer failed Pacemaker membership criteria');
  else if (terminate) {
    if (member <= 0 && online <= 0 && join === 'down' && !isLost) {
      note(cluster, 'info', 'determine_online_status_fencing', `${node.name} was fenced as requested`);
      return false;
    }
    requireFencing(cluster, node, FENCING_REQUESTED);
  } else if (expected === undefined || expected === 'down') handleExpectedDown(cluster, node, membership);
  else if (member <= 0) requireFencing(cluster, node, 'peer is no longer part of the cluster', true);
  else if (online <= 0) requireFencing(cluster, node, 'peer process is no longer available');
  else if (join === 'pending' || join === 'down') setPending(cluster, node, '');
  else if (join === 'member') note(cluster, 'info', 'determine_online_status_fencing', `${node.name} is active`);
  else requireFencing(cluster, node, 'peer was in an unknown state');
  return member > 0;
}

/** Handles a node that is expected to be down: it is down, or still joining. */
function handleExpectedDown(cluster: Cluster, node: Node, { member, online }: Membership): void {
  if (pendingTooLong(cluster, member, online)) {
    requireFencing(cluster, node, 'peer pending timed out on joining the process group');
  } else if (member > 0 || online > 0) setPending(cluster, node, '- ');
}

function setPending(cluster: Cluster, node: Node, prefix: string): void {
  note(cluster, 'info', 'determine_online_status_fencing', `${prefix}${node.name} is not ready to run resources`);
  node.standby = true;
  node.pending = true;
}

function pendingTooLong(cluster: Cluster, member: number, online: number): boolean {
  const timeout = toSeconds(cluster.options.nodePendingTimeoutMs);
  if (timeout === 0 || member <= 0 || online > 0) return false;
  const until = member + timeout;
  if (epoch(cluster) >= until) return true;
  recheckBy(cluster, until);
  return false;
}
