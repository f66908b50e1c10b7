import t from 'tap';
import { CibError } from '../../../cib/result/error.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { enterStartState } from '../../../daemon/controller/nodes/start-state.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { cibWith, pairs } from '../../harness/cib.js';
import { SimulatedCluster } from '../../simulator/cluster.js';
import { Host } from '../../simulator/host.js';

const nodeWith = (set: string, standby: string): string =>
  `<node id="1" uname="node1">${pairs('instance_attributes', set, { standby })}</node>`;

const CASES = [
  { state: 'standby', nodes: '', before: [], after: ['on'] },
  { state: 'online', nodes: nodeWith('nodes-1', 'on'), before: ['on'], after: ['off'] },
  { state: 'Standby', nodes: nodeWith('own', 'false'), before: ['false'], after: ['on'] },
  { state: 'default', nodes: nodeWith('own', 'on'), before: ['on'], after: ['on'] },
  { state: 'asleep', nodes: '', before: [], after: [] },
];

for (const { state, nodes, before, after } of CASES)
  t.test(`a node that starts alone as '${state}'`, async (t) => {
    const {
      timeline,
      membership: network,
      cib: shared,
    } = new SimulatedCluster({ seed: 1, nodes: 3, cib: cibWith({ nodes }) });
    const standby = () =>
      [...serialize(shared.root).matchAll(/name="standby" value="(\w+)"/g)].map(([, value]) => value);
    const boot = async (id: number) => {
      network.start(id, new Host(timeline));
      await timeline.play(10_000);
      // Its reply follows those of all earlier requests.
      await shared.perform({ operation: 'noop' });
    };
    await boot(1);
    const [host, membership] = [new Host(timeline), network.connect(1, 100)];
    const cib: LiveClient = {
      ...shared.connect(host, membership),
      call: (request) =>
        membership.view.quorate ? shared.perform(request) : Promise.reject(new CibError('no_quorum')),
    };
    await enterStartState(state, { cib, membership, clock: host.clock, log: () => {} });
    t.same(standby(), before, 'it goes on without quorum');
    await boot(2);
    t.same(standby(), after, 'with quorum');
    await shared.perform({ operation: 'delete', xpath: '//nvpair' });
    await boot(3);
    t.same(standby(), [], 'what an operator says later holds');
  });
