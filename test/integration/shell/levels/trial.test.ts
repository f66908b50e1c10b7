/** What users learn of a pending `commit confirm`, and of a failed rollback. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { updateNotices } from '../../../../cib/document/notices.js';
import { failureNotice } from '../../../../cib/document/trial.js';
import { timeLeft } from '../../../../cib/time/left.js';
import { DaemonProcess } from '../../../daemon/cib/process.js';
import { MAIN } from '../../../harness/crm.js';
import { bench } from '../../../shell/harness.js';

const DEADLINE = String.raw`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ \(\d+m \d+s left\)`;

/** A command, the objects in which it overlaps the trial, and what the rollback would do to it. */
const OVERLAPS: readonly (readonly [line: string, objects?: string, outcome?: string])[] = [
  ['resource stop other'],
  ['configure location elsewhere other 10: alpha'],
  ['configure location later new 10: alpha', 'primitive new', 'will remove location later'],
  ['configure tag both other new', 'primitive new', 'will undo this change to tag both: member new'],
  ['resource stop new', 'primitive new', 'will remove primitive new'],
  ['resource stop grouped', 'primitive grouped', 'will keep this change'],
  ['configure set tuned.fake 3', 'primitive tuned', 'will keep this change, and will not revert .*tuned'],
  ['configure primitive deleted Dummy params fake=1', 'primitive deleted', 'will keep this change'],
];

t.test('time left', async (t) => {
  const texts = [-1, 0, 1, 59_000, 252_000, 7_260_000].map((deadline) => timeLeft(deadline, 0));
  t.same(texts, ['overdue', 'overdue', '1s left', '59s left', '4m 12s left', '2h 1m left']);
});

t.test('a trial and a failed rollback', async (t) => {
  const home = mkdtempSync(join(tmpdir(), 'metronome-trial-'));
  t.teardown(() => rmSync(home, { recursive: true, force: true }));
  mkdirSync(join(home, 'daemon'));
  const daemon = await DaemonProcess.start(join(home, 'daemon'));
  t.teardown(() => daemon.kill('SIGTERM'));
  const env = { CIB_file: '', METRONOME_DIR: daemon.directory };
  const text = bench(home, { env, clock: Date.now });
  t.teardown(() => text.session.disconnect());
  const said = async (...lines: string[]): Promise<string> => {
    const ok = await text.run(...lines);
    const output = text.output();
    if (!ok) throw new Error(`${lines.join('; ')}: ${output}`);
    return output;
  };
  const tool = (...args: string[]) =>
    spawnSync(process.execPath, [MAIN, ...args], { env: { ...process.env, ...env, HOME: home }, encoding: 'utf8' });
  const json = (...args: string[]) => JSON.parse(tool('crm', '-o', 'json', ...args).stdout).result;

  const primitives = ['other', 'grouped', 'deleted', 'tuned'].map((id) => `primitive ${id} Dummy params fake=0`);
  await said('configure', 'property stonith-enabled=false', 'node alpha', ...primitives, 'commit', 'cd /');
  t.notMatch(await said('status', 'cib log'), /roll|confirm/i);
  const edits = ['primitive new Dummy', 'group g grouped', 'delete deleted', 'set tuned.fake 2'];
  await said('configure', ...edits, 'commit confirm 30', 'cd /');

  const announced = new RegExp(`commit 0\\.2\\.0 by \\S+ will be rolled back at ${DEADLINE}`);
  for (const line of ['status', 'cib log']) t.match(await said(line), announced, line);
  const [trial] = json('status').unconfirmed_commit;
  t.match(trial, { revision: '0.2.0', seconds_left: /^1[78]\d\d$/ });
  t.same(
    json('cib', 'log').map(({ deadline }: { deadline?: string }) => deadline),
    [undefined, trial.deadline],
  );

  for (const [line, objects, outcome] of OVERLAPS) {
    const warning = `overlaps the unconfirmed commit 0.2.0 by \\S+ in ${objects}; its rollback at ${DEADLINE} ${outcome}`;
    if (objects) t.match(await said(line), new RegExp(warning), line);
    else t.notMatch(await said(line), 'overlaps', line);
  }
  t.match(tool('pcs', 'resource', 'enable', 'new').stderr, /^Warning: this change overlaps .* in primitive new;/);
  t.match(await said('configure rename new newer'), /overlaps .* in primitive new; .* will remove primitive newer/);
  t.match(await said('configure location after newer 5: alpha'), /in primitive newer; .* will remove location after/);

  t.notOk(await text.run('configure', 'primitive second Dummy params unknown=1', 'commit confirm 5'));
  t.match(text.output(), /another change is awaiting confirmation \(commit 0\.2\.0 by \S+\)/, 'before the review');
  await said('undo', 'cd /');

  t.match(await said('cib confirm'), /commit 0\.2\.0 by \S+ confirmed/);
  t.notMatch(await said('resource stop newer', 'status'), /overlaps|rolled back/);

  const client = await daemon.connect();
  const failure = { id: 'f', revision: '0.2.0', user: 'ann', time: '2026-01-01T00:00:00Z', reason: 'invalid' };
  await client.call(updateNotices([failureNotice(failure)]));
  await client.close();
  for (const line of ['status', 'cib log']) t.match(await said(line), 'commit 0.2.0 by ann is still in effect', line);
  t.same(json('status').failed_rollback, [failure]);
  t.notOk(await text.run('cib dismiss 0.9.0'));
  t.match(await said('cib dismiss 0.2.0'), '1 failed rollback dismissed');
  t.notMatch(await said('status', 'cib log'), 'still in effect');

  await said('configure', 'set other.fake tried', 'commit confirm 30', 'cd /');
  const revision = json('status').unconfirmed_commit[0].revision;
  for (const line of ['resource param other set fake tried', 'configure set other.fake tried'])
    t.match(await said(line), new RegExp(`commit ${revision} by \\S+ is unconfirmed`), line);
  for (const line of ['configure confirm 0.1.0', 'configure rollback 0.1.0']) t.notOk(await text.run(line), line);
  t.notOk(await text.run('configure', 'set other.fake staged', 'rollback'));
  t.match(text.output(), 'edits are staged');
  t.match(await said('undo', `rollback ${revision}`, 'cd /'), 'was rolled back');
  t.notMatch(await said('configure show other', 'status'), /tried|Unconfirmed/);

  for (const comment of ['short', 'x'.repeat(490)]) {
    await said('cib new draft', 'configure primitive tried Dummy', 'cib use live', 'cib commit draft confirm 30');
    const tried = /^0\.\d+\.0/m.exec(await said('cib log 1'))?.[0];
    t.ok(await text.run(`cib undo ${tried} comment ${comment}`), 'the undo of a trial takes any valid comment');
    await said(`configure set other.fake ${comment.length}`, 'cib delete draft');
    t.ok(await text.run('cib confirm'), 'a script can confirm an undone trial after another change');
  }
});
