/** The library's public types. They must import nothing internal. */
import type { Results } from './command-results.js';
import type { ClusterEvent, Outcome, Plan, Rows } from './results.js';

export type Value = string | number | boolean;

/** The values of `${NAME}` in crm syntax, or of `$NAME` in XPath. */
export type Variables = Readonly<Record<string, Value>>;

export interface Message {
  readonly level: 'error' | 'warning' | 'info';
  readonly text: string;
}

/** A problem that verification has found. */
export interface Finding extends Message {
  readonly code: string;
  /** The id of the object at fault. */
  readonly object?: string;
}

export interface Remarks {
  /** Warnings and information. */
  readonly messages: readonly Message[];
  readonly findings: readonly Finding[];
}

/** The members of the document that `crm -o json` prints. */
export interface Answer<Result = unknown> extends Remarks {
  /** As `crm schema COMMAND` describes it. */
  readonly result?: Result;
  /** Something was written. */
  readonly changed: boolean;
  /** With `follow` or `rollbackOnFailure`, on a live cluster. */
  readonly outcome?: Outcome;
}

/** The result of the command that the first words spell out. It is unknown for abbreviations and variables. */
export type ResultOf<Words extends readonly Value[]> = true extends ReplacesResult<Words>[number]
  ? unknown
  : Words extends readonly ['get', infer Table extends keyof Rows, ...Value[]]
    ? Rows[Table][]
    : ResultBelow<'', Words>;

type ReplacesResult<Words extends readonly Value[]> = {
  [At in keyof Words]: Words[At] extends `--dr${string}` | '--help' | '-h' ? true : false;
};

type ResultBelow<Level extends string, Words> = Words extends readonly [infer Word extends string, ...infer Rest]
  ? `${Level}${Word}` extends infer Name extends keyof Results
    ? Results[Name]
    : ResultBelow<`${Level}${Word} `, Rest>
  : unknown;

export interface CallOptions {
  /** Ends the call, even if a daemon hangs. What was written by then stays. */
  readonly signal?: AbortSignal | undefined;
}

export interface VariableOptions extends CallOptions {
  readonly vars?: Variables;
}

/** Give at most one of `shadow`, `file` and `xml`. Without any, the environment selects the CIB, as for crm. */
export interface OpenOptions extends CallOptions {
  /** The name of an existing shadow copy. */
  readonly shadow?: string;
  /** The path of a CIB file or a snapshot. */
  readonly file?: string;
  /** A CIB, which is changed only in memory. */
  readonly xml?: string;
  /** Overrides variables of `process.env`, such as `CIB_user`. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** Wait until the daemons run and this node has joined a partition with quorum. Only `signal` limits the wait. */
  readonly wait?: boolean;
}

/** The options of crm that have these names. */
export interface CommitOptions extends CallOptions {
  /** Change nothing unless the plan still has this id. */
  readonly ifPlan?: string;
  /** Change nothing if a running resource would be interrupted. */
  readonly noInterrupt?: boolean;
  /** Wait for the outcome, and throw if the change did not work. */
  readonly follow?: boolean;
  /** Like `follow`, and roll such a change back. */
  readonly rollbackOnFailure?: boolean;
  /** Override errors of verification that are no harms, and a lack of quorum. */
  readonly force?: boolean;
  /** Accept the findings with these codes. */
  readonly override?: readonly string[];
  /** For `crm cib log`. */
  readonly comment?: string | undefined;
}

export interface RunOptions extends CommitOptions {
  /** Change nothing, and return the plan of a command that would. */
  readonly dryRun?: boolean;
}

export interface TransactionCommitOptions extends CommitOptions {
  /** Change nothing unless the configuration is still at this revision, such as `transaction.revision`. */
  readonly ifRevision?: string;
}

export interface Cluster {
  /** The rows of `crm get`. Ids of resources, tags or nodes select among them. */
  get<Table extends keyof Rows>(
    table: Table,
    ...rest: [...ids: string[], options: CallOptions]
  ): Promise<Rows[Table][]>;
  get<Table extends keyof Rows>(table: Table, ...ids: string[]): Promise<Rows[Table][]>;
  /** Searches the whole CIB. `text` is an element's XML, an attribute's value, or the value of the expression. */
  xpath(expression: string, options?: VariableOptions): Promise<{ path: string; text: string }[]>;
  /** The whole CIB. Unlike other results, it includes passwords. */
  xml(options?: CallOptions): Promise<string>;
  /** The events of all nodes, from this call on. The signal or `close` ends the iteration without an error. */
  events(options?: CallOptions): AsyncIterable<ClusterEvent>;
  /** Runs one command of crm, such as `['node', 'standby', name]`. Each item stays one word. */
  run<Words extends readonly Value[]>(
    words: readonly [...Words],
    options?: CommitOptions & { readonly dryRun?: false },
  ): Promise<Answer<ResultOf<Words>>>;
  run(words: readonly Value[], options: RunOptions & { readonly dryRun: true }): Promise<Answer<Plan>>;
  run(words: readonly Value[], options?: RunOptions): Promise<Answer>;
  /** Reads the configuration, to stage edits of it. */
  transaction(options?: CallOptions): Promise<Transaction>;
  /** Ends all waits and iterations. Staged edits are discarded. */
  close(): Promise<void>;
}

/** Staged edits. One that fails stages nothing, and nothing is written before `commit`. */
export interface Transaction {
  /** The revision of the configuration when the transaction began, as in `crm cib log`. */
  readonly revision: string;
  /** The value at a path of `set`, with the staged edits; undefined if it is not set. A password is masked. */
  read(path: string, options?: CallOptions): Promise<string | undefined>;
  /** As `Cluster.xpath`, on the configuration with the staged edits. It has no status. */
  xpath(expression: string, options?: VariableOptions): Promise<{ path: string; text: string }[]>;
  /** Adds the objects that these statements define. If one exists now or at the commit, that call fails. */
  create(statements: string, options?: VariableOptions): Promise<Remarks>;
  /** Adds or replaces the objects that these statements define, as `configure load update` does. */
  update(statements: string, options?: VariableOptions): Promise<Remarks>;
  /** Makes these statements the configuration, and deletes what they lack, as `configure apply` does. */
  apply(
    statements: string,
    options?: VariableOptions & {
      /** Delete only among these: ids, patterns, `tag:NAME` or `type:KIND`. An empty list deletes nothing. */
      readonly selectors?: readonly string[];
      /** Leave all stops, moves, standby and maintenance in place, whatever the statements say. */
      readonly keepOperations?: boolean;
      /** End those that the statements lack. */
      readonly endOperations?: boolean;
    },
  ): Promise<Remarks>;
  /** @param path as in `configure show flat`, such as `vip.params.ip` */
  set(path: string, value: Value, options?: CallOptions): Promise<Remarks>;
  unset(path: string, options?: CallOptions): Promise<Remarks>;
  /** Deletes an object, and the constraints on it. `recursive` includes the members of a group or clone. */
  delete(id: string, options?: CallOptions & { readonly recursive?: boolean }): Promise<Remarks>;
  /** Checks the whole configuration, with the edits. */
  verify(options?: CallOptions): Promise<Remarks & { readonly accepted: boolean }>;
  /** The diff and the actions of `commit`. Throws if that would be refused. */
  plan(
    options?: Pick<CommitOptions, 'force' | 'override' | 'signal'>,
  ): Promise<Plan & Remarks & { readonly plan_id: string }>;
  /** Merges the edits with concurrent changes, verifies the result, and writes it as one change. */
  commit(options?: TransactionCommitOptions): Promise<Answer>;
}
