/**
 * What would follow the loss of each node, by the rules of elections and commits. No safety rests on it. It ignores
 * the lag, which changes too often.
 */
import type { LossOutcome } from '../../../cib/cluster/replica-attributes.js';
import { isOpen } from './decide.js';
import { countIn, newestList, standbysNeeded, witnessesNeeded } from './membership.js';
import { reaches } from './reach.js';
import { type Membership, relatives, type View } from './view.js';

/** @returns nothing unless the node is the primary */
export function outcomesOf(view: View): Map<string, LossOutcome> | undefined {
  const { ledger, server } = view;
  if (!ledger || server.kind !== 'primary' || !isOpen(view)) return undefined;
  const { membership } = ledger;
  const streaming = server.senders.map(({ node }) => node);
  const outcomeOf = (lost: string): LossOutcome => {
    if (lost === view.node) return afterFailover(view, membership, streaming);
    const others = streaming.filter((node) => node !== lost);
    return acknowledge(view, membership, others) ? 'writable' : 'waiting';
  };
  const nodes = new Set([view.node, ...streaming, ...membership.lists.flat()]);
  return new Map([...nodes].sort().map((node) => [node, outcomeOf(node)]));
}

const acknowledge = ({ policy }: View, { lists }: Membership, standbys: readonly string[]): boolean =>
  !policy.waitsForStandby || lists.every((list) => countIn(list, standbys) >= Math.max(1, standbysNeeded(list)));

function afterFailover(view: View, membership: Membership, streaming: readonly string[]): LossOutcome {
  const placed = relatives(view).flatMap(({ node, promised, position }) => (promised && position ? node : []));
  const witnesses = [...streaming, ...placed];
  if (membership.lists.some((list) => countIn(list, witnesses) < witnessesNeeded(list))) return 'no-primary';
  const members = newestList(membership).filter((node) => witnesses.includes(node));
  const followersOf = (primary: string): string[] =>
    streaming.filter((node) => node !== primary && reaches(view, node, primary));
  const writers = members.filter((node) => acknowledge(view, membership, followersOf(node)));
  const donors = relatives(view).flatMap(({ node, listener }) => (listener ? node : []));
  const getsWalOf = (writer: string, ahead: string): boolean =>
    writer === ahead || (donors.includes(ahead) && reaches(view, writer, ahead));
  // Any of them may be the only one that has the last commit.
  return members.every((ahead) => writers.some((writer) => getsWalOf(writer, ahead))) ? 'writable' : 'waiting';
}
