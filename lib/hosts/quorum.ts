/** Reads the votes from the nodes, and guards the steps that would cost quorum. */

import { CibError } from '../../cib/result/error.js';
import { whileBusy } from '../corosync/busy.js';
import { parseLeniently } from '../corosync/document.js';
import { hasQuorum, parseQuorumStatus, type QuorumView, type Tally, withoutNodes } from '../corosync/tally.js';
import { HostError } from '../os/processes/host-error.js';
import { ifReachable, onEach } from './fanout.js';
import type { HostEngine } from './hosts.js';
import { refuseUnlessForced } from './refusal.js';

/** Corosync runs on the node, but does not report its votes. */
export class UnknownVotes extends HostError {}

/** Corosync is starting, or a membership change is in progress. */
const NOT_READY = /CS_ERR_TRY_AGAIN|Cannot initialize/;

/**
 * Undefined if Corosync does not run on the node.
 * @throws UnknownVotes
 */
export async function viewOf({ hosts, context }: HostEngine, node: string): Promise<QuorumView | undefined> {
  const read = async (): Promise<{ view?: QuorumView; failure?: string }> => {
    const status = await hosts.quorumStatus(node);
    // Only the tie breaker is missing from the status.
    const configuration = status.includes('AutoTieBreaker') ? await hosts.readConfiguration(node) : undefined;
    const view = parseQuorumStatus(status, parseLeniently(configuration));
    if (view) return { view };
    if ((await hosts.state(node, 'corosync')).running === false) return {};
    return { failure: status.trim().split('\n').at(-1) || 'corosync-quorumtool printed nothing' };
  };
  const { view, failure } = await whileBusy(
    read,
    (done) => done.failure ?? '',
    (ms) => context.sleep(ms),
    NOT_READY,
  );
  if (failure) throw new UnknownVotes('EIO', node, `Corosync is running, but does not report its votes (${failure})`);
  return view;
}

/**
 * The views of those nodes that answer and run Corosync, in the order of `nodes`.
 * @throws UnknownVotes unless forced
 */
export async function viewsOf(engine: HostEngine, nodes: readonly string[]): Promise<Map<string, QuorumView>> {
  const views = new Map<string, QuorumView>();
  for (const result of await onEach(nodes, (node) => ifReachable(viewOf(engine, node)))) {
    if (result.ok) {
      if (result.value) views.set(result.node, result.value);
    } else if (engine.isForced && result.error instanceof UnknownVotes) engine.warn(result.error.message);
    else throw result.error;
  }
  return views;
}

/** The members that are quorate now, and would keep running without quorum after a change. */
function nodesLosingQuorum(views: ReadonlyMap<string, QuorumView>, change: (tally: Tally) => Tally): string[] {
  const after = [...views.values()].filter(({ isQuorate }) => isQuorate).map(change);
  return after.find((tally) => tally.members.length > 0 && !hasQuorum(tally))?.members.map(({ name }) => name) ?? [];
}

const lossText = (action: string, losers: readonly string[]): string | undefined =>
  losers.length > 0 ? `${action} would leave ${losers.join(', ')} without quorum` : undefined;

export interface QuorumRisk {
  readonly text: string;
  /** False if a node does not report its votes. */
  readonly isCertain: boolean;
}

/** Describes the loss of quorum that stopping these nodes would or may cause, if any. */
export const lossByStopping = async (engine: HostEngine, nodes: readonly string[]): Promise<string | undefined> =>
  (await riskOfStopping(engine, nodes))?.text;

export async function riskOfStopping(engine: HostEngine, nodes: readonly string[]): Promise<QuorumRisk | undefined> {
  const views = await viewsOf({ ...engine, isForced: false }, nodes).catch((error) =>
    error instanceof UnknownVotes ? error : Promise.reject(error),
  );
  if (views instanceof UnknownVotes)
    return { text: `${views.message}, so stopping ${nodes.join(', ')} may cost quorum`, isCertain: false };
  // By id, since a node's name in Corosync may differ from its host name.
  const ids = [...views.values()].map(({ self }) => self);
  const text = lossText(
    `Stopping ${nodes.join(', ')}`,
    nodesLosingQuorum(views, (tally) => withoutNodes(tally, ids)),
  );
  return text === undefined ? undefined : { text, isCertain: true };
}

/** Describes the loss of quorum that a change of the votes would cause, if any. */
export const lossByChange = (
  views: ReadonlyMap<string, QuorumView>,
  action: string,
  change: (tally: Tally) => Tally,
): string | undefined => lossText(action, nodesLosingQuorum(views, change));

/** @throws CibError `EBUSY` if there is a loss, unless the operation is forced */
export function refuseLoss(engine: Pick<HostEngine, 'isForced' | 'warn'>, loss: string | undefined): void {
  if (loss !== undefined) refuseUnlessForced(engine, loss, 'restore the missing votes first');
}

/**
 * --force never applies to a rollback.
 * @throws CibError `EBUSY`
 */
export function refuseLossInRollback(loss: string | undefined): void {
  if (loss !== undefined) throw new CibError('EBUSY', loss);
}
