/** `crm cluster health` on systemd hosts with Corosync, through ssh and through pcsd. */
import t, { type Test } from 'tap';
import { formCluster, installPackage, waitForNodes } from '../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';
import { findingsIn, HEALTH, problemCodes } from '../harness/health.js';

const UNIT = '/usr/lib/systemd/system/shop.service';
const SERVICE = '[Service]\nExecStartPre=sleep 3\nExecStart=sleep infinity\n[Install]\nWantedBy=multi-user.target\n';

const check = async (hosts: DebianHosts) => findingsIn(await hosts.run('node1', `crm_resource --wait; ${HEALTH}`));

async function expectAndFix(t: Test, hosts: DebianHosts, code: string): Promise<void> {
  await hosts.until('node1', HEALTH, new RegExp(`"${code}"`));
  const fix = (await check(hosts)).find((each) => each.code === code)?.fix ?? 'false';
  await hosts.run('node1', fix);
  await waitForNodes(hosts);
  const findings = await check(hosts);
  t.same(problemCodes(findings), [], `${code}: ${fix}`, { findings });
}

const STAGES: Record<string, Stage> = {
  async 'a cluster from crm cluster init'(t, hosts) {
    await installPackage(hosts);
    await formCluster(hosts);
    await hosts.each((host) => hosts.write(host, UNIT, SERVICE));
    await hosts.run('node1', 'crm configure primitive shop systemd:shop op start timeout=100s op stop timeout=100s');
    await hosts.run('node1', 'crm configure location home shop 100: node1');
    await expectAndFix(t, hosts, 'fencing-race');
    t.comment(await hosts.run('node1', 'crm cluster health'));
  },

  async 'faults on the other node, and their fixes'(t, hosts) {
    const corosync = (setting: string): string => `crm corosync set ${setting}; crm corosync push; crm corosync reload`;
    for (const [fault, code] of [
      ['systemctl enable shop', 'unit-enabled'],
      ['systemctl mask shop', 'agent-missing'],
      [corosync('totem.consensus 4000'), 'consensus-short'],
      [corosync('quorum.two_node 0'), 'quorum-at-risk'],
      ['crm cluster stop', 'node-offline'],
    ] as const) {
      await hosts.run('node2', fault);
      await expectAndFix(t, hosts, code);
    }
  },

  async 'a device that one node cannot use'(t, hosts) {
    await hosts.run('node2', 'mv /usr/sbin/fence_power .');
    const errors = (await check(hosts)).filter(({ state }) => state === 'error');
    t.same(
      errors.map(({ node, code }) => `${node} ${code}`),
      ['node1 fencing-impossible', 'node2 agent-missing'],
    );
    await hosts.run('node2', 'mv fence_power /usr/sbin');
  },

  async 'without ssh the other node is reported as not checked'(t, hosts) {
    await hosts.each((host) => hosts.run(host, 'rm .ssh/authorized_keys'));
    t.same(problemCodes(await check(hosts)), ['not-checked']);
  },

  async 'a cluster from pcs cluster setup needs no ssh'(t, hosts) {
    await hosts.each((host) => hosts.run(host, 'crm cluster stop'));
    await hosts.each((host) =>
      hosts.run(host, 'pcs cluster destroy --yes; echo hacluster:secret | chpasswd; systemctl start pcsd'),
    );
    await hosts.until('node1', 'pcs host auth node1 node2 -u hacluster -p secret');
    await hosts.run('node1', 'pcs cluster setup shop node1 node2 --enable --start --wait');
    await hosts.run('node1', 'pcs stonith create power fence_power pcmk_delay_base=node1:3s');
    await hosts.run('node1', 'pcs resource create shop systemd:shop; pcs constraint location shop prefers node1=100');
    t.same(problemCodes(await check(hosts)), []);
    t.match(await hosts.run('node2', 'crm cluster health'), 'node2: can be fenced through power from node1');
    t.same(hosts.fenced, [], 'no rehearsal has fenced a node');
  },
};

if (withDebianHosts()) t.test('the health check', (t) => runStages(t, { count: 2 }, STAGES));
