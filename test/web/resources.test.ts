import t from 'tap';
import { parseXml } from '../../cib/xml/parse.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { configured } from '../../web/queries/configured.js';

t.test("the form of a resource with a template uses the template's agent", async (t) => {
  const output = parseXml(
    '<resources><template id="t" class="ocf" provider="p" type="A"/><primitive id="r" template="t"/></resources>',
  );
  t.equal((await configured({ call: async () => ({ output }) } as unknown as CibClient, 'r')).agent, 'ocf:p:A');
});
