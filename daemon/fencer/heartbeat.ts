/** The history that a fencer repeats while fencing is pending. Its return shows that this node has missed nothing. */

import type { LogLevel } from '../../lib/os/logging/log.js';
import { earliest } from '../../lib/os/machine.js';
import { Delivery, HEARTBEAT_INTERVAL_MS } from './delivery.js';
import type { FencerSettings } from './events.js';
import type { Entry, FencingHistory } from './history.js';
import type { LocalDevices } from './local.js';
import type { Message } from './messages.js';
import type { OwnedOperation } from './operation.js';
import type { Peers } from './peers.js';
import type { Races } from './races.js';

interface Fencer extends Pick<FencerSettings, 'boot'> {
  readonly local: LocalDevices;
  readonly peers: Peers;
  readonly history: FencingHistory;
  readonly owned: ReadonlyMap<string, OwnedOperation>;
  readonly races: Races;
  now(): number;
  send(message: Message): void;
  log(level: LogLevel, text: string): void;
  /** These fencers have been silent for too long. */
  lost(fencers: readonly string[]): void;
}

export class Heartbeat {
  private readonly delivery = new Delivery();
  /** While there is no quorum: the operations that were pending when it was lost. No agent runs for them. */
  interrupted: readonly string[] = [];

  constructor(private readonly fencer: Fencer) {}

  /**
   * When the next heartbeat is due. An operation's timeout also triggers a heartbeat, and takes effect only once that
   * heartbeat has been delivered back to this node.
   */
  get deadline(): number | undefined {
    const { peers, owned } = this.fencer;
    if (this.delivery.isHeartbeatInFlight) return undefined;
    return earliest(...[peers, ...owned.values()].map(({ deadline }) => deadline));
  }

  tick(now: number): void {
    const { history, peers, log, lost } = this.fencer;
    if (now < (this.deadline ?? Infinity)) return;
    const { pending } = history;
    this.send(pending);
    if (now < (peers.deadline ?? Infinity)) return;
    const silent = peers.countInterval(pending.length > 0);
    for (const peer of silent) log('warning', `The fencer of ${peer} does not respond; continuing without it`);
    lost(silent);
  }

  send(entries: readonly Entry[] = this.fencer.history.pending): void {
    const { local, boot, now, send } = this.fencer;
    const serial = this.delivery.sent(now());
    const switching = local.switching(now());
    local.needsAnnouncement = false;
    send({ kind: 'history', entries, boot, serial, switching });
  }

  /** After a change of the members. An earlier heartbeat could return before its effects, such as quorum loss, are known. */
  renew(): void {
    if (this.delivery.isHeartbeatInFlight) this.send();
  }

  returned(serial: number, now: number): void {
    const { peers, owned, races } = this.fencer;
    if (!this.delivery.isLatest(serial)) return;
    const stall = this.delivery.returned(now);
    if (stall > 0) peers.deadline = undefined;
    if (this.delivery.hasJustResumed) this.send();
    for (const [id, operation] of [...owned]) {
      operation.postpone(stall);
      // An agent that had to queue for its device still has its own timeout.
      if (peers.isSwitching(id) || races.get(id)?.isDelaying) operation.awaitAgent(now, HEARTBEAT_INTERVAL_MS);
      operation.tick(now);
    }
  }

  /**
   * Notifies the peers before an agent fences or unfences a node, so that they keep the operation pending. If this host was
   * paused, the round trip also delivers the events that it missed before the agent runs.
   */
  announceSwitching(now: number): void {
    const { local, peers } = this.fencer;
    if (!local.needsAnnouncement && !this.delivery.isHeartbeatInFlight && peers.areInSync)
      local.runAnnounced(this.refusalReason, now);
    if (local.needsAnnouncement) this.send();
  }

  private readonly refusalReason = (operation: string): string | undefined => {
    const { history, peers } = this.fencer;
    const owner = history.get(operation)?.owner;
    if (owner !== undefined && !peers.fencers.includes(owner)) return `Fencer of ${owner} was lost`;
    return this.interrupted.includes(operation) ? 'Quorum was lost' : undefined;
  };
}
