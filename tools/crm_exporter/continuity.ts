/**
 * Keeps a role check positive while the cluster does not know the role: from a refresh until its probe, and while an
 * upgrade restarts this node's daemons. No I/O; docs/monitoring.md gives the rules.
 */

import { isFailureEntry } from '../../cib/cluster/history/operation.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { isControllerOnline, isMember } from '../../cib/cluster/node-state.js';
import { isReachable } from '../../cib/cluster/placement/instances.js';
import type { Element } from '../../cib/xml/element.js';
import { hasRecord } from '../../lib/setup/migration/record.js';
import type { ClusterReading } from './reader.js';
import { type CheckedRole, type Part, recordedState, servingParts } from './roles.js';

/** How long a role is kept without confirmation. This equals an upgrade's timeout for a node to rejoin. */
export const MAX_HOLD_MS = 300_000;

const ACTIONS_ENDING_ROLE: Readonly<Record<CheckedRole, readonly string[]>> = {
  started: ['stop', 'migrate_to'],
  promoted: ['stop', 'migrate_to', 'demote'],
  unpromoted: ['stop', 'migrate_to', 'promote'],
};

export interface Reading {
  /** Monotonic milliseconds, from before the read. */
  readonly at: number;
  /** Undefined if the daemons do not answer. */
  readonly snapshot: Pick<ClusterReading, 'cluster' | 'node' | 'isQuorate'> | undefined;
  /** An upgrade or migration holds the cluster in maintenance mode, and all nodes are Corosync members. */
  readonly isPlannedRestart: boolean;
}

/** `contested`: this node has the role, but a node whose daemons are stopped may still report it too. */
export type RoleAnswer = 'yes' | 'no' | 'contested';

export class RoleMemory {
  /** The last positive check by role and resource. Negative checks are not stored, so clients cannot exhaust memory. */
  private readonly confirmed = new Map<string, { readonly parts: readonly Part[]; readonly at: number }>();
  /** When an operation was last recorded, by node and operation key. */
  private readonly operations = new Map<string, number>();
  /** When each node was first seen without its daemons. */
  private absentSince = new Map<string, number>();
  private disconnectedAt = Number.NEGATIVE_INFINITY;

  /** Records operations from a CIB patch, because a refresh can erase a demotion before any check sees it. */
  changed(patch: Element, at: number): void {
    for (const [key, time] of this.operations) {
      if (at - time <= MAX_HOLD_MS) break;
      this.operations.delete(key);
    }
    for (const key of patch.elements('change').flatMap(operationKeysIn)) {
      this.operations.delete(key);
      this.operations.set(key, at);
    }
  }

  /** Changes may have been missed, so earlier roles no longer count. */
  disconnected(at: number): void {
    this.disconnectedAt = at;
  }

  check(reading: Reading, id: string, role: CheckedRole): RoleAnswer {
    const { snapshot, at } = reading;
    const key = `${role} ${id}`;
    if (snapshot) this.noteAbsences(snapshot.cluster, at);
    const parts = snapshot && servingParts(snapshot, id, role);
    const isContested = parts?.some((part) => this.isContested(part, snapshot?.cluster as Cluster, at));
    if (parts && !isContested) {
      this.confirmed.set(key, { parts, at });
      return 'yes';
    }
    const last = this.confirmed.get(key);
    if (!parts && last && this.isCurrent(last.parts, last.at, at) && mayKeepRole(last.parts, reading)) return 'yes';
    // Keep the entry if the daemons did not answer: a timeout does not mean that the role has ended.
    if (snapshot) this.confirmed.delete(key);
    return isContested ? 'contested' : 'no';
  }

  private isCurrent(parts: readonly Part[], since: number, now: number): boolean {
    const hasEnded = ({ id, node, role }: Part): boolean =>
      ACTIONS_ENDING_ROLE[role].some((action) => (this.operations.get(`${node} ${id}_${action}_0`) ?? -1) >= since);
    return since > this.disconnectedAt && now - since < MAX_HOLD_MS && !parts.some(hasEnded);
  }

  /** Tracks nodes whose daemons are stopped. They cannot notice if an operator ends the upgrade's maintenance mode. */
  private noteAbsences({ cib }: Cluster, at: number): void {
    const states = hasRecord(cib) ? (cib.child('status')?.elements('node_state') ?? []) : [];
    const names = states
      .filter((state) => !state.has('remote_node') && isMember(state) && !isControllerOnline(state))
      .map((state) => state.get('uname') ?? '');
    this.absentSince = new Map(names.map((name) => [name, this.absentSince.get(name) ?? at]));
  }

  private isContested(part: Part, cluster: Cluster, at: number): boolean {
    const absentNodes = [...this.absentSince].filter(([node, since]) => node !== part.node && at - since < MAX_HOLD_MS);
    return part.isExclusive && absentNodes.some(([node]) => hasRole(cluster, { ...part, node }));
  }
}

/** On a guest node, `on_node` is the host, and the id in the path is the guest's name. */
function operationKeysIn(change: Element): string[] {
  const stateId = /node_state\[@id='([^']*)'/.exec(change.get('path') ?? '')?.[1];
  return [...change.walk()]
    .filter((entry) => entry.name === 'lrm_rsc_op' && !isFailureEntry(entry))
    .flatMap((entry) => [entry.get('on_node'), stateId].map((node) => `${node} ${entry.get('operation_key')}`));
}

function hasRole(cluster: Cluster, { id, node, role }: Part): boolean {
  const state = recordedState(cluster, node, id);
  return role === 'started' ? state === 'promoted' || state === 'unpromoted' : state === role;
}

function mayKeepRole(parts: readonly Part[], { snapshot, isPlannedRestart }: Reading): boolean {
  if (!snapshot) return isPlannedRestart;
  const { cluster, node: localNode, isQuorate } = snapshot;
  const isUnknown = ({ id, node }: Part): boolean => recordedState(cluster, node, id) === 'unknown';
  const isElsewhere = (part: Part): boolean =>
    part.isExclusive &&
    cluster.nodes.some(({ name: node, online }) => online && node !== part.node && hasRole(cluster, { ...part, node }));
  if (!parts.every((part) => isUnknown(part) || hasRole(cluster, part)) || parts.some(isElsewhere)) return false;
  const isProbing =
    isQuorate && isReachable(cluster.nodes.find(({ name }) => name === localNode)) && parts.some(isUnknown);
  return isProbing || isPlannedRestart;
}
