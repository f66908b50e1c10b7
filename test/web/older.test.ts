import t from 'tap';
import { unpack } from '../../cib/cluster/unpack.js';
import { parseXml } from '../../cib/xml/parse.js';
import { viewOf } from '../../web/view/cluster.js';
import { withCurrentStates } from '../../web/view/older.js';
import type { ClusterView } from '../../web/view/view.js';
import { cibWith, meta, primitive } from '../harness/cib.js';

const statesOf = (view: ClusterView): string[] => withCurrentStates(view).resources.map(({ state }) => state);

t.test('a member that is down on a host with 0.8.0 does not look disabled, nor the reverse', async (t) => {
  const resources = ['running', 'busy', 'failed', 'unknown', 'stopped', 'off'].map((state) => ({ id: state, state }));
  const view = { summary: [{ id: 'cluster' }], resources } as unknown as ClusterView;
  t.same(statesOf(view), ['running', 'changing', 'failed', 'unknown', 'down', 'stopped']);
});

t.test("this release's states stay", async (t) => {
  const cib = cibWith({ resources: primitive('a', meta('a', { 'target-role': 'Stopped' })) });
  t.same(statesOf(viewOf(unpack(parseXml(cib), { now: 0 }), [])), ['stopped']);
});
