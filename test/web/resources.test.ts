import t from 'tap';
import { parseXml } from '../../cib/xml/parse.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { configured } from '../../web/queries/configured.js';
import { problemsOf } from '../../web/view/problems.js';
import type { ClusterView } from '../../web/view/view.js';

t.test("the form of a resource with a template uses the template's agent", async (t) => {
  const output = parseXml(
    '<resources><template id="t" class="ocf" provider="p" type="A"/><primitive id="r" template="t"/></resources>',
  );
  t.equal((await configured({ call: async () => ({ output }) } as unknown as CibClient, 'r')).agent, 'ocf:p:A');
});

t.test("a cloned primitive's failure is reported once, and links to its clone's row", async (t) => {
  for (const state of ['failed', 'running']) {
    const resources = [{ id: 'c', child: 'r', state, flags: [] }];
    const view = { summary: [], nodes: [], resources, failures: [{ resource: 'r' }] } as unknown as ClusterView;
    t.same(
      problemsOf(view).map(({ resource }) => resource),
      ['c'],
    );
  }
});
