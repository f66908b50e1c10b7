import type {
  DeviceResult,
  FencingDevice,
  FencingEvent,
  FencingLevel,
  FencingRequest,
} from '../../lib/clients/fencer/fencer.js';
import type { Configuration } from '../../lib/fencing/configuration.js';
import type { AgentRun, AgentTraits } from '../../lib/fencing/device.js';
import type { RaceView } from '../../lib/fencing/race.js';
import type { LogEffect } from '../../lib/os/logging/log.js';
import type { CancelRun, Panic } from './local.js';
import type { Message } from './messages.js';
import type { Describe } from './metadata.js';

/** What corosync.conf says at the time of a request. */
export type Voters = Pick<RaceView, 'pair' | 'hasTwoNode'>;

/** The inputs of the fencer's state machine. */
export type FencerEvent =
  /** A client's request; the reply carries its ticket. */
  | {
      readonly kind: 'fence';
      readonly ticket: number;
      /** For the log. */
      readonly client: string;
      /** Unique in the cluster. */
      readonly id: string;
      readonly request: FencingRequest;
      readonly voters?: Voters | undefined;
    }
  | {
      readonly kind: 'confirm';
      readonly ticket: number;
      readonly client: string;
      readonly id: string;
      readonly target: string;
    }
  | { readonly kind: 'find'; readonly ticket: number; readonly target: string; readonly timeout: number }
  | {
      readonly kind: 'use';
      readonly ticket: number;
      readonly client: string;
      readonly device: string;
      readonly action: string;
      readonly timeout: number;
      readonly target?: string | undefined;
    }
  | { readonly kind: 'list-pending'; readonly ticket: number }
  | { readonly kind: 'forget-history'; readonly target?: string | undefined }
  | { readonly kind: 'register'; readonly ticket: number; readonly device: FencingDevice }
  | { readonly kind: 'deregister'; readonly device: string }
  /** Index 0 removes all levels of a target. */
  | { readonly kind: 'level'; readonly change: 'added' | 'removed'; readonly level: FencingLevel }
  /** An agent's metadata; undefined if it could not be read. */
  | { readonly kind: 'described'; readonly agent: string; readonly traits: AgentTraits | undefined }
  /** The CIB has changed, and is being read. If that succeeds, `configured` comes between the two. */
  | { readonly kind: 'reading-began' | 'reading-ended' }
  | { readonly kind: 'configured'; readonly configuration: Configuration }
  /** Whether a node has stopped cleanly with active resources. It is read for each request. */
  | { readonly kind: 'left-running'; readonly target: string; readonly isSo: boolean }
  /** The process group has changed. */
  | {
      readonly kind: 'group';
      readonly nodes: readonly string[];
      readonly joined: readonly string[];
      readonly left: readonly string[];
    }
  /** The members of `PRESENCE_GROUP` have changed. */
  | { readonly kind: 'launchers'; readonly nodes: readonly string[] }
  | { readonly kind: 'quorum'; readonly quorate: boolean }
  | { readonly kind: 'message'; readonly from: string; readonly message: Message }
  /** An agent has ended. */
  | { readonly kind: 'ran'; readonly run: number; readonly result: DeviceResult };

export type FencerEffect =
  | AgentRun
  | CancelRun
  | Describe
  | Panic
  | { readonly kind: 'send'; readonly message: Message }
  | { readonly kind: 'reply'; readonly ticket: number; readonly value: unknown }
  | { readonly kind: 'notify'; readonly event: FencingEvent }
  | LogEffect;

export interface FencerSettings {
  readonly node: string;
  /** Identifies this boot of the node. */
  readonly boot: string;
  /** Whether fencing waits until the CIB has been read. A stand-alone fencer has no CIB. */
  readonly followsCib?: boolean | undefined;
  /** Milliseconds since 1970. */
  now(): number;
  /** From 0 to below 1. */
  random(): number;
}
