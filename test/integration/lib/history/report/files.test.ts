import { spawnSync } from 'node:child_process';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { tar, untar } from '../../../../../lib/history/report/files.js';
import { reportMask } from '../../../../../lib/history/report/mask.js';

const LONG = `${'d'.repeat(90)}/${'f'.repeat(90)}`;
const FILES = new Map([
  ['r/a/empty', Buffer.alloc(0)],
  ['r/a/block', Buffer.alloc(512, 'x')],
  ['r/b/bytes', Buffer.from([0, 255, 10, 13])],
  ['r/ü', Buffer.from('text')],
  ['n'.repeat(200), Buffer.from('needs an extended header')],
  [LONG, Buffer.from('far down')],
]);

t.test('archives are readable by tar and by untar', async (t) => {
  const directory = t.testdir();
  const archive = await tar(FILES, 1_000_000_000_000);
  writeFileSync(join(directory, 'r.tar'), archive);
  const { status, stderr } = spawnSync('tar', ['-C', directory, '-xf', join(directory, 'r.tar')], { encoding: 'utf8' });
  t.same([status, stderr], [0, '']);
  for (const [path, content] of FILES) t.same(readFileSync(join(directory, path)), content, path);
  t.equal(statSync(join(directory, 'r/ü')).mtimeMs, 1_000_000_000_000);
  t.same([...(await untar(archive))], [...FILES]);
  for (const length of [0, 1024, 2300, 3000]) await t.rejects(untar(archive.subarray(0, length)), { code: 'EINVAL' });
  await t.rejects(untar(Buffer.from(archive).fill('y', 1024, 1025)), { code: 'EINVAL' }, 'a wrong checksum');
  await t.rejects(untar(await tar(new Map([['r/../../x', Buffer.alloc(0)]]), 0)), { message: /points outside/ });
});

t.test('an archive may be empty, as that of the scheduler inputs of a node that was never DC', async (t) => {
  t.same([...(await untar(await tar(new Map(), 0)))], []);
});

t.test('secrets are hidden, nothing else is', (t) => {
  const cib = `<a><nvpair id="1" name="passwd" value="s3cret&amp;"/><nvpair value="root" id="2" name="user"/>
<nvpair id="3" name="password" value=""/><nvpair name="token" id="4" value="abc.1"/></a>`;
  const mask = reportMask(['passw.*', 'token:raw'], [cib], {});
  t.ok(mask.needed);
  t.equal(
    mask.hide(cib),
    `<a><nvpair id="1" name="passwd" value="******"/><nvpair value="root" id="2" name="user"/>
<nvpair id="3" name="password" value="******"/><nvpair name="token" id="4" value="******"/></a>`,
  );
  for (const [text, hidden] of [
    ['params passwd="s3cret&" user=root', 'params passwd="******" user=root'],
    ['s3cret& is a value, and passwd=s3cret& is one', '****** is a value, and passwd=****** is one'],
    ['s3cret& alone', '****** alone'],
    ['abc.1 anywhere, abcx1 not', '****** anywhere, abcx1 not'],
  ] as const)
    t.equal(mask.hide(text), hidden, text);
  t.notOk(reportMask(['passw.*'], ['<nvpair id="1" name="user" value="x"/>'], {}).needed);
  t.end();
});

t.test('an archive can be empty', async (t) => {
  t.equal((await untar(await tar(new Map(), 0))).size, 0);
});
