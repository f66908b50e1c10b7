import { CibError } from '../../cib/result/error.js';
import { HostError } from '../os/processes/host-error.js';
import type { Services } from '../os/processes/services.js';
import type { SetupContext } from './context.js';
import type { HostEngine } from './hosts.js';
import type { Runner } from './runner.js';

/** The host engine of crm, with the prompts and SSH settings that its steps need. */
export interface Setup extends HostEngine {
  readonly context: SetupContext;
  readonly runner: Runner;
  readonly services: Services;
  /** Prompts for confirmation; always true with --yes. */
  confirm(question: string): Promise<boolean>;
  /** Seconds to wait for other nodes that change the membership. */
  readonly lockTimeoutSeconds: number;
  /** Whether a missing SSH key is generated. */
  readonly makesKeys: boolean;
  /** The keys of an SSH agent are used instead of generating one. */
  readonly usesAgent: boolean;
  /** Sets the user to log in as on a host. */
  setLogin(host: string, user: string): void;
  /** Saves the users for later commands. */
  saveLogins(): void;
  /** @throws CibError `ENOTSUP` if `confirm` has neither a terminal nor --yes */
  requireConfirmation(): void;
  /** Runs a command on a node; ssh prompts for the password. Absent if there is no terminal. */
  runWithPassword?(node: string, argv: readonly string[]): Promise<unknown>;
}

const QUOTED_LINES = 10;

/**
 * Runs a program and returns its output.
 * @throws CibError `EIO` with its error output if it fails
 */
export async function runOrThrow(
  { runner }: Pick<Setup, 'runner'>,
  host: string | undefined,
  argv: readonly string[],
  input?: string,
) {
  const { status, stdout, stderr } = await runner.run(host, argv, input);
  if (status === 0) return stdout;
  const lines = (stderr.trim() || stdout.trim() || `exit status ${status}`).split('\n');
  // In `sh -c SCRIPT NAME`, the fourth word names the script.
  const program = argv[0] === 'sh' ? (argv[3] ?? 'sh') : argv[0];
  throw new HostError('EIO', host, `${program} failed: ${lines.at(-1)}`, lines.slice(-QUOTED_LINES, -1));
}

/** Like `runOrThrow`, for one of our tools, which runs in this process. */
export async function runToolOrThrow(
  { context }: Pick<Setup, 'context'>,
  name: string,
  args: readonly string[],
): Promise<void> {
  const { status, errorOutput } = await context.runTool(name, args);
  if (status !== 0) throw new CibError('EIO', errorOutput.trim());
}

/** Whether a program is in the host's PATH. */
export async function hasProgram(
  { runner }: Pick<Setup, 'runner'>,
  host: string | undefined,
  program: string,
): Promise<boolean> {
  return (await runner.run(host, ['sh', '-c', 'command -v "$0"', program])).status === 0;
}
