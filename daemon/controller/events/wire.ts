/**
 * The relay's messages travel in the controllers' group, as responses to node 0. No node has that id, so older releases
 * ignore them silently.
 */
import type { EventRequest, NodeEventRequest } from '../../../lib/clients/controller/events.js';
import {
  type Check,
  checkRequest,
  isFlag,
  isName,
  isNumber,
  isText,
  listOf,
  oneOf,
  optional,
  record,
} from '../../../lib/ipc/shape.js';
import type { ActionRecord } from '../../../lib/os/logging/event-search.js';
import type { RequestResult } from '../clients/requests.js';
import type { ControllerMessage } from '../protocol/messages.js';

export type RelayMessage =
  /** The sender serves its event log. */
  | { readonly kind: 'ready' }
  | { readonly kind: 'failure'; readonly event: ActionRecord }
  | { readonly kind: 'query'; readonly to: number; readonly id: string; readonly request: NodeEventRequest }
  | { readonly kind: 'reply'; readonly id: string; readonly outcome: RequestResult };

const NO_NODE = 0;

const isCount: Check = (value) => Number.isSafeInteger(value) && (value as number) >= 0;

const search = record({
  of: oneOf('action', 'ignored', 'slow', 'fenced'),
  count: isCount,
  maxLines: optional(isCount),
  selectors: listOf(
    record({
      resource: isText,
      node: optional(isText),
      action: optional(isText),
      intervalMs: optional(isNumber),
      time: optional(isNumber),
      fencing: optional(isText),
    }),
  ),
});

const REQUESTS: Readonly<Record<EventRequest['kind'], Check>> = {
  'events-read': record({
    node: isName,
    cursor: optional(record({ file: isText, offset: isCount })),
    ageMs: isNumber,
    waits: isFlag,
  }),
  'events-search': record({ node: isName, search }),
  'events-sources': record({ revision: optional(isCount) }),
  'events-recent': record({ search }),
};

const MESSAGES: readonly Check[] = [
  record({ kind: oneOf('ready') }),
  record({ kind: oneOf('failure'), event: record({ time: isText, resource: isText, action: isText, target: isText }) }),
  record({ kind: oneOf('query'), to: isCount, id: isText }),
  record({ kind: oneOf('reply'), id: isText, outcome: record({}) }),
];

export const isEventRequest: Check = record({ kind: oneOf(...Object.keys(REQUESTS)) });

/** @throws CibError `EPROTO` */
export const readEventRequest = (body: unknown): EventRequest => checkRequest<EventRequest>(body, REQUESTS);

export const wrap = (value: RelayMessage): ControllerMessage => ({
  kind: 'response',
  to: NO_NODE,
  id: 0,
  outcome: { value },
});

export function unwrap(message: ControllerMessage): RelayMessage | undefined {
  if (message.kind !== 'response' || message.to !== NO_NODE) return undefined;
  const { value } = message.outcome;
  return MESSAGES.some((fits) => fits(value)) ? (value as RelayMessage) : undefined;
}
