import { REMOTE } from './configuration.js';
import type { Site } from './site.js';

/** How often a node that runs nothing may be fenced in a row. Each lost result or lost DC can cause a repetition. */
const MAX_REPETITIONS = 5;

/**
 * Which fencing is justified, judged by the state of the host that it hits. A healthy boot that has joined the quorate
 * partition is never fenced. Fencing any other host is harmless, and only bounded.
 */
export class FencingRules {
  /** The boots that have had a fault since the cluster last recovered, as `NODE BOOT`. */
  private readonly faulty = new Set<string>();
  /** By node, the run of its daemons in which an agent has last run for the quorate partition. */
  private readonly joined = new Map<string, object | undefined>();
  /** By node, the operators' requests that have not succeeded yet. They hit whichever boot is up. */
  private readonly requests = new Map<string, number>();
  /** By node, how often it was fenced since its last fault. */
  private readonly repetitions = new Map<string, number>();
  /** A faulty boot has carried the remote node's connection. */
  private hasLostRemoteHost = false;
  /** The boots on which that connection has been started, or between which it has migrated. */
  private readonly carriers = new Set<string>();
  private hasLostQuorum = false;
  /** A node may have been unable to take over that connection, or it was between two nodes. */
  isTakeoverInDoubt = false;

  constructor(private readonly site: Site) {}

  private bootOf(node: string): string {
    return `${node} ${this.site.bootOf(node)}`;
  }

  private daemonsOf(node: string): object | undefined {
    return this.site.remotes.get(node)?.daemon ?? this.site.machineOf(node);
  }

  /** The node's current boot has a fault, or the configuration asks for its fencing. */
  blame(node: string): void {
    this.faulty.add(this.bootOf(node));
    this.repetitions.delete(node);
    this.hasLostRemoteHost ||= this.site.remote.lastHost === node;
  }

  carryConnection(...nodes: (string | undefined)[]): void {
    for (const node of nodes) if (node !== undefined) this.carriers.add(this.bootOf(node));
  }

  /** Start-up fencing may then apply to any node that is down. */
  lostQuorum(): void {
    this.hasLostQuorum = true;
  }

  requested(node: string): void {
    this.requests.set(node, (this.requests.get(node) ?? 0) + 1);
  }

  requestSucceeded(node: string): void {
    this.requests.set(node, (this.requests.get(node) ?? 0) - 1);
  }

  agentRuns(node: string): void {
    if (this.site.isInMajority(node)) this.joined.set(node, this.daemonsOf(node));
  }

  /**
   * A device has switched a node.
   * @returns the violation, if this is one
   */
  check(node: string): string | undefined {
    const daemons = this.daemonsOf(node);
    const count = (this.repetitions.get(node) ?? 0) + 1;
    const isCalm = this.faulty.size === 0 && this.requests.size === 0 && !this.hasLostQuorum;
    const hasJoined = daemons !== undefined && this.joined.get(node) === daemons;
    const isJustified =
      this.faulty.has(this.bootOf(node)) || (this.requests.get(node) ?? 0) > 0 || this.isUnreachable(node);
    this.blame(node);
    this.repetitions.set(node, count);
    if (!isJustified && (hasJoined || isCalm)) return `healthy ${node} was fenced`;
    return count > MAX_REPETITIONS ? `${node} was fenced ${count} times for one fault` : undefined;
  }

  /** The remote node goes with the host of its connection, if no other node can take that over. */
  private isUnreachable(node: string): boolean {
    const isPinned = this.site.configuration.remote === 'pinned';
    const hasLostCarrier = this.hasLostRemoteHost || [...this.carriers].some((boot) => this.faulty.has(boot));
    return node === REMOTE && (this.isTakeoverInDoubt ? hasLostCarrier : isPinned && this.hasLostRemoteHost);
  }

  recovered(): void {
    this.faulty.clear();
    this.carriers.clear();
    this.requests.clear();
    this.repetitions.clear();
    this.hasLostRemoteHost = false;
    this.isTakeoverInDoubt = false;
    this.hasLostQuorum = false;
  }
}
