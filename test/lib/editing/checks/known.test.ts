import t from 'tap';
import { cibWith, meta, primitive } from '../../../harness/cib.js';
import { bench } from '../../../shell/harness.js';

const order = (first: string, then: string) => `<rsc_order id="${first}-${then}" first="${first}" then="${then}"/>`;
const FAULTY = cibWith({
  resources: ['a', 'b', 'c'].map((id) => primitive(id)).join(''),
  constraints: order('a', 'b') + order('b', 'a'),
});

t.test('a problem that the configuration already had blocks no commit, also after a rename', async (t) => {
  const { run, output } = bench(t.testdir(), { cib: FAULTY });
  t.ok(await run('configure rename a z'), output());
  t.notOk(await run('configure', 'order one b c', 'order two c z', 'commit'));
  t.match(output(), /ERROR: ordering cycle/);
});

t.test('a problem is recognised by its subject, not by the words of its message', async (t) => {
  const resources = primitive('valid', meta('valid', { 'target-role': 'Up' }));
  const { run, output } = bench(t.testdir(), { cib: cibWith({ resources }) });
  t.ok(await run('configure rename valid z'), output());
  t.notOk(await run('configure set z.meta.target-role Down'));
});
