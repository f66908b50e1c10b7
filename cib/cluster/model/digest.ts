/** How the parameters of an operation compare with those it was run with. */
export type DigestComparison =
  | 'unknown'
  | 'match'
  /** Parameters have changed: reload the resource, or reschedule a recurring operation. */
  | 'mismatch'
  /** Parameters that require a restart have changed. */
  | 'restart';

/** Digests of the parameters that an operation has now. */
export interface OperationDigest {
  comparison: DigestComparison;
  readonly parameters: ReadonlyMap<string, string>;
  readonly all: string;
  /** Covers the non-reloadable parameters. Present only if the history has such a digest. */
  readonly restart: string | undefined;
  /** Excludes private parameters. Present only on request. */
  readonly secure: string | undefined;
  /** The parameters that those two digests cover. */
  readonly restartParameters?: ReadonlyMap<string, string> | undefined;
  readonly secureParameters?: ReadonlyMap<string, string> | undefined;
}
