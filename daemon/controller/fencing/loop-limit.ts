import {
  countedFencings,
  deleteFencingRecord,
  dueHold,
  type FencingRecord,
  type LoopLimit as Limit,
  updateFencingRecord,
} from '../../../cib/document/fencings.js';
import type { Request } from '../../../cib/operations/request.js';
import type { StartKind } from '../../../lib/clients/launcher/launcher.js';
import { hasQuorum, type QuorumVotes } from '../../../lib/corosync/votes.js';
import type { DcHost } from '../dc/host.js';
import type { NodeRecord } from '../nodes/nodes.js';
import { removeHistory } from '../operations/cib-requests.js';

/** A partition without quorum calls the held nodes after this time, and then at this interval. */
const CALL_INTERVAL_MS = 2000;
/** A DC with quorum looks for expired holds at this interval, while a node is absent. */
const WAKE_INTERVAL_MS = 60_000;

export interface LoopFacts {
  /** Of all nodes. */
  readonly records: readonly FencingRecord[];
  /** Ids of the nodes that are in standby or maintenance mode. */
  readonly resting: readonly number[];
  /** Of the partition's members. Undefined if they are unknown. */
  readonly votes: QuorumVotes | undefined;
}

const recordsOf = ({ records }: LoopFacts, id: number): FencingRecord[] =>
  records.filter(({ node }) => node === String(id));

export const limitOf = ({ options, nodes }: Pick<DcHost, 'options' | 'nodes'>): Limit =>
  options.loopLimit(nodes.registry.from('nodelist').length);

/**
 * The held nodes that would now join.
 * @param now seconds since 1970-01-01 UTC
 */
export const expiredHolds = (facts: LoopFacts, absent: readonly number[], limit: Limit, now: number): number[] =>
  absent.filter((id) => {
    const records = recordsOf(facts, id);
    return records.some(({ outcome }) => outcome === 'held') && dueHold(records, limit, now) === undefined;
  });

interface LoopLimitHost
  extends Pick<DcHost, 'self' | 'ledger' | 'nodes' | 'options' | 'emit' | 'log' | 'now' | 'time' | 'isQuorate'> {
  /** The node has neither started a resource nor found one running, and no action is in flight. */
  readonly isEmpty: boolean;
  readonly isLeaving: boolean;
  readonly ownTerm: string | undefined;
}

/**
 * A node's side of `fencing-loop-limit`. It decides before it completes its first join to a quorate partition, and so
 * before that partition probes it. In any doubt it joins.
 */
export class LoopLimit {
  /** When to call the held nodes. */
  deadline: number | undefined;
  private hasDecided = false;

  constructor(
    private readonly host: LoopLimitHost,
    private readonly startKind: StartKind,
  ) {}

  /**
   * Whether the join must read the `LoopFacts`. An empty node decides at every join: one that boots during its fencing
   * can get quorum while it is still its own DC, before the CIB has the record.
   */
  get needsFacts(): boolean {
    return this.host.isQuorate() && (!this.hasDecided || this.host.isEmpty);
  }

  /** @returns whether the node joins */
  admits(facts: LoopFacts): boolean {
    const { host } = this;
    this.hasDecided = true;
    const records = recordsOf(facts, host.self.id);
    const hold = this.startKind === 'released' ? undefined : dueHold(records, limitOf(host), host.time());
    const isSpare = hold !== undefined && this.isSpare(facts);
    const isHeld = isSpare && host.isEmpty && !host.isLeaving;
    if (isHeld) {
      const count = `fencing-loop-limit is reached (${hold.count})`;
      host.log('error', `Staying out of the cluster, because ${count}. To join, run: crm cluster start`);
      // Alone after its boot, the node may have probed. A failure in its history would get it fenced once it has left.
      this.write([updateFencingRecord(hold), ...removeHistory(String(host.self.id), false)]);
      return false;
    }
    if (hold) {
      const reason = isSpare ? 'this node may be running resources' : 'the cluster may need this node';
      host.log('warning', `Joining although fencing-loop-limit is reached, because ${reason}`);
    }
    this.write(this.rejoined(records));
    return true;
  }

  /** Whether quorum and a node that can run resources remain, without this node and the others that may leave. */
  private isSpare(facts: LoopFacts): boolean {
    const { self, ledger, nodes } = this.host;
    const mayLeave = ({ id, name }: NodeRecord): boolean =>
      id === self.id ||
      dueHold(recordsOf(facts, id), limitOf(this.host), this.host.time()) !== undefined ||
      ledger.pendingFor(name).length > 0;
    const { votes, resting } = facts;
    if (!votes) return false;
    const rest = votes.nodes.flatMap(({ name }) => nodes.byName(name) ?? []).filter((node) => !mayLeave(node));
    const names = rest.map(({ name }) => name);
    return hasQuorum(votes, names) && rest.some(({ id }) => !resting.includes(id));
  }

  /**
   * Keeps only the records that can count again, an excuse for a fencing that is still to come, and a last record that
   * the DC may be about to complete.
   */
  private rejoined(records: readonly FencingRecord[]): Request[] {
    const now = this.host.time();
    const since = now - limitOf(this.host).periodSeconds;
    const recent: readonly FencingRecord[] = countedFencings(records).filter(({ time }) => time >= since);
    return records.flatMap((record) => {
      if (recent.includes(record)) return updateFencingRecord({ ...record, outcome: 'rejoined' });
      const isOpen = record.time === undefined && (record === records.at(-1) || (record.excusedUntil ?? 0) > now);
      return isOpen ? [] : deleteFencingRecord(record);
    });
  }

  private write(requests: readonly Request[]): void {
    if (requests.length > 0) this.host.emit({ kind: 'write', request: { operation: 'transaction', requests } });
  }

  /** Called after every event. A hold can outlast its record, so a partition without quorum calls all absent nodes. */
  callIfDue(): void {
    const { host } = this;
    const isQuorate = host.isQuorate();
    const mayCall = !host.isLeaving && (!isQuorate || host.ownTerm !== undefined);
    const nodes = (mayCall ? host.nodes.all() : []).filter(({ member }) => member === 0).map(({ id }) => id);
    if (nodes.length === 0) {
      this.deadline = undefined;
      return;
    }
    const next = host.now + (isQuorate ? WAKE_INTERVAL_MS : CALL_INTERVAL_MS);
    this.deadline = Math.min(this.deadline ?? next, next);
    if (host.now < this.deadline) return;
    this.deadline = next;
    if (isQuorate) host.emit({ kind: 'wake-held', nodes, limit: limitOf(host), time: host.time() });
    else host.emit({ kind: 'call-held', nodes });
  }
}
