import { clusterNode, type NodeProgramOptions } from '../cluster-node.js';
import type { Environment } from '../environment.js';
import { type ProgramEnd, startProgram } from './program.js';

/**
 * Runs a program on the cluster's node, for its output.
 * @param env of this process. A host gets only `variables` from here.
 * @throws CibError `ENOTCONN` if the connection to a host is lost
 */
export function runOnNode(
  file: string,
  args: readonly string[],
  { env, ...options }: Omit<NodeProgramOptions, 'inputFile' | 'outputFile'>,
  variables: Environment = {},
): Promise<ProgramEnd> {
  const { remote } = clusterNode;
  return remote
    ? remote.start(file, args, { ...options, env: { ...remote.env, ...variables } }).ended
    : startProgram(file, args, { ...options, env: { ...env, ...variables }, stdout: 'data' }).ended;
}

/** Beyond that of any agent's action, whose own timeout applies first. */
const MAX_RUN_MS = 3_600_000;
const KILLED = 137;

/** As `runOnNode`, with the result in the form of a shell's. */
export async function runToStatus(
  [file = '', ...args]: readonly string[],
  input?: string | Uint8Array,
): Promise<{ status: number; stdout: string; stderr: string }> {
  const end = await runOnNode(file, args, { env: {}, timeout: MAX_RUN_MS, input });
  return { status: end.kind === 'exited' ? end.status : KILLED, stdout: end.stdout, stderr: end.stderr };
}
