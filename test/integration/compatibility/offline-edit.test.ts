/**
 * The first build of protocol 3 wrote the fixture; never edit it. A stale node's file was edited by hand to add the
 * resource `byhand`, and lost to the running cluster. The journal is left out.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { droppedChanges } from '../../../lib/editing/journal.js';
import { systemFiles } from '../../../lib/os/fs/files.js';
import { countMissing, foundationOf } from '../../../lib/store/lineage.js';
import { recover } from '../../../lib/store/recovery.js';
import { DaemonProcess } from '../../daemon/cib/process.js';
import { runBuiltCrm } from '../../harness/crm.js';
import { eventually } from '../../harness/eventually.js';
import { CHECKOUT } from '../../harness/examples.js';
import { pcs } from '../../harness/pcs.js';

function copyOfFixture(t: Test) {
  const directory = mkdtempSync(join(tmpdir(), 'store-'));
  t.teardown(() => rmSync(directory, { recursive: true }));
  cpSync(join(CHECKOUT, 'test/golden/stores/offline-edit'), directory, { recursive: true });
  const env = { METRONOME_DIR: directory, HOME: directory };
  const crm = async (line: string): Promise<string> => {
    const { stdout, stderr } = await runBuiltCrm(env, line.split(' ')).catch(
      (failed: { stdout: string; stderr: string }) => failed,
    );
    return stdout + stderr;
  };
  return { directory, crm };
}

t.test('the marks of a lineage', async (t) => {
  const { lineage } = (await recover(systemFiles(), join(copyOfFixture(t).directory, 'cib'), '', () => {})).terms;
  t.match(lineage, { quorateEpoch: 8, isEdited: true });
  t.same(foundationOf(lineage!), { time: 1798690650888, epoch: 0 });
  t.equal(countMissing(lineage!, { lastChanges: { '#term 3 1798690651944@node1': 3 } }), Number.POSITIVE_INFINITY);
});

t.test('a dropped configuration is announced until it is restored', async (t) => {
  const { directory, crm } = copyOfFixture(t);
  const daemon = await DaemonProcess.start(directory);
  t.teardown(() => daemon.kill('SIGKILL'));
  const client = await daemon.connect();
  t.teardown(() => client.close());
  await eventually('the notice', async () => (await droppedChanges(client)).length === 1);
  await crm('-F configure delete byhand');
  await crm('-F configure primitive later Dummy');
  t.match(await crm('status'), /0\.9\.0@node3: the configuration of node3.*crm cib restore REVISION/s);
  t.match(await crm('cib redo 0.9.0'), "run 'crm cib restore 0.9.0@node3'");
  t.match(await crm('cib restore 0.9.0 force --dry-run'), /\+ primitive byhand .*passwd="\*+"/s);
  t.equal((await droppedChanges(client)).length, 1);
  await crm('cib restore 0.9.0 byhand force');
  t.equal((await droppedChanges(client)).length, 1, 'the rest of it stays available');
  await crm('cib restore 0.9.0 force');
  t.same((await crm('configure show')).match(/byhand|later/g), ['byhand']);
  t.same(await droppedChanges(client), []);
});

t.test('the history marks a gap, and is not rewound across it', async (t) => {
  const { directory, crm } = copyOfFixture(t);
  const first = await DaemonProcess.start(directory);
  // A commit that races with the notice is retried, and can then raise the epoch by two.
  await eventually('the notice', async () => (await crm('status')).includes('0.9.0@node3'));
  await crm('-F configure primitive before Dummy');
  await first.kill('SIGTERM');
  const file = join(directory, 'cib/cib.xml');
  writeFileSync(file, readFileSync(file, 'utf8').replace(' epoch="10"', ' epoch="11"').replace('sekrit', 'other'));
  rmSync(`${file}.sig`);
  const second = await DaemonProcess.start(directory);
  t.teardown(() => second.kill('SIGKILL'));
  await crm('-F configure primitive after Dummy');
  for (const line of ['cib log', 'cib undo 0.11.0', 'cib restore 0.10.0 force'])
    t.match(await crm(line), /history lacks the changes between 0\.10\.\d+ and 0\.11\.0/, line);
  t.match(await crm('configure show'), 'primitive after');
  const env = { METRONOME_DIR: directory, HOME: directory };
  const listing = await pcs('config checkpoint', { env });
  t.match(listing.stderr, /^Warning: .*history lacks the changes between 0\.10\.\d+ and 0\.11\.0/m);
});
