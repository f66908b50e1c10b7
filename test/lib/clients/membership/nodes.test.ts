import t from 'tap';
import type { GroupProcess } from '../../../../lib/clients/membership/administration.js';
import { NodeList } from '../../../../lib/clients/membership/corosync/nodes.js';

const NODES: readonly Record<string, string>[] = [
  { nodeid: '1', ring0_addr: '10.0.0.1' },
  { nodeid: '2', ring0_addr: 'fd00::2' },
  { nodeid: '3', ring0_addr: 'three.example' },
  { nodeid: '4', ring0_addr: '10.0.0.4', name: 'four' },
];

const listOn = (node: number, processes: GroupProcess[], stored: [number, string][] = [], nodes = () => NODES) =>
  new NodeList({
    async value(key) {
      if (key === 'runtime.votequorum.this_node_id') return String(node);
      const [, , position, name = ''] = key.split('.');
      return nodes()[Number(position)]?.[name];
    },
    processes: async () => processes,
    announce: async (group) => processes.push({ group, node, pid: 1 }),
    stored: async () => new Map(stored),
    hostname: () => `host${node}`,
  });

const names = async (list: NodeList) => (await list.read()).map(({ name }) => name);

t.test('a node that has only an IP address goes by its host name, on all nodes', async (t) => {
  const processes: GroupProcess[] = [];
  const one = listOn(1, processes);
  t.same(await one.identify(), { id: 1, name: 'host1' });
  t.same(await names(one), ['host1', 'fd00::2', 'three.example', 'four']);
  await listOn(2, processes).identify();
  t.equal((await names(one))[1], 'host2');
  processes.length = 0;
  t.equal((await names(one))[1], 'host2', 'also once it is lost');
});

t.test('the CIB names a peer that has not been seen', async (t) => {
  t.equal((await names(listOn(1, [], [[2, 'two']])))[1], 'two');
});

t.test('a node that the CIB names by its address keeps that name', async (t) => {
  t.equal((await listOn(1, [], [[1, '10.0.0.1']]).identify()).name, '10.0.0.1');
});

t.test('a reload between any two keys does not mix the old and the new list', async (t) => {
  const before = [1, 2, 3, 4].map((id) => ({ nodeid: String(id), name: `node${id}` }));
  for (let reloadAt = 0; reloadAt < 20; reloadAt++) {
    let calls = 0;
    const list = listOn(1, [], [], () => (calls++ < reloadAt ? before : before.slice(1)));
    const read = (await list.read()).map(({ id, name }) => `${id}=${name}`).join(' ');
    t.match(read, /^(1=node1 )?2=node2 3=node3 4=node4$/);
  }
});

t.test('a member that a reload has dropped from the list keeps its name', async (t) => {
  let nodes = NODES;
  const running = listOn(3, [], [], () => nodes);
  await running.read();
  nodes = NODES.slice(0, -1);
  t.equal((await running.read([4])).length, 3);
  t.equal(running.memberOf(4).name, 'four');
  const respawned = listOn(4, [], [[4, 'four']], () => nodes);
  t.same(await respawned.identify(), { id: 4, name: 'four' }, 'a new process finds it in the CIB');
  await t.rejects(listOn(4, [], [], () => nodes).identify(), /node ID 4 is missing/);
});

t.test('a running node keeps its name when a reload changes it, for old and new processes on all nodes', async (t) => {
  let nodes = NODES;
  const processes: GroupProcess[] = [];
  const on = (node: number) => listOn(node, processes, [], () => nodes);
  const launcher = on(4);
  const peer = on(3);
  await launcher.pin(await launcher.identify());
  await peer.read();
  nodes = NODES.with(3, { ...NODES[3], name: 'renamed' });
  t.equal((await on(4).identify()).name, 'four');
  for (const list of [launcher, peer, on(3)]) t.equal((await names(list))[3], 'four');
  processes.length = 0;
  t.equal((await names(peer))[3], 'renamed', 'until its launcher has stopped');
});
