/** Edits that must not lose more than they name. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CLUSTER, clusterBench, found } from '../cluster.js';

t.test('the members of a deleted container take its place in a tag', async (t) => {
  const cases: [tag: string, deleted: string, members: string[]][] = [
    ['vip g c', 'g', ['vip', 'a', 'b', 'c']],
    ['b g', 'g', ['b', 'a']],
    ['c', 'c', ['d']],
    ['vip c', 'd', ['vip']],
  ];
  for (const [tag, deleted, members] of cases) {
    const { run, saved, output } = clusterBench(t.testdir(), { cib: CLUSTER });
    for (const line of [`tag all: ${tag}`, 'location never all -inf: beta', `delete ${deleted} --force`])
      t.ok(await run(`configure ${line}`), `${line}: ${output()}`);
    const kept = found(saved(), 'tag').find(({ id }) => id === 'all');
    t.same(
      kept?.elements().map(({ id }) => id),
      members,
      `${tag} without ${deleted}`,
    );
    t.match(saved(), 'id="never"');
  }
});

t.test('a selection with an incomplete operator saves nothing', async (t) => {
  const directory = t.testdir({ 'out.crm': 'kept' });
  const file = join(directory, 'out.crm');
  for (const selection of ['vip and', 'and vip', 'vip or', 'vip and or g']) {
    const { run, output } = clusterBench(directory, { cib: CLUSTER });
    t.notOk(await run(`configure save ${selection} ${file}`), selection);
    t.match(output(), 'needs a selector on each side');
    t.equal(readFileSync(file, 'utf8'), 'kept');
  }
});

t.test('a copy neither adds to the scores of other resources, nor needs all alternatives', async (t) => {
  const cases: [constraint: string, copy: string, expected: RegExp][] = [
    ['colocation k 100: x y z', 'z z2', /^colocation \S+ 100: z2 y$/],
    ['order k Mandatory: [ x y ] z', 'x x2 z z2', /^order \S+ Mandatory: \[ x2 y \] z2$/],
  ];
  for (const [constraint, copy, expected] of cases) {
    const { run, output } = clusterBench(t.testdir(), { cib: CLUSTER });
    for (const id of ['x', 'y', 'z']) await run(`configure primitive ${id} Dummy --force`);
    for (const line of [constraint, `copy ${copy} --force`]) t.ok(await run(`configure ${line}`), output());
    output();
    await run('configure show related:z2');
    t.match(output().match(/^(colocation|order) .*/gm), { length: 1, 0: expected });
  }
});

t.test('related: finds an agent through a template', async (t) => {
  const { run, output } = clusterBench(t.testdir(), { cib: CLUSTER });
  for (const line of ['rsc_template base Dummy', 'primitive user @base']) await run(`configure ${line} --force`);
  await run('configure show related:Dummy');
  t.match(output(), 'primitive user @base');
});

t.test('in a shadow copy, undo goes on after a commit to the copy', async (t) => {
  const { run, output } = clusterBench(t.testdir(), { cib: CLUSTER });
  const lines = ['cib new draft', 'configure', 'tag one: vip', 'rename vip address', 'commit', 'tag two: g', 'commit'];
  for (const line of lines) t.ok(await run(line), `${line}: ${output()}`);
  const shownAfterUndo = async (): Promise<string[]> => {
    t.ok(await run('undo'), output());
    output();
    await run('show type:tag');
    return output().match(/^tag (one|two).*/gm) ?? [];
  };
  t.same(await shownAfterUndo(), ['tag one address']);
  t.same(await shownAfterUndo(), ['tag one vip']);
  t.same(await shownAfterUndo(), []);
  t.notOk(await run('undo'));
});

t.test('in a shadow copy, undo reverts nothing from before another change of the copy', async (t) => {
  const changes = [
    ['cd ..', 'resource stop vip', 'configure'],
    ['cib commit draft', 'cib use draft', 'cib reset draft'],
  ];
  for (const lines of changes)
    await t.test(lines.join('; '), async (t) => {
      const { run, output } = clusterBench(t.testdir(), { cib: CLUSTER });
      for (const line of ['cib new draft', 'configure', 'tag one: vip', 'commit', ...lines])
        t.ok(await run(line), `${line}: ${output()}`);
      t.notOk(await run('undo'));
      t.match(output(), 'no staged edit to undo');
      t.ok(await run('show one'), output());
    });
});
