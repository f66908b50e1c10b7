import { CibError } from '../../cib/result/error.js';
import { HostError } from '../../daemon/host/processes/host-error.js';
import type { Services } from '../../daemon/host/processes/services.js';
import type { SetupContext } from './context.js';
import type { Runner } from './runner.js';

/** How nodes are set up: what every step needs. */
export interface Setup {
  readonly context: SetupContext;
  readonly runner: Runner;
  readonly services: Services;
  /** Say what is done. */
  note(text: string): void;
  /** Yes or no; --yes says yes to all. */
  confirm(question: string): Promise<boolean>;
  /** Seconds to wait for other nodes that change the membership. */
  readonly lockTimeoutSeconds: number;
  /** A key for ssh is made if there is none. */
  readonly makesKeys: boolean;
  /** Runs a command on a node; ssh prompts for the password. Absent if there is no terminal. */
  runWithPassword?(node: string, argv: readonly string[]): Promise<unknown>;
}

/** A step towards a cluster; its name says where it stopped, if it did. */
export interface Step {
  readonly name: string;
  run(): Promise<void>;
}

/** Take steps one after the other. @throws CibError the first fault, with the name of the step */
export async function takeSteps(steps: readonly Step[]): Promise<void> {
  for (const { name, run } of steps) {
    try {
      await run();
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      throw new CibError(error.code, `step '${name}': ${error.message}`, error.place, error.details);
    }
  }
}

/** Run a program that has to succeed. @throws CibError `EIO` with what it said */
export async function must({ runner }: Setup, host: string | undefined, argv: readonly string[], input?: string) {
  const { status, stdout, stderr } = await runner.run(host, argv, input);
  if (status === 0) return stdout;
  const said = (stderr.trim() || stdout.trim()).split('\n').at(-1) || `exit status ${status}`;
  throw new HostError('EIO', host, `${argv[0]} failed: ${said}`);
}

/** Whether a program is there. */
export async function has({ runner }: Setup, host: string | undefined, program: string): Promise<boolean> {
  return (await runner.run(host, ['sh', '-c', 'command -v "$0"', program])).status === 0;
}
