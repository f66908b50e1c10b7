import { appendFileSync, renameSync, statSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { cursorAt, ROTATION_GRACE_MS, readAfter, searchLog } from '../../../../daemon/controller/events/reader.js';
import { failedStart, lineOf } from './relays.js';

const line = (time: number): string => lineOf({ kind: 'started' }, time);

t.test('a cursor outlasts partial lines and one rotation, and notices every loss', async (t) => {
  const file = join(t.testdir(), 'events');
  writeFileSync(file, line(1) + line(2) + line(3).slice(0, 40));
  let cursor = await cursorAt(file, 2, () => 2);
  const read = async (now = Infinity): Promise<unknown[]> => {
    const page = await readAfter(file, cursor, now);
    cursor = page.cursor;
    return [...(page.hasGap ? ['gap'] : []), ...page.events.map(({ time }) => Date.parse(time))];
  };
  const rotate = (text: string): void => {
    renameSync(file, `${file}.1`);
    writeFileSync(file, text);
  };
  t.same(await read(), [2]);
  rotate(line(4));
  t.same(await read(statSync(`${file}.1`).ctimeMs + ROTATION_GRACE_MS / 2), [], 'daemons still write to the old file');
  appendFileSync(`${file}.1`, line(3).slice(40));
  t.same([await read(), await read(), await read()], [[3], [4], []]);
  rotate(line(5));
  rotate(line(6) + line(7));
  t.same(await read(), ['gap', 6, 7]);
  truncateSync(file, line(6).length);
  t.same(await read(), ['gap']);
  appendFileSync(file, `${'x'.repeat(200_000)}\n${line(8)}`);
  t.same([await read(), await read()], [[], ['gap', 8]]);
});

t.test('a search covers the rotated log, skips damage, and follows no link', async (t) => {
  const file = join(t.testdir(), 'events');
  writeFileSync(
    `${file}.1`,
    ['one', 'two'].map((text) => lineOf(failedStart('a', 1, text))).join('') + line(1).repeat(3000),
  );
  writeFileSync(file, `${lineOf(failedStart('a', 1, 'three'))}${'\0'.repeat(300_000)}\n{"failed":true\n`);
  const search = { of: 'action', selectors: [{ resource: 'web' }], count: 2 } as const;
  t.match(await searchLog(file, search), { length: 2, 0: { output: 'three' }, 1: { output: 'two' } });
  symlinkSync(file, `${file}-link`);
  await t.rejects(searchLog(`${file}-link`, search), { code: 'ELOOP' });
});
