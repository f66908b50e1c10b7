import type { DeviceResult, FencingAction, FencingActionName } from '../../lib/clients/fencer/fencer.js';
import type { CapableDevice } from '../../lib/fencing/device.js';
import type { Entry } from './history.js';

/** A client's fencing request. */
export interface Operation {
  /** The same on all nodes. */
  readonly id: string;
  readonly target: string;
  readonly action: FencingActionName;
  /** The target's boot id; absent in the history entry of a manual confirmation. */
  readonly boot?: string | undefined;
  /** The requesting node and client. */
  readonly origin: string;
  readonly client: string;
  /** Seconds per device. */
  readonly timeout: number;
  /** Requested delay in seconds; -1 also disables the devices' own delays. */
  readonly delay: number;
}

/** The owner orders a peer to run a device. */
export interface Order {
  readonly id: string;
  readonly to: string;
  readonly target: string;
  readonly action: FencingActionName;
  /** Absent: any capable device of that peer. */
  readonly device?: string | undefined;
  readonly timeout: number;
  readonly delay: number;
}

/** Fencer messages reach all fencers, in the same order. */
export type Message =
  /** A new operation. Every node replies with its capable devices. */
  | { readonly kind: 'operate'; readonly operation: Operation; readonly owner: string }
  | { readonly kind: 'capable'; readonly id: string; readonly devices: readonly CapableDevice[] }
  | ({ readonly kind: 'perform' } & Order)
  | {
      readonly kind: 'performed';
      readonly id: string;
      readonly device?: string | undefined;
      readonly result: DeviceResult;
    }
  /** The result. */
  | {
      readonly kind: 'finished';
      readonly action: FencingAction;
      /** Of the device, if it failed. It goes to the event logs, and not to the history, which more users can read. */
      readonly output?: string | undefined;
    }
  /** Sent by every fencer when one joins, and as a heartbeat while fencing is pending. `boot` is the sender's. */
  | {
      readonly kind: 'history';
      readonly entries: readonly Entry[];
      readonly boot: string;
      /** Lets the sender recognise its latest heartbeat. Peers ignore it. */
      readonly serial: number;
      /** Ids of the operations for which the sender fences or unfences, or will once this is delivered. */
      readonly switching: readonly string[];
    }
  | { readonly kind: 'forget-history'; readonly target?: string | undefined };
