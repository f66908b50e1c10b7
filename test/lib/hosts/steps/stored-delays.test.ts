import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { serialize } from '../../../../cib/xml/serialize.js';
import { removeStoredDelays } from '../../../../lib/hosts/steps/stored-delays.js';
import { STORED_DELAYS } from '../stored-delays.js';

function remaining(text: string): string[] {
  const cib = parseXml(text);
  removeStoredDelays(cib);
  return [...serialize(cib).matchAll(/name="(.*?)" value="(.*?)"/g)].map(([, name, value]) => `${name}=${value}`);
}

t.test('the delays that 0.8.0 has stored go, unless the operator has changed them', async (t) => {
  const cib = `<cib><configuration><resources><primitive id="f">${STORED_DELAYS}</primitive></resources></configuration></cib>`;
  t.same(remaining(cib), []);
  t.same(remaining(cib.replace('value="host:15s"', 'value="beta:15s"')), ['pcmk_delay_base=beta:15s']);
});
