/** How a change reaches the CIB: merged into one patch, or by its own requests. The steps are the same for both. */

import type { Merged } from '../../../cib/merge/merge.js';
import type { CallOptions, Version } from '../../../cib/operations/request.js';
import type { Edits } from '../workspace/merge.js';
import type { TransactionSettings } from './settings.js';

/** Returns the new version, or undefined if there was nothing to write. It is refused if the CIB has changed. */
export type Write = () => Promise<Version | undefined>;

/** A change as it applies to one version of the CIB. */
export interface Proposal {
  readonly edits: Edits;
  /** That of the edits' base. */
  readonly version: Version;
  /** Undefined if requests make the edits. Those are sent even if they seem to change nothing. */
  readonly merge?: Merged;
  /** There is nothing to review. */
  readonly isEmpty: boolean;
  /**
   * Stops the running resources that it removes.
   * @returns false if the configuration has changed meanwhile
   */
  stop(): Promise<boolean>;
  readonly write: Write;
  /** Throws what the stop or the write would, and changes nothing. */
  test(): Promise<unknown>;
}

export interface Reading {
  readonly version: Version;
  merge(): Promise<Proposal>;
}

export interface Route {
  /** Reads the CIB as it is now. */
  readonly read: () => Promise<Reading>;
  /** Runs the steps. Resources that they have stopped but not removed start again afterwards. */
  during: (steps: Write) => Promise<Version | undefined>;
  /** The write has changed the status, perhaps through another daemon. */
  readonly changesStatus: boolean;
}

export const callOptions = ({ withoutQuorum }: TransactionSettings, dryRun: boolean): CallOptions => ({
  ...(dryRun && { dryRun }),
  ...(withoutQuorum && { withoutQuorum }),
});
