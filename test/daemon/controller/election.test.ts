import t from 'tap';
import { type Candidate, elect } from '../../../daemon/controller/election/election.js';

const candidate = (node: number, more: Partial<Candidate>): Candidate => ({
  node,
  name: `node${node}`,
  boot: 'boot',
  featureSet: '3.20.5',
  uptime: 1000,
  isDc: false,
  isEstablished: true,
  hasServed: true,
  isLeaving: false,
  isUnfit: false,
  fencingTargets: [],
  ...more,
});

t.test('a node is passed over if another knows of its pending fencing', async (t) => {
  const unaware = candidate(1, {});
  const witness = candidate(2, { fencingTargets: ['NODE1'] });
  t.equal(elect([unaware, witness])?.node, 2);
});
