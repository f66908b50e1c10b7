import { REMOTE } from './configuration.js';
import type { Site } from './site.js';
import { Witnesses } from './witnesses.js';

/** The right to fence a node once. */
interface Allowance {
  readonly node: string;
  /** The boot that had the fault. Undefined for an operator's request, which hits whichever boot is up. */
  readonly boot: number | undefined;
}

/**
 * Which fencing the injected faults justify. A fault allows one fencing of the boot that had it. The device may find
 * a later boot that has not joined yet; once one has joined, the allowance is void.
 */
export class Allowances {
  private open: Allowance[] = [];
  /** By node, the operators' requests that have not succeeded yet. */
  private readonly requests = new Map<string, number>();

  /** By operation id, the fencing whose result no fencer has announced yet. */
  private readonly unreported = new Map<string, { readonly target: string; readonly fencers: ReadonlySet<string> }>();
  private hasSplit = false;
  /** Targets of operations that have had a further order since a one-sided partition. */
  private readonly reordered = new Set<string>();
  /** By target, the owner of a fencing that was ordered before the two had met. */
  private readonly unseen = new Map<string, string>();
  /** Targets of migrations whose source was lost. One that is down is fenced, even if it just has been. */
  private readonly exposed = new Set<string>();
  /** By resource, the migration that has begun and not ended. */
  readonly migrations = new Map<string, { readonly source: string; readonly target?: string | undefined }>();
  /** Targets of fencing that a partition without quorum has ordered. */
  private readonly lone = new Set<string>();
  readonly witnesses: Witnesses;

  constructor(private readonly site: Site) {
    this.witnesses = new Witnesses(site);
    // After a one-sided partition, the owner orders another node while the first is still at work.
    site.power.onOverlap = (target) => this.reordered.delete(target) && this.grant(target);
  }

  grant(node: string): void {
    this.open.push({ node, boot: this.site.bootOf(node) });
  }

  /** For a fault that lasts, or recurs until the node is fenced. */
  grantOnce(node: string): void {
    if (!this.open.some((other) => other.node === node && other.boot === this.site.bootOf(node))) this.grant(node);
  }

  /** The remote node goes with the host of its connection, if no other node can take that over. */
  grantWithRemote(node: string): void {
    this.grantOnce(node);
    if (this.site.remote.lastHost === node) this.grantOnce(REMOTE);
  }

  grantRequest(node: string): void {
    this.requests.set(node, (this.requests.get(node) ?? 0) + 1);
    this.open.push({ node, boot: undefined });
  }

  /** A request that was merged with another has used no allowance, and must leave none behind. */
  requestSucceeded(node: string): void {
    const left = Math.max(0, (this.requests.get(node) ?? 0) - 1);
    this.requests.set(node, left);
    // Another fencing of the node is under way, and the request may have used the allowance for that one.
    if (this.site.power.isSwitching(node) || [...this.unreported.values()].some(({ target }) => target === node))
      return;
    const spare = this.open.filter((allowance) => allowance.node === node && allowance.boot === undefined).slice(left);
    this.open = this.open.filter((allowance) => !spare.includes(allowance));
    // The reboot has used the allowance for the DC's `off`, which may still be on its way.
    if (spare.length > 0 && this.site.configuration.options['fencing-action'] === 'off') this.grant(node);
  }

  /** A node has failed or was cut off. It may have carried the remote node's connection. */
  nodeLost(name: string): void {
    const { site } = this;
    this.witnesses.lose(name);
    if (site.remote.lastHost === name || this.migrations.has(REMOTE)) this.grant(REMOTE);
    for (const { source, target } of this.migrations.values())
      if ((site.remotes.get(source)?.lastHost ?? source) === name && target) this.exposed.add(target);
    this.fencerLost(name);
  }

  /** Another node repeats the fencing that this one was doing, or has not reported yet. */
  fencerLost(name: string): void {
    for (const [id, { target, fencers }] of this.unreported) if (fencers.has(name)) this.repeat(id, target);
  }

  /** In a one-sided partition, every fencer loses the others for a moment. */
  fencersLost(): void {
    this.hasSplit = true;
    for (const [id, { target }] of this.unreported) this.repeat(id, target);
  }

  private repeat(id: string, target: string): void {
    this.unreported.delete(id);
    this.grant(target);
  }

  /** The owner of a fencing operation has asked a node to run the device. */
  ordered(id: string, target: string, owner: string, delegate: string): void {
    if (this.hasSplit && this.unreported.has(id)) this.reordered.add(target);
    if (!this.unreported.has(id) && !this.site.machineOf(owner)?.fencerHasMet(target)) this.unseen.set(target, owner);
    // The quorate partition does not know of the operation, even if the two merge before the device switches.
    if (!this.unreported.has(id) && !this.site.isInMajority(owner)) this.lone.add(target);
    this.unreported.set(id, { target, fencers: new Set([owner, delegate]) });
  }

  /** Whether the DC cannot use the result of the fencing that has just switched a node off. */
  isResultLost(target: string): boolean {
    const owner = this.unseen.get(target);
    this.unseen.delete(target);
    // The target has appeared since the order, so the result may be about an earlier boot.
    const hasAppeared = owner !== undefined && this.site.machineOf(owner)?.fencerHasMet(target) === true;
    return this.lone.delete(target) || hasAppeared;
  }

  reported(id: string): void {
    this.unreported.delete(id);
  }

  /** A boot has joined the cluster. */
  joined(node: string): void {
    const current = this.site.bootOf(node);
    this.open = this.open.filter(({ node: name, boot = current }) => name !== node || boot === current);
  }

  /** @returns whether the node may be fenced; that uses up an allowance */
  take(node: string): boolean {
    const own = this.open.filter((allowance) => allowance.node === node);
    const taken = own.find(({ boot }) => boot !== undefined) ?? own[0];
    this.open = this.open.filter((allowance) => allowance !== taken);
    if (taken) return true;
    return !this.site.isServing(node) && (this.exposed.delete(node) || !this.witnesses.knowOf(node));
  }

  clear(): void {
    this.open = [];
    this.requests.clear();
    this.unreported.clear();
    this.lone.clear();
    this.reordered.clear();
    this.unseen.clear();
    this.exposed.clear();
    this.hasSplit = false;
  }
}
