/** Random edits of masked text. Each secret is tagged with the text around it, which is the oracle. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { bench } from '../../../../shell/harness.js';
import { Random } from '../../../../simulator/random.js';
import { seedsOr } from '../../../../simulator/seeds.js';

const STARS = '******';
const PRIMITIVE = 'primitive d Dummy';
const ALERT = 'alert d /bin/true';

/** A statement and its repeated part, in which `%` is a visible digit and `?` the secret. */
const FORMS = [
  [PRIMITIVE, 'params %: user=u% passwd=?'],
  [PRIMITIVE, 'params user=u% port=% passwd=?'],
  [PRIMITIVE, 'params rule #uname eq n% user=u% token=?'],
  [PRIMITIVE, 'params %: rule #uname eq n% or site eq s% o="pass=?,vers=%"'],
  [PRIMITIVE, 'params port=% o="run% --password ?"'],
  [PRIMITIVE, 'op monitor interval=%%s timeout=%0s user=u% passwd=?'],
  [ALERT, 'to { db://u:?@h% attributes room=r% floor=% }'],
  [ALERT, 'to { h% description=d% attributes user=u% token=? }'],
] as const;

function edited(random: Random, parts: readonly string[]): string[] {
  const at = random.below(parts.length);
  const part = parts[at] ?? '';
  const replacedBy = (...others: string[]): string[] => [...parts.slice(0, at), ...others, ...parts.slice(at + 1)];
  return random.pick([
    () => random.shuffle(parts),
    () => replacedBy(),
    () => replacedBy(part, part),
    () => replacedBy(part.replace(/[1-9]/g, (digit) => (random.chance(0.4) ? `${1 + random.below(4)}` : digit))),
    () => replacedBy(part.replace(/ (user|port|room)=\w+/, '')),
    () => replacedBy(part.replace(/(passwd|token)=\?/, 'args="-p ?"').replace('--password', '-p')),
    () => replacedBy(part.replace(/=[ur]\d/, '=x?')),
  ])();
}

t.test('edited masked text is refused, or each secret stays in its context', async (t) => {
  const directory = t.testdir();
  const file = join(directory, 'text.crm');
  const first = Number(process.env['SEED'] ?? process.env['FIRST_SEED'] ?? 1);
  const faults: string[] = [];
  for (let seed = first; seed < first + seedsOr(200); seed++) {
    const random = new Random(seed);
    const [head, form] = random.pick(FORMS);
    const contexts = new Set<string>();
    for (const count = 1 + random.below(3); contexts.size < count; )
      contexts.add(form.replace(/%/g, () => `${1 + random.below(3)}`));
    const stored = [...contexts];
    const secretOf = (part: string): string => `SECRET${stored.length === 1 ? 0 : stored.indexOf(part)}`;
    const { run, output } = bench(directory);
    const check = async (parts: readonly string[], fill: (part: string) => string): Promise<void> => {
      writeFileSync(file, [head, ...parts.map((part) => part.replaceAll('?', fill(part)))].join(' '));
      if (!(await run(`load update ${file}`, `save xml ${file}.xml`))) {
        const isCertain = stored.length === 1 ? parts.every((part) => contexts.has(part)) : `${parts}` === `${stored}`;
        if (isCertain) faults.push(`SEED=${seed} refused: ${output()}`);
        return;
      }
      const found = readFileSync(`${file}.xml`, 'utf8').match(/SECRET\d|\*+/g) ?? [];
      if (found.join() !== parts.map(secretOf).join()) faults.push(`SEED=${seed} ${stored} => ${parts}: ${found}`);
    };
    await run('configure');
    await check(stored, secretOf);
    await check(stored, () => STARS);
    let parts = stored;
    for (let edits = 1 + random.below(3); edits > 0 && parts.length > 0; edits--) parts = edited(random, parts);
    await check(parts, () => STARS);
  }
  t.same(faults, []);
});
