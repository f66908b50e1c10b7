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
