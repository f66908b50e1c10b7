/** A keeper's next step, the settings of its server, and its report. */
import { answer, campaign, highestPromise } from './election.js';
import { follow, retract } from './follow.js';
import { found, isInitialPrimary } from './founding.js';
import { changeMembers, countIn, standbysNeeded } from './membership.js';
import type { Step } from './step.js';
import { isSameTerm, type Term } from './terms.js';
import {
  type Address,
  databaseOf,
  hasWon,
  isIntact,
  lastTerm,
  type Office,
  positionOf,
  primaryOf,
  type Report,
  relatives,
  sourceOf,
  type View,
} from './view.js';

export function decide(view: View): Step | undefined {
  const { ledger, server } = view;
  if (ledger && hasWon(view)) {
    if (failureOf(view) !== undefined) return undefined;
    if (server.kind === 'primary') return changeMembers(view, ledger, server);
    // A sealed server has also loaded the list that its commits must wait for.
    return server.kind === 'standby' && server.isSealed ? { kind: 'promote' } : undefined;
  }
  if (server.kind === 'primary') return { kind: 'halt' };
  if (ledger?.repair === 'recovering' && server.kind === 'standby')
    return { kind: 'store', ledger: { ...ledger, repair: undefined } };
  const primary = primaryOf(view);
  const step = primary?.database ? follow(view, primary.database, primary.office) : withoutPrimary(view);
  if (step) return step;
  if (server.kind === 'standby' && server.needsRestart) return { kind: 'halt' };
  return server.kind === 'stopped' && isWorthStarting(view) ? { kind: 'launch' } : undefined;
}

function withoutPrimary(view: View): Step | undefined {
  const { ledger, server, attempt } = view;
  const founding = found(view);
  if (founding || !ledger || !isIntact(view)) return founding;
  const position = positionOf(view);
  if (position && (ledger.lineage.at(-1)?.begin ?? 0) >= position.lsn) {
    const isCutOff = server.kind === 'standby' && !server.isStreaming;
    return isCutOff ? retract(view, ledger, position) : answer(view, ledger);
  }
  return attempt ? campaign(view, ledger, attempt.id) : answer(view, ledger);
}

/** An unrelated database, such as the empty one of a package, is left untouched. */
function isWorthStarting(view: View): boolean {
  const { ledger, data } = view;
  if (!data) return false;
  if (ledger) return data.database === ledger.database && !(data.isStamped && ledger.repair === 'damaged');
  return isInitialPrimary(view) || relatives(view).length > 0;
}

/** Why the winner of an election must be demoted. */
export function failureOf(view: View): string | undefined {
  if (!hasWon(view)) return undefined;
  if (view.server.kind === 'stopped') return 'the server has exited';
  if (view.server.kind === 'frozen') return 'the server is frozen';
  return isSameTerm(highestPromise(view), lastTerm(view.ledger))
    ? undefined
    : 'another node has begun a later election';
}

export interface Replication {
  readonly source: (Address & { readonly term: Term }) | undefined;
  /** A commit waits for `count` of `standbys`; forever if there are too few. */
  readonly commits: { readonly count: number; readonly standbys: readonly string[] };
  /** On a primary, the nodes that get a slot. */
  readonly slots: { readonly term: Term; readonly nodes: readonly string[] } | undefined;
}

export function replicationOf(view: View): Replication {
  const { ledger, server, node } = view;
  if (!ledger || !hasWon(view))
    return { source: sourceOf(view), commits: { count: 1, standbys: [] }, slots: undefined };
  const list = ledger.commitList ?? [];
  const standbys = list.filter((each) => each !== node);
  const needed = Math.max(1, standbysNeeded(list));
  const connected = countIn(standbys, server.kind === 'primary' ? server.senders.map((sender) => sender.node) : []);
  const count = view.policy.waitsForStandby ? needed : Math.min(needed, connected);
  // A node that runs no server reports no `received`, and would only retain WAL.
  const active = view.peers.filter(({ received }) => received !== undefined).map((peer) => peer.node);
  const nodes = [...new Set([...ledger.membership.lists.flat(), ...active])].filter((each) => each !== node);
  return { source: undefined, commits: { count, standbys }, slots: { term: ledger.promised, nodes } };
}

function officeOf(view: View, address: Address): Office | undefined {
  const { ledger, server } = view;
  if (!ledger || server.kind !== 'primary' || !hasWon(view) || failureOf(view) !== undefined) return undefined;
  const { promised: term, lineage, membership } = ledger;
  const { lsn, oldest, slots } = server;
  const isRewindable = server.checkpoint > (lineage.at(-1)?.begin ?? 0);
  return { ...address, term, lineage, membership, lsn, oldest, slots, isRewindable };
}

export function reportOf(view: View, address: Address): Report {
  const { ledger, server, attempt } = view;
  return {
    node: view.node,
    database: databaseOf(view),
    promised: ledger?.promised,
    membership: ledger?.membership,
    position: !ledger || isIntact(view) ? positionOf(view) : undefined,
    isSealed: server.kind === 'standby' && server.isSealed,
    isCandidate: attempt !== undefined && ledger?.promised.id === attempt.id && !hasWon(view),
    received: server.kind === 'standby' ? server.received : 0,
    office: officeOf(view, address),
  };
}
