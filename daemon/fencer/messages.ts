import type { DeviceResult, FencingAction, FencingActionName } from '../clients/fencer/fencer.js';
import type { CapableDevice } from './device.js';
import type { Entry } from './history.js';

/** What is to be done, as it was asked for. */
export interface Operation {
  /** The same on all nodes. */
  readonly id: string;
  readonly target: string;
  readonly action: FencingActionName;
  /** The boot of the target that is to end, if one is known. */
  readonly boot?: string | undefined;
  /** Node whose fencer was asked, and the client that asked. */
  readonly origin: string;
  readonly client: string;
  /** Seconds per device. */
  readonly timeout: number;
  /** Seconds to wait first; -1: not even what devices are configured with. */
  readonly delay: number;
}

/** A node is to do its part. */
export interface Order {
  readonly id: string;
  readonly to: string;
  readonly target: string;
  readonly action: FencingActionName;
  /** Absent: whatever it has. */
  readonly device?: string | undefined;
  readonly timeout: number;
  readonly delay: number;
}

/** What the fencers of all nodes tell each other. Each hears all, in the same order. */
export type Message =
  /** Something is to be fenced: who can help says so to the owner. */
  | { readonly kind: 'operate'; readonly operation: Operation; readonly owner: string }
  | { readonly kind: 'capable'; readonly id: string; readonly devices: readonly CapableDevice[] }
  | ({ readonly kind: 'perform' } & Order)
  | {
      readonly kind: 'performed';
      readonly id: string;
      readonly device?: string | undefined;
      readonly result: DeviceResult;
    }
  /** It is over. `orphaned`: only because its owner is gone, so that equal ones go on by themselves. */
  | { readonly kind: 'finished'; readonly action: FencingAction; readonly orphaned?: boolean | undefined }
  /** Sent by every fencer when one joins, with the sender's boot. */
  | { readonly kind: 'history'; readonly entries: readonly Entry[]; readonly boot?: string | undefined }
  | { readonly kind: 'forget-history'; readonly target?: string | undefined };
