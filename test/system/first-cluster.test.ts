/** The commands of docs/install.md and docs/first-cluster.md, on three fresh hosts. */
import t from 'tap';
import { buildPackage, waitForNodes } from '../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { blocksOf, followManual } from '../harness/debian/manual.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const PACKAGES = ['apache2', 'booth', 'libnss-extrausers', 'sbd'];
const PAGE = 'first-cluster';
const PASSWORD = 'correct-horse';

/** The real package would start a daemon that needs its kernel module. */
const INSTALL_FAKE_DLM = `mkdir -p dlm/DEBIAN dlm/usr/{sbin,share/man/man8}
echo DLM | tee dlm/usr/sbin/dlm_stonith > dlm/usr/share/man/man8/dlm_stonith.8.gz
printf 'Package: dlm-controld\\nVersion: 1\\nArchitecture: all\\nMaintainer: none\\nDescription: fake\\n' > dlm/DEBIAN/control
dpkg-deb --build dlm
dpkg --install dlm.deb`;

const configurations = (hosts: DebianHosts): Promise<string[]> =>
  hosts.each((host) => hosts.run(host, 'cat /etc/corosync/corosync.conf'));

/**
 * Joins on a terminal, and types the password once.
 * @returns the screen
 */
async function join(hosts: DebianHosts, host: string): Promise<string> {
  const terminal = hosts.terminal(
    host,
    `trap 'echo $? > /run/joined' EXIT; ${blocksOf(PAGE, 'Join the other nodes')[0].script}`,
  );
  try {
    await terminal.shows('password:');
    terminal.type(`${PASSWORD}\r`);
    await hosts.until(host, 'cat /run/joined');
    await terminal.ended;
    return terminal.everything;
  } finally {
    await terminal.close();
  }
}

