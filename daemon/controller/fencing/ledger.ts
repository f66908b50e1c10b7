import type { CompletedFencing } from '../../../cib/document/fencings.js';
import {
  type FencingAction,
  mayBeSameBoot,
  type PendingFencing,
  UNSEEN_BOOT,
} from '../../../lib/clients/fencer/fencer.js';
import { isSameName, type NodeIdentity } from '../../../lib/clients/membership/registry.js';
import { invariant } from '../../../lib/os/invariant.js';
import type { Candidate } from '../election/election.js';
import { type ClusterNodes, NO_TIME, type NodeRecord } from '../nodes/nodes.js';

/** The number of action ids to remember: at least the length of the fencer's history. */
const MAX_REMEMBERED = 500;
const MAX_RECENT = 32;

export interface FencedNode extends NodeIdentity {
  /** The boot that was fenced, unless the node had shut down cleanly. */
  readonly boot: string | undefined;
}

/**
 * Which boot of each node may be running resources, and which nodes are being fenced. The CIB says what they run.
 * Every controller keeps a ledger, so that a fencing result is not lost with the DC that requested it.
 *
 * A successful fencing declares all of its target's resources stopped. The result can arrive after the target has
 * booted again, so two independent rules keep it from affecting resources that started later:
 *
 * - A result counts only for the boot that it names (`isConclusive`).
 * - A node does not join while its fencing may be pending (`admit`). This also covers manual confirmations, and
 *   keeps resources off a node that a device is about to switch off.
 */
export class FencingLedger {
  /** False while the fencer cannot list the pending actions. The last known list stays in effect. */
  isCurrent = true;
  private pending: readonly PendingFencing[] = [];
  /** Ids of the actions whose results have been accounted for. */
  private readonly known = new Set<string>();
  /** By CIB id, the nodes that were fenced and have not joined since. */
  private readonly fenced = new Map<string, FencedNode>();
  /** By node id, the fencing that counts for `fencing-loop-limit`. It outlasts a rebooted node's join of itself. */
  private readonly counted = new Map<number, CompletedFencing>();
  /** By node id, the last boot that may have run resources, unless it has been fenced since. */
  private readonly serving = new Map<number, string | undefined>();

  constructor(private readonly nodes: ClusterNodes) {}

  setPending(actions: readonly PendingFencing[] | undefined): void {
    this.isCurrent = actions !== undefined;
    if (actions) this.pending = actions.filter(({ id, action }) => action !== 'on' && !this.known.has(id));
  }

  get allPending(): readonly PendingFencing[] {
    return this.pending;
  }

  pendingFor(name: string): FencingAction[] {
    return this.pending.filter(({ target }) => isSameName(target, name));
  }

  get pendingTargets(): string[] {
    return this.pending.map(({ target }) => target);
  }

  servingBoot(node: NodeRecord | undefined): string | undefined {
    return node && this.serving.get(node.id);
  }

  /**
   * Record the boot id from a controller's candidacy.
   * @returns whether the boot id has changed
   */
  noteBoot(node: NodeRecord, { boot, hasServed }: Candidate): boolean {
    const hasBootChanged = !mayBeSameBoot(boot, node.boot);
    const hasRebooted = node.expected === 'member' && !mayBeSameBoot(boot, this.servingBoot(node));
    if (hasRebooted && !hasServed) node.hasStaleAttributes ??= true;
    node.boot = boot;
    // A node that has just booted may have joined as its own DC before its first candidacy arrived here.
    if (node.controller === 'joined') this.serving.set(node.id, boot);
    return hasBootChanged;
  }

  /**
   * A node that has not joined this partition has run resources elsewhere: it must be fenced if it is lost, unless that
   * boot is fenced already.
   */
  noteServing(node: NodeRecord | undefined): void {
    if (node?.controller !== 'joining') return;
    if (node.boot !== undefined && node.boot === this.fenced.get(String(node.id))?.boot) return;
    this.expectMember(node);
    this.serving.set(node.id, node.boot);
  }

