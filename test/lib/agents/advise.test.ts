import t from 'tap';
import { Element } from '../../../cib/xml/element.js';
import { adviseOperations, withUnit } from '../../../lib/agents/advise.js';
import { parseMetadata } from '../../../lib/agents/parse-metadata.js';

t.test('only a bare number gets a unit', async (t) => {
  t.same(['0', '20'].map(withUnit), ['0s', '20s']);
  for (const value of ['20s', '1M', '1H', 'PT1M', '1.5min', '2 m', 'block']) t.equal(withUnit(value), value);
});

t.test('advice that the cluster would reject is left out', async (t) => {
  const primitive = new Element('primitive');
  const metadata = parseMetadata(`<resource-agent><actions><action name="start" timeout="20" interval="10" depth="0"/>
    <action name="monitor" interval="10" depth="0"/><action name="monitor" interval="10s" depth="10"/>
    </actions></resource-agent>`);
  adviseOperations(primitive, metadata);
  t.same(
    primitive
      .child('operations')
      ?.elements('op')
      .map((op) => Object.fromEntries(op.attributes())),
    [
      { name: 'monitor', interval: '10s' },
      { name: 'start', timeout: '20s', interval: '0s' },
    ],
  );
});
