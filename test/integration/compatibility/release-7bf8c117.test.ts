/**
 * Release 0.4.0 wrote the fixture; never edit it. After the copy `edits` was made, the cluster renamed `a` to `z` and
 * edited `b`, while the copy edited `a` and renamed `b` to `y`. The fenced boot and the patch record were added with
 * that release's `cibadmin`.
 */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import type { Element } from '../../../cib/xml/element.js';
import { readRecord, resumed } from '../../../lib/patching/record.js';
import { DaemonProcess } from '../../daemon/cib/process.js';
import { runCrm } from '../../harness/crm.js';
import { CHECKOUT } from '../../harness/examples.js';

t.test('recorded renames, a fenced boot and a patch record', async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'store-'));
  t.teardown(() => rmSync(directory, { recursive: true }));
  cpSync(join(CHECKOUT, 'test/golden/stores/release-7bf8c117'), directory, { recursive: true });
  const daemon = await DaemonProcess.start(directory);
  t.teardown(() => daemon.kill('SIGKILL'));
  const client = await daemon.connect();
  t.teardown(() => client.close());

  const cib = (await client.call({ operation: 'query' })).output as Element;
  t.equal(cib.child('status')?.child('fenced_boot', '2')?.get('boot-id'), '5d1c0a52-7e0b-4c57-9a44-0d5f6b1e2c33');
  const record = resumed(readRecord(cib)!, { command: 'true', isReboot: false }, new Date(0), ['node1', 'node2']);
  t.match(record, {
    id: '2026-12-28T12:00:00.000Z',
    done: ['node1'],
    pending: ['node2'],
    former: { baseline: [['z']] },
  });
  t.same(
    (await client.history({})).flatMap(({ renames }) => renames ?? []),
    ['a>z'],
  );

  const env = { METRONOME_DIR: directory, CIB_shadow_dir: join(directory, 'shadow'), HOME: directory };
  await runCrm(env, ['cib', 'commit', 'edits', 'force']);
  t.match(
    (await runCrm(env, ['configure', 'show', 'y', 'z'])).stdout,
    /^primitive y .*priority=2\nprimitive z .*priority=1\n$/s,
  );
});
