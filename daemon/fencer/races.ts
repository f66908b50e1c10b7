/**
 * After a split, each of two nodes may keep quorum and fence the other: a race. One of them therefore waits. This file
 * decides which of a fencer's operations are in a race, and their delay; `race.ts` does the waiting. See
 * docs/design/fencing.md.
 */
import {
  type FencingAction,
  type FencingEvent,
  type FencingRequest,
  mayBeSameBoot,
  UNSEEN_BOOT,
} from '../../lib/clients/fencer/fencer.js';
import { isSameName } from '../../lib/clients/membership/registry.js';
import type { Configuration } from '../../lib/fencing/configuration.js';
import { includesName } from '../../lib/fencing/device.js';
import { previousWait } from '../../lib/fencing/previous-race.js';
import { mayRace, type RaceView, raceWait } from '../../lib/fencing/race.js';
import type { LogLevel } from '../../lib/os/logging/log.js';
import { earliest } from '../../lib/os/machine.js';
import type { FencerSettings, Voters } from './events.js';
import type { Entry } from './history.js';
import type { LocalDevices } from './local.js';
import type { Operation } from './messages.js';
import type { OwnedOperation } from './operation.js';
import { DeviceOutage } from './outage.js';
import type { Peers } from './peers.js';
import { Race, type RaceDelay } from './race.js';
import { StorageAccess } from './storage.js';

export interface RacesHost {
  readonly settings: FencerSettings;
  readonly local: LocalDevices;
  readonly peers: Peers;
  /** The operations that this fencer drives, by id. */
  readonly owned: ReadonlyMap<string, OwnedOperation>;
  configuration(): Pick<Configuration, 'race' | 'previousDelays'>;
  /** What a local client has asked for, until it has the result. */
  clientOf(id: string): { readonly request?: FencingRequest; readonly voters?: Voters | undefined } | undefined;
  /** Monotonic milliseconds. */
  now(): number;
  log(level: LogLevel, text: string): void;
  notify(event: FencingEvent): void;
}

export class Races {
  /** After a failed fencing, it finds out when the peer's devices answer again. */
  readonly outage: DeviceOutage;
  /** One for each owned operation. It has an effect only if one of two nodes fences the other. */
  private readonly races = new Map<string, Race>();
  /** The disk devices that have unfenced this node. If it has lost their key, it has lost the race. */
  private readonly storage: StorageAccess;

  constructor(private readonly host: RacesHost) {
    const { settings, local, now } = host;
    this.storage = new StorageAccess(settings, local);
    const reachable = (device: string): void => {
      host.log('notice', `Fence device ${device} answers`);
      host.notify({ kind: 'reachable' });
    };
    this.outage = new DeviceOutage({ local, now, reachable });
  }

  get deadline(): number | undefined {
    return earliest(this.outage.deadline, ...[...this.races.values()].map(({ deadline }) => deadline));
  }

  get(id: string): Race | undefined {
    return this.races.get(id);
  }

  /** Undefined unless the operation is in a race. Its `off` or `reboot` then has to wait. */
  raceOf(id: string): Race | undefined {
    const operation = this.host.owned.get(id)?.operation;
    return operation && this.raceFactsOf(operation) ? this.races.get(id) : undefined;
  }

  /** Called after every event. */
  review(now: number): void {
    for (const [id, race] of this.races) {
      if (this.host.owned.has(id)) race.review(now);
      else this.races.delete(id);
    }
  }

  /** Called for every new operation, in the message order. */
  operationRecorded(id: string): void {
    for (const race of this.races.values()) race.successors.add(id);
  }

  /** Called when this fencer starts to drive an operation. */
  begin(own: OwnedOperation): Race {
    const { operation } = own;
    const { id, target } = operation;
    const { settings, local, peers, owned, log, now, notify } = this.host;
    const race = new Race(operation, () => this.delayOf(operation), {
      node: settings.node,
      local,
      log,
      now,
      time: settings.now,
      isTargetPresent: () => peers.isPresent(target),
      hasTargetRebooted: () => this.hasTargetRebooted(own),
      ownStorage: () => this.storage.devices,
      cutOff: () => this.reportOwnFencing(operation),
      targetReturned: () => {
        // The DC only wanted the fencing because the target was lost. It asks again if it has another reason.
        // The previous release keeps its own wait, and would then win against the rule.
        const isWithdrawn = this.isRequestedByDc(id) && owned.has(id) && !peers.hasPreviousRelease(target);
        if (isWithdrawn) own.withdraw();
        return isWithdrawn;
      },
      postpone: (duration) => own.postpone(duration),
      waitChanged: () => notify({ kind: 'history' }),
    });
    race.wasSplit = this.isForLostNode(id) && !includesName(peers.fencers, target);
    this.outage.pause();
    this.races.set(id, race);
    race.review(now());
    return race;
  }

