import t from 'tap';
import type { Runner } from '../../../lib/hosts/runner.js';
import { commitWarning } from '../../../lib/setup/memory.js';

t.test('a host with strict overcommit needs room to commit', async (t) => {
  const warning = (mode: number, limitGib: number) => {
    const meminfo = `MemFree: 1 kB\nCommitLimit:    ${limitGib * 1024 * 1024} kB\nCommitted_AS:   1048576 kB\n`;
    const read: Runner['read'] = async (_host, path) => Buffer.from(path === '/proc/meminfo' ? meminfo : `${mode}\n`);
    return commitWarning({ read } as Runner, undefined);
  };
  t.equal(await warning(0, 2), undefined);
  t.equal(await warning(2, 9), undefined);
  t.match(await warning(2, 6), /5120 MiB are left.*until 8192 MiB/);
});
