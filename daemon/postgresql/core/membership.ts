/** Quorums, and how a primary changes its members. */
import type { Step } from './step.js';
import { compareTerms } from './terms.js';
import { type Ledger, type Membership, type Primary, relatives, type View } from './view.js';

/** The standbys that a commit waits for. With the primary, they are a majority. */
export const standbysNeeded = (list: readonly string[]): number => Math.floor(list.length / 2);

/** The fewest members that intersect every majority. */
export const witnessesNeeded = (list: readonly string[]): number => list.length - standbysNeeded(list);

export const countIn = (list: readonly string[], nodes: readonly string[]): number =>
  list.filter((node) => nodes.includes(node)).length;

const isMajority = (list: readonly string[], nodes: readonly string[]): boolean =>
  countIn(list, nodes) > standbysNeeded(list);

export const compareMemberships = (a: Membership, b: Membership): number =>
  compareTerms(a.term, b.term) || a.serial - b.serial;

export const newestList = ({ lists }: Membership): readonly string[] => lists.at(-1) ?? [];

const isSameList = (a: readonly string[], b: readonly string[] | undefined): boolean =>
  a.length === b?.length && countIn(a, b) === a.length;

function wantedMembers({ node, nodes, policy }: View, current: readonly string[], { senders }: Primary): string[] {
  const known = [...current, ...senders.map((sender) => sender.node)];
  const others = known.filter((each) => nodes.includes(each) && !policy.excluded.includes(each));
  return [...new Set([node, ...others])].sort();
}

/** A primary's next step towards the members that it should have. */
export function changeMembers(view: View, ledger: Ledger, server: Primary): Step | undefined {
  const { membership, commitList, handover } = ledger;
  const store = (change: Partial<Ledger>): Step => ({ kind: 'store', ledger: { ...ledger, ...change } });
  const withLists = (...lists: (readonly string[])[]): Membership => ({
    ...membership,
    serial: membership.serial + 1,
    lists,
  });
  const next = newestList(membership);
  if (membership.lists.length === 1) {
    const wanted = wantedMembers(view, next, server);
    return isSameList(wanted, next) ? undefined : store({ membership: withLists(next, wanted) });
  }
  if (!isSameList(next, commitList)) {
    const informed = relatives(view).filter(
      (peer) => peer.membership && compareMemberships(peer.membership, membership) === 0,
    );
    const nodes = [view.node, ...informed.map(({ node }) => node)];
    return membership.lists.every((list) => isMajority(list, nodes)) ? store({ commitList: next }) : undefined;
  }
  if (!server.isConfigured) return undefined;
  if (handover === undefined)
    return server.senders.every(({ isFresh }) => isFresh)
      ? store({ handover: server.lsn })
      : { kind: 'restart-senders' };
  const holders = server.senders.filter(({ flushed }) => flushed >= handover).map(({ node }) => node);
  return isMajority(next, [view.node, ...holders])
    ? store({ membership: withLists(next), handover: undefined })
    : undefined;
}
