/** Runs PostgreSQL's programs. They stay in the keeper's process group, and end with it. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import type { Layout } from '../layout.js';

/** Nothing of the action's environment, which has the password. */
export const PROGRAM_ENVIRONMENT = { PATH: '/usr/local/bin:/usr/bin:/bin', LC_MESSAGES: 'C' };

const MAX_OUTPUT_BYTES = 16 * 2 ** 20;

export interface Output {
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * @param timeoutMs 0 waits forever
 * @throws with the program's messages
 */
export const runProgram = ({ bindir }: Layout, name: string, args: readonly string[], timeoutMs = 0): Promise<Output> =>
  new Promise((resolve, reject) => {
    const options = { env: PROGRAM_ENVIRONMENT, cwd: '/', timeout: timeoutMs, maxBuffer: MAX_OUTPUT_BYTES };
    execFile(join(bindir, name), args, options, (error, stdout, stderr) => {
      if (!error) return resolve({ stdout, stderr });
      const message = stderr || (error.killed ? `${name} timed out` : error.message);
      reject(new Error(message.trim().split('\n').slice(-3).join(' ')));
    });
  });

/**
 * Asks another node's server. psql connects as a standby does, such as with TLS if the server offers it.
 * @param server a connection string
 */
export async function askServer(layout: Layout, server: string, sql: string, timeoutMs = 0): Promise<string> {
  const args = ['--no-psqlrc', '--no-password', '-Atc', sql, server];
  return (await runProgram(layout, 'psql', args, timeoutMs)).stdout.trim();
}
