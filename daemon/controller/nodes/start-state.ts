import type { Request } from '../../../cib/operations/request.js';
import { isTrue } from '../../../cib/options/boolean.js';
import type { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { STANDBY, setStandby } from '../../../lib/clients/cib/start-state.js';
import { touches } from '../../../lib/clients/cib/touches.js';
import type { Log } from '../../../lib/os/logging/log.js';
import type { Emit } from '../effects.js';
import type { NodeRecord } from './nodes.js';

const RETRY_INTERVAL_MS = 1000;

/** A reply counts only if nothing has happened to the attribute since the request with this `stamp`. */
export type StartStateEffect =
  | { readonly kind: 'write-standby'; readonly stamp: number; readonly request: Request }
  | { readonly kind: 'read-standby'; readonly stamp: number }
  /** Tell the controllers that are respawned later in this start of the node. */
  | { readonly kind: 'mark-started' };

export type StartStateEvent =
  | { readonly kind: 'standby-written'; readonly stamp: number; readonly error: CibError | undefined }
  | ({ readonly kind: 'standby-read'; readonly stamp: number } & StandbyReading);

export interface StandbyReading {
  readonly values: readonly string[];
  /** A merge could still replace the configuration. */
  readonly isProvisional: boolean;
}

interface StartStateHost {
  readonly emit: Emit;
  readonly log: Log;
  readonly now: number;
  readonly self: NodeRecord;
  /** Controllers run on more than half of the configured nodes. Quorum does not imply that. */
  readonly hasMajority: boolean;
  isQuorate(): boolean;
}

/** @returns the value of the node attribute `standby` that `PCMK_node_start_state` asks for, if any */
export function standbyFor(state: string | undefined, node: string, log: Log): string | undefined {
  if (!state || state === 'default') return undefined;
  const standby = STANDBY.get(state.toLowerCase());
  if (standby === undefined) log('warning', `Unrecognized start state '${state}', using 'default'`);
  else log('notice', `Forcing node ${node} to join in ${state} state per configured environment`);
  return standby;
}

/**
 * Puts this node in standby or online, once per start (`PCMK_node_start_state`, `pacemakerd --standby`). A merge can
 * drop a write, so every join repeats it until it is final with a majority or an operator has changed it. If the
 * CIB refuses the write, as it does without quorum, the DC assumes the value.
 */
export class StartState {
  /** The local CIB has the value. */
  private isStored = false;
  /** The DC was asked to assume the value. */
  private isAssumed = false;
  /** The values that the CIB had when it was last read, unless a merge has replaced it since. */
  private known: string | undefined;
  private stamp = 0;
  private writes = 0;
  private hadMajority = false;
  /** A majority has stored the last write. */
  private awaitsFinality = false;
  private retryAt = 0;
  private lastError: string | undefined;

  /** @param value of the attribute `standby`; undefined once there is nothing left to do */
  constructor(
    private readonly host: StartStateHost,
    private value: string | undefined,
  ) {}

  get deadline(): number | undefined {
    const mustWrite = this.isAssumed && this.writes === 0 && this.host.isQuorate();
    return mustWrite || this.awaitsFinality ? this.retryAt : undefined;
  }

  private get unstored(): string | undefined {
    return this.isStored ? undefined : this.value;
  }

  write(): void {
    const { host, value } = this;
    if (value === undefined) return;
    this.writes++;
    this.hadMajority = host.hasMajority;
    this.awaitsFinality = false;
    host.emit({ kind: 'write-standby', stamp: ++this.stamp, request: setStandby(host.self, value) });
  }

  /**
   * Called when this node reports its join.
   * @returns the value that the DC must assume
   */
  finishJoin(): string | undefined {
    this.isAssumed = this.unstored !== undefined;
    return this.unstored;
  }

  cibChanged(patch: Element): void {
    if (this.value !== undefined && touches(patch, ['configuration/nodes'])) this.read();
  }

  cibReplaced(isMerge: boolean): void {
    if (this.value === undefined) return;
    if (isMerge) {
      this.stamp++;
      this.isStored = false;
      this.awaitsFinality = false;
      this.known = undefined;
    }
    this.read();
  }

  handle(event: StartStateEvent): void {
    if (event.kind === 'standby-written') this.writes--;
    if (event.stamp !== this.stamp || this.value === undefined) return;
    if (event.kind === 'standby-read') this.handleReading(event);
    else if (event.error) this.handleError(event.error);
    else {
      this.stamp++;
      this.isStored = true;
      this.awaitsFinality = this.hadMajority && this.host.hasMajority;
      this.read();
    }
  }

  /** Called after every event. */
  advance(): void {
    if (this.isAssumed && this.unstored === undefined) {
      this.isAssumed = false;
      this.host.emit({ kind: 'send', message: { kind: 'rejoin' } });
    }
    if (this.host.now < (this.deadline ?? Infinity)) return;
    if (this.awaitsFinality) this.read();
    else this.write();
  }

  private read(): void {
    if (this.awaitsFinality) this.retryAt = this.host.now + RETRY_INTERVAL_MS;
    this.host.emit({ kind: 'read-standby', stamp: this.stamp });
  }

  /** A write can take effect and still fail, if quorum is lost meanwhile. Any other change is an operator's. */
  private handleReading({ values, isProvisional }: StandbyReading): void {
    const hasChanged = values.length > 0 && this.known !== undefined && this.known !== values.join();
    this.known = values.join();
    if (values.length > 0 && values.every((value) => isTrue(value) === isTrue(this.value))) this.isStored = true;
    else if (this.isStored || hasChanged) this.finish();
    if (this.awaitsFinality && !isProvisional) this.finish();
  }

  private handleError({ code, message }: CibError): void {
    this.retryAt = this.host.now + RETRY_INTERVAL_MS;
    if (code !== 'no_quorum' && code !== this.lastError)
      this.host.log('warning', `Could not store the start state of this node (will retry): ${message}`);
    this.lastError = code;
    if (this.known === undefined) this.read();
  }

  private finish(): void {
    this.value = undefined;
    this.awaitsFinality = false;
    this.host.emit({ kind: 'mark-started' });
  }
}
