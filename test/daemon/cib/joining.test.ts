import t from 'tap';
import { clusterOrdering } from '../../../daemon/cib/cluster.js';
import { aloneMembership } from '../../../lib/clients/membership/alone.js';

t.test('a failure to join the process group is fatal', async (t) => {
  const membership = { ...aloneMembership({ id: 1, name: 'node1' }, 1), join: () => Promise.reject(new Error('busy')) };
  const log: string[] = [];
  await new Promise<void>((lost) => clusterOrdering(membership, 1, (_, text) => log.push(text), lost)(0, 0, () => {}));
  t.same(log, ['Could not join the CIB process group: busy']);
});
