/** Whether a standby provably has every acknowledged write. */
import { compareMemberships, countIn, newestList, witnessesNeeded } from './membership.js';
import { isReached, reaches } from './reach.js';
import type { Fetch, Step } from './step.js';
import { comparePositions, compareTerms, isSameTerm, type Position, type Term } from './terms.js';
import {
  isIntact,
  type Ledger,
  type Membership,
  positionOf,
  primaryOf,
  type Report,
  relatives,
  replayOf,
  type View,
} from './view.js';

/** A node whose last term is older than this many promotions is copied again. */
const MAX_ERAS = 32;

export interface Tally {
  readonly isWon: boolean;
  readonly membership: Membership;
  /** Nodes with a later position. */
  readonly ahead: readonly string[];
  /** Members that have reported no position. */
  readonly missing: readonly string[];
}

function tally(node: string, ledger: Ledger, position: Position, reports: readonly Report[]): Tally {
  const membership = reports
    .flatMap((report) => report.membership ?? [])
    .reduce((a, b) => (compareMemberships(a, b) >= 0 ? a : b), ledger.membership);
  const placed = reports.flatMap((report) =>
    report.promised && report.position ? { node: report.node, lead: comparePositions(report.position, position) } : [],
  );
  const ahead = placed.filter(({ lead }) => lead > 0).map((report) => report.node);
  const witnesses = [node, ...placed.filter(({ lead }) => lead <= 0).map((report) => report.node)];
  const hasQuorums = membership.lists.every((list) => countIn(list, witnesses) >= witnessesNeeded(list));
  const missing = [...new Set(membership.lists.flat())].filter((each) => ![...witnesses, ...ahead].includes(each));
  return { isWon: hasQuorums && newestList(membership).includes(node), membership, ahead, missing };
}

/** The shortest fetch after which the node would win. */
function fetchFrom(view: View, ledger: Ledger, own: Position, reports: readonly Report[]): Fetch | undefined {
  const { data } = view;
  // Several machines may have written the WAL that is older than the agent.
  if (!data || own.term.epoch === 0) return undefined;
  return reports
    .flatMap(({ node, isDonor, listener, position }): Fetch[] => {
      if (!isDonor || !listener || !position || !reaches(view, view.node, node)) return [];
      const isLater = isSameTerm(position.term, own.term) && position.lsn > own.lsn;
      return isLater && tally(view.node, ledger, position, reports).isWon
        ? [{ kind: 'fetch', donor: listener, timeline: data.timeline, from: own.lsn, to: position.lsn }]
        : [];
    })
    .sort((a, b) => a.to - b.to)[0];
}

/** How an election would end if no position changed. It binds nobody. */
export function forecast(view: View): (Tally & { readonly winsAfterFetch: boolean }) | undefined {
  const { ledger } = view;
  const position = positionOf(view);
  if (!position || !ledger || !isIntact(view)) return undefined;
  const result = tally(view.node, ledger, position, relatives(view));
  return { ...result, winsAfterFetch: !result.isWon && !!fetchFrom(view, ledger, position, relatives(view)) };
}

/** Whether another node, which a peer has reached, would win. A primary is no witness for it. */
export function hasSuccessor(view: View): boolean {
  const { ledger } = view;
  if (!ledger) return false;
  const reports = [...relatives(view), { node: view.node, promised: ledger.promised, position: positionOf(view) }];
  return relatives(view).some(
    ({ node, promised, position }) =>
      promised && position && isReached(view, node) && tally(node, ledger, position, reports).isWon,
  );
}

export function highestPromise(view: View): Term | undefined {
  return [view.ledger, ...relatives(view)]
    .flatMap((each) => each?.promised ?? [])
    .sort(compareTerms)
    .at(-1);
}

/** Whether a cleanly stopped primary stays stopped, because no other node has begun an election since. */
export function isResting(view: View): boolean {
  const { ledger, server, wal } = view;
  const era = ledger?.lineage.at(-1);
  if (!era || !ledger?.wasElected || server.kind !== 'stopped' || !wal.isShutDown || !isIntact(view)) return false;
  // A term without a record must first be retracted.
  if ((wal.end ?? 0) <= era.begin) return false;
  return [era.term, ledger.restedThrough].some((term) => isSameTerm(term, highestPromise(view)));
}

/** Whether the server could become a primary at once. */
export const isPromotable = (view: View): boolean => isResting(view) || replayOf(view)?.isReplayed === true;

/** A candidate's next step. */
export function campaign(view: View, ledger: Ledger, id: string): Step | undefined {
  const position = positionOf(view);
  if (!position || !view.data || !isPromotable(view)) return undefined;
  const term = highestPromise(view) ?? ledger.promised;
  if (term.id !== id) {
    const promised = { epoch: term.epoch, number: term.number + 1, id };
    const restedThrough = isResting(view) ? promised : undefined;
    const { isWon, winsAfterFetch } = forecast(view) ?? {};
    return isWon || winsAfterFetch ? { kind: 'store', ledger: { ...ledger, promised, restedThrough } } : undefined;
  }
  if (!view.wal.isSealed) return undefined;
  const answers = relatives(view).filter(({ promised, isSealed }) => isSealed && isSameTerm(promised, term));
  const { isWon, membership } = tally(view.node, ledger, position, answers);
  if (!isWon) return fetchFrom(view, ledger, position, answers);
  const { lists } = membership;
  return {
    kind: 'store',
    ledger: {
      database: ledger.database,
      replaces: ledger.replaces,
      promised: term,
      lineage: [...ledger.lineage, { term, begin: position.lsn }].slice(-MAX_ERAS),
      membership: { term, serial: 0, lists },
      wasElected: true,
      opening: { timeline: view.data.timeline, resumes: isResting(view) },
      commitList: lists.length === 1 ? lists[0] : undefined,
    },
  };
}

/** A witness's next step. */
export function answer(view: View, ledger: Ledger): Step | undefined {
  const promised = relatives(view).find(
    (peer) => peer.isCandidate && peer.promised && compareTerms(peer.promised, ledger.promised) > 0,
  )?.promised;
  return promised && { kind: 'store', ledger: { ...ledger, promised } };
}

/** Whether an attempt that has not won should end. */
export function isRefused(view: View): boolean {
  const result = forecast(view);
  const isBehind = result !== undefined && !result.isWon && !result.winsAfterFetch && result.ahead.length > 0;
  return view.attempt?.isOverdue === true || primaryOf(view) !== undefined || isBehind;
}
