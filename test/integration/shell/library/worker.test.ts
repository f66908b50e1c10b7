import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { installAgent } from '../../../shell/source/fixtures.js';

t.test('the library runs an agent in a worker thread without a warning', async (t) => {
  const directory = t.testdir();
  installAgent(directory);
  const program = join(directory, 'program.mjs');
  writeFileSync(
    program,
    `import { isMainThread, Worker } from 'node:worker_threads';
    if (isMainThread) new Worker(new URL(import.meta.url));
    else {
      const { check } = await import('${new URL('../../../../shell/library/index.js', import.meta.url)}');
      const found = await check('property stonith-enabled=false\\nprimitive a ocf:heartbeat:Web params stat=1');
      console.log(found.map(({ code }) => code).join());
    }`,
  );
  const env = { PATH: process.env['PATH'], HOME: directory, OCF_ROOT: join(directory, 'ocf') };
  const { stdout, stderr } = spawnSync(process.execPath, [program], { env, encoding: 'utf8' });
  t.same({ stdout, stderr }, { stdout: 'parameter-unknown\n', stderr: '' });
});
