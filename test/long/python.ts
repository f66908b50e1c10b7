/** Runs the tests whose oracles are written in Python, so that they share no code with the product. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { repository } from '../harness/repository.js';

const ROOT = repository(import.meta.dirname);

/**
 * Yields each line of JSON that a script prints. The script finds our commands on its PATH.
 * @param script its path below test/long/
 * @throws if the script fails
 */
export async function* resultsOf<Result>(script: string, args: readonly string[]): AsyncGenerator<Result> {
  const child = spawn('python3', ['-B', join(ROOT, 'test', 'long', script), ...args], {
    env: { PATH: `${join(ROOT, 'dist', 'bin')}:${process.env['PATH']}` },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const closed = once(child, 'close');
  for await (const line of createInterface(child.stdout)) yield JSON.parse(line);
  const [status, signal] = await closed;
  if (status !== 0) throw new Error(`${script} failed: ${signal ?? `exit status ${status}`}`);
}
