/** A keeper's next step, the settings of its server, and its report. */
import { answer, campaign, highestPromise, isResting } from './election.js';
import { follow, retract } from './follow.js';
import { found } from './founding.js';
import { changeMembers, countIn, standbysNeeded } from './membership.js';
import { lockedOut } from './reach.js';
import type { Step } from './step.js';
import { isSameTerm, type Term } from './terms.js';
import {
  type Address,
  databaseOf,
  hasWon,
  isFollowing,
  isIntact,
  type Ledger,
  type Listener,
  lastTerm,
  type Office,
  positionOf,
  primaryOf,
  type Report,
  replayOf,
  sourceOf,
  type View,
} from './view.js';

export function decide(view: View): Step | undefined {
  const { ledger, server, wal } = view;
  if (ledger && hasWon(view)) return failureOf(view) === undefined ? asWinner(view, ledger) : undefined;
  if (server.kind === 'primary') return { kind: 'halt' };
  if (ledger?.repair === 'recovering' && isIntact(view) && (server.kind === 'standby' || wal.end !== undefined))
    return { kind: 'store', ledger: { ...ledger, repair: undefined } };
  const primary = primaryOf(view);
  const step = found(view) ?? (primary?.database ? follow(view, primary.database, primary) : withoutPrimary(view));
  if (step) return step;
  const replay = replayOf(view);
  if (replay?.needsRestart || (replay?.isHeld && !isFollowing(view))) return { kind: 'halt' };
  // Only a server that runs can be reached again.
  const staysStopped = isResting(view) && lockedOut(view).length === 0;
  // Data that the ledger does not describe is left untouched.
  return server.kind === 'stopped' && isIntact(view) && !staysStopped ? { kind: 'launch' } : undefined;
}

function asWinner(view: View, ledger: Ledger): Step | undefined {
  const { server } = view;
  switch (server.kind) {
    case 'stopped':
      return { kind: 'resume' };
    case 'standby':
      return server.isConfigured ? { kind: 'promote' } : undefined;
    case 'silent':
      // Without a session, its list is unknown. But no standby's file lets a commit pass.
      return ledger.opening && server.isReplayed ? { kind: 'promote' } : undefined;
    case 'primary':
      if (!ledger.opening) return changeMembers(view, ledger, server);
      return server.isConfigured ? { kind: 'store', ledger: { ...ledger, opening: undefined } } : undefined;
    default:
      return undefined;
  }
}

function withoutPrimary(view: View): Step | undefined {
  const { ledger, server, attempt } = view;
  if (!ledger || !isIntact(view)) return undefined;
  const position = positionOf(view);
  if (position && (ledger.lineage.at(-1)?.begin ?? 0) >= position.lsn) {
    const isStreaming = server.kind === 'standby' && server.isStreaming;
    return isStreaming ? answer(view, ledger) : retract(view, ledger, position);
  }
  return attempt ? campaign(view, ledger, attempt.id) : answer(view, ledger);
}

/** Whether the node's server has become the primary, and accepts writes. */
export const isOpen = (view: View): boolean => hasWon(view) && view.server.kind === 'primary' && !view.ledger?.opening;

/** Why the winner of an election must be demoted. */
export function failureOf(view: View): string | undefined {
  const { server, ledger, data } = view;
  if (!hasWon(view)) return undefined;
  if (server.kind === 'stopped' && !ledger?.opening?.resumes) return 'the server has exited';
  if (server.kind === 'stopping') return 'the server is shutting down';
  if (server.kind === 'frozen') return 'the server is frozen';
  if (ledger?.opening && data && !isIntact(view)) return 'its new timeline does not begin at the end of its WAL';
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
  /** The server is becoming a primary, and is not open yet. */
  readonly isReadOnly?: boolean;
}

export function replicationOf(view: View): Replication {
  const { ledger, server, node } = view;
  if (!ledger || !hasWon(view))
    return { source: sourceOf(view), commits: { count: 1, standbys: [] }, slots: undefined };
  const list = ledger.commitList ?? [];
  const standbys = list.filter((each) => each !== node);
  const needed = Math.max(1, standbysNeeded(list));
  if (ledger.opening)
    return { source: undefined, commits: { count: needed, standbys }, slots: undefined, isReadOnly: true };
  const connected = countIn(standbys, server.kind === 'primary' ? server.senders.map((sender) => sender.node) : []);
  const count = view.policy.waitsForStandby ? needed : Math.min(needed, connected);
  // A node that runs no server reports no `received`, and would only retain WAL.
  const active = view.peers.filter(({ received }) => received !== undefined).map((peer) => peer.node);
  const nodes = [...new Set([...ledger.membership.lists.flat(), ...active])].filter((each) => each !== node);
  return { source: undefined, commits: { count, standbys }, slots: { term: ledger.promised, nodes } };
}

function officeOf(view: View, { host, port }: Address): Office | undefined {
  const { ledger, server } = view;
  if (!ledger || server.kind !== 'primary' || !isOpen(view) || failureOf(view) !== undefined) return undefined;
  const { promised: term, lineage, membership } = ledger;
  const { lsn, oldest, slots } = server;
  const isRewindable = server.checkpoint > (lineage.at(-1)?.begin ?? 0);
  return { host, port, term, lineage, membership, lsn, oldest, slots, isRewindable };
}

export function reportOf(view: View, listener: Listener): Report {
  const { ledger, server, attempt } = view;
  const replay = replayOf(view);
  // No candidate may count on a node that only a restart can seal, since it may be unmanaged.
  const isStuck = !view.wal.isSealed && (replay?.needsRestart || replay?.isHeld);
  return {
    node: view.node,
    database: databaseOf(view),
    replaces: ledger?.replaces,
    wasFounded: view.wasFounded,
    promised: ledger?.promised,
    membership: ledger?.membership,
    position: !isStuck && (!ledger || isIntact(view)) ? positionOf(view) : undefined,
    isSealed: view.wal.isSealed && !hasWon(view),
    isCandidate: attempt !== undefined && ledger?.promised.id === attempt.id && !hasWon(view),
    received: server.kind === 'standby' ? server.received : 0,
    office: officeOf(view, listener),
    listener: server.kind === 'standby' || server.kind === 'primary' ? listener : undefined,
    isDonor: server.kind === 'standby' && server.isReplayed,
    verdicts: view.verdicts,
  };
}
