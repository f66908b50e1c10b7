import { type CompletedFencing, updateFencingRecord } from '../../../cib/document/fencings.js';
import type { Request } from '../../../cib/operations/request.js';
import type { CibError } from '../../../cib/result/error.js';
import { setStandby } from '../../../lib/clients/cib/start-state.js';
import { earliest } from '../../../lib/os/machine.js';
import { limitOf } from '../fencing/loop-limit.js';
import type { NodeRecord } from '../nodes/nodes.js';
import type { DcHost } from './host.js';
import type { Outbox } from './outbox.js';
import { absence, configuration, fenced, isUnaccounted, presence, withoutAttributes } from './records.js';

const RETRY_INTERVAL_MS = 1000;
const MAX_WRITE_FAILURES = 10;

/**
 * Keeps the status section up to date: claims the CIB, records nodes and fencing, requests each node's resource
 * history, and acknowledges joins. Events only mark state as outdated; `reconcile` takes the next step, so any step can
 * be interrupted and repeated.
 */
export class Integration {
  private claim: 'due' | 'sent' | 'held' = 'due';
  /** The round of each node's sync; `done` once its history is in the CIB. */
  private readonly syncs = new Map<number, number | 'done'>();
  /** The deadline of each node's outstanding sync. A new round does not extend it. */
  private readonly dueAt = new Map<number, number>();
  /** Nodes whose history is in this CIB from the previous term, and needs no rewrite. */
  private readonly continuing: Set<number>;
  /** Ids of nodes whose fencing is in the CIB. */
  private readonly recorded = new Set<string>();
  /** The ledger's counted fencings that are in the CIB. */
  private recordedCounts: readonly CompletedFencing[] = [];
  /** By node, the value of `standby` that it could not write during its last sync. */
  private readonly standby = new Map<number, string | undefined>();
  private round = 0;
  private isPresenceDue = true;
  private isConfigurationDue = true;
  private isJoinAckDue = false;
  private failures = 0;
  /** When the CIB is claimed again after a failed write. */
  private retryAt: number | undefined;

  /**
   * @param isBeingFenced a node that is being fenced must not join, because the fencing result would mark its newly
   *   started resources as stopped
   */
  constructor(
    private readonly host: DcHost,
    private readonly outbox: Outbox,
    private readonly isBeingFenced: (node: NodeRecord) => boolean,
    continuing: readonly number[],
  ) {
    this.continuing = new Set(continuing);
  }

  get deadline(): number | undefined {
    return earliest(this.retryAt, this.writeDueAt, ...this.dueAt.values());
  }

  private get writeDueAt(): number | undefined {
    const { writingSince } = this.outbox;
    return writingSince === undefined ? undefined : writingSince + this.host.options.finalizationTimeout;
  }

  /** Ids of the nodes with an outstanding sync. */
  get awaited(): number[] {
    return [...this.dueAt.keys()];
  }

  /**
   * Check the timeouts. If the DC's own join is also outstanding, the CIB manager is at fault and the DC resigns.
   * @returns the nodes that have missed the join timeout
   */
  tick(): NodeRecord[] {
    const { host } = this;
    if (host.now >= (this.retryAt ?? Infinity)) this.retryAt = undefined;
    const late = [...this.dueAt].filter(([, at]) => at <= host.now).map(([id]) => id);
    const isOwnFault = late.length > 0 && this.dueAt.has(host.self.id);
    if (!isOwnFault && host.now < (this.writeDueAt ?? Infinity)) return host.nodes.markSilent(late);
    host.resign('the CIB manager does not answer');
    return [];
  }

  get holdsClaim(): boolean {
    return this.claim === 'held';
  }

  /** The start states that joined nodes could not write. */
  get startStates(): Request[] {
    return this.admissible().flatMap((node) => {
      const value = this.standby.get(node.id);
      return value === undefined ? [] : [setStandby(node, value)];
    });
  }

  isSynced({ id }: NodeRecord): boolean {
    return this.syncs.get(id) === 'done';
  }

  /** Claim the CIB and rewrite the whole status section, which can no longer be trusted. */
  restart(): void {
    this.claim = 'due';
    this.syncs.clear();
    this.dueAt.clear();
    this.continuing.clear();
    this.recorded.clear();
    this.recordedCounts = [];
    this.nodesChanged();
  }

  nodesChanged(): void {
    this.isPresenceDue = true;
    this.isConfigurationDue = true;
  }

  /** A node's history must be written again before it gets more actions. */
  desync(node: number): void {
    this.syncs.delete(node);
    this.continuing.delete(node);
    this.nodesChanged();
  }

  nodeFenced(id: string): void {
    this.recorded.delete(id);
    this.desync(Number(id));
  }

  /** Nodes ignore orders from a DC that they have not elected yet, so unanswered ones are sent again. */
  reelected(): void {
    for (const [node, round] of this.syncs) if (round !== 'done') this.syncs.delete(node);
    this.isJoinAckDue = true;
  }

  synced(node: number, round: number, standby?: string): void {
    if (this.syncs.get(node) !== round) return;
    this.standby.set(node, standby);
    this.syncs.set(node, 'done');
    this.dueAt.delete(node);
    this.isJoinAckDue = true;
    this.nodesChanged();
  }

