import t from 'tap';
import { withCall } from '../../../lib/clients/cib/forced.js';
import { memoryClient } from '../../../lib/clients/cib/memory.js';
import { Transaction } from '../../../lib/editing/transaction.js';
import { Workspace } from '../../../lib/editing/workspace.js';
import { SMALL } from '../../shell/harness.js';

const SETTINGS = { now: () => new Date(0), checks: 'none' } as const;
const ifRevision = { adminEpoch: 0, epoch: 5 };

for (const rivalAt of [1, 2, 3])
  t.test(`ifRevision notices an equal edit before request ${rivalAt} of the commit`, async (t) => {
    const client = memoryClient(SMALL, 'test', undefined);
    const edits = await Workspace.open(client);
    edits.edit((editor) => {
      editor.findResource('web')?.element.set('description', 'new');
      return ['web'];
    });
    let requests = 0;
    const raced = withCall(client, async (request) => {
      if (++requests === rivalAt) await new Transaction(client, edits, SETTINGS).commit();
      return client.call(request);
    });
    await t.rejects(new Transaction(raced, edits, { ...SETTINGS, ifRevision }).commit(), { code: 'ESTALE' });
  });
