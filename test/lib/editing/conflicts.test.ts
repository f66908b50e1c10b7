import t from 'tap';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { type Chooser, discardWarnings, Reconciler } from '../../../lib/editing/transaction/conflicts.js';
import { cibWith, meta, primitive } from '../../harness/cib.js';

const version = (priority: number): Element =>
  parseXml(cibWith({ resources: primitive('a', meta('a', { priority })) }));

t.test('an object that was resolved in an editor is asked about again after another concurrent change', async (t) => {
  const answers = ['edit', 'mine'] as const;
  let questions = 0;
  const chooser: Chooser = { choose: async () => answers[questions++], edit: async () => version(4) };
  const client = { backend: 'file' } as CibClient;
  const reconciler = new Reconciler(client, { base: version(1), cib: version(2) }, { chooser });
  t.same(discardWarnings(await reconciler.merge(version(3))), []);
  t.match(discardWarnings(await reconciler.merge(version(5))), [/discarding a change in the cluster: .*priority/]);
  t.equal(questions, 2);
});
