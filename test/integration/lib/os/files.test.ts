import { spawnSync } from 'node:child_process';
import { chmodSync, lstatSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { lchown } from 'node:fs/promises';
import t from 'tap';
import { lockDirectory } from '../../../../lib/os/fs/directory-lock.js';
import { replaceFile, systemFiles } from '../../../../lib/os/fs/files.js';
import { withLock } from '../../../../lib/os/fs/lock.js';
import { writeDurably } from '../../../../lib/os/fs/write.js';
import { LogFile } from '../../../../lib/os/logging/log-file.js';

t.test('no link leads out of a directory that others may write to', async (t) => {
  const folder = t.testdir({ victim: 'secret', cib: {} });
  const files = systemFiles();
  symlinkSync(`${folder}/victim`, `${folder}/cib/cib.xml.new`);
  await replaceFile(files, `${folder}/cib/cib.xml`, [Buffer.from('new')]);
  t.equal(readFileSync(`${folder}/victim`, 'utf8'), 'secret');
  t.ok(lstatSync(`${folder}/cib/cib.xml`).isFile());
  symlinkSync(`${folder}/victim`, `${folder}/cib/journal`);
  await t.rejects(files.read(`${folder}/cib/journal`), { code: 'ELOOP' });
  await t.rejects(files.append(`${folder}/cib/journal`, 0), { code: 'ELOOP' });
  t.equal(readFileSync(`${folder}/victim`, 'utf8'), 'secret');
});

t.test('a FIFO instead of a file does not block', async (t) => {
  const folder = t.testdir();
  if (spawnSync('mkfifo', [`${folder}/cib.xml`]).status !== 0) return;
  t.equal((await systemFiles().read(`${folder}/cib.xml`)).length, 0);
  spawnSync('mkfifo', [`${folder}/.cib.xml.lock`]);
  t.equal(await withLock(`${folder}/cib.xml`, async () => 'done'), 'done', 'nor in that of a lock');
});

t.test('a saved CIB is not world-readable', async (t) => {
  const folder = t.testdir();
  writeDurably(`${folder}/shadow.x`, '<cib/>');
  t.equal(statSync(`${folder}/shadow.x`).mode & 0o007, 0);
});

t.test(
  "root does not write through a stranger's link",
  { skip: process.getuid?.() !== 0 && 'needs root' },
  async (t) => {
    const folder = t.testdir({ victim: 'secret' });
    symlinkSync(`${folder}/victim`, `${folder}/page.html`);
    writeDurably(`${folder}/page.html`, 'own link');
    await lchown(`${folder}/page.html`, 65534, 65534);
    t.throws(() => writeDurably(`${folder}/page.html`, 'new'), { code: 'EACCES' });
    t.equal(readFileSync(`${folder}/victim`, 'utf8'), 'own link');
  },
);

t.test(
  'a file that another user has planted is refused',
  { skip: process.getuid?.() !== 0 && 'needs root' },
  async (t) => {
    const folder = t.testdir({ 'cib.xml': '', logs: { events: '' } });
    chmodSync(folder, 0o1777);
    symlinkSync('/dev/null', `${folder}/device`);
    for (const name of ['cib.xml', 'device', 'logs/events']) await lchown(`${folder}/${name}`, 65534, 65534);
    for (const name of ['cib.xml', 'device'])
      t.throws(() => writeDurably(`${folder}/${name}`, 'x'), { code: 'EACCES' }, name);
    writeFileSync(new LogFile(`${folder}/logs/events`, 0o600).descriptorNow() as number, 'secret');
    t.match(statSync(`${folder}/logs/events`), { uid: 0, size: 6 });
  },
);

t.test('a secret does not take the mode of the file that was there', async (t) => {
  const file = `${t.testdir()}/key`;
  writeFileSync(file, '', { mode: 0o644 });
  writeDurably(file, 'secret', 0o600);
  t.equal(statSync(file).mode & 0o777, 0o600);
});

t.test('a directory lock is exclusive', async (t) => {
  const folder = t.testdir();
  await lockDirectory(folder);
  await t.rejects(lockDirectory(folder), { code: 'EADDRINUSE' });
});
