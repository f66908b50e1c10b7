import t from 'tap';
import { FencerCore } from '../../../daemon/fencer/core.js';

t.test('every fencer passes its pending operations on at a merge', async (t) => {
  const core = new FencerCore({ node: 'node2', boot: 'own', now: () => 0, random: () => 0 });
  const group = (nodes: string[], joined: string[]) => core.step({ kind: 'group', nodes, joined, left: [] }, 0);
  group(['node1', 'node2'], ['node2']);
  const operation = {
    id: 'f',
    target: 'node3',
    action: 'reboot',
    client: 'c',
    origin: 'node1',
    timeout: 60,
    delay: 0,
  } as const;
  core.step({ kind: 'message', from: 'node1', message: { kind: 'operate', operation, owner: 'node1' } }, 0);
  t.match(group(['node1', 'node2', 'node3'], ['node3']), [{ message: { kind: 'history', entries: [{ operation }] } }]);
});
