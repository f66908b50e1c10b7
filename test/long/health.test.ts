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
    await hosts.run('node1', 'crm configure property fencing-race-delay=0');
    await expectAndFix(t, hosts, 'fencing-race');
    t.comment(await hosts.run('node1', 'crm cluster health || true'));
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

  async 'nodes that differ'(t, hosts) {
    t.ok((await check(hosts)).some(({ code }) => code === 'single-link'));
    const agent = '/usr/sbin/fence_power';
    const corosync = '/usr/local/sbin/corosync';
    await hosts.write('node2', corosync, `#!/bin/sh\necho "Corosync Cluster Engine, version '3.1.9'"\n`, '755');
    await hosts.run('node2', `cp ${agent} /etc/hosts .; echo '# patched' >> ${agent}`);
    await hosts.run('node2', `sed 's/.* node1$/192.0.2.9 node1/' hosts > /etc/hosts`);
    t.same(
      (await check(hosts)).filter(({ code, state }) => code && state !== 'ok').map(({ text }) => text),
      [
        'the version of Corosync differs: 3.1.7 on node1; 3.1.9 on node2',
        'the agent stonith:fence_power differs: one version on node1; one version on node2',
        'the name node1 resolves differently: 192.168.1.1 on node1; 192.0.2.9 on node2',
      ],
    );
    await hosts.run('node2', `rm ${corosync}; mv fence_power ${agent}; cat hosts > /etc/hosts`);
  },

  async "the exporter's unit runs without root, also across a restart of the cluster"(t, hosts) {
    const metrics = 'curl -s http://127.0.0.1:9665/metrics';
    await hosts.run('node1', 'systemctl start crm_exporter');
    t.match(await hosts.until('node1', metrics, /^metronome_up 1$/m), 'metronome_fencer_up 1\n');
    t.equal(await hosts.run('node1', 'ps -o user:20= $(systemctl show -P MainPID crm_exporter)'), 'hacluster\n');
    await hosts.run('node1', 'crm cluster stop');
    t.match(await hosts.run('node1', metrics), 'metronome_up 0\n');
    await hosts.run('node1', 'crm cluster start');
    await hosts.until('node1', metrics, /^metronome_resource_active_instances\{resource="shop"\} 1$/m);
    await hosts.run('node1', 'systemctl stop crm_exporter');
    await waitForNodes(hosts);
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
    await hosts.each((host) => hosts.run(host, 'crm --force cluster stop'));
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

  async 'the drill reaches the other node through pcsd'(t, hosts) {
    await hosts.run('node1', 'ln -s /usr/bin/sleep /usr/local/bin/app');
    await hosts.run('node1', 'pcs resource create app ocf:heartbeat:anything binfile=/usr/local/bin/app --disabled');
    const drilled = findingsIn(
      await hosts.run('node1', 'crm_resource --wait; crm -o json cluster health --drill || true'),
    );
    t.same(
      drilled.filter(({ code }) => code?.startsWith('drill')).map(({ node, code }) => `${node} ${code}`),
      ['node1 drill-passed', 'node2 drill-failed'],
    );
  },
};

if (withDebianHosts()) t.test('the health check', (t) => runStages(t, { count: 2 }, STAGES));
