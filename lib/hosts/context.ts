import type { CibClient } from '../clients/cib/client.js';
import type { Login, Runner } from './runner.js';

/** What a tool did that was run in this process. */
export interface ToolRun {
  /** Its exit status. */
  readonly status: number;
  readonly output: string;
  /** What it complained of, as printed. */
  readonly complaints: string;
}

/** The node that things are done from, and the ways to the cluster: handed in by whoever asks for them. */
export interface SetupContext {
  readonly env: Record<string, string | undefined>;
  /** Name of this node. */
  readonly host: string;
  readonly now: () => Date;
  sleep(milliseconds: number): Promise<void>;
  cib(): Promise<CibClient>;
  /** Programs and files of this node and of others. */
  runner(login?: Login): Promise<Runner>;
  /** Run one of our tools on the CIB at hand. @throws CibError `ENOTSUP` if there is no such tool */
  runTool(name: string, args: readonly string[]): Promise<ToolRun>;
  /** Name of the node that coordinates the cluster; undefined if there is none, or no cluster. */
  coordinator(): Promise<string | undefined>;
}
