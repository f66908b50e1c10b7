/** Runs a program through a host's shell. */
import type { NodeProgram, NodeProgramOptions } from '../os/cluster-node.js';
import type { ProgramEnd } from '../os/processes/program.js';
import { shellLine } from '../os/processes/shell-line.js';
import { printing, type ShellReply } from './shell.js';

/** The exit statuses of timeout(1) after SIGTERM and SIGKILL. */
const TIMEOUT_STATUSES = [124, 137];

function scriptFor(file: string, args: readonly string[], options: NodeProgramOptions): string {
  const { env, timeout, input, inputFile, outputFile } = options;
  const variables = Object.entries(env).flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value}`));
  const command = shellLine(['timeout', '-k', '1', String(timeout / 1000), 'env', '-i', ...variables, file, ...args]);
  if (input === undefined) return command;
  if (inputFile === undefined) return `${printing(input)} | ${command}`;
  const output = outputFile === undefined ? '' : ` >/dev/null && cat ${shellLine([outputFile])}`;
  return `directory=$(mktemp -d) || exit; trap 'rm -rf "$directory"' EXIT
cd "$directory" && ${printing(input)} > ${shellLine([inputFile])} && ${command}${output}`;
}

function endOf({ status, stdout, stderr }: ShellReply): ProgramEnd {
  const printed = { stdout: stdout.toString(), stderr };
  return TIMEOUT_STATUSES.includes(status) ? { kind: 'timeout', ...printed } : { kind: 'exited', status, ...printed };
}

/** A program that its caller abandons runs until its timeout. */
export const startThrough = (
  request: (script: string) => Promise<ShellReply>,
  ...program: Parameters<typeof scriptFor>
): NodeProgram => ({ ended: request(scriptFor(...program)).then(endOf), kill() {} });