  /** The DC has planned a new operation for a lost peer, whose fencer is back with the same boot. */
  isOutdated(own: OwnedOperation): boolean {
    const { operation } = own;
    const isBack = includesName(this.host.peers.fencers, operation.target) && !this.hasTargetRebooted(own);
    return (
      isBack &&
      this.isForLostNode(operation.id) &&
      (this.host.configuration().race?.gap ?? 0) > 0 &&
      this.raceFactsOf(operation) !== undefined
    );
  }

  private isForLostNode(id: string): boolean {
    return this.host.clientOf(id)?.request?.isLost === true;
  }

  private hasTargetRebooted({ operation: { target }, boot }: OwnedOperation): boolean {
    const { peers } = this.host;
    return peers.isPresent(target) && boot !== UNSEEN_BOOT && !mayBeSameBoot(boot, peers.bootOf(target));
  }

  /**
   * Called with every result, before its client gets it.
   * @param operation undefined for a manual confirmation
   */
  operationEnded(action: FencingAction, operation: Operation | undefined): void {
    this.storage.note(action);
    if (action.state === 'success' && action.action !== 'on') this.outage.pause();
    // The DC repeats a failed fencing, sooner if it learns that the device is back.
    const willBeRepeated =
      action.state === 'failed' && operation && this.isRequestedByDc(action.id) && this.raceFactsOf(operation);
    if (willBeRepeated && !this.host.peers.isPresent(action.target)) this.outage.failed(operation);
  }

  /**
   * Whether the target has an earlier operation against this node, which then goes first. A request against a member has
   * no delay, so both could otherwise switch at once.
   */
  yieldsToTarget(operation: Operation, { wasSplit, successors }: Race, pending: readonly Entry[]): boolean {
    const isRival = ({ operation: other, owner }: Entry): boolean =>
      isSameName(owner, operation.target) &&
      isSameName(other.target, this.host.settings.node) &&
      other.action !== 'on' &&
      !successors.has(other.id);
    return !wasSplit && this.raceFactsOf(operation) !== undefined && pending.some(isRival);
  }

  /** What decides the delay. Undefined unless there is a race: the target can keep quorum without this node. */
  private raceFactsOf({ id, target, action }: Operation): RaceView | undefined {
    const { race } = this.host.configuration();
    const { request, voters } = this.host.clientOf(id) ?? {};
    if (!race || !voters || action === 'on' || isSameName(target, this.host.settings.node)) return undefined;
    const targetHasPriority = this.isRequestedByDc(id) && (request?.delay ?? 0) > 0;
    const facts = { ...voters, target, targetServesAlone: request?.servesAlone === true, targetHasPriority };
    return mayRace(race, facts) ? facts : undefined;
  }

  /** Only the DC's requests have `hadQuorum`. */
  private isRequestedByDc(id: string): boolean {
    return this.host.clientOf(id)?.request?.hadQuorum !== undefined;
  }

  private delayOf(operation: Operation): RaceDelay | undefined {
    const { race, previousDelays = [] } = this.host.configuration();
    const facts = this.raceFactsOf(operation);
    if (!facts || !race) return undefined;
    if (this.host.peers.hasPreviousRelease(facts.target))
      return { seconds: previousWait(race, previousDelays, facts), isWhole: false };
    const seconds = raceWait(race, facts);
    // The DC's delay is `priority-fencing-delay`, which the wait covers.
    const requested = this.isRequestedByDc(operation.id) ? 0 : operation.delay;
    return seconds === undefined ? undefined : { seconds: seconds + requested, isWhole: true };
  }

  /** Only local clients are notified. The peer has its own result, which covers all of its devices. */
  private reportOwnFencing({ id, target: peer }: Operation): void {
    const { node, boot, now } = this.host.settings;
    this.host.log('error', `This node is cut off from its storage, and does not fence ${peer}`);
    const request = { id: `${id}-own`, target: node, action: 'off', boot, origin: peer, client: 'unknown' } as const;
    const action: FencingAction = { ...request, state: 'success', status: 'done', completedAt: now() };
    this.host.notify({ kind: 'fenced', action });
  }
}
