import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { serialize } from '../../../../cib/xml/serialize.js';
import { attributesElement } from '../../../../lib/scheduler/graph/attributes.js';

t.test('a parameter with any name leaves the graph well-formed', async (t) => {
  for (const name of ['ip ', 'my note', '-v', '1st', 'a/b', 'a@b', 'a="1" b', '']) {
    const parsed = parseXml(serialize(attributesElement(new Map([[name, 'x']]))));
    t.same([parsed.child('param')?.get('name'), parsed.child('param')?.get('value')], [name, 'x']);
  }
});
