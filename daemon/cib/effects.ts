import type { FailedRollback } from '../../cib/document/trial.js';
import type { Version } from '../../cib/operations/request.js';
import type { CibError } from '../../cib/result/error.js';
import type { LogLevel } from '../../lib/os/logging/log.js';
import type { PendingConfirmation } from '../../lib/store/pending-confirmation.js';
import type { Entry, Job, Ordered } from './ordering.js';

/** A change that was performed on the document in memory, which knows how to take it back. */
export interface CommittedUpdate {
  /** Its journal record. */
  readonly payload: string;
  /** It changed the configuration, which the CIB file holds. */
  readonly configuration: boolean;
  /** A cluster daemon changed only status, which it writes again after a crash. */
  readonly isRoutine?: boolean;
  /** A tool may have granted or revoked a ticket. */
  readonly changesTickets?: boolean;
  /** The patchset that takes it back, if it changed the configuration. */
  readonly inverse: string | undefined;
  /** The CIB afterwards, without status, if the change has to be confirmed. */
  readonly after?: string | undefined;
}

export type Performed =
  | { readonly kind: 'error'; readonly error: CibError }
  /** It changes the configuration, which it is too early for. */
  | { readonly kind: 'early' }
  | {
      readonly kind: 'ok';
      readonly version: Version;
      /** Text of the result, in pieces. */
      readonly output: readonly string[] | undefined;
      readonly change: CommittedUpdate | undefined;
    };

export type Event =
  | Ordered
  /** The entry that was to be performed has been. */
  | { readonly kind: 'performed'; readonly result: Performed; readonly now: number }
  /** The journal is on disk up to `sequence`. */
  | { readonly kind: 'flushed'; readonly sequence: number }
  /** The journal could not be written; what is behind the last flush is lost. */
  | { readonly kind: 'failed'; readonly error: CibError }
  | { readonly kind: 'writable' }
  /** A replica has started. It serves at once, and opens its journal as after a failure: with a checkpoint. */
  | { readonly kind: 'started' }
  /** The rollback that was asked for has not been submitted: ask again at the next tick. */
  | { readonly kind: 'rollback-deferred' }
  | { readonly kind: 'checkpointed'; readonly ok: boolean; readonly now: number; readonly error?: string | undefined }
  | { readonly kind: 'subscribe'; readonly client: number }
  | { readonly kind: 'gone'; readonly client: number }
  /** Time passes. `leads`: this node acts where one must act for all. */
  | { readonly kind: 'tick'; readonly now: number; readonly leads: boolean; readonly isStalled?: boolean };

export type Effect =
  /** One after the other; a request and an installation end with a `performed`. */
  | {
      readonly kind: 'perform';
      readonly entry: Exclude<Entry, { kind: 'begin' }>;
      /** At this place in the order. */
      readonly pending?: PendingConfirmation;
    }
  /** To the journal; a change, unless `record` says otherwise. */
  | { readonly kind: 'append'; readonly record?: number; readonly sequence: number; readonly payload: string }
  /** The same for a change that may wait for the next tick. */
  | { readonly kind: 'defer'; readonly sequence: number; readonly payload: string }
  | { readonly kind: 'begin'; readonly sequence: number; readonly term: number }
  /** Ask for it once more, soon. */
  | { readonly kind: 'resubmit'; readonly job: Job }
  | { readonly kind: 'undo'; readonly change: CommittedUpdate }
  /** Tell the ordering that the journal is on disk up to `sequence`. */
  | { readonly kind: 'stored'; readonly sequence: number }
  | {
      readonly kind: 'reply';
      readonly client: number;
      readonly id: number;
      readonly version: Version;
      readonly output: readonly string[] | undefined;
    }
  | { readonly kind: 'fail'; readonly client: number; readonly id: number; readonly error: CibError }
  | {
      readonly kind: 'notify';
      readonly clients: readonly number[];
      readonly change: CommittedUpdate;
      readonly job: Job;
    }
  /** Write the CIB file as of now, which is as of `sequence`. */
  | { readonly kind: 'checkpoint'; readonly sequence: number }
  /** Keep in mind what waits to be confirmed; nothing, if undefined. */
  | { readonly kind: 'pending'; readonly pending: PendingConfirmation | undefined }
  /** Submit a request of the daemon itself that takes a change back. */
  | { readonly kind: 'revert'; readonly pending: PendingConfirmation }
  /** Keep it in mind, and announce it, until an operator dismisses it. */
  | { readonly kind: 'rollback-failed'; readonly failure: FailedRollback }
  /** Find out whether the journal can be written again, from `after` on. */
  | { readonly kind: 'probe'; readonly after: number }
  | { readonly kind: 'log'; readonly level: LogLevel; readonly text: string };

export interface Settings {
  /** Journal bytes after which the CIB file is written. */
  readonly checkpointBytes: number;
  /** Milliseconds that a change of the configuration may be in the journal only. */
  readonly checkpointDelay: number;
  /**
   * Others hold the same document: changes of the status need no disk before they are acknowledged,
   * and this node goes on, and keeps up with the others, when its own disk fails.
   */
  readonly replicated?: boolean;
}