  /**
   * A node has joined a DC, and takes its orders.
   * @param isOurDc false for the DC of another term, as when a booting node first joins itself
   */
  admit(node: NodeRecord, isOurDc: boolean): void {
    // Our DC has erased the stale attributes, and the next DC must not erase the new ones.
    if (isOurDc) node.hasStaleAttributes = undefined;
    // It has also recorded the fencing, before it let the node sync.
    if (isOurDc && node.controller !== 'expelled') this.counted.delete(node.id);
    if (node.controller !== 'joining') return;
    this.expectMember(node);
    if (!isOurDc && (!this.isCurrent || this.pendingFor(node.name).length > 0)) return;
    this.serving.set(node.id, node.boot);
    node.controller = 'joined';
    node.hasStaleAttributes = undefined;
  }

  private expectMember(node: NodeRecord): void {
    node.expected = 'member';
    this.clear(String(node.id));
  }

  /**
   * Whether the action's success proves that the target runs no resources. It does not if the target has rebooted and
   * rejoined since.
   */
  isConclusive({ target, boot }: FencingAction): boolean {
    const node = this.nodes.byName(target);
    return mayBeSameBoot(boot, this.servingBoot(node)) || boot === node?.boot;
  }

  /**
   * Note a result, which may arrive by several routes.
   * @returns whether it is new
   */
  end(id: string): boolean {
    if (this.known.has(id)) return false;
    this.pending = this.pending.filter((action) => action.id !== id);
    this.known.add(id);
    const [oldest = id] = this.known;
    if (this.known.size > MAX_REMEMBERED) this.known.delete(oldest);
    return true;
  }

  /**
   * Mark an action that the DC has processed as ended, so that a late result cannot affect a target that rejoins. While
   * the target is absent the action stays pending: this node needs the result, or it would fence the target again as
   * the next DC. This method is called again when the target joins.
   */
  accountedByDc(id: string): void {
    const action = this.pending.find((each) => each.id === id);
    if (!action || this.nodes.byName(action.target)?.controller !== 'absent') this.end(id);
  }

  hasEnded(id: string): boolean {
    return this.known.has(id);
  }

  get recent(): string[] {
    return [...this.known].slice(-MAX_RECENT);
  }

  /**
   * @param countedAt the time in seconds since 1970-01-01 UTC, unless an operator asked for the fencing
   * @returns the node; undefined if the cluster has no node of that name
   */
  markFenced(name: string, boot?: string, countedAt?: number): NodeIdentity | undefined {
    const identity = this.nodes.registry.resolve(name);
    if (!identity) return undefined;
    const node = this.nodes.byName(name);
    // If the node is fenced twice, keep the first boot id, which the DC may not have recorded yet.
    const wasDown = node?.expected === 'down';
    this.fenced.set(identity.id, { ...identity, boot: wasDown ? this.fenced.get(identity.id)?.boot : boot });
    if (node && !wasDown && boot !== undefined && boot !== UNSEEN_BOOT && countedAt !== undefined)
      this.counted.set(node.id, { node: identity.id, boot, time: countedAt });
    if (node) node.expected = 'down';
    this.serving.delete(Number(identity.id));
    if (node?.controller === 'absent' && node.member > 0) node.member = NO_TIME;
    if (node?.controller === 'joined') node.controller = 'expelled';
    return identity;
  }

  get fencedNodes(): readonly FencedNode[] {
    return [...this.fenced.values()];
  }

  get countedFencings(): readonly CompletedFencing[] {
    return [...this.counted.values()];
  }

  /** Clear a node's fenced state, because it may run resources again. */
  clear(id: string): void {
    this.fenced.delete(id);
  }

  /** Another partition may have fenced the absent nodes, or started resources on them. */
  forgetAbsentNodes(): void {
    this.fenced.clear();
    this.counted.clear();
    for (const node of this.nodes.all().filter(({ online }) => online === 0)) {
      node.expected = undefined;
      this.serving.delete(node.id);
    }
  }

  check(): void {
    for (const { id } of this.fenced.values())
      invariant(this.nodes.get(Number(id))?.controller !== 'joined', 'a fenced node has not joined');
    for (const { id } of this.pending) invariant(!this.known.has(id), 'a fencing action that has ended is not pending');
  }
}
