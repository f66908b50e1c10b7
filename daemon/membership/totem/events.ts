import type { TotemSettings } from '../../../lib/corosync/totem-settings.js';
import type { NodeId, Packet, RingId } from './packet.js';

/** The identity of the local processor. */
export interface Processor {
  readonly self: NodeId;
  /** Differs for each start of the process. */
  readonly incarnation: number;
}

export type RingEvent =
  | { readonly kind: 'packet'; readonly packet: Packet }
  /** `early` messages are sent before others, and before `ready`. */
  | { readonly kind: 'send'; readonly message: Buffer; readonly early: boolean }
  /** This configuration's early messages have been delivered, so regular ones may be sent. */
  | { readonly kind: 'ready'; readonly ring: RingId }
  /** Form a new ring with the same members. */
  | { readonly kind: 'reform'; readonly reason: string }
  | { readonly kind: 'leave' }
  | { readonly kind: 'configure'; readonly nodes: readonly NodeId[]; readonly settings: TotemSettings };

export type RingEffect =
  | { readonly kind: 'send'; readonly to: readonly NodeId[]; readonly packet: Packet }
  | { readonly kind: 'deliver'; readonly from: NodeId; readonly message: Buffer }
  | {
      readonly kind: 'configuration';
      readonly ring: RingId;
      readonly members: readonly NodeId[];
      /** The members that come from the same configuration as this processor. */
      readonly together: readonly NodeId[];
    }
  | { readonly kind: 'log'; readonly text: string };
