import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, constants, openSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { readWhole } from '../../../../lib/os/fs/read.js';

t.test('a non-blocking pipe is read to its end', async (t) => {
  const pipe = join(t.testdir(), 'pipe');
  execFileSync('mkfifo', [pipe]);
  const reader = openSync(pipe, constants.O_RDONLY | constants.O_NONBLOCK);
  const writer = openSync(pipe, constants.O_WRONLY);
  // The pipe is empty while the child starts.
  const child = spawn(process.execPath, ['-p', '"<cib/>"'], { stdio: ['ignore', writer, 'inherit'] });
  closeSync(writer);
  t.equal(readWhole(reader).toString(), '<cib/>\n');
  closeSync(reader);
  await once(child, 'exit');
});
