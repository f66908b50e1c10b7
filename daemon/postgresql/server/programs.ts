/** Runs PostgreSQL's programs. They stay in the keeper's process group, and end with it. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import type { Layout } from '../layout.js';

/** Nothing of the action's environment, which has the password. */
export const PROGRAM_ENVIRONMENT = { PATH: '/usr/local/bin:/usr/bin:/bin', LC_MESSAGES: 'C' };

export interface Output {
  readonly isSuccess: boolean;
  readonly stdout: string;
  readonly stderr: string;
}

export const tryProgram = ({ bindir }: Layout, name: string, args: readonly string[]): Promise<Output> =>
  new Promise((resolve) => {
    execFile(join(bindir, name), args, { env: PROGRAM_ENVIRONMENT, cwd: '/' }, (error, stdout, stderr) =>
      resolve({ isSuccess: !error, stdout, stderr: stderr || (error?.message ?? '') }),
    );
  });

/** @throws with the program's messages */
export async function runProgram(layout: Layout, name: string, args: readonly string[]): Promise<Output> {
  const output = await tryProgram(layout, name, args);
  if (output.isSuccess) return output;
  throw new Error(output.stderr.trim().split('\n').slice(-3).join(' '));
}
