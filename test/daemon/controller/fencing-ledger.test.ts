import t from 'tap';
import type { Candidate } from '../../../daemon/controller/election/election.js';
import { FencingLedger } from '../../../daemon/controller/fencing/ledger.js';
import { ClusterNodes, type NodeRecord } from '../../../daemon/controller/nodes/nodes.js';
import type { FencingAction } from '../../../lib/clients/fencer/fencer.js';

t.test("a fencer's late report counts until its target joins", async (t) => {
  const nodes = new ClusterNodes([{ id: 1, name: 'node1' }], () => 100);
  const ledger = new FencingLedger(nodes);
  ledger.setPending([{ id: 'f', target: 'node1', action: 'reboot' } as FencingAction]);
  ledger.accountedByDc('f');
  t.notOk(ledger.hasEnded('f'));
  nodes.controllersJoined([{ node: 1, pid: 7 }]);
  ledger.accountedByDc('f');
  t.ok(ledger.hasEnded('f'));
});

t.test("fencing names the new boot of a node whose join came before that boot's candidacy", async (t) => {
  const nodes = new ClusterNodes([{ id: 1, name: 'node1' }], () => 100);
  const [node] = nodes.controllersJoined([{ node: 1, pid: 7 }]) as [NodeRecord];
  node.boot = 'old';
  const ledger = new FencingLedger(nodes);
  ledger.admit(node, false);
  ledger.noteBoot(node, { boot: 'new', hasServed: false } as Candidate);
  t.same([ledger.servingBoot(node), node.hasStaleAttributes], ['new', true]);
  ledger.admit(node, true);
  t.notOk(node.hasStaleAttributes, 'a later DC keeps the attributes of the new boot');
});

t.test('a candidacy that the fencing of its boot has overtaken causes no second fencing', async (t) => {
  for (const [boot, expected] of [
    ['fenced', 'down'],
    ['later', 'member'],
  ]) {
    const nodes = new ClusterNodes([{ id: 1, name: 'node1' }], () => 100);
    const ledger = new FencingLedger(nodes);
    const [node] = nodes.controllersJoined([{ node: 1, pid: 7 }]) as [NodeRecord];
    ledger.markFenced('node1', 'fenced');
    ledger.noteBoot(node, { boot, hasServed: true } as Candidate);
    ledger.noteServing(node);
    t.equal(node.expected, expected, `the ${boot} boot`);
  }
});
