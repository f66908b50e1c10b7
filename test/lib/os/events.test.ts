import { readdirSync, readFileSync, statSync } from 'node:fs';
import t from 'tap';
import { openLog } from '../../../lib/os/logging/log.js';
import { rotate } from '../../../lib/os/logging/log-file.js';
import { logsWritten } from '../../../lib/os/logging/output.js';

t.test('events and warnings are JSON lines in a private file', async (t) => {
  const folder = t.testdir();
  let now = 0;
  const log = openLog('a-daemon', 'info', () => now, `${folder}/log`, `${folder}/events`);
  log('debug', 'not for people', { kind: 'lost', target: 'node2' });
  log('notice', 'not for programs');
  log('error', 'for both');
  await logsWritten();
  const records = readFileSync(`${folder}/events`, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
  const head = { time: '1970-01-01T00:00:00.000Z', program: 'a-daemon' };
  t.match(records, [
    { ...head, kind: 'lost', target: 'node2' },
    { ...head, kind: 'problem', level: 'error', text: 'for both' },
  ]);
  t.equal(records.length, 2);
  t.equal(statSync(`${folder}/events`).mode & 0o777, 0o600);

  rotate(`${folder}/events`, 10_000);
  await logsWritten();
  t.same(readdirSync(folder), ['events', 'log'], 'it is small');
  rotate(`${folder}/events`, 10);
  now += 1000;
  log('warning', 'to the next file');
  await logsWritten();
  t.match(readFileSync(`${folder}/events`, 'utf8'), /^[^\n]*to the next file"\}\n$/);
  t.match(readFileSync(`${folder}/events.1`, 'utf8'), 'for both');
});
