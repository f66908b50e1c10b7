import t from 'tap';
import { DROPPED_CHANGE, droppedChangeId } from '../../../../../cib/document/dropped.js';
import { updateNotices } from '../../../../../cib/document/notices.js';
import { Element } from '../../../../../cib/xml/element.js';
import type { HistoryRange, JournalEntry, LiveClient } from '../../../../../lib/clients/cib/client.js';
import { openCib } from '../../../../../lib/clients/cib/open.js';
import { localDaemons } from '../../../../../lib/command/daemons.js';
import { defaultChecks } from '../../../../../lib/editing/checks/verify.js';
import { droppedChanges } from '../../../../../lib/editing/journal/dropped.js';
import { revisionOf } from '../../../../../lib/editing/journal/past.js';
import { redoChange } from '../../../../../lib/editing/journal/redo.js';
import { Transaction } from '../../../../../lib/editing/transaction.js';
import { startSite } from './site.js';

const { env, crm, show } = await startSite(t);
const client = (await openCib(env, 'test')) as LiveClient;
t.teardown(() => client.close());

for (const line of ['property stonith-enabled=false', 'node 1: n1', 'node 2: n2', 'primitive a Dummy']) {
  await crm(`configure ${line}`);
}
await crm('configure location l a 100: n1');
await crm('cib new start');

/**
 * Make a change and lose it, as a merge of partitions does.
 * @returns what redoes it
 */
async function dropped(line: string) {
  await crm('cib commit start replace');
  await crm(`configure ${line}`);
  const entry = (await client.history({ configuration: true })).at(-1) as JournalEntry;
  const revision = revisionOf(entry.to);
  await crm('cib commit start replace');
  await client.call(
    updateNotices([new Element(DROPPED_CHANGE, { id: droppedChangeId(revision, entry.time), revision })]),
  );
  const node: LiveClient = Object.assign(Object.create(client), {
    history: async (range: HistoryRange) => (range.dropped ? [entry] : []),
    call: client.call.bind(client),
  });
  const settings = {
    checks: defaultChecks(env),
    now: () => new Date(),
    removal: { waiter: { ...localDaemons({}, 'test'), now: () => new Date() } },
    acceptsErrors: true,
  };
  return (prefer?: 'mine') =>
    redoChange(node, revision, (edits) => new Transaction(node, edits, { ...settings, prefer }).commit());
}

t.test('a dropped change is redone beside later ones', async (t) => {
  const redo = await dropped('xpath set //rsc_location node=n2');
  await crm('resource stop a');
  await redo();
  t.match(await show(), /target-role=Stopped.*location l a 100: n2/s);
  t.same(await droppedChanges(client), []);
});

t.test('it conflicts with a later change of the same constraint', async (t) => {
  const redo = await dropped('xpath set //rsc_location node=n2');
  await crm('configure xpath set //rsc_location score=-INFINITY');
  await t.rejects(redo(), /conflict/);
  t.equal(await show('l'), 'location l a -inf: n1\n');
  await redo('mine');
  t.equal(await show('l'), 'location l a 100: n2\n');
});
