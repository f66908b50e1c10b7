/** Reads the votes from the nodes, and guards the steps that would cost quorum. */

import { CibError } from '../../cib/result/error.js';
import { parseLeniently } from '../../daemon/corosync/document.js';
import { everywhere, ifReachable } from './fanout.js';
import type { HostEngine } from './hosts.js';
import { hasQuorum, parseQuorumStatus, type QuorumView, type Tally, withoutNodes } from './votes.js';

/** Undefined if Corosync does not run on the node. */
export async function viewOf({ hosts }: HostEngine, node: string): Promise<QuorumView | undefined> {
  const status = await hosts.quorumStatus(node);
  // Only the tie breaker is missing from the status.
  const configuration = status.includes('AutoTieBreaker') ? await hosts.readConfiguration(node) : undefined;
  return parseQuorumStatus(status, parseLeniently(configuration));
}

/** The views of those nodes that answer and run Corosync, in the order of `nodes`. */
export async function viewsOf(engine: HostEngine, nodes: readonly string[]): Promise<Map<string, QuorumView>> {
  const views = new Map<string, QuorumView | undefined>(nodes.map((node) => [node, undefined]));
  await everywhere(nodes, async (node) => views.set(node, await ifReachable(viewOf(engine, node))));
  return new Map([...views].filter((entry): entry is [string, QuorumView] => entry[1] !== undefined));
}

/** The members that have quorum now, and would run on without it after a change. */
function losersOf(views: ReadonlyMap<string, QuorumView>, change: (tally: Tally) => Tally): string[] {
  const after = [...views.values()].filter(({ isQuorate }) => isQuorate).map(change);
  return after.find((tally) => tally.members.length > 0 && !hasQuorum(tally))?.members.map(({ name }) => name) ?? [];
}

const lossText = (action: string, losers: readonly string[]): string | undefined =>
  losers.length > 0 ? `${action} would leave ${losers.join(', ')} without quorum` : undefined;

/** Describes the loss of quorum that stopping these nodes would cause, if any. */
export async function lossByStopping(engine: HostEngine, nodes: readonly string[]): Promise<string | undefined> {
  const views = await viewsOf(engine, nodes);
  // By id, since a node's name in Corosync may differ from its host name.
  const ids = [...views.values()].map(({ self }) => self);
  return lossText(
    `Stopping ${nodes.join(', ')}`,
    losersOf(views, (tally) => withoutNodes(tally, ids)),
  );
}

/** The same for a change of the votes. */
export const lossByChange = (
  views: ReadonlyMap<string, QuorumView>,
  action: string,
  change: (tally: Tally) => Tally,
): string | undefined => lossText(action, losersOf(views, change));

/** @throws CibError `EBUSY` if there is a loss, unless the operation is forced */
export function refuseLoss({ isForced, warn }: Pick<HostEngine, 'isForced' | 'warn'>, loss: string | undefined): void {
  if (loss === undefined) return;
  if (!isForced)
    throw new CibError('EBUSY', `${loss}: restore the missing votes first, or put --force before the command`);
  warn(loss);
}

/** --force never applies to a rollback. @throws CibError `EBUSY` */
export function refuseLossInRollback(loss: string | undefined): void {
  if (loss !== undefined) throw new CibError('EBUSY', loss);
}
