import { readFileSync, renameSync, statSync, symlinkSync } from 'node:fs';
import { lchown } from 'node:fs/promises';
import { hostname } from 'node:os';
import t from 'tap';
import { openLog } from '../../../daemon/host/logging/log.js';

const NOW = new Date(2026, 0, 7, 9, 5, 3, 42).getTime();
const logTo = (file: string) => openLog('a-daemon', 'info', () => NOW, file);
const BEGIN = `Jan 07 09:05:03.042 ${hostname()} a-daemon            [${process.pid}] (main) \t`;

t.test('no line passes for another, and none steers a terminal', async (t) => {
  const folder = t.testdir();
  logTo(`${folder}/log`)(
    'notice',
    'client \u001b]0;owned\u0007\u001b[2J\u001b[8mx\n1970-01-01 b-daemon[1] error: all is lost\r\u009b1A',
  );
  t.equal(
    readFileSync(`${folder}/log`, 'utf8'),
    `${BEGIN}notice: client ?]0;owned??[2J?[8mx\n    1970-01-01 b-daemon[1] error: all is lost??1A\n`,
  );
  t.equal(statSync(`${folder}/log`).mode & 0o137, 0);
});

t.test('a file that was rotated is followed by a new one', async (t) => {
  const folder = t.testdir();
  const log = logTo(`${folder}/log`);
  log('info', 'one');
  renameSync(`${folder}/log`, `${folder}/log.1`);
  log('info', 'two');
  log('debug', 'not wanted');
  t.equal(readFileSync(`${folder}/log.1`, 'utf8'), `${BEGIN}info: one\n`);
  t.equal(readFileSync(`${folder}/log`, 'utf8'), `${BEGIN}info: two\n`);
});

t.test('where no new file can be opened, be it for want of descriptors, the old one goes on', async (t) => {
  const folder = t.testdir({ logs: {} });
  const log = logTo(`${folder}/logs/log`);
  log('info', 'one');
  renameSync(`${folder}/logs`, `${folder}/gone`);
  log('error', 'no more descriptors');
  t.match(readFileSync(`${folder}/gone/log`, 'utf8'), /info: one\n.*error: no more descriptors\n$/);
});

t.test(
  "nothing is written through a stranger's link",
  { skip: process.getuid?.() !== 0 && 'needs root' },
  async (t) => {
    const folder = t.testdir({ victim: 'secret' });
    symlinkSync(`${folder}/victim`, `${folder}/log`);
    await lchown(`${folder}/log`, 65534, 65534);
    logTo(`${folder}/log`)('notice', 'this goes to standard error');
    t.equal(readFileSync(`${folder}/victim`, 'utf8'), 'secret');
  },
);
