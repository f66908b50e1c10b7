import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Test } from 'tap';
import { CRM } from './crm.js';

export interface ShellRun {
  readonly status: number | null;
  /** Both streams, in order. */
  readonly output: string;
}

/** A lab on loopback that runs the built executables, and a POSIX shell on its nodes. `$T` is a scratch directory. */
export async function startLab(t: Test, nodes: number, variables = {}) {
  // Without a build, the lab's shell would find an installed Pacemaker's commands in PATH.
  if (CRM[0] === process.execPath) throw new Error('This test needs a build: run npm run build');
  const directory = mkdtempSync(join(tmpdir(), 'lab-'));
  const env = {
    PATH: `${dirname(CRM[0])}:${process.env['PATH']}`,
    HOME: directory,
    T: directory,
    METRONOME_LAB: join(directory, 'lab'),
    PCMK_authkey_location: join(directory, 'authkey'),
    ...variables,
  };
  const lab = (...words: readonly string[]): Promise<ShellRun> =>
    new Promise((resolve, reject) => {
      const child = spawn(CRM[0], [...CRM.slice(1), 'lab', ...words], {
        env,
        cwd: directory,
        stdio: ['ignore', 'pipe', 'pipe'],
      });
      let output = '';
      for (const stream of [child.stdout, child.stderr]) {
        stream.on('data', (chunk) => {
          output += chunk;
        });
      }
      child.on('error', reject).on('close', (status) => resolve({ status, output }));
    });
  const up = await lab('up', String(nodes));
  if (up.status !== 0) {
    await lab('down');
    throw new Error(`${up.output}The lab and its logs are kept in ${directory}`);
  }
  t.teardown(async () => {
    await lab('down', '--delete');
    rmSync(directory, { recursive: true, force: true });
  });
  const sh = (script: string, node = 'node1'): Promise<ShellRun> =>
    lab('sh', node, 'sh', '-ec', `exec 2>&1; ${script}`);
  return { directory, env, lab, sh };
}
