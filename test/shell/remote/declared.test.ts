import t from 'tap';
import { isLevel, type Level } from '../../../shell/level.js';
import { ROOT } from '../../../shell/levels/root/root.js';
import { DECLARED } from '../../../shell/remote/declared.js';
import { OWN_WRITES, READS, setup, WRITES } from '../../laws/remote/lines.js';

async function levelsBelow(level: Level, found = new Map<string, Level>()): Promise<Map<string, Level>> {
  found.set(level.name, level);
  for (const entry of level.entries)
    if (isLevel(entry) && !found.has(entry.name)) await levelsBelow(await entry.load(), found);
  return found;
}

const levels = await levelsBelow(ROOT);
const declared = Object.entries(DECLARED).flatMap(([level, names]) => names.map((name) => `${level} ${name}`));

/** The level and name of each command of a script. */
function commandsIn(script: string): string[] {
  let current = 'root';
  return script.split('\n').map((line) => {
    const [first = '', second] = line.split(' ');
    const isSublevel = levels.get(current)?.entries.some((entry) => isLevel(entry) && entry.name === first);
    if (first === 'up') current = 'root';
    else if (isSublevel && second === undefined) current = first;
    return isSublevel ? `${first} ${second}` : `${current} ${first}`;
  });
}

t.test('each declared command exists', async (t) => {
  const existing = [...levels.values()].flatMap((level) => level.entries.map(({ name }) => `${level.name} ${name}`));
  t.same(
    declared.filter((name) => !existing.includes(name)),
    [],
  );
});

t.test('the law runs each declared command', async (t) => {
  const run = commandsIn(`${READS}${WRITES}${OWN_WRITES}configure\n${setup(new Date(0))}`);
  // The options concern only the workstation, and `watch` needs a terminal.
  const unrun = declared.filter((name) => !run.includes(name) && !/^options |^root watch$/.test(name));
  t.same(unrun, []);
});
