import { join } from 'node:path';
import t from 'tap';
import { cibWith, primitive } from '../../harness/cib.js';
import { pcs } from '../../harness/pcs.js';

const CIB = cibWith({
  resources: primitive('a') + primitive('b'),
  constraints: '<rsc_order id="o" first="a" then="b"/>',
  nodes: '<node id="1" uname="n1"/>',
});

t.test('with -f, a terminal gets all findings of an edit, and a pipe only what pcs prints', async (t) => {
  const directory = t.testdir({ 'true.xml': CIB, 'false.xml': CIB });
  for (const terminal of [true, false]) {
    const { code, stderr } = await pcs(`-f ${join(directory, `${terminal}.xml`)} constraint order b then a`, {
      terminal,
    });
    t.same([code, /Warning: .*cycle/.test(stderr)], [0, terminal], stderr);
  }
});
