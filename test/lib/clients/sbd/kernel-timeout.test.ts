import { spawnSync } from 'node:child_process';
import t from 'tap';
import { KERNEL_TIMEOUT } from '../../../../lib/clients/sbd/node.js';

for (const [device, expected] of Object.entries({ watchdog: '35', watchdog1: '60', watchdog2: '', null: '' }))
  t.test(`the kernel's timeout for an sbd that has ${device} open`, async (t) => {
    const root = t.testdir({
      run: { 'sbd.pid': '        42\n' },
      proc: { 42: { fd: { 0: t.fixture('symlink', '/dev/null'), 4: t.fixture('symlink', `/dev/${device}`) } } },
      sys: { class: { watchdog: { watchdog0: { timeout: '35' }, watchdog1: { timeout: '60' }, watchdog2: {} } } },
    });
    t.equal(spawnSync('sh', ['-c', KERNEL_TIMEOUT, 'sh', root], { encoding: 'utf8' }).stdout, expected);
  });
