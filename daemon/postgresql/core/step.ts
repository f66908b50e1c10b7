import type { Ledger, Listener, Office } from './view.js';

/** What the core asks of the keeper. It observes again after each step. */
export type Step =
  | { readonly kind: 'launch' | 'halt' | 'promote' | 'restart-senders' }
  /** Starts the server as a primary. It may launch a standby instead, which is then promoted. */
  | { readonly kind: 'resume' }
  | { readonly kind: 'store'; readonly ledger: Ledger }
  /** Stores the ledger, and stamps the data as the one that it describes. */
  | { readonly kind: 'claim'; readonly ledger: Ledger }
  /** Stops the server, removes the timelines that begin at or after `lsn`, and stores the ledger. */
  | { readonly kind: 'retract'; readonly lsn: number; readonly ledger: Ledger }
  | Fetch
  | Repair;

/** Stops the server, and adds the donor's WAL between two LSNs to that of the timeline. */
export interface Fetch {
  readonly kind: 'fetch';
  readonly donor: Listener;
  readonly timeline: number;
  readonly from: number;
  readonly to: number;
}

/** Runs in the background, and stores `ledger` if it succeeds. */
export type Repair = { readonly office: Office; readonly ledger: Ledger } & (
  | { readonly kind: 'rewind'; readonly fork: number; readonly before: Ledger }
  | { readonly kind: 'copy'; readonly keepsOld: boolean }
  /** Keeps the data if the primary has the same WAL up to `lsn`. Otherwise it copies, and keeps the old data. */
  | { readonly kind: 'join'; readonly lsn: number }
);
