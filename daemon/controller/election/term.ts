/**
 * A term is one node's time as DC, named by a UUID. Everything a DC sends carries its term, and this file decides
 * what a term that has ended may still do: nothing.
 *
 * - Orders to controllers and replies from other daemons pass `isStale` before the controller sees them.
 * - CIB writes are conditional (`withinTerm`) on the DC's claim, so the CIB itself rejects them.
 * - The claim is the only unconditional write. If a stale one lands, the real DC sees it (`isRivalClaim`), claims
 *   the CIB again and rewrites the status before it calculates another transition.
 */
import { TERM_ATTRIBUTE } from '../../../cib/cluster/history/order.js';
import { FEATURE_SET } from '../../../cib/document/empty.js';
import type { Request } from '../../../cib/operations/request.js';
import { Element } from '../../../cib/xml/element.js';
import type { ControllerEvent } from '../effects.js';

/** A controller's view of the current DC and its term. */
export interface Authority {
  /** Id of the node that was elected last. */
  readonly dcNode: number | undefined;
  /** The term whose orders this node takes. */
  readonly followedTerm: string | undefined;
  /** This node's own term, while it is the DC. */
  readonly ownTerm: string | undefined;
}

export function isStale(event: ControllerEvent, { dcNode, followedTerm, ownTerm }: Authority): boolean {
  if ('term' in event) return event.term !== ownTerm;
  if (event.kind !== 'message') return false;
  const { message, from } = event;
  if (!('term' in message)) return false;
  // Whatever the term, the sender may run resources from now on; the DC checks term and round itself.
  if (message.kind === 'synced') return false;
  // A fencing result with a boot id is valid regardless of its sender and term.
  if (message.kind === 'fenced' && message.action.boot !== undefined) return false;
  // A `sync` from the elected node is how a node learns of a term. An unjoined node still gets the heartbeats.
  const isForAll = message.kind === 'sync' || (message.kind === 'welcome' && message.nodes.length === 0);
  return from !== dcNode || (!isForAll && message.term !== followedTerm);
}

/** Record a node as the DC of a term. */
export function claim(node: number, term: string): Request {
  const state = new Element('node_state', { id: String(node), [TERM_ATTRIBUTE]: term });
  return {
    operation: 'transaction',
    requests: [
      { operation: 'delete', xpath: `/cib/status/node_state/@${TERM_ATTRIBUTE}`, options: { multiple: true } },
      { operation: 'modify', section: 'status', input: state, options: { canCreate: true } },
      { operation: 'modify', input: new Element('cib', { crm_feature_set: FEATURE_SET, 'dc-uuid': String(node) }) },
    ],
  };
}

/** The requests as one transaction that fails with `ENXIO` unless the CIB holds this term's claim. */
export function withinTerm(node: number, term: string, requests: readonly Request[]): Request {
  const xpath = `/cib/status/node_state[@id='${node}'][@${TERM_ATTRIBUTE}='${term}']`;
  const guard: Request = { operation: 'modify', xpath, input: new Element('node_state', { id: String(node) }) };
  return { operation: 'transaction', requests: [guard, ...requests] };
}

/** Whether a v2 patchset records the claim of another term. */
export function isRivalClaim(patch: Element, term: string): boolean {
  return patch.elements('change').some((change) => {
    const claimed = (change.child('change-result') ?? change).child('node_state')?.get(TERM_ATTRIBUTE);
    return claimed !== undefined && claimed !== term;
  });
}
