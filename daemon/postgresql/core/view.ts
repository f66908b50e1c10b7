/** What a keeper has observed. All its decisions are functions of this. */
import { compareTerms, type Era, erasUpTo, isSameTerm, originOf, type Position, type Term } from './terms.js';

/** The nodes whose acknowledgements count. Only the primary of `term` changes it. */
export interface Membership {
  readonly term: Term;
  readonly serial: number;
  /** One list; or during a change the old one and the new one. */
  readonly lists: readonly (readonly string[])[];
}

/** A node's synced file. */
export interface Ledger {
  /** PostgreSQL's system identifier. */
  readonly database: string;
  /** The database in whose place an operator has named this one. */
  readonly replaces?: string | undefined;
  readonly promised: Term;
  readonly lineage: readonly Era[];
  readonly membership: Membership;
  /** The primary of the lineage's last term, if that is another node. */
  readonly source?: Address | undefined;
  /** `damaged` from the start of a rewind; `recovering` from the end of a rewind or copy until the data is consistent. */
  readonly repair?: 'damaged' | 'recovering' | undefined;
  /** This node has won the last term that it took part in. */
  readonly wasElected?: boolean | undefined;
  /** Its last own attempt that has left its cleanly stopped server as it was. */
  readonly restedThrough?: Term | undefined;
  /** From that election until the server may accept writes. */
  readonly opening?: Opening | undefined;
  /** On a primary: the list that its commits wait for. */
  readonly commitList?: readonly string[] | undefined;
  /** On a primary: all commits that waited for the old list end before this LSN. */
  readonly handover?: number | undefined;
}

export interface Opening {
  /** The data's timeline at the election. */
  readonly timeline: number;
  /** The server starts as a primary, instead of being promoted. */
  readonly resumes: boolean;
}

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** A server that accepts sessions. */
export interface Listener extends Address {
  /** Differs after each launch. */
  readonly id: string;
}

/** By node, whether its server has accepted a replication connection. */
export type Verdicts = Readonly<Record<string, boolean>>;

/** What a primary publishes. */
export interface Office extends Address {
  readonly term: Term;
  readonly lineage: readonly Era[];
  readonly membership: Membership;
  readonly lsn: number;
  /** The beginning of the WAL that it still has. */
  readonly oldest: number;
  /** The nodes that have a replication slot. */
  readonly slots: readonly string[];
  /** pg_rewind needs a checkpoint in the new timeline. */
  readonly isRewindable: boolean;
}

/** What a keeper publishes. Without `promised`, the node has no ledger. */
export interface Report {
  readonly node: string;
  readonly database?: string | undefined;
  readonly replaces?: string | undefined;
  /** The node has had a ledger for this resource, in any directory. */
  readonly wasFounded?: boolean | undefined;
  readonly promised?: Term | undefined;
  readonly membership?: Membership | undefined;
  /** Only for data that the node vouches for, or that it has without a ledger. */
  readonly position?: Position | undefined;
  readonly isSealed?: boolean | undefined;
  /** It asks the others to promise the same term. */
  readonly isCandidate?: boolean | undefined;
  /** A hint for the scores. */
  readonly received?: number | undefined;
  readonly office?: Office | undefined;
  readonly listener?: Listener | undefined;
  /** It is a standby that has replayed its WAL, so the cluster could have promoted it. */
  readonly isDonor?: boolean | undefined;
  readonly verdicts?: Verdicts | undefined;
}

export interface Replay {
  /** No record follows the replayed one. Not checked while it streams from the current primary. */
  readonly isReplayed: boolean;
  /** Only a launch lets it go on: it lacks a primary's higher limit, or has given no proof of its seal in time. */
  readonly needsRestart: boolean;
  /** A query, an operator's pause or a shutdown holds it up. */
  readonly isHeld: boolean;
}

export interface Standby extends Replay {
  readonly kind: 'standby';
  readonly isStreaming: boolean;
  /** The server has loaded the current settings. */
  readonly isConfigured: boolean;
  readonly received: number;
  readonly replayed: number;
}

/** It runs, but accepts no session: it is not consistent yet, lacks the end of a transaction, or is busy. */
export interface Silent extends Replay {
  readonly kind: 'silent';
}

export const SILENT: Silent = { kind: 'silent', isReplayed: false, needsRestart: false, isHeld: false };

export interface Sender {
  readonly node: string;
  readonly flushed: number;
  /** It began after the server's last reload. */
  readonly isFresh: boolean;
}

export interface Primary {
  readonly kind: 'primary';
  readonly lsn: number;
  readonly oldest: number;
  readonly checkpoint: number;
  /** The server has loaded the current settings. */
  readonly isConfigured: boolean;
  /** Of the standbys that have caught up. */
  readonly senders: readonly Sender[];
  readonly slots: readonly string[];
  /** A commit has waited long for the standbys. */
  readonly isBlocked: boolean;
}

