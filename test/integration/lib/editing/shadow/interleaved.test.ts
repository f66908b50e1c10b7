import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { parseXml } from '../../../../../cib/xml/parse.js';
import { fc } from '../../../../harness/property.js';
import { bench } from '../../../../shell/harness.js';

const resource = fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f');
const edit = fc
  .tuple(resource, resource, fc.integer({ min: 1, max: 2 }))
  .chain(([id, other, n]) =>
    fc.constantFrom(
      `configure primitive ${id} Dummy params p=${n}`,
      `configure delete ${id}`,
      `resource param ${id} set p ${n}`,
      `resource param ${id} set q${n} 1`,
      `resource param ${id} delete p`,
      `resource stop ${id}`,
      `resource meta ${id} set target-role Started`,
      `configure modgroup g1 add ${id}`,
      `configure modgroup g1 add ${id} before ${other}`,
      `configure modgroup g1 remove ${id}`,
      `configure group g2 ${id}`,
      `configure delete g${n}`,
      `configure location l${n} ${id} ${n}: alpha`,
      `configure order o${n} ${id} ${other}`,
      `configure rsc_defaults priority=${n}`,
      'node standby alpha',
      'node attribute alpha set standby off',
    ),
  );

/** What a configuration says, independent of the merge's own notion of identity and of generated ids. */
function facts(text: string): Map<string, string> {
  const found = new Map<string, string>();
  const add = (key: string, value: string): void => {
    assert(!found.has(key), `${key} is defined twice`);
    found.set(key, value);
  };
  for (const element of parseXml(text).walk()) {
    const { name, id, parent } = element;
    if (name === 'nvpair') add(`${parent?.parent?.id} ${element.get('name')}`, element.get('value') ?? '');
    if (name === 'primitive' || name === 'group') add(`${id} is in`, parent?.id ?? 'resources');
    if (parent?.name === 'constraints') for (const [key, value] of element.attributes()) add(`${id} ${key}`, value);
    const members = name === 'group' ? element.elements('primitive').map((member) => member.id ?? '') : [];
    for (const [i, first] of members.entries()) {
      for (const then of members.slice(i + 1)) add(`order ${[first, then].sort()}`, first);
    }
  }
  return found;
}

t.test('a commit keeps every edit of both sides, or reports a conflict and changes nothing', async (t) => {
  const directory = t.testdir();
  const setup = bench(directory);
  await setup.run(
    ...[...'abcde'].map((id) => `configure primitive ${id} Dummy params p=0`),
    'configure group g1 a b c',
  );
  const cib = setup.saved();
  const copyText = (): string => readFileSync(join(directory, 'shadow.s'), 'utf8');
  const outcomes = { merged: 0, conflicts: 0 };
  const steps = fc.array(fc.tuple(fc.boolean(), edit), { minLength: 4, maxLength: 10 });
  const property = fc.asyncProperty(steps, fc.constantFrom('mine', 'theirs'), async (edits, winner) => {
    const cluster = bench(directory, { cib });
    const copy = bench(directory, { cib });
    await copy.run('cib new s force', 'configure primitive marker Dummy');
    for (const [isMine, line] of edits) await (isMine ? copy : cluster).run(line);
    const myText = copyText();
    const theirText = cluster.saved();
    copy.output();
    if (!(await copy.run('cib commit'))) {
      outcomes.conflicts++;
      assert.match(copy.output(), /conflicts with the cluster/);
      assert.deepEqual([copyText(), cluster.saved()], [myText, theirText]);
      assert(await copy.run(`cib commit ${winner}`), copy.output());
      const mine = facts(myText);
      const theirs = facts(theirText);
      const result = facts(cluster.saved());
      for (const key of [...'abcdef'].map((id) => `${id} is in`)) {
        assert(result.has(key) || !mine.has(key) || !theirs.has(key), `neither side deleted: ${key}`);
      }
      return;
    }
    outcomes.merged++;
    const base = facts(cib);
    const mine = facts(myText);
    const theirs = facts(theirText);
    const result = facts(cluster.saved());
    for (const key of new Set([...base.keys(), ...mine.keys(), ...theirs.keys(), ...result.keys()])) {
      const changed = [mine.get(key), theirs.get(key)].filter((value) => value !== base.get(key));
      for (const value of changed.length > 0 ? changed : [base.get(key)]) {
        // An order only binds members that are still, or already, in one group.
        if (key.startsWith('order') && !(value && result.has(key))) continue;
        // Deleting a resource agrees with stopping it.
        const place = key.replace(/ target-role$/, ' is in');
        if (value === 'Stopped' && base.has(place) && !(mine.has(place) && theirs.has(place))) continue;
        assert.equal(result.get(key), value, key);
      }
    }
  });
  await fc.assert(property, { numRuns: Number(process.env['RUNS'] ?? 80) });
  t.ok(outcomes.merged > 10 && outcomes.conflicts > 0, JSON.stringify(outcomes));
});
