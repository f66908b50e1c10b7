import { readFileSync } from 'node:fs';
import t from 'tap';
import { dependencyTree } from '../../../../shell/graph/tree.js';
import { bench } from '../../harness.js';

t.test('without Graphviz, graph prints a tree and writes SVG', async (t) => {
  const directory = t.testdir();
  const { run, stdout } = bench(directory, { env: { PATH: directory } });
  await run(
    'configure',
    ...['a', 'b', 'c'].map((id) => `primitive ${id} systemd:${id}`),
    'group shop a b',
    'order o1 Mandatory: vip web shop',
    'order o2 Optional: vip b',
    'colocation apart -inf: c shop',
    'rsc_ticket tk site: c',
  );
  t.ok(await run('graph'));
  t.same(stdout().trimEnd().split('\n'), [
    'vip',
    '├─ web (after, with)',
    '│  └─ shop (after): a b',
    '└─ shop (b preferably after; see above)',
    'ticket site',
    '└─ c (needs, apart from shop)',
  ]);
  t.ok(await run(`graph dot ${directory}/g.svg svg`));
  const svg = readFileSync(`${directory}/g.svg`, 'utf8');
  t.match(svg, /^<svg .*>with<.*>shop<.*<\/svg>\n$/s);
  t.notMatch(svg, /NaN|undefined|Infinity/);
  t.notOk(await run(`graph dot ${directory}/g.png png`));
});

t.test('a long cycle has all its links, within the screen', async (t) => {
  const services = Array.from({ length: 100 }, (_, at) => ({ id: `r${at}`, members: [] }));
  const links = services.map(({ id }, at) => ({
    from: `r${(at + 1) % 100}`,
    to: id,
    labels: ['after'],
    avoids: false,
  }));
  const tree = dependencyTree({ services, links });
  t.equal(tree.match(/after/g)?.length, 100);
  t.notMatch(tree, /.{80}/);
});
