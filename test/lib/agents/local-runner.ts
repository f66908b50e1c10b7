import { spawnSync } from 'node:child_process';
import type { Runner } from '../../../lib/hosts/runner.js';
import { fakeCluster } from '../hosts/fake.js';

/**
 * Runs the programs of every host here, in the environment of a fresh login.
 * @param log collects command lines
 */
export const localRunner = (env: Readonly<Record<string, string>>, log: string[] = []): Runner => ({
  ...fakeCluster([]).runner,
  async run(_host, [program = '', ...args], input) {
    log.push([program, ...args].join(' '));
    const ran = spawnSync(program, args, { env: { PATH: '/usr/bin:/bin', ...env }, input, encoding: 'utf8' });
    return { status: ran.status ?? 137, stdout: ran.stdout, stderr: ran.stderr };
  },
});
