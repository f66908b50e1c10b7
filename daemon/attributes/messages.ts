import { ATTRIBUTE_UPDATE, FAILURE_FILTER } from '../../lib/clients/attributes/attributes.js';
import type { GroupProtocol } from '../../lib/clients/membership/messages.js';
import {
  flag,
  listOf,
  maybe,
  number,
  object,
  text,
  tuple,
  type ValueOf,
  type ValuesOf,
  type VariantsOf,
  variants,
} from '../../lib/shape/shape.js';
import { SENT_ATTRIBUTE } from './attribute.js';

/** Present if a client waits for the change. The ticket is the request's number on the sending node. */
const AWAITED = {
  ticket: maybe(number()),
  /** Every member confirms to the sender that it has applied the change. */
  confirm: maybe(flag()),
};

/** All managers apply these in the order in which the group delivers them. */
const CHANGES = {
  update: { updates: listOf(ATTRIBUTE_UPDATE), ...AWAITED },
  'clear-failures': { filter: FAILURE_FILTER, ...AWAITED },
  /** Deletes all values of a node, at a client's request. */
  'forget-node': {
    node: text(),
    source: text(),
    purge: maybe(flag()),
    only: maybe(listOf(text())),
    ...AWAITED,
  },
  lost: { node: number() },
  /** Makes the writer rewrite all attributes. If `replaces` names the current writer, the sender takes over. */
  refresh: {
    replaces: maybe(text()),
    /** Set for an internal refresh, which respects dampening. A client's refresh overrides it. */
    keepsDelays: maybe(flag()),
  },
  /** The writer has deleted all transient attributes of these nodes from the CIB. */
  erased: {
    nodes: listOf(text()),
    /** The number of changes written to the CIB. Unset attributes can be pruned if no change has followed. */
    writtenUpTo: maybe(number()),
  },
};
export type ChangeMessage = VariantsOf<typeof CHANGES>;

/** A dampened change from `previous` to `value` that has not been written yet. */
const SENT_DELAY = object({
  name: text(),
  node: text(),
  previous: maybe(text()),
  value: maybe(text()),
  leftMs: number(),
  /** The maximum remaining delay, even if further changes restart the timer. */
  maxLeftMs: number(),
});
export type SentDelay = ValueOf<typeof SENT_DELAY>;

/** A partition's state, sent when members join. One member sends it for all that are in sync. */
const CONTRIBUTION = {
  /** The key of the synchronisation round. Contributions to other rounds are ignored. */
  members: text(),
  /** The members that have this state. */
  covers: listOf(text()),
  /** Name of the sender's node. */
  host: text(),
  /** Names of nodes by id. */
  names: listOf(tuple(number(), text())),
  /** The nodes for whose values this contribution is the authority. */
  speaksFor: listOf(text()),
  /** The sender has started with its node, so the node's earlier values are invalid. */
  isFresh: flag(),
  /** No other partition can have written the CIB since the last full write. */
  knowsCib: flag(),
  /** The number of changes that the sender has applied. */
  changes: number(),
  writer: maybe(text()),
  /** Ids of the nodes whose manager has left but may respawn, or whose values date from before they became members. */
  departed: listOf(number()),
  /** Nodes whose attributes must be erased from the CIB. */
  stale: listOf(text()),
  attributes: listOf(SENT_ATTRIBUTE),
  delays: maybe(listOf(SENT_DELAY)),
};
export type Contribution = { readonly kind: 'contribution' } & ValuesOf<typeof CONTRIBUTION>;

const MESSAGE = variants({
  ...CHANGES,
  contribution: CONTRIBUTION,
  /** The synchronisation has timed out, and restarts without a silent member. */
  'go-on': { members: text() },
  confirmed: { to: text(), ticket: number() },
});
export type Message = ValueOf<typeof MESSAGE>;

export const ATTRIBUTES_PROTOCOL: GroupProtocol<Message> = { group: 'metronome-attributes', shape: MESSAGE };
