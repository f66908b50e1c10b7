/**
 * Commit 6135609a wrote the fixture; never edit it. In a lab, `web` was renamed to `site`, the copy `edits` was committed
 * and edited again, and a fencing failed. alice, whom ACLs restrict, took the snapshot. The CIB directory was copied
 * while a command followed the trial that creates `tried`. `outdated.json` is from simulated hosts, where `gamma` was
 * down while the cluster got a quorum device.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { snapshotIn } from '../../../cib/document/snapshot.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { parseBase } from '../../../lib/editing/shadow/base.js';
import { eventText } from '../../../lib/history/timeline/event-text.js';
import type { HostEngine } from '../../../lib/hosts/hosts.js';
import { readOutdated } from '../../../lib/hosts/protection/outdated.js';
import { systemFiles } from '../../../lib/os/fs/files.js';
import { readEvents } from '../../../lib/os/logging/events.js';
import { readPending } from '../../../lib/store/pending-confirmation.js';
import { DaemonProcess } from '../../daemon/cib/process.js';
import { runCommandLine } from '../../harness/command-line.js';
import { runCrm } from '../../harness/crm.js';
import { eventually } from '../../harness/eventually.js';
import { fixture } from './fixture.js';

const { read, copyFixture } = fixture('release-0.7.0');

t.test('a followed trial, and a shadow copy that was committed before', async (t) => {
  const directory = copyFixture(t);
  t.match(await readPending(systemFiles(), join(directory, 'cib'), Number.MAX_SAFE_INTEGER), {
    stage: 'followed',
    owner: /@node1$/,
    status: /^<status><node_state /,
  });
  t.has(parseBase(read('shadow/.base.edits'), 'base'), { committed: '0.9.0' });

  const daemon = await DaemonProcess.start(directory);
  t.teardown(() => daemon.kill('SIGKILL'));
  const env = { METRONOME_DIR: directory, CIB_shadow_dir: join(directory, 'shadow'), HOME: directory };
  const crm = async (line: string) => (await runCrm(env, line.split(' '))).stdout;
  await eventually('the trial is rolled back', async () => /roll back 0\.10\.0/.test(await crm('cib log')));
  t.notMatch(await crm('configure show'), 'tried');
  t.match(await crm('cib status edits'), 'its own commit 0.9.0');
  await crm('cib commit edits force');
  t.match(await crm('configure show site'), 'priority=2');
});

t.test('a rename, and the device and the output of a failed fencing', async (t) => {
  const events = readEvents(read('events.jsonl'));
  t.equal(events.length, read('events.jsonl').trim().split('\n').length);
  t.same(
    events.flatMap((event) => (event.kind === 'configuration' && event.renames) || []),
    ['web>site'],
  );
  t.match(events.filter(({ kind }) => kind === 'fenced').map(eventText), [/device power.*Parse error/]);
});

t.test("a restricted user's snapshot, with its units", async (t) => {
  t.same(snapshotIn(parseXml(read('snapshot.xml')))?.units, ['apache2.service', 'postgresql@.service']);
  const HOME = copyFixture(t);
  const { stderr } = await runCommandLine('crm audit', { env: { HOME, CIB_file: join(HOME, 'snapshot.xml') } });
  t.match(stderr, 'ACLs restrict this user');
});

const hasClusterKey = existsSync('/etc/corosync/authkey') && "root would use this host's cluster key";

t.test("a user's key for plan ids", { skip: hasClusterKey }, async (t) => {
  const HOME = copyFixture(t);
  const idWith = async (key: Record<string, string>) => {
    const env = { HOME, CIB_file: join(HOME, 'snapshot.xml'), ...key };
    const { stderr } = await runCommandLine('crm --dry-run --force configure set site.params.passwd one', { env });
    return /Plan id: (\w+)/.exec(stderr)?.[1];
  };
  const id = await idWith({ XDG_CONFIG_HOME: HOME });
  t.equal(id, await idWith({ METRONOME_PLAN_KEY: read('crm/plan-key').trim() }));
  t.not(id, await idWith({ METRONOME_PLAN_KEY: 'another' }));
});

t.test('the file that a skipped node still has', async (t) => {
  const engine = { hosts: { readOutdated: async () => read('outdated.json') } } as unknown as HostEngine;
  const records = await readOutdated(engine, ['host']);
  t.match(records.get('host'), { gamma: /quorum \{\s+expected_votes: 4\s+\}/ });
});
