/** `crm cluster upgrade` carries a secret to this release and back, on two and three nodes, while a client writes. */
import t, { type Test } from 'tap';
import { buildPackage, formCluster, installPackage } from '../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { hasPreviousCommit, PREVIOUS_COMMIT, previousBuild } from '../harness/debian/releases.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';
import { acknowledged, whileWriting } from '../harness/debian/writer.js';

/** Logs its starts and stops, and keeps the password of its latest monitor. */
const AGENT = `#!/bin/sh
case $1 in
  start | stop) echo "$1" >> /run/actions ;;
  monitor) echo "$OCF_RESKEY_passwd" > /run/password ;;
esac
exec /usr/lib/ocf/resource.d/pacemaker/Dummy "$@"`;

const RESOURCES = `primitive app ocf:site:App op monitor interval=1s meta target-role=Stopped
clone apps app
commit`;

const everyAgentGets = (hosts: DebianHosts, password: string): Promise<unknown> =>
  hosts.each(async (host) => {
    await hosts.run(host, 'rm -f /run/password');
    await hosts.until(host, `grep -x ${password} /run/password`);
  });

async function upgrade(t: Test, hosts: DebianHosts, words: string, password: string): Promise<void> {
  await whileWriting(t, hosts, () => hosts.run('node1', `/usr/sbin/crm cluster upgrade -y ${words}`));
  await everyAgentGets(hosts, password);
  await hosts.each(async (host) => {
    t.equal(await hosts.run(host, 'cat /run/actions'), 'start\n', `nothing was restarted on ${host}`);
    t.notMatch(await hosts.run(host, 'cibadmin -Q'), password, `the CIB of ${host} lacks the value`);
  });
  t.same(hosts.fenced, []);
}

const STAGES: Record<string, Stage> = {
  async 'the previous release has a secret'(_, hosts) {
    acknowledged.clear();
    await installPackage(hosts, buildPackage('deb', previousBuild()));
    await hosts.each(async (host) => {
      await hosts.run(host, 'mkdir /usr/lib/ocf/resource.d/site');
      await hosts.write(host, '/usr/lib/ocf/resource.d/site/App', AGENT, '755');
    });
    await formCluster(hosts);
    await hosts.run('node1', 'crm -w configure', RESOURCES);
    await hosts.run('node1', 'cibsecret set app passwd first-value; crm -w resource start apps');
    await everyAgentGets(hosts, 'first-value');
    await installPackage(hosts);
  },
  'the upgrade keeps it': (t, hosts) => upgrade(t, hosts, '', 'first-value'),
  async 'a new value reaches every node'(_, hosts) {
    await hosts.run('node2', 'cibsecret set app passwd second-value');
    await everyAgentGets(hosts, 'second-value');
  },
  'the previous release gets that value': (t, hosts) => upgrade(t, hosts, '--back', 'second-value'),
};

if (!hasPreviousCommit()) t.plan(0, `commit ${PREVIOUS_COMMIT} is not in this clone`);
else if (withDebianHosts([], previousBuild))
  for (const count of [2, 3]) t.test(`${count} nodes`, (t) => runStages(t, { count }, STAGES));
