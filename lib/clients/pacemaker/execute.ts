import { type ChildProcess, type ExecFileException, execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { NodeProgram, NodeProgramOptions } from '../../os/cluster-node.js';
import type { Printed, ProgramEnd } from '../../os/processes/program.js';

const MAX_OUTPUT_BYTES = 512 * 1024 * 1024;

function endOf(error: ExecFileException | null, printed: Printed): ProgramEnd {
  if (!error) return { kind: 'exited', status: 0, ...printed };
  const { code, killed, signal } = error;
  if (killed) return { kind: 'timeout', ...printed };
  if (typeof code === 'number') return { kind: 'exited', status: code, ...printed };
  return signal ? { kind: 'signalled', signal, ...printed } : { kind: 'refused', code: String(code), ...printed };
}

/** Runs one of Pacemaker's commands on this machine. Unlike `startProgram`, it needs no C library, and takes a CIB of any size. */
export function executeHere(file: string, args: readonly string[], options: NodeProgramOptions): NodeProgram {
  const { env, timeout, input = '', inputFile, outputFile } = options;
  const cwd = inputFile && mkdtempSync(join(tmpdir(), 'simulate-'));
  let child: ChildProcess | undefined;
  const ended = new Promise<ProgramEnd>((resolve) => {
    if (cwd) writeFileSync(join(cwd, inputFile), input, { mode: 0o600 });
    child = execFile(file, args, { env, timeout, cwd, maxBuffer: MAX_OUTPUT_BYTES }, (error, stdout, stderr) =>
      resolve(endOf(error, { stdout, stderr })),
    );
    child.stdin?.on('error', () => {}).end(cwd ? '' : input);
  });
  const withOutput = (end: ProgramEnd): ProgramEnd =>
    cwd && outputFile && end.kind === 'exited' && end.status === 0
      ? { ...end, stdout: readFileSync(join(cwd, outputFile), 'utf8') }
      : end;
  return {
    ended: ended.then(withOutput).finally(() => cwd && rmSync(cwd, { recursive: true, force: true })),
    kill: () => void child?.kill(),
  };
}
