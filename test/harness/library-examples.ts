/** Tests `examples/library/` in a project outside the checkout, which has the package as a dependency. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tap';
import { eventually } from './eventually.js';
import { repository } from './repository.js';

const ROOT = repository(import.meta.dirname);
const TOOLS = join(ROOT, 'node_modules', '.bin');
const RUNTIMES = { node: process.execPath, bun: join(TOOLS, 'bun') };
const TIMEOUT_MS = 120_000;

export interface Project {
  readonly cwd: string;
  readonly crm: string;
  /** Selects a running lab of three nodes, with a fence device. */
  readonly env: NodeJS.ProcessEnv;
}

function startInLab({ cwd, crm, env }: Project, ...words: readonly string[]) {
  const child = spawn(crm, ['lab', ...words], { cwd, env, stdio: ['ignore', 'pipe', 'pipe'], timeout: TIMEOUT_MS });
  const printed = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const) {
    child[name].on('data', (chunk) => {
      printed[name] += chunk;
    });
  }
  return { child, printed, ended: once(child, 'close').then(([status]) => ({ status, ...printed })) };
}

/** The project has no @types/node, and the package's declarations are checked too. */
function checkTypes(t: Test, cwd: string): void {
  const options = '--noEmit --strict --exactOptionalPropertyTypes --allowJs --module nodenext --target es2022';
  const args = [...options.split(' '), 'customers.mjs', 'failover.mjs'];
  const { status, stdout } = spawnSync(join(TOOLS, 'tsc'), args, { cwd, encoding: 'utf8' });
  t.same({ status, stdout }, { status: 0, stdout: '' }, 'the examples pass a strict type check');
}

async function runExamples(t: Test, project: Project, runtime: string, fault: readonly string[]): Promise<void> {
  const start = (...words: readonly string[]) => startInLab(project, 'sh', 'node1', ...words);
  const success = { status: 0, stderr: /^$/ };
  t.match(await start(runtime, 'customers.mjs').ended, { ...success, stdout: /customer-c10\n.*^changed\n$/ms });
  t.match(await start(runtime, 'customers.mjs').ended, { ...success, stdout: /^unchanged\n$/ });
  // Without services, the next example would wait until its timeout.
  if (!t.passing()) return;
  const { child, printed, ended } = start(runtime, 'failover.mjs');
  await eventually('the example is watching', () => printed.stdout !== '' || child.exitCode !== null);
  t.match(await start('crm', '-F', '-w', ...fault).ended, { status: 0 });
  t.match(await ended, { ...success, stdout: new RegExp(`^customer-c\\d+ moved from ${fault.at(-1)} to node`, 'm') });
  // The next runtime then has something to provision.
  t.match(await start('crm', '-F', '-w', 'configure', 'delete', '--recursive', 'customer-c10').ended, { status: 0 });
}

export async function testExamples(t: Test, project: Project): Promise<void> {
  cpSync(join(ROOT, 'examples', 'library'), project.cwd, { recursive: true });
  checkTypes(t, project.cwd);
  // A lab's node reboots within a second, and could get its services back before any has started elsewhere.
  const staysOff = ['crm', 'configure', 'property', 'fencing-action=off'];
  t.match(await startInLab(project, 'sh', 'node1', ...staysOff).ended, { status: 0 });
  await t.test('on Bun', (t) => runExamples(t, project, RUNTIMES.bun, ['node', 'standby', 'node3']));
  await t.test('on Node.js', (t) => runExamples(t, project, RUNTIMES.node, ['node', 'fence', 'node2']));
}
