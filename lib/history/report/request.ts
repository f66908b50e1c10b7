import type { Login } from '../../hosts/runner.js';

/** A time range, in milliseconds since 1970. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Adds to a report a node's scheduler inputs of a time range, and the one before it. */
export type FetchInputs = (node: string, span: Span) => Promise<void>;

/** A collection request. It is sent to other nodes as JSON. */
export interface GatherOptions extends Span {
  /** Additional files to collect. */
  readonly extra: readonly string[];
  /** File names to exclude; `*` is a wildcard. */
  readonly without: readonly string[];
  /** Overrides the path of the cluster log. */
  readonly log?: string;
  /** Skip the slow steps. */
  readonly quick: boolean;
  /**
   * Collect only the CIB and the logs, only what the analysis of incidents always reads, or only the scheduler's inputs.
   */
  readonly only?: 'logs' | 'evidence' | 'inputs' | undefined;
}

export interface ReportOptions extends GatherOptions {
  /** Empty for all nodes. */
  readonly nodes: readonly string[];
  /** This node only. */
  readonly single: boolean;
  /** The path, without an archive extension. */
  readonly destination: string;
  /** Write a directory instead of an archive. */
  readonly directory: boolean;
  readonly overwrite: boolean;
  readonly compressor: string;
  /** Patterns of secret names to mask. If undefined, secrets only cause a warning. */
  readonly hidden: readonly string[] | undefined;
  /** Regular expressions of lines that the analysis shows. */
  readonly patterns: readonly string[];
  /** The command-line arguments, for the description. */
  readonly call: string;
  readonly login: Login;
  readonly verbose: boolean;
}
