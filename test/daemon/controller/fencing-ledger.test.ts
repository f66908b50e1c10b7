import t from 'tap';
import type { FencingAction } from '../../../daemon/clients/fencer/fencer.js';
import { FencingLedger } from '../../../daemon/controller/fencing/ledger.js';
import { ClusterNodes } from '../../../daemon/controller/nodes/nodes.js';

t.test("a fencer's late report counts until its target joins", async (t) => {
  const nodes = new ClusterNodes([{ id: 1, name: 'node1' }], () => 100);
  const ledger = new FencingLedger(nodes);
  ledger.setPending([{ id: 'f', target: 'node1', action: 'reboot' } as FencingAction]);
  ledger.accountedByDc('f');
  t.notOk(ledger.hasEnded('f'));
  nodes.appear([{ node: 1, pid: 7 }]);
  ledger.accountedByDc('f');
  t.ok(ledger.hasEnded('f'));
});
