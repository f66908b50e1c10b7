import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, renameSync, statSync, symlinkSync } from 'node:fs';
import { lchown } from 'node:fs/promises';
import { hostname } from 'node:os';
import t from 'tap';
import { type LogLevel, openLog } from '../../../../lib/os/logging/log.js';
import { logsWritten } from '../../../../lib/os/logging/output.js';

const NOW = new Date(2026, 0, 7, 9, 5, 3, 42).getTime();
/** A year passes with each line, which its time stamp does not show. */
function logTo(file: string): (level: LogLevel, text: string) => Promise<void> {
  const time = new Date(NOW);
  const log = openLog('a-daemon', 'info', () => time.getTime(), file);
  return (level, text) => {
    time.setFullYear(time.getFullYear() + 1);
    log(level, text);
    return logsWritten();
  };
}
const BEGIN = `Jan 07 09:05:03.042 ${hostname()} a-daemon            [${process.pid}] (main) \t`;

t.test('a message cannot forge a line or control a terminal', async (t) => {
  const folder = t.testdir();
  await logTo(`${folder}/log`)(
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
  await log('info', 'one');
  renameSync(`${folder}/log`, `${folder}/log.1`);
  await log('info', 'two');
  await log('debug', 'not wanted');
  t.equal(readFileSync(`${folder}/log.1`, 'utf8'), `${BEGIN}info: one\n`);
  t.equal(readFileSync(`${folder}/log`, 'utf8'), `${BEGIN}info: two\n`);
});

t.test('the old file stays in use if no new one can be opened', async (t) => {
  const folder = t.testdir({ logs: {} });
  const log = logTo(`${folder}/logs/log`);
  await log('info', 'one');
  renameSync(`${folder}/logs`, `${folder}/gone`);
  await log('error', 'no more descriptors');
  t.match(readFileSync(`${folder}/gone/log`, 'utf8'), /info: one\n.*error: no more descriptors\n$/);
});

t.test(
  "nothing is written through a stranger's link",
  { skip: process.getuid?.() !== 0 && 'needs root' },
  async (t) => {
    const folder = t.testdir({ victim: 'secret' });
    symlinkSync(`${folder}/victim`, `${folder}/log`);
    await lchown(`${folder}/log`, 65534, 65534);
    await logTo(`${folder}/log`)('notice', 'this goes to standard error');
    t.equal(readFileSync(`${folder}/victim`, 'utf8'), 'secret');
  },
);

const LOG_MODULE = import.meta.resolve('../../../../lib/os/logging/log.js');
const daemon = (body: string): string[] => [
  '--input-type=module',
  '--eval',
  `import { openLog } from '${LOG_MODULE}'; ${body}`,
];

t.test('the last lines of a process that exits are written', async (t) => {
  const file = `${t.testdir()}/log`;
  execFileSync(process.execPath, daemon(`openLog('d', 'info', Date.now, '${file}')('crit', 'last'); process.exit(0);`));
  t.match(readFileSync(file, 'utf8'), /crit: last\n$/);
});

t.test('a daemon goes on while nothing reads its log, and reports the lines that it drops', async (t) => {
  const flood = `const log = openLog('d', 'info', Date.now);
    for (let turn = 0; turn < 100; turn++) {
      log('info', 'x'.repeat(200_000));
      await new Promise(setImmediate);
    }
    (await import('node:fs')).writeSync(1, 'alive\\n');`;
  // `cat` starts to read when the daemon has been heard from.
  const script = '{ "$0" "$@" 2>&1 >&3 </dev/null; } | { read -r _ <&4; cat >&2; }';
  const child = spawn('sh', ['-c', `exec 3>&1 4<&0; ${script}`, process.execPath, ...daemon(flood)]);
  let logged = '';
  child.stderr.on('data', (data) => {
    logged = (logged + data).slice(-200);
  });
  t.equal(String(await once(child.stdout, 'data')), 'alive\n');
  child.stdin.end('\n');
  await once(child, 'close');
  t.match(logged, /warning: Dropped \d+ lines: the log could not be written in time\n$/);
});

t.test('a busy log gathers its lines, and keeps their order', async (t) => {
  const file = `${t.testdir()}/log`;
  const log = openLog('a-daemon', 'info', () => NOW, file);
  const timers = t.capture(globalThis, 'setTimeout', (callback) => setImmediate(callback));
  const lines = Array.from({ length: 15 }, (_, index) => `line ${index}`);
  for (const line of lines) {
    log('info', line);
    await logsWritten();
  }
  t.equal(timers().length, 5, 'the first ten writes of a second do not wait');
  t.equal(readFileSync(file, 'utf8'), lines.map((line) => `${BEGIN}info: ${line}\n`).join(''));
});
