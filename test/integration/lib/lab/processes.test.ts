import { spawn } from 'node:child_process';
import { once } from 'node:events';
import t from 'tap';
import { runningLabs } from '../../../../lib/lab/processes.js';
import { NODE_MARK } from '../../../../lib/os/lab.js';

t.test(
  "another user's process does not count as a lab",
  { skip: process.getuid?.() !== 0 && 'needs root' },
  async (t) => {
    for (const uid of [0, 65534]) {
      const lab = `/lab-${process.pid}-${uid}`;
      const child = spawn('/bin/cat', { uid, cwd: '/', env: { [NODE_MARK]: `${lab}/node1` } });
      child.stdin.write('there?');
      await once(child.stdout, 'data');
      t.equal(runningLabs().includes(lab), uid === 0);
      child.stdin.end();
    }
  },
);
