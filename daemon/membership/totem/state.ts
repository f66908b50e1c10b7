import type { Ordering } from './ordering.js';
import type { Join, NodeId, RingId } from './packet.js';
import type { Recovery } from './recovery.js';

/** The states of the membership protocol. */
export type State =
  /** Exchanging join messages to agree on a membership. */
  | { readonly name: 'gather'; joins: number }
  /** Waiting for the commit token's second rotation. */
  | { readonly name: 'commit'; readonly ring: RingId; readonly members: readonly NodeId[] }
  | { readonly name: 'recovery'; readonly recovery: Recovery; started: boolean }
  | { readonly name: 'operational' }
  | { readonly name: 'left' };

/** Whether a processor that has a ring, or is forming one, must ignore a join message. */
export function isStale(
  { from, incarnation, ringSequence, failed }: Join,
  state: State,
  ordering: Ordering,
  incarnations: ReadonlyMap<NodeId, number>,
): boolean {
  switch (state.name) {
    case 'operational': {
      const { members, ring } = ordering;
      if (members.includes(from)) return incarnation === incarnations.get(from) && ringSequence < ring.sequence;
      // The sender will form its own ring, and merge afterwards.
      return failed.some((node) => members.includes(node));
    }
    case 'commit':
      return !state.members.includes(from) || ringSequence < state.ring.sequence;
    case 'recovery': {
      const { members, ring } = state.recovery.next;
      return !members.includes(from) || ringSequence < ring.sequence;
    }
    default:
      return false;
  }
}
