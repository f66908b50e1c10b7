/** The agents, alerts, schemas and unit that the rpm brings in place of Pacemaker's, on hosts that have none of those. */
import { existsSync } from 'node:fs';
import t from 'tap';
import { buildPackage, formCluster } from '../harness/debian/cluster.js';
import { withDebianHosts } from '../harness/debian/hosts.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const PACKAGES = ['libxml2-utils', 'rpm'];
const RPM = 'rpm --force-debian';
const ALERTS = '/var/log/pacemaker/alerts.log';

const HEALTH = `property node-health-strategy=migrate-on-red
alert log /usr/share/pacemaker/alerts/alert_file.sh.sample select resources attributes to ${ALERTS}
primitive disk ocf:pacemaker:SysInfo params disks=/srv/small min_disk_free=1M disk_unit=M op monitor interval=2s
clone disks disk meta allow-unhealthy-nodes=true
primitive web ocf:pacemaker:Dummy
location home web 100: node1
commit`;

const SENSORS = `primitive cpu ocf:pacemaker:HealthCPU params yellow_limit=0 red_limit=0 dampening=1s
primitive io ocf:pacemaker:HealthIOWait params yellow_limit=100 red_limit=100 dampening=1s
primitive link ocf:pacemaker:ifspeed params ip=192.168.1.2 weight_base=10 dampen=0
primitive page ocf:pacemaker:ClusterMon params user=hacluster update=1 extra_options='--html-title="Our shop"'
primitive facts ocf:pacemaker:SysInfo
group sensors facts cpu io link page
location sensors-first sensors inf: node2
commit`;

/** Stands in for the package that sbd's rpm requires. */
const INSTALL_SCHEMAS = `cat > schemas.spec <<'END'
Name: pacemaker-schemas
Version: 2.1.9
Release: 1
Summary: stand-in
License: none
%description
%install
mkdir -p %{buildroot}/usr/share/pacemaker
echo theirs | tee %{buildroot}/usr/share/pacemaker/pacemaker.rng %{buildroot}/usr/share/pacemaker/pacemaker-3.0.rng
%files
/usr/share/pacemaker
END
rpmbuild --quiet -bb -D '_rpmdir /root' -D '_rpmfilename schemas.rpm' schemas.spec
${RPM} -i schemas.rpm`;

const VALIDATE = 'cibadmin --query | xmllint --noout --relaxng /usr/share/pacemaker/pacemaker.rng -';

const STAGES: Record<string, Stage> = {
  async 'a full disk moves a resource, and the sample alert records that'(t, hosts) {
    const file = buildPackage('rpm');
    await hosts.each(async (host) => {
      await hosts.upload(host, file, '/root/metronome.rpm');
      await hosts.run(host, `dpkg -r pacemaker-resource-agents; ${RPM} --nodeps -i metronome.rpm`);
      await hosts.run(host, 'mkdir /srv/small; mount -t tmpfs -o size=4m tmpfs /srv/small');
    });
    await formCluster(hosts);
    await hosts.run('node1', 'crm configure', HEALTH);
    await hosts.until('node1', 'crm_resource --locate -r web', /running on: node1/);
    await hosts.until('node1', 'attrd_updater --query --name srv_small_free', /value="4"/);

    await hosts.run('node1', 'head -c 4M /dev/zero > /srv/small/fill');
    await hosts.until('node1', 'crm_resource --locate -r web', /running on: node2/);
    await hosts.until('node2', `cat ${ALERTS}`, /start of web on node2: OK/);
    t.match(await hosts.until('node1', `cat ${ALERTS}`, /stop of web/), 'stop of web on node1: OK');
    t.match((await hosts.each((host) => hosts.run(host, `cat ${ALERTS}`))).join(''), '#health_disk on node1: red');

    await hosts.run('node1', 'rm /srv/small/fill; crm configure rsc_defaults resource-stickiness=0');
    await hosts.until('node1', 'crm_resource --locate -r web', /running on: node1/);
  },

  async 'the other agents'(t, hosts) {
    await hosts.run('node1', 'crm configure', SENSORS);
    await hosts.until('node2', 'cat /tmp/ClusterMon_page.html', /Our shop.*web/s);
    t.equal(await hosts.run('node2', 'ps -o user= -p $(cat /tmp/ClusterMon_page.pid)'), 'hacluster\n');
    for (const [name, value] of Object.entries({ '#health-cpu': 'green', '#health-iowait': 'green', ifspeed: '100' }))
      await hosts.until('node2', `crm_attribute -t status -N node2 -n '${name}' -q`, RegExp(`^${value}\n`));
    await hosts.run('node1', 'crm -w resource stop sensors');
    t.equal((await hosts.attempt('node2', 'pgrep -f "[C]lusterMon_page"')).status, 1);
    t.notMatch(await hosts.run('node1', 'crm_mon -1'), 'Failed');
  },

  async 'crm_mon.service'(t, hosts) {
    await hosts.run('node1', 'systemctl start crm_mon');
    await hosts.until('node1', 'cat /run/crm_mon.html', /web/);
    await hosts.write('node1', '/etc/sysconfig/crm_mon', 'OPTIONS="-d --output-as=xml --output-to=/run/status.xml"\n');
    await hosts.run('node1', 'systemctl restart crm_mon');
    await hosts.until('node1', 'cat /run/status.xml', /<resource id="web"/);
    t.equal(await hosts.run('node1', 'systemctl show --value -p NRestarts crm_mon'), '0\n');
  },

  async "the schemas give way to the distribution's, and return"(t, hosts) {
    const run = (script: string) => hosts.run('node1', script);
    const listing = 'ls /usr/share/pacemaker | xargs';
    t.equal(await run(VALIDATE), '- validates\n');
    await run(INSTALL_SCHEMAS);
    t.equal(await run(listing), 'alerts pacemaker-3.0.rng pacemaker.rng\n');
    t.equal(await run(`${RPM} --nodeps -V pacemaker-schemas; grep -r theirs /usr/share/metronome/schemas || true`), '');
    t.equal(await run(`${RPM} -e pacemaker-schemas; ${VALIDATE}`), '- validates\n');
    await run(`${RPM} -e metronome`);
    t.equal(await run('find /usr/share/pacemaker ! -type d; systemctl is-active crm_mon || true'), 'inactive\n');
  },
};

const skip = !existsSync('/usr/bin/rpmbuild') && 'rpmbuild is missing';

if (withDebianHosts(PACKAGES))
  t.test("Pacemaker's other files", { skip }, (t) => runStages(t, { count: 2, packages: PACKAGES }, STAGES));
