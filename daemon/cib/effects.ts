import type { FailedRollback } from '../../cib/document/trial.js';
import type { Version } from '../../cib/operations/request.js';
import type { CibError } from '../../cib/result/error.js';
import type { LogLevel } from '../../lib/os/logging/log.js';
import type { Custodians } from '../../lib/store/custodians.js';
import type { Lease } from '../../lib/store/leases.js';
import type { PendingConfirmation } from '../../lib/store/pending-confirmation.js';
import type { Entry, Job, Ordered } from './ordering.js';

/** A change that was performed in memory. */
export interface CommittedUpdate {
  /** Its journal record. */
  readonly payload: string;
  /** Whether the configuration changed, so that the CIB file must be rewritten. */
  readonly configuration: boolean;
  /** A cluster daemon changed only status, which it writes again after a crash. */
  readonly isRoutine?: boolean;
  /** A tool may have granted or revoked a ticket. */
  readonly changesTickets?: boolean;
  /** The inverse patchset, for a configuration change. */
  readonly inverse: string | undefined;
  /** The CIB afterwards, without status, if the change takes a lease. */
  readonly after?: string | undefined;
  /** The status section, if that change is a trial with an owner. */
  readonly status?: string | undefined;
}

export type Performed =
  | { readonly kind: 'error'; readonly error: CibError }
  /** A configuration change that the term does not allow yet. */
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
  /** The result of a `perform` effect. */
  | { readonly kind: 'performed'; readonly result: Performed; readonly now: number }
  /** The journal is on disk up to `sequence`. */
  | { readonly kind: 'flushed'; readonly sequence: number }
  /** The journal could not be written. Records after the last flush are lost. */
  | { readonly kind: 'failed'; readonly error: CibError }
  | { readonly kind: 'writable' }
  /** The daemon has started. It serves requests at once, and opens its journal by writing a checkpoint. */
  | { readonly kind: 'started' }
  | { readonly kind: 'checkpointed'; readonly ok: boolean; readonly now: number; readonly error?: string | undefined }
  | { readonly kind: 'subscribe'; readonly client: number }
  | { readonly kind: 'gone'; readonly client: number }
  | { readonly kind: 'tick'; readonly now: number; readonly isStalled?: boolean };

export type Effect =
  /** Entries run one at a time. A request or an installation ends with a `performed` event. */
  | {
      readonly kind: 'perform';
      readonly entry: Exclude<Entry, { kind: 'begin' | 'confirmed' | 'custodians' }>;
      /** The unconfirmed change at this position in the message order. */
      readonly pending?: PendingConfirmation;
      /** The other leases there. */
      readonly leases?: readonly Lease[];
    }
  /** Append a journal record. The default kind is a change. */
  | { readonly kind: 'append'; readonly record?: number; readonly sequence: number; readonly payload: string }
  /** Like `append`, but the write may wait for the next tick. */
  | { readonly kind: 'defer'; readonly sequence: number; readonly payload: string }
  | { readonly kind: 'begin'; readonly sequence: number; readonly term: number }
  /** Submit the job again at the next tick. */
  | { readonly kind: 'resubmit'; readonly job: Job }
  /** Tell the ordering that the journal is on disk up to `sequence`. */
  | { readonly kind: 'stored'; readonly sequence: number }
  | {
      readonly kind: 'reply';
      readonly client: number;
      readonly id: number;
      readonly version: Version;
      readonly output: readonly string[] | undefined;
    }
  /** Tell the client why its reply is withheld. */
  | { readonly kind: 'delayed'; readonly job: Job; readonly reason: string }
  | { readonly kind: 'fail'; readonly client: number; readonly id: number; readonly error: CibError }
  | {
      readonly kind: 'notify';
      readonly clients: readonly number[];
      readonly change: CommittedUpdate;
      readonly job: Job;
    }
  /** Write the current document, which includes the changes up to `sequence`. */
  | { readonly kind: 'checkpoint'; readonly sequence: number }
  /** Store the unconfirmed change, or delete the stored one if undefined. */
  | { readonly kind: 'pending'; readonly pending: PendingConfirmation | undefined }
  /** Store the other leases, with the version of the document. */
  | { readonly kind: 'leases'; readonly leases: readonly Lease[] }
  | { readonly kind: 'custodians'; readonly custodians: Custodians }
  /** Submit a change that gives the CIB the rank of the present term. */
  | { readonly kind: 'bump' }
  /** Store and announce the failure until an operator dismisses it. */
  | { readonly kind: 'rollback-failed'; readonly failure: FailedRollback }
  /** Find out whether the journal can be written again, from `after` on. */
  | { readonly kind: 'probe'; readonly after: number }
  | { readonly kind: 'log'; readonly level: LogLevel; readonly text: string };

export interface Settings {
  /** Journal bytes after which the CIB file is written. */
  readonly checkpointBytes: number;
  /** Maximum delay in milliseconds between a configuration change and writing the CIB file. */
  readonly checkpointDelay: number;
}

export function fail({ client, id }: Job, error: CibError, effects: Effect[]): void {
  effects.push({ kind: 'fail', client, id, error });
}

export function log(effects: Effect[], level: 'error' | 'notice', text: string): void {
  effects.push({ kind: 'log', level, text });
}
