import t, { type Test } from 'tap';
import { CLUSTER, clusterBench, installAgent } from '../levels/cluster.js';

const PACEMAKER = CLUSTER.replace(
  '<crm_config/>',
  '<crm_config><cluster_property_set id="o"><nvpair id="dc" name="dc-version" value="2.1.5-a3f4"/></cluster_property_set></crm_config>',
);

async function outputOf(t: Test, cib: string, ...lines: string[]): Promise<string> {
  const directory = t.testdir();
  installAgent(directory);
  const { run, output } = clusterBench(directory, { cib, env: { PATH: process.env['PATH'] ?? '' } });
  await run(...lines);
  return output();
}

const NEW = ['configure', 'op_defaults timeout=25s', 'primitive x Thing params ip=9', 'commit'];

t.test('describe shows the advice, and a commit does not warn of a default that it raises', async (t) => {
  const output = await outputOf(t, CLUSTER, ...NEW, 'up', 'describe x');
  t.match(output, /start timeout=25s \(op_defaults\)\n +stop timeout=30s \(the agent's advice\)/);
  t.notMatch(output, /WARNING.*timeout/);
});

t.test('on Pacemaker, the commit names the resource that lacks the advice', async (t) => {
  const output = await outputOf(t, PACEMAKER, ...NEW, 'up', 'describe x');
  t.match(output, /x: Pacemaker ignores the timeouts that the agent advises, so set them: op stop timeout=30s/);
  t.match(output, /stop timeout=25s \(op_defaults\)/);
});

t.test('resources without a monitor are marked', async (t) => {
  const output = await outputOf(t, CLUSTER.replace(/<op id="vip-mon.*?>/, ''), 'get services', 'audit resources');
  t.match(output, /^g\t.*\ta,b\ta\t-$/m);
  t.match(output, /WARNING: a crash of vip goes unnoticed/);
});
