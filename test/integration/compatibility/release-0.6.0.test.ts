/**
 * Commit 8d24c5d1 wrote the fixture in a lab; never edit it. Under sudo, alice created `web`, and bob the copy `edits`.
 * The slow start of `bad` failed and was rolled back. `live-test.json` was copied during a live test. The snapshot was
 * taken during a `transition-delay`, after `db` was demoted and `web` copied. The change of the secret from `old` to
 * `new` failed just after it had switched the link.
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import t from 'tap';
import { readDelays } from '../../../cib/document/blocks.js';
import { snapshotIn } from '../../../cib/document/snapshot.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { SecretFiles } from '../../../lib/agents/secret-files.js';
import { rolledBackBy } from '../../../lib/clients/cib/trial.js';
import { parseBase } from '../../../lib/editing/shadow/base.js';
import { eventText } from '../../../lib/history/timeline/event-text.js';
import { OwnChanges } from '../../../lib/live-test/changes.js';
import type { LiveContext } from '../../../lib/live-test/context.js';
import { isSelected } from '../../../lib/os/logging/event-search.js';
import { readEvents } from '../../../lib/os/logging/events.js';
import { DaemonProcess } from '../../daemon/cib/process.js';
import { runCommandLine } from '../../harness/command-line.js';
import { runCrm } from '../../harness/crm.js';
import { fixture } from './fixture.js';

const { read, copyFixture } = fixture('release-0.6.0');

t.test("the callers of sudo, a client's rollback and a shadow copy's author", async (t) => {
  const directory = copyFixture(t);
  const daemon = await DaemonProcess.start(directory);
  t.teardown(() => daemon.kill('SIGKILL'));
  const client = await daemon.connect();
  t.teardown(() => client.close());
  t.same(
    (await client.history({})).flatMap((entry) => rolledBackBy(entry) ?? []),
    ['0.7.0'],
  );
  t.has(parseBase(read('shadow/.base.edits'), 'base'), { author: 'root', sudoUser: 'bob' });

  const env = { METRONOME_DIR: directory, CIB_shadow_dir: join(directory, 'shadow'), HOME: directory };
  t.match((await runCrm(env, ['cib', 'log'])).stdout, /\+web .*sudo by alice/);
  await runCrm(env, ['cib', 'commit', 'edits', 'force']);
  t.match((await runCrm(env, ['configure', 'show', 'web'])).stdout, 'priority=2');
  t.notMatch(daemon.log.join('\n'), /warning|error/);
});

t.test('a slow action, and the time of its failure', async (t) => {
  const events = readEvents(read('events.jsonl'));
  t.equal(events.length, read('events.jsonl').trim().split('\n').length);
  t.match(events.filter(({ kind }) => kind === 'slow').map(eventText), [/start of bad.*waiting for the disk/]);
  const failuresAt = (time: number) =>
    events.filter((event) => event.kind === 'action' && isSelected(event, { resource: 'bad', time }));
  t.match(failuresAt(1_798_825_151_000), [{ output: 'no disk' }]);
  t.same(failuresAt(1_798_825_152_000), [], 'without changedAt, any time during the action would match');
});

t.test('omitted agents, a delay, an unfinished copy and the digests of a demotion', async (t) => {
  const cib = parseXml(read('snapshot.xml'));
  t.ok(snapshotIn(cib)?.omitted?.includes('ocf:heartbeat:CTDB'));
  t.same(readDelays(cib.child('status')?.elements('node_state') ?? []), [
    { kind: 'transition-delay', since: 1_798_825_170, failures: 0, maxFailures: 0, nodes: [] },
  ]);
  const HOME = copyFixture(t);
  const run = (line: string) => runCommandLine(line, { env: { HOME, CIB_file: join(HOME, 'snapshot.xml') } });
  t.match((await run('crm configure group both web2 web')).stderr, 'web2 is an unfinished copy');
  t.match((await run('crm_simulate --live-check --run')).stdout, /Transition Summary:\s*$/);
  await run('crm resource param db set state /run/other');
  t.match((await run('crm_simulate --live-check --run')).stdout, /Restart +db:0 /);
});

t.test('the changes of an unfinished live test', async (t) => {
  const files: Record<string, string> = { '/var/lib/cluster-setup/live-test.json': read('live-test.json') };
  const runner = { read: async (_node: string, path: string) => files[path] };
  const changes = await OwnChanges.leftOn({ setup: { runner } } as unknown as LiveContext, 'node1');
  t.match(changes.texts, ['standby node3', 'fail monitor of web on node2', 'fail node2']);
});

t.test('an interrupted change of a secret', async (t) => {
  const cwd = copyFixture(t);
  execFileSync('tar', ['-xf', 'secrets.tar'], { cwd });
  const store = SecretFiles.of({ PCMK_secrets_dir: join(cwd, 'secrets') });
  t.equal(store.read('web', 'password').value, 'new');
  t.same(await store.readAll(), [{ resource: 'web', name: 'password', value: 'new', time: 0 }], 'the import takes it');
});