const STAGES: Record<string, Stage> = {
  async 'the package installs beside sbd, booth, DLM and Corosync'(t, hosts) {
    const file = buildPackage('deb');
    await hosts.each((host) => hosts.upload(host, file, '/root/metronome.deb'));
    await hosts.run('node1', INSTALL_FAKE_DLM);
    const output = await followManual(hosts, 'install', 'Debian');
    await hosts.run('node2', INSTALL_FAKE_DLM);
    await hosts.each((host) => hosts.run(host, 'test /usr/sbin/dlm_stonith -ef /usr/sbin/crm'));
    t.match(output, /^metronome \d+\.\d+\.\d+(-dev)? \(commit \w+\)$/m);
    t.match(output, / 0 to remove|Removing: 0,/);
    t.notMatch(await hosts.run('node1', 'corosync -v'), 'metronome');
  },

  async 'init checks its prerequisites'(t, hosts) {
    await hosts.run('node1', 'groupmod -n other haclient');
    t.match(await hosts.attempt('node1', 'crm cluster init -y'), { status: 1, output: /haclient is missing/ });
    await hosts.run('node1', 'groupmod -n haclient other; systemctl is-active corosync; test ! -e .ssh/id_rsa');
    t.match(await followManual(hosts, PAGE, 'Create the cluster'), 'Replacing the sample cluster');
  },

  async 'join asks for one password, and rolls back if it fails'(t, hosts) {
    await hosts.write('node1', '/etc/ssh/sshd_config.d/root.conf', 'PermitRootLogin yes\n');
    await hosts.run('node1', `echo root:${PASSWORD} | chpasswd; systemctl restart ssh`);
    t.match((await hosts.attempt('node2', 'crm cluster join -y -c node1')).output, /authorized_keys.*ssh-rsa/s);
    const joined = await join(hosts, 'node2');
    t.match(joined, /Done$/);
    const before = await configurations(hosts);
    await hosts.write(
      'node3',
      '/run/systemd/system/pacemaker.service.d/fail.conf',
      '[Service]\nRestart=no\nExecStartPre=false\n',
    );
    await hosts.run('node3', 'systemctl daemon-reload');
    const failed = await join(hosts, 'node3');
    t.match(failed, /cannot start pacemaker.*were rolled back/s);
    t.same(await configurations(hosts), before);
    await hosts.run(
      'node3',
      'test ! -e /etc/corosync/authkey; systemctl revert pacemaker; crm cluster join -y -c node1',
    );
    for (const screen of [joined, failed]) {
      t.equal(screen.match(/password:/g)?.length, 1);
      t.notMatch(screen, PASSWORD);
    }
    await waitForNodes(hosts);
    t.equal(new Set(await configurations(hosts)).size, 1);
    await hosts.each((host) => hosts.run(host, 'crm cluster run true'));
  },

  async 'the VIP answers elsewhere after a crash'(t, hosts) {
    // These hosts have a power switch instead of the page's BMCs
    await hosts.run('node1', 'crm configure primitive power stonith:fence_power op monitor interval=60s');
    await followManual(hosts, PAGE, 'Add a service');
    const [{ script: curl }] = blocksOf(PAGE, 'Test a failover');
    const server = (await hosts.until('node1', curl)).trim();
    const survivors = hosts.names.filter((host) => host !== server);
    hosts.bootsAfterFencing = false;
    await hosts.crash(server);
    await hosts.until(survivors[0] as string, curl, new RegExp(survivors.join('|')));
    await hosts.boot(server);
    await waitForNodes(hosts);
    t.same(hosts.fenced, [`reboot ${server}`]);
  },

  async 'the end of maintenance mode interrupts nothing, also after a move by hand'(t, hosts) {
    const servers = () => hosts.each((host) => hosts.run(host, 'systemctl show -p MainPID --value apache2'));
    await hosts.run('node1', 'crm -w configure rsc_defaults resource-stickiness=100; crm_resource --wait');
    const before = await servers();
    await hosts.run('node1', 'crm -w maintenance on; crm -w maintenance off');
    t.same(await servers(), before);

    const from = hosts.names[before.findIndex((pid) => pid !== '0\n')] as string;
    const to = hosts.names.find((host) => host !== from) as string;
    await hosts.run('node1', 'crm -w maintenance on');
    await hosts.run(from, 'systemctl stop apache2; crm_resource --force-stop -r vip');
    await hosts.run(to, 'crm_resource --force-start -r vip --override second-copy; systemctl start apache2');
    const moved = await servers();
    await hosts.run('node1', 'crm -w maintenance off; crm_resource --wait');
    t.same(await servers(), moved);
    t.match(await hosts.run('node1', 'crm_resource --locate -r apache'), to);
    t.notMatch(await hosts.run('node1', 'crm_mon -1'), 'Failed Resource Actions');
  },

  async 'daemons, logs and agents'(t, hosts) {
    const daemons = (await hosts.run('node1', 'ps -u hacluster -o args=')).match(/(?<=pacemaker-)\w+/g);
    t.same(daemons?.sort(), ['attrd', 'based', 'controld', 'schedulerd']);
    t.equal(await hosts.run('node1', 'find /var/lib/pacemaker /var/log/pacemaker ! -user hacluster'), '');
    t.equal(await hosts.run('node1', 'stat -c %G:%a /var/log/pacemaker/pacemaker.log'), 'haclient:660\n');
    await hosts.run('node1', 'logrotate -f /etc/logrotate.d/{pacemaker,metronome}');
    await hosts.run('node1', 'ls /var/log/{pacemaker/pacemaker,cluster/corosync}.log.1.gz');
    for (const provider of ['metronome', 'pacemaker']) {
      await hosts.run('node1', `pcs resource create ${provider} ocf:${provider}:Dummy`);
      await hosts.until('node1', `crm_resource --locate -r ${provider}`, /is running on/);
    }
    t.match(await hosts.run('node1', 'crm ra info ocf:pacemaker:remote'), 'reconnect_interval');
  },

  async 'accounts come from NSS'(t, hosts) {
    await hosts.write(
      'node1',
      '/var/lib/extrausers/passwd',
      'member:x:5001:5001::/tmp:/bin/sh\nother:x:5002:5002::/tmp:/bin/sh\n',
    );
    await hosts.run('node1', "sed -i '/^passwd:/s/$/ extrausers/' /etc/nsswitch.conf; gpasswd -a member haclient");
    const as = (uid: number, line: string) =>
      hosts.attempt('node1', `cd /; setpriv --reuid ${uid} --regid ${uid} --init-groups ${line}`);
    t.match(await as(5001, 'cibadmin -Q'), { status: 0, output: /<cib / });
    t.match(await as(5001, 'cat /var/log/pacemaker/pacemaker.log'), { status: 0 });
    t.match(await as(5002, 'cibadmin -Q'), { output: /Permission denied|not in group/ });
  },

  async 'pcs sets up the same hosts, and pins their certificates'(t, hosts) {
    await hosts.run('node1', 'crm cluster stop --all');
    t.notMatch(await followManual(hosts, PAGE, 'Create the cluster with pcs'), 'schema validation');
    await waitForNodes(hosts);
    t.match(await hosts.run('node2', 'pcs resource defaults'), 'resource-stickiness=1');
    await hosts.run('node2', 'rm /var/lib/pcsd/pcsd.crt; systemctl restart pcsd');
    const login = 'pcs host auth node2 -u hacluster -p CHANGE-ME';
    for (const line of ['pcs cluster enable node2', login])
      t.match(await hosts.attempt('node1', line), { status: 1, output: /node2: the certificate of pcsd has changed/ });
    await hosts.run('node1', `pcs host deauth node2; ${login}`);
    await hosts.run('node3', 'pcs cluster enable node2');
  },

  async "pcsd's socket gives each local user their own rights"(t, hosts) {
    const run = (script: string) => hosts.run('node1', script);
    const ask = async (uid: number, path: string, options = '', groups = '--init-groups') => {
      const curl = `curl -s -w ' %{http_code}' --unix-socket /var/run/pcsd.socket -H 'X-Requested-With: XMLHttpRequest'`;
      const line = `setpriv --reuid ${uid} --regid ${uid} ${groups} ${curl} ${options} localhost/${path}`;
      return (await hosts.attempt('node1', line)).output;
    };
    const standby = (uid: number) =>
      ask(uid, 'managec/web/api/v1/node-standby-unstandby', `-d '{"standby":true,"node_names":["node3"]}'`);
    t.equal(await run('stat -c %U:%G:%a /var/run/pcsd.socket'), 'root:haclient:660\n');
    for (const uid of [0, 5001]) t.match(await ask(uid, 'imported-cluster-list'), /"name":"web".* 200$/);
    t.equal(await ask(5002, 'imported-cluster-list'), ' 000', 'others cannot connect');
    t.match(await ask(5002, 'imported-cluster-list', '', '--groups haclient'), / 401$/, 'a former member');
    t.match(await ask(5001, 'remote/check_auth', '-b token=wrong'), / 401$/);
    t.match(await ask(5001, 'remote/set_certs', '-b CIB_user=hacluster -d x'), / 403$/, 'a member is not hacluster');
    const readOnly = { permissions: { local_cluster: [{ type: 'user', name: 'member', allow: ['read'] }] } };
    await hosts.write('node1', '/var/lib/pcsd/pcs_settings.conf', JSON.stringify(readOnly));
    t.match(await standby(5001), '"status":"not_authorized"');
    await run('rm /var/lib/pcsd/pcs_settings.conf; crm_attribute -n enable-acl -v true');
    t.match(await standby(5001), '"status":"error"', 'ACLs apply');
    t.notMatch(await run('crm_mon -1'), 'standby');
    t.match(await standby(0), '"status":"success"');
    await hosts.until('node1', 'crm_mon -1', /node3: standby/);
    await run('systemctl kill -s KILL pcsd; systemctl restart pcsd');
    await hosts.until('node1', 'curl -sf --unix-socket /var/run/pcsd.socket localhost/remote/check_auth');
  },

  async 'removing the package keeps the CIB'(t, hosts) {
    await hosts.run('node1', 'crm_attribute -n site -v kept');
    await followManual(hosts, 'install', 'Remove');
    t.equal(await hosts.run('node1', 'cat /usr/sbin/dlm_stonith'), 'DLM\n');
    t.match(await hosts.run('node1', 'cat /var/lib/pacemaker/cib/cib.xml'), 'value="kept"');
    t.equal((await hosts.attempt('node1', "find /usr/lib -name 'metronome*'; pgrep -l pacemaker")).output, '');
  },
};

if (withDebianHosts(PACKAGES)) t.test('a first cluster', (t) => runStages(t, { count: 3, packages: PACKAGES }, STAGES));
