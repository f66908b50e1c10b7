import type { CibClient } from '../clients/cib/client.js';
import type { Login, Runner } from './runner.js';

/** The result of a tool that ran in this process. */
export interface ToolRun {
  /** The exit status. */
  readonly status: number;
  readonly output: string;
  /** Standard error. */
  readonly errorOutput: string;
}

/** The local node and its access to the cluster, supplied by the front end. */
export interface SetupContext {
  readonly env: Record<string, string | undefined>;
  /** With the overrides of the command line, if `env` lacks them. */
  readonly gateEnv?: Readonly<Record<string, string | undefined>>;
  /** Name of this node. */
  readonly host: string;
  readonly now: () => Date;
  sleep(milliseconds: number): Promise<void>;
  cib(): Promise<CibClient>;
  /** Runs programs and accesses files, locally or on other nodes. */
  runner(login?: Login): Promise<Runner>;
  /**
   * Runs one of our tools on the current CIB.
   * @throws CibError `ENOTSUP` if there is no such tool
   */
  runTool(name: string, args: readonly string[]): Promise<ToolRun>;
  /** The DC's name; undefined if there is no DC or no cluster. */
  currentDc(): Promise<string | undefined>;
}
