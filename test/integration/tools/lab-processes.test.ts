import { spawn } from 'node:child_process';
import { once } from 'node:events';
import t from 'tap';
import { NODE_MARK } from '../../../daemon/host/lab.js';
import { runningLabs } from '../../../tools/lab/processes.js';

t.test("a stranger's process makes no lab", { skip: process.getuid?.() !== 0 && 'needs root' }, async (t) => {
  for (const uid of [0, 65534]) {
    const lab = `/lab-${process.pid}-${uid}`;
    const child = spawn('/bin/cat', { uid, cwd: '/', env: { [NODE_MARK]: `${lab}/node1` } });
    child.stdin.write('there?');
    await once(child.stdout, 'data');
    t.equal(runningLabs().includes(lab), uid === 0);
    child.stdin.end();
  }
});
