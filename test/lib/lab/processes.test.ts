import { spawn } from 'node:child_process';
import t from 'tap';
import { processesOf } from '../../../lib/lab/processes.js';
import { NODE_MARK } from '../../../lib/os/lab.js';

t.test("a node's process is found even while it executes another program", async (t) => {
  const directory = t.testdir();
  const script = 'exec /bin/sh -c "$0" "$0"';
  const child = spawn('/bin/sh', ['-c', script, script], { env: { [NODE_MARK]: directory }, stdio: 'ignore' });
  t.teardown(() => child.kill('SIGKILL'));
  const scans = Array.from({ length: 50 }, () => processesOf(directory));
  t.equal(scans.filter(([pid]) => pid !== child.pid).length, 0);
});
