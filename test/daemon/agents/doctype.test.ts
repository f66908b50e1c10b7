import t from 'tap';
import { withoutDoctype } from '../../../daemon/agents/doctype.js';

t.test('a document type declaration is removed, and nothing else', async (t) => {
  for (const doctype of [
    '',
    '<!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">',
    '<!DOCTYPE resource-agent [\n<!ELEMENT version (#PCDATA)>\n] >',
  ])
    t.equal(withoutDoctype(`${doctype}<resource-agent>[a]</resource-agent>`), '<resource-agent>[a]</resource-agent>');
});
