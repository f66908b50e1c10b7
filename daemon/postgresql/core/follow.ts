/** How a node becomes a standby of the current primary. */
import { compareMemberships } from './membership.js';
import type { Step } from './step.js';
import { compareTerms, endOfTerm, erasUpTo, type Position } from './terms.js';
import {
  isFollowing,
  isIntact,
  type Ledger,
  lastTerm,
  type Office,
  positionOf,
  type Report,
  replayOf,
  type View,
} from './view.js';

type Leader = Report & { readonly office: Office };

/** The ledger of a node whose WAL is a prefix of the primary's. */
const ledgerUnder = (
  database: string,
  { replaces, office: { term, lineage, membership, host, port } }: Leader,
): Ledger => ({
  database,
  replaces,
  promised: term,
  lineage,
  membership,
  source: { host, port },
});

/** Whether the primary has all of a node's WAL, and still has the WAL that follows. */
const canStream = ({ lineage, oldest }: Office, { term, lsn }: Position): boolean =>
  lsn <= (endOfTerm(lineage, term) ?? -1) && lsn >= oldest;

/** Removes the terms of which the node has no record. PostgreSQL would otherwise build on their timelines. */
export function retract(view: View, ledger: Ledger, { lsn }: Position): Step | undefined {
  const lineage = erasUpTo(ledger.lineage, lsn);
  if (lineage.length === ledger.lineage.length || !replayOf(view)) return undefined;
  if (ledger.source) return { kind: 'store', ledger: { ...ledger, source: undefined } };
  return view.wal.isSealed ? { kind: 'retract', lsn, ledger: { ...ledger, lineage, opening: undefined } } : undefined;
}

/** Whether only the operator can say if the node's data or the primary's is the true one. */
export const isDisputed = ({ ledger, data }: View, { term }: Office): boolean =>
  ledger !== undefined && data?.isReplaced === true && term.epoch <= (lastTerm(ledger) ?? ledger.promised).epoch;

/** @returns nothing also if the server must first start, or be sealed */
export function follow(view: View, database: string, primary: Leader): Step | undefined {
  const { ledger, server } = view;
  const { office } = primary;
  if ((ledger && compareTerms(ledger.promised, office.term) > 0) || isDisputed(view, office)) return undefined;
  const joined = ledgerUnder(database, primary);
  const repaired: Ledger = { ...joined, repair: 'recovering' };
  const hasSlot = office.slots.includes(view.node);
  const copy = (keepsOld: boolean): Step | undefined =>
    hasSlot ? { kind: 'copy', office, ledger: repaired, keepsOld } : undefined;
  const position = positionOf(view);

  if (!ledger) {
    const isNewcomer = view.data?.database === database && !office.membership.lists.flat().includes(view.node);
    if (!isNewcomer || view.data?.isUnfinished || view.wal.isDamaged) return copy(true);
    if (!position || !hasSlot) return undefined;
    // Cloned machines have the same identifier and timeline, but each has written its own WAL.
    return canStream(office, position) ? { kind: 'join', office, ledger: repaired, lsn: position.lsn } : copy(true);
  }
  if (database !== ledger.database || (view.wal.isDamaged && !isFollowing(view))) return copy(true);
  // After an accepted loss, this node may have acknowledged writes that the primary lacks.
  const isOtherEpoch = (position?.term ?? lastTerm(ledger))?.epoch !== office.term.epoch;
  if (!isIntact(view)) return copy(isOtherEpoch || !view.data?.isStamped);
  if (isFollowing(view)) {
    if (compareMemberships(office.membership, ledger.membership) > 0)
      return { kind: 'store', ledger: { ...ledger, membership: office.membership } };
    return position && position.lsn < office.oldest ? copy(false) : undefined;
  }
  if (compareTerms(ledger.promised, office.term) < 0)
    return { kind: 'store', ledger: { ...ledger, promised: office.term } };
  // Its primary was lost before the data became consistent.
  if (ledger.repair === 'recovering' && server.kind === 'silent') return copy(isOtherEpoch);
  if (!position || !replayOf(view) || !view.wal.isSealed) return undefined;

  const fork = endOfTerm(office.lineage, position.term);
  if (fork === undefined) return copy(true);
  const isAbandoned = ledger.lineage.some(
    ({ term, begin }) => begin >= position.lsn && endOfTerm(office.lineage, term) === undefined,
  );
  if (isAbandoned) return retract(view, ledger, position);
  if (position.lsn <= fork) return canStream(office, position) ? { kind: 'store', ledger: joined } : copy(false);
  if (isOtherEpoch || fork < office.oldest) return copy(true);
  // pg_rewind takes the end of the replay as the end of the WAL.
  return office.isRewindable && hasSlot && replayOf(view)?.isReplayed
    ? { kind: 'rewind', office, fork, before: ledger, ledger: repaired }
    : undefined;
}
