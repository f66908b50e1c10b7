/** Never edit the fixture. It is the record of a node that stopped last, and was then accepted alone. */
import { join } from 'node:path';
import t from 'tap';
import { Custody } from '../../../daemon/cib/replication/custody.js';
import { systemFiles } from '../../../lib/os/fs/files.js';
import { readCustodians } from '../../../lib/store/custodians.js';
import { CHECKOUT } from '../../harness/examples.js';

t.test('a stored handover and acceptance still count', async (t) => {
  const custody = new Custody(
    3,
    await readCustodians(systemFiles(), join(CHECKOUT, 'test/golden/stores/custody-1'), 7),
  );
  custody.configured = [1, 2, 3];
  t.equal(custody.objection([1, 3]), undefined);
  t.match(custody.objection([3]), { absent: [1, 2] });
  custody.noteFencing({ isEnabled: true, isAutomatic: true, down: [], usedAcceptance: 1_799_000_000_000 });
  t.equal(custody.objection([3]), undefined);
});
