import { isSameName } from '../clients/membership/registry.js';
import { earliest } from '../host/machine.js';
import { includesName } from './device.js';

/** A hung fencer must not keep nodes from joining for ever. */
const HISTORY_TIMEOUT_MS = 30_000;
/** In protocol 1 one fencer sends its history, which is empty after a boot. The others send only pending actions. */
const OLD_BUILD_TIMEOUT_MS = 5000;

/** What a fencer knows of the other nodes. */
export class Peers {
  /** Nodes whose fencers are in the process group. */
  fencers: readonly string[] = [];
  /** Members of the cluster layer. */
  members: readonly string[] = [];
  isQuorate = false;
  /** When the wait for the peers' histories ends. */
  deadline: number | undefined;
  /** The last known boot of each node, by its name in lower case. */
  private readonly boots = new Map<string, string | undefined>();
  /** Fencers whose history has not arrived since this one started; undefined before it is in the group. */
  private awaited: readonly string[] | undefined;

  constructor(private readonly node: string) {}

  regroup(fencers: readonly string[], now: number): void {
    this.fencers = fencers;
    if (!this.awaited) this.deadline = now + HISTORY_TIMEOUT_MS;
    this.expect((this.awaited ?? fencers).filter((peer) => peer !== this.node && fencers.includes(peer)));
  }

  /** @param boot undefined from a build that sends none */
  historyReceived(from: string, boot: string | undefined, now: number): void {
    this.boots.set(from.toLowerCase(), boot);
    if (!this.awaited || from === this.node) return;
    if (boot === undefined) this.deadline = earliest(this.deadline, now + OLD_BUILD_TIMEOUT_MS);
    this.expect(this.awaited.filter((peer) => !isSameName(peer, from)));
  }

  tick(now: number): void {
    if (now >= (this.deadline ?? Infinity)) this.expect([]);
  }

  private expect(peers: readonly string[]): void {
    this.awaited = peers;
    if (peers.length === 0) this.deadline = undefined;
  }

  /** Until then, an empty list of pending actions means "not known yet". */
  get haveSentHistory(): boolean {
    return this.awaited?.length === 0;
  }

  bootOf(node: string): string | undefined {
    return this.boots.get(node.toLowerCase());
  }

  /** Whether a node is in the cluster, so that its sbd has no reason to reset it. Its fencer may be down. */
  isPresent(node: string): boolean {
    return includesName(this.fencers, node) || includesName(this.members, node);
  }
}