  written(id: number, error: CibError | undefined): void {
    const { host } = this;
    const purpose = this.outbox.written(id);
    if (purpose === 'claim' && !error && this.claim === 'sent') this.claim = 'held';
    if (purpose === undefined || !error) return;
    if (purpose === 'optional' && error.code !== 'ECOMM') {
      if (error.code !== 'ENXIO' && error.code !== 'no_quorum')
        host.log('warning', `Could not update the nodes in the CIB: ${error.message}`);
      return;
    }
    const reason = error.code === 'ENXIO' ? 'it no longer names this node as DC' : error.message;
    host.log('notice', `Could not update the CIB (will retry): ${reason}`);
    if (this.claim === 'due') return;
    this.restart();
    if (++this.failures > 1) this.retryAt = host.now + RETRY_INTERVAL_MS;
    if (this.failures >= MAX_WRITE_FAILURES) host.resign(`could not update the CIB: ${reason}`);
  }

  /** Nodes are joining, or the CIB is not claimed. */
  get isJoining(): boolean {
    return !this.holdsClaim || this.admissible().some((node) => !this.isSynced(node));
  }

  private admissible(): NodeRecord[] {
    return this.host.nodes
      .all()
      .filter((node) => node.controller === 'joined' || (node.controller === 'joining' && !this.isBeingFenced(node)));
  }

  /** @returns whether the CIB is up to date, so that a transition can be calculated */
  reconcile(): boolean {
    const { host, outbox } = this;
    for (const id of this.awaited) if (!this.admissible().some((node) => node.id === id)) this.dueAt.delete(id);
    if (this.claim === 'due' && this.retryAt === undefined) {
      this.claim = 'sent';
      outbox.claim();
    }
    if (!this.holdsClaim) return false;
    if (this.isPresenceDue) this.writePresence();
    // A fenced node's old history is erased before the node writes its new one.
    if (outbox.writingSince !== undefined) return false;
    this.requestSyncs();
    if (this.isJoining) return false;
    if (this.isConfigurationDue) {
      this.isConfigurationDue = false;
      outbox.write(configuration(host.properties, host.nodes), 'optional');
      return false;
    }
    if (this.isJoinAckDue) outbox.order({ kind: 'welcome', nodes: this.admissible().map(({ id }) => id) });
    this.isJoinAckDue = false;
    this.failures = 0;
    return !this.awaitsFencing;
  }

  /**
   * Whether the DC must wait for a fencing result before it calculates a transition. There are two cases:
   * - The DC itself is being fenced and no other node could take over. Its own join at boot was not checked.
   * - Pending fencing blocks the join of a node that may be running resources. The scheduler would see that node as
   *   merely pending, which does not prevent the promotion of another instance.
   */
  private get awaitsFencing(): boolean {
    const { self, nodes, ledger } = this.host;
    const mayRunResources = ({ controller, expected }: NodeRecord) => controller === 'joining' && expected !== 'down';
    return ledger.pendingFor(self.name).length > 0 || nodes.all().some(mayRunResources);
  }

  private writePresence(): void {
    const { host, outbox } = this;
    this.isPresenceDue = false;
    const nodes = host.nodes.all();
    const unrecorded = host.ledger.fencedNodes.filter(({ id }) => !this.recorded.has(id));
    const { countedFencings } = host.ledger;
    const uncounted = countedFencings.filter((fencing) => !this.recordedCounts.includes(fencing));
    const { hasLegacyAgents } = host.options;
    const accounted = nodes.filter((node) => !isUnaccounted(node));
    const rebooted = nodes.filter(({ hasStaleAttributes }) => hasStaleAttributes);
    outbox.write([
      ...presence(accounted, host.isQuorate(), hasLegacyAgents),
      ...rebooted.map(({ id }) => withoutAttributes(String(id))),
      ...unrecorded.flatMap((node) => fenced(node, host.time())),
      ...(limitOf(host).count > 0 ? uncounted.map(updateFencingRecord) : []),
    ]);
    for (const node of nodes.filter(isUnaccounted)) outbox.write([absence(node, hasLegacyAgents)], 'optional');
    for (const { id } of unrecorded) this.recorded.add(id);
    this.recordedCounts = countedFencings;
    for (const node of rebooted) node.hasStaleAttributes = false;
    for (const { name } of [...unrecorded, ...rebooted]) host.emit({ kind: 'forget-attributes', node: name });
  }

  private requestSyncs(): void {
    const nodes = this.admissible()
      .filter(({ controller }) => controller === 'joined' || this.host.ledger.isCurrent)
      .map(({ id }) => id)
      .filter((id) => !this.syncs.has(id));
    if (nodes.length === 0) return;
    const round = ++this.round;
    for (const id of nodes) {
      this.syncs.set(id, round);
      if (!this.dueAt.has(id)) this.dueAt.set(id, this.host.now + this.host.options.integrationTimeout);
    }
    const rewrite = nodes.filter((id) => !this.continuing.has(id));
    this.outbox.order({
      kind: 'sync',
      round,
      nodes,
      rewrite,
      fencings: this.host.ledger.recent,
    });
  }
}
