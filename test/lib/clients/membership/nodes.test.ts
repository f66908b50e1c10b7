import t from 'tap';
import type { GroupProcess } from '../../../../lib/clients/membership/administration.js';
import { NodeList } from '../../../../lib/clients/membership/corosync/nodes.js';

const NODES: readonly Record<string, string>[] = [
  { nodeid: '1', ring0_addr: '10.0.0.1' },
  { nodeid: '2', ring0_addr: 'fd00::2' },
  { nodeid: '3', ring0_addr: 'three.example' },
  { nodeid: '4', ring0_addr: '10.0.0.4', name: 'four' },
];

const listOn = (node: number, processes: GroupProcess[], stored: [number, string][] = []) =>
  new NodeList({
    async value(key) {
      const [, , position, name] = key.split('.');
      return name === undefined ? String(node - 1) : NODES[Number(position)]?.[name];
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
