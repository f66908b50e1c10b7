/** Every command of every level, tried with its effect on a CIB. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { isLevel, type Level } from '../../../../../shell/level.js';
import { COMMON, UP } from '../../../../../shell/levels/common.js';
import { ROOT } from '../../../../../shell/levels/root/root.js';
import { readPage } from '../../../../harness/examples.js';
import { LEVELS } from '../../../../shell/levels/commands/levels.js';
import { tryRow } from '../../../../shell/levels/commands/row.js';

const top = t.testdir();
for (const [place, level] of LEVELS.entries()) {
  t.test(level.level === '' ? 'the uppermost level' : level.level, async (t) => {
    for (const [at, row] of Object.values(level.rows).flat().entries()) {
      const own = join(top, `${place}.${at}`);
      mkdirSync(own, { recursive: true });
      await t.test([row.run].flat().at(-1) ?? '', (t) => tryRow(t, level, row, own));
    }
  });
}

/** Names of commands with their levels, each level once, by the shortest way to it. */
async function commandsOf(root: Level): Promise<string[]> {
  const common = new Set([...COMMON, UP].map(({ name }) => name));
  const names: string[] = [];
  const ways: [path: string, level: Level][] = [['', root]];
  const seen = new Set([root]);
  for (const [path, { entries }] of ways) {
    for (const entry of entries) {
      const name = `${path} ${entry.name}`.trim();
      const level = isLevel(entry) ? await entry.load() : undefined;
      if (level && !seen.has(level)) ways.push([name, level]);
      if (level) seen.add(level);
      else if (!common.has(entry.name)) names.push(name);
    }
  }
  return names;
}

const tried = new Set(
  LEVELS.flatMap(({ level, rows }) =>
    Object.entries(rows).flatMap(([name, some]) => (some.length === 0 ? [] : [`${level} ${name}`.trim()])),
  ),
);

t.test('every command of ours has a row', async (t) => {
  const missing = (await commandsOf(ROOT)).filter((name) => !tried.has(name));
  t.same(missing, []);
  for (const { name } of [...COMMON, UP]) t.ok(tried.has(name), `${name}, which every level has`);
});

t.test('every command of crmsh has a row', async (t) => {
  const names = readPage('test/shell/levels/commands/crmsh-commands.txt').trim().split('\n');
  t.not(names.length, 0);
  t.same(
    names.filter((name) => !tried.has(name)),
    [],
  );
});