/** Only a primary counts as `stopping`. */
export type Server = Standby | Primary | Silent | { readonly kind: 'stopped' | 'stopping' | 'frozen' };

export interface Data {
  readonly database: string;
  readonly timeline: number;
  /** It is the data that the ledger describes. */
  readonly isStamped: boolean;
  /** Not the agent, but a restore, an upgrade or a promotion by hand has ended that. */
  readonly isReplaced: boolean;
  /** It is not marked as a standby's. */
  readonly wasPrimary: boolean;
  /** It is a backup whose recovery has not ended. */
  readonly isUnfinished: boolean;
}

/** What the node's files say. It is read after the seal was observed. */
export interface Wal {
  /** No WAL receiver runs, and none can start. */
  readonly isSealed: boolean;
  /** Of the last whole record, if the data is consistent there. Not read while it streams from the current primary. */
  readonly end?: number | undefined;
  /** Records follow a damaged one. */
  readonly isDamaged?: boolean | undefined;
  /** It last ran as a primary, and was shut down cleanly. */
  readonly isShutDown?: boolean | undefined;
}

export interface Policy {
  readonly initialPrimary?: string | undefined;
  readonly waitsForStandby: boolean;
  readonly excluded: readonly string[];
}

export interface View {
  readonly node: string;
  readonly policy: Policy;
  /** All cluster nodes of the configuration, whether online or not. */
  readonly nodes: readonly string[];
  readonly ledger: Ledger | undefined;
  readonly data: Data | undefined;
  readonly server: Server;
  readonly wal: Wal;
  /** The node has had a ledger for this resource, in any directory. */
  readonly wasFounded: boolean;
  readonly peers: readonly Report[];
  readonly verdicts: Verdicts;
  /** From `promote` until its refusal, or until `demote` or `stop`. */
  readonly attempt?: { readonly id: string; readonly isOverdue: boolean } | undefined;
  /** The value with which an operator has accepted a loss. */
  readonly acceptedLoss?: string | undefined;
}

export const databaseOf = ({ ledger, data }: View): string | undefined => ledger?.database ?? data?.database;

/** The reports about the same database, its replacement, or the one that it has replaced. */
export function relatives(view: View): Report[] {
  const own = databaseOf(view);
  if (own === undefined) return [];
  return view.peers.filter(
    ({ database, replaces }) =>
      database !== undefined && (database === view.ledger?.replaces || [database, replaces].includes(own)),
  );
}

/** The replay of a server that runs as a standby. */
export const replayOf = ({ server }: View): Replay | undefined =>
  server.kind === 'standby' || server.kind === 'silent' ? server : undefined;

/** Whether the node still has all that it has acknowledged, or will once its server is consistent. */
export const isIntact = ({ ledger, data }: View): boolean =>
  data?.isStamped === true && data.database === ledger?.database && ledger.repair !== 'damaged';

export const lastTerm = (ledger: Ledger | undefined): Term | undefined => ledger?.lineage.at(-1)?.term;

/** Whether the current attempt has won its election. */
export const hasWon = ({ attempt, ledger }: View): boolean =>
  attempt !== undefined && lastTerm(ledger)?.id === attempt.id;

/** The lineage of the data. That of data which the ledger does not describe is unknown. */
export function lineageOf(view: View): readonly Era[] {
  if (view.ledger && isIntact(view)) return view.ledger.lineage;
  return view.data ? [originOf(view.data.timeline)] : [];
}

export function positionOf(view: View): Position | undefined {
  const lsn = view.wal.end;
  if (lsn === undefined || hasWon(view)) return undefined;
  const era = erasUpTo(lineageOf(view), lsn).at(-1);
  return era && { term: era.term, lsn };
}

/** The other node that is primary in the highest term. A node with a ledger ignores other databases. */
export function primaryOf(view: View): (Report & { readonly office: Office }) | undefined {
  return (view.ledger ? relatives(view) : view.peers)
    .flatMap(({ office, ...report }) => (office ? { ...report, office } : []))
    .sort((a, b) => compareTerms(b.office.term, a.office.term))[0];
}

/** The primary that the server may stream from. A promise to any later term ends that. */
export function sourceOf(view: View): (Address & { readonly term: Term }) | undefined {
  const { ledger } = view;
  if (!ledger?.source || !isIntact(view) || !isSameTerm(ledger.promised, lastTerm(ledger))) return undefined;
  return { ...ledger.source, term: ledger.promised };
}

/** Whether the node is set to stream from the current primary. */
export const isFollowing = (view: View): boolean => isSameTerm(sourceOf(view)?.term, primaryOf(view)?.office.term);
