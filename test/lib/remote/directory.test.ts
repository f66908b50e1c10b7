import { cpSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t from 'tap';
import { clusterDirectory } from '../../../lib/remote/directory.js';
import { repository } from '../../harness/repository.js';

const cluster = (nodes: string, name = 'hacluster', uuid?: string) => ({
  name,
  uuid,
  nodes: [...nodes].map((digit) => `node${digit} 10.0.0.${digit}`),
});

const CASES = [
  ['a node is added', cluster('12'), cluster('123'), true],
  ['a node is removed', cluster('12'), cluster('1'), true],
  ['a node is replaced', cluster('123'), cluster('124'), true],
  ['it gets a UUID', cluster('12'), cluster('12', 'hacluster', 'a'), true],
  ['other addresses', cluster('12'), { ...cluster(''), nodes: ['node1 10.9.0.1', 'node2 10.9.0.2'] }, false],
  ['a node has moved to another cluster', cluster('12'), cluster('234'), false],
  ['another name', cluster('12'), cluster('12', 'other'), false],
  ['another UUID', cluster('12', 'hacluster', 'a'), cluster('12', 'hacluster', 'b'), false],
] as const;

for (const [name, before, after, isSame] of CASES)
  t.test(name, async (t) => {
    const parent = t.testdir();
    t.equal(clusterDirectory(parent, before) === clusterDirectory(parent, after), isSame);
  });

t.test('a new cluster on the first nodes of another gets its own directory', async (t) => {
  const parent = t.testdir();
  const first = clusterDirectory(parent, cluster('12'));
  for (const nodes of ['1234', '34']) t.equal(clusterDirectory(parent, cluster(nodes)), first);
  t.not(clusterDirectory(parent, cluster('12')), first);
  t.equal(clusterDirectory(parent, cluster('34')), first);
});

t.test('it is private, and its name is no path', async (t) => {
  const parent = t.testdir();
  const directory = clusterDirectory(parent, cluster('1', '../../x'));
  t.same([dirname(directory), statSync(directory).mode & 0o777], [parent, 0o700]);
});

t.test('a stored record is found', async (t) => {
  const parent = t.testdir();
  cpSync(join(repository(import.meta.dirname), 'test/golden/stores/cluster-directory-1'), join(parent, 'old'), {
    recursive: true,
  });
  t.equal(clusterDirectory(parent, cluster('123')), join(parent, 'old'));
});
