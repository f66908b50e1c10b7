import t from 'tap';
import type { ControllerEffect } from '../../../daemon/controller/effects.js';
import { Candidacy } from '../../../daemon/controller/election/candidacy.js';
import { type Candidate, groupName } from '../../../daemon/controller/election/election.js';
import { ControllerOptions } from '../../../daemon/controller/options.js';

const MEMBERS = [1, 2, 3].map((node) => ({ node, pid: 1 }));

const candidateOf = (node: number): Candidate => ({
  node,
  name: `node${node}`,
  featureSet: '3.20.5',
  uptime: 1000,
  isDc: false,
  boot: 'boot',
  fencingTargets: [],
  isEstablished: true,
  hasServed: true,
  isLeaving: false,
  isUnfit: false,
});

/** @returns the messages that node1 sends when a candidacy arrives after an election that has ended without node3 */
function afterLateHello(from: number): string[] {
  const sent: string[] = [];
  const emit = (effect: ControllerEffect) => effect.kind === 'send' && sent.push(effect.message.kind);
  const candidacy = new Candidacy({ emit, now: 0, options: new ControllerOptions(), candidate: candidateOf(1) });
  const receive = (node: number, silent?: number[]) =>
    candidacy.receive({ kind: 'hello', group: groupName(MEMBERS), candidate: candidateOf(node), silent }, node);
  candidacy.begin(MEMBERS);
  receive(1);
  receive(2);
  receive(1, [3]);
  sent.length = 0;
  receive(from, from === 3 ? undefined : [3]);
  if (candidacy.deadline === 0) candidacy.tick();
  return sent;
}

t.test('an election is repeated for a late candidate', async (t) => {
  t.same(afterLateHello(3), ['elect']);
  t.same(afterLateHello(2), [], 'but not for a second proposal to end it');
});
