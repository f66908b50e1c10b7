import { readdirSync, readFileSync, statSync } from 'node:fs';
import t from 'tap';
import { openLog } from '../../../daemon/host/logging/log.js';
import { rotate } from '../../../daemon/host/logging/log-file.js';

t.test('events, and problems that are none, are lines of JSON that only their owner reads', async (t) => {
  const folder = t.testdir();
  const log = openLog('a-daemon', 'info', () => 0, `${folder}/log`, `${folder}/events`);
  log('debug', 'not for people', { kind: 'lost', target: 'node2' });
  log('notice', 'not for programs');
  log('error', 'for both');
  await new Promise((resolve) => setImmediate(resolve));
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
  t.same(readdirSync(folder), ['events', 'log'], 'it is small');
  rotate(`${folder}/events`, 10);
  log('warning', 'to the next file');
  await new Promise((resolve) => setImmediate(resolve));
  t.match(readFileSync(`${folder}/events`, 'utf8'), /^[^\n]*to the next file"\}\n$/);
  t.match(readFileSync(`${folder}/events.1`, 'utf8'), 'for both');
});
