/** Requests for the event logs of the cluster's nodes, which the local controller relays. */
import type { FailureRecord, FailureSearch } from '../../os/logging/event-search.js';
import type { EventRecord } from '../../os/logging/events.js';

/** A position in a node's event log. It outlasts the daemons, and one rotation. */
export interface EventCursor {
  /** The start of the file's first line, which has a time. Empty if the file was. */
  readonly file: string;
  readonly offset: number;
}

export interface EventPage {
  readonly events: readonly EventRecord[];
  readonly cursor: EventCursor;
  /** Events before these may be missing. */
  readonly hasGap: boolean;
}

export interface EventSource {
  readonly node: string;
  /** `unsupported`: its controller has not yet announced that it serves events. */
  readonly state: 'ready' | 'unsupported' | 'offline';
}

/** Requests that any node answers. */
export type NodeEventRequest =
  /** The events after the cursor or, without one, those that are at most `ageMs` old. */
  | {
      readonly kind: 'events-read';
      readonly node: string;
      readonly cursor?: EventCursor | undefined;
      /** Do not reply until there are some. */
      readonly waits: boolean;
      readonly ageMs: number;
    }
  | { readonly kind: 'events-search'; readonly node: string; readonly search: FailureSearch };

export type EventRequest =
  | NodeEventRequest
  /** With the revision of an earlier reply, waits for a change. */
  | { readonly kind: 'events-sources'; readonly revision?: number | undefined }
  /** Searches only the latest failures of all nodes, which the local controller has in memory. */
  | { readonly kind: 'events-recent'; readonly search: FailureSearch };

export interface EventReplies {
  /** `now` is the node's time. */
  'events-read': EventPage & { readonly now: number };
  'events-search': readonly FailureRecord[];
  'events-sources': { readonly revision: number; readonly sources: readonly EventSource[] };
  'events-recent': readonly FailureRecord[];
}

/** @throws CibError `EACCES` unless the user is root or hacluster */
export type RequestEvents = <Request extends EventRequest>(request: Request) => Promise<EventReplies[Request['kind']]>;

/** A request that waits is answered after this time, even if nothing has happened. */
export const LONG_POLL_MS = 20_000;
/** A node that takes this long to reply counts as unresponsive. */
export const REPLY_TIMEOUT_MS = LONG_POLL_MS + 10_000;

export const EVENTS_DENIED = 'only root and hacluster on a cluster node may read the event log';
