/**
 * The relay's messages travel in the controllers' group, as responses to node 0. No node has that id.
 */

import { EVENT_REQUESTS, type EventRequest, type NodeEventRequest } from '../../../lib/clients/controller/events.js';
import type { ActionRecord } from '../../../lib/os/logging/event-search.js';
import { fits } from '../../../lib/shape/check.js';
import { checkRequest } from '../../../lib/shape/request.js';
import {
  anything,
  describing,
  integer,
  object,
  oneOf,
  text,
  type ValueOf,
  variants,
} from '../../../lib/shape/shape.js';
import type { RequestResult } from '../clients/requests.js';
import type { ControllerMessage } from '../protocol/messages.js';

const RELAY_MESSAGE = variants({
  /** The sender serves its event log. */
  ready: {},
  failure: {
    event: describing<ActionRecord>(object({ time: text(), resource: text(), action: text(), target: text() })),
  },
  query: { to: integer(0), id: text(), request: describing<NodeEventRequest>(anything()) },
  reply: { id: text(), outcome: describing<RequestResult>(object({})) },
});
export type RelayMessage = ValueOf<typeof RELAY_MESSAGE>;

const NO_NODE = 0;

const EVENT_REQUEST = variants(EVENT_REQUESTS);
const EVENT_KIND = object({ kind: oneOf(Object.keys(EVENT_REQUESTS)) });

export const isEventRequest = (body: unknown): boolean => fits(body, EVENT_KIND);

/** @throws CibError `EPROTO` */
export const readEventRequest = (body: unknown): EventRequest => checkRequest(body, EVENT_REQUEST);

export const wrap = (value: RelayMessage): ControllerMessage => ({
  kind: 'response',
  to: NO_NODE,
  id: 0,
  outcome: { value },
});

export function unwrap(message: ControllerMessage): RelayMessage | undefined {
  if (message.kind !== 'response' || message.to !== NO_NODE) return undefined;
  const { value } = message.outcome;
  return fits(value, RELAY_MESSAGE) ? value : undefined;
}
