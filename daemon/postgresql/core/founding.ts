/** The two ways to a primary without witnesses: the first one, and one whose data an operator names. */
import { highestPromise } from './election.js';
import type { Step } from './step.js';
import { comparePositions, formatLsn, type Position } from './terms.js';
import { databaseOf, lineageOf, positionOf, type View } from './view.js';

/** Names a position and the promises so far, so that a command that is repeated later has no effect. */
export function lossToken(view: View, { lsn }: Position): string {
  const { epoch = 0, number = 0 } = view.ledger?.promised ?? {};
  return `${epoch}.${number}-${formatLsn(lsn)}`;
}

/** The nodes that may have newer data than the initial primary. */
export function foundingObstacles(view: View, position: Position): string[] {
  const isHarmless = (node: string): boolean => {
    const report = view.peers.find((peer) => peer.node === node);
    if (!report) return false;
    if (report.database !== databaseOf(view) || view.data?.wasPrimary) return true;
    return report.position !== undefined && comparePositions(report.position, position) <= 0;
  };
  return view.nodes.filter((node) => node !== view.node && !isHarmless(node));
}

/** Whether any node has ever had a ledger for this resource. */
export const hasPast = ({ ledger, wasFounded, peers }: View): boolean =>
  ledger !== undefined || wasFounded || peers.some((peer) => peer.promised || peer.wasFounded);

export const isInitialPrimary = (view: View): boolean => !hasPast(view) && view.policy.initialPrimary === view.node;

/** Makes this node the only member of a new epoch. It can then win an election alone. */
export function found(view: View): Step | undefined {
  const position = positionOf(view);
  if (!position || !view.data) return undefined;
  const isFirst = isInitialPrimary(view) && foundingObstacles(view, position).length === 0;
  if (!isFirst && view.acceptedLoss !== lossToken(view, position)) return undefined;
  const term = { epoch: (highestPromise(view)?.epoch ?? 0) + 1, number: 0, id: view.node };
  const membership = { term, serial: 0, lists: [[view.node]] };
  const { database } = view.data;
  const replaces = view.ledger?.database === database ? view.ledger.replaces : view.ledger?.database;
  return { kind: 'claim', ledger: { database, replaces, promised: term, lineage: lineageOf(view), membership } };
}
