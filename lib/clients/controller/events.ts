/** Requests for the event logs of the cluster's nodes, which the local controller relays. */

import type { FailureRecord, FailureSearch, FailureSelector } from '../../os/logging/event-search.js';
import type { EventRecord } from '../../os/logging/events.js';
import { NAME } from '../../shape/request.js';
import {
  flag,
  integer,
  listOf,
  maybe,
  number,
  object,
  objectFor,
  oneOf,
  text,
  type ValueOf,
  type VariantsOf,
} from '../../shape/shape.js';

const COUNT = integer(0);

const FAILURE_SEARCH = objectFor<FailureSearch>({
  of: oneOf(['action', 'ignored', 'slow', 'fenced']),
  count: COUNT,
  maxLines: maybe(COUNT),
  selectors: listOf(
    objectFor<FailureSelector>({
      resource: text(),
      node: maybe(text()),
      action: maybe(text()),
      intervalMs: maybe(number()),
      time: maybe(number()),
      fencing: maybe(text()),
    }),
  ),
});

/** A position in a node's event log. It outlasts the daemons, and one rotation. */
const EVENT_CURSOR = object({
  /** The start of the file's first line, which has a time. Empty if the file was. */
  file: text(),
  offset: COUNT,
});
export type EventCursor = ValueOf<typeof EVENT_CURSOR>;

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
const NODE_EVENT_REQUESTS = {
  /** The events after the cursor or, without one, those that are at most `ageMs` old. */
  'events-read': {
    node: NAME,
    cursor: maybe(EVENT_CURSOR),
    /** Do not reply until there are some. */
    waits: flag(),
    ageMs: number(),
  },
  'events-search': { node: NAME, search: FAILURE_SEARCH },
  /** A piece of the scheduler input that a `transition` event names. Release 0.10.0 refuses it. */
  'events-input': { node: NAME, input: text(), offset: COUNT },
};
export type NodeEventRequest = VariantsOf<typeof NODE_EVENT_REQUESTS>;

export const EVENT_REQUESTS = {
  ...NODE_EVENT_REQUESTS,
  /** With the revision of an earlier reply, waits for a change. */
  'events-sources': { revision: maybe(COUNT) },
  /** Searches only the latest failures of all nodes, which the local controller has in memory. */
  'events-recent': { search: FAILURE_SEARCH },
};
export type EventRequest = VariantsOf<typeof EVENT_REQUESTS>;

export interface EventReplies {
  /** `now` is the node's time. */
  'events-read': EventPage & { readonly now: number };
  'events-search': readonly FailureRecord[];
  /** The file's bytes in base64, and its whole size. */
  'events-input': { readonly bytes: string; readonly size: number };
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
