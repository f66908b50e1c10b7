import { spawn, spawnSync } from 'node:child_process';
import t from 'tap';
import { oldestOf, processesOf } from '../../../lib/lab/processes.js';
import { NODE_MARK } from '../../../lib/os/lab.js';

t.test("a node's process is found even while it executes another program", async (t) => {
  const directory = t.testdir();
  const script = 'exec /bin/sh -c "$0" "$0"';
  const child = spawn('/bin/sh', ['-c', script, script], { env: { [NODE_MARK]: directory }, stdio: 'ignore' });
  t.teardown(() => child.kill('SIGKILL'));
  const scans = Array.from({ length: 50 }, () => processesOf(directory));
  t.equal(scans.filter(([pid]) => pid !== child.pid).length, 0);
});

t.test('the oldest process is found in any order of ids, and is not one that has exited', async (t) => {
  const exited = spawnSync('true').pid;
  const child = spawn('cat');
  t.teardown(() => child.kill('SIGKILL'));
  t.equal(oldestOf([exited, child.pid as number, process.pid]), process.pid);
  t.equal(oldestOf([exited]), undefined);
});
