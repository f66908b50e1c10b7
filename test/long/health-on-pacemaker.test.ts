/** The drill and the exporter of metronome-tools, on a cluster that Debian's Pacemaker runs. */
import t from 'tap';
import { buildPackages, shareSshKey, waitForNodes } from '../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { corosyncConf, PACKAGES } from '../harness/debian/pacemaker.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';
import { findingsIn } from '../harness/health.js';

const EXPORTER = 'http://127.0.0.1:9665';
const CONFIGURATION = `property stonith-enabled=false
primitive app ocf:heartbeat:anything params binfile=/usr/local/bin/app cmdline_options=infinity
location home app 100: node1
primitive db ocf:pacemaker:Stateful
clone dbs db meta promotable=true
commit
`;

/** The hosts whose exporter answers 200. */
async function serving(hosts: DebianHosts, path: string): Promise<string[]> {
  const statuses = await hosts.each((host) =>
    hosts.run(host, `curl -so /dev/null -w '%{http_code}' ${EXPORTER}${path}`),
  );
  return hosts.names.filter((_, index) => statuses[index] === '200');
}

async function primary(hosts: DebianHosts): Promise<string> {
  const located = await hosts.until('node1', 'crm_resource --wait; crm_resource --locate -r dbs', / Promoted/);
  return /(\S+) Promoted/.exec(located)?.[1] ?? '';
}

const STAGES: Record<string, Stage> = {
  async 'a cluster with a program that one node lacks'(_, hosts) {
    const [file = ''] = buildPackages('deb', undefined, 'tools');
    await shareSshKey(hosts);
    await hosts.each(async (host) => {
      await hosts.run(host, 'systemctl stop pacemaker corosync; rm -f /var/lib/pacemaker/cib/*');
      await hosts.write(host, '/etc/corosync/corosync.conf', corosyncConf(hosts.names));
      await hosts.upload(host, file, '/root/tools.deb');
      await hosts.run(host, 'dpkg -i tools.deb; systemctl start pacemaker');
    });
    await waitForNodes(hosts);
    for (const host of ['node1', 'node2']) await hosts.run(host, 'ln -s /usr/bin/sleep /usr/local/bin/app');
    await hosts.run('node1', 'crm_attribute -n load-threshold -v 10000%; mcrm configure', CONFIGURATION);
    await hosts.until('node1', 'crm_resource --wait; crm_resource --locate -r app', /on: node1/);
  },

  async 'the drill finds the node without it'(t, hosts) {
    const findings = findingsIn((await hosts.attempt('node1', 'mcrm -o json cluster health --drill')).output);
    const drilled = findings.filter(({ resource, code }) => resource === 'app' && code?.startsWith('drill'));
    t.same(
      drilled.map(({ node, code }) => `${node} ${code}`),
      ['node2 drill-passed', 'node3 drill-failed'],
    );
    t.same(
      findings.filter(({ code }) => code?.endsWith('-differs')),
      [],
    );
  },

  async 'the exporter follows a switchover'(t, hosts) {
    await hosts.each(async (host) => {
      await hosts.run(host, 'systemd-run --uid=hacluster metronome crm_exporter --listen 127.0.0.1:9665');
      await hosts.until(host, `curl -s ${EXPORTER}/metrics`, /^metronome_quorate 1$/m);
    });
    const first = await primary(hosts);
    const metrics = await hosts.run('node2', `curl -s ${EXPORTER}/metrics`);
    t.match(metrics, `metronome_resource_role{resource="db",node="${first}",role="promoted"} 1\n`);
    t.match(metrics, 'metronome_fencer_up 1\n');
    t.same(await serving(hosts, '/resources/db/promoted'), [first]);
    await hosts.run('node1', `crm_standby -N ${first} -v on`);
    const second = await primary(hosts);
    t.not(second, first);
    t.same(await serving(hosts, '/resources/db/promoted'), [second]);
  },

  async 'it answers while Pacemaker is stopped, and finds it again'(t, hosts) {
    await hosts.run('node3', 'systemctl stop pacemaker');
    t.match(await hosts.run('node3', `curl -s ${EXPORTER}/metrics`), 'metronome_up 0\n');
    await hosts.run('node3', 'systemctl start pacemaker');
    await hosts.until('node3', `curl -s ${EXPORTER}/metrics`, /^metronome_up 1$/m);
  },
};

if (withDebianHosts(PACKAGES)) t.test('on Pacemaker', (t) => runStages(t, { count: 3, packages: PACKAGES }, STAGES));
