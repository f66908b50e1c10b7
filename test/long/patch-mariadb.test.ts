/** `crm cluster patch` on two hosts with MariaDB, which the `mysql` agent replicates. */
import t from 'tap';
import { formCluster, installPackage } from '../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { MARIADB_PACKAGES } from '../harness/debian/mariadb.js';
import { disableThrottling } from '../harness/debian/outages.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const SCHEMA = `CREATE DATABASE app; CREATE TABLE app.writes (id INT PRIMARY KEY);
GRANT ALL ON *.* TO repl@'%' IDENTIFIED BY 'secret'; GRANT ALL ON *.* TO repl@localhost IDENTIFIED BY 'secret';`;

/** Its monitors do not look at replication. The primary returns to node1 whenever it may. */
const RESOURCES = `primitive db ocf:heartbeat:mysql params replication_user=repl replication_passwd=secret log=/var/lib/mysql/log \\
  op monitor interval=3s timeout=30s role=Promoted op monitor interval=4s timeout=30s role=Unpromoted
clone dbs db meta promotable=true notify=true
location home dbs role=Promoted 100: node1
commit`;

const sql = (hosts: DebianHosts, host: string, text: string): Promise<string> => hosts.run(host, 'mariadb -NB', text);
const patch = (hosts: DebianHosts, words: string) => hosts.attempt('node1', `crm cluster patch -y ${words}`);
const demotions = (hosts: DebianHosts): Promise<string> =>
  hosts.run('node1', "grep -c 'Result of demote operation for db on node1' /var/log/pacemaker/pacemaker.log || true");
const rowsOn = (hosts: DebianHosts, host: string, rows: RegExp): Promise<string> =>
  hosts.until(host, "mariadb -NBe 'SELECT GROUP_CONCAT(id ORDER BY id) FROM app.writes'", rows);

/** While node2 is stopped, it gets the server id of node1, so that it cannot replicate afterwards. */
const BREAKING = `'[ "$(uname -n)" != node2 ] || sed -i s/server_id=2/server_id=1/ /etc/mysql/mariadb.conf.d/99.cnf'`;

const STAGES: Record<string, Stage> = {
  async 'replication works'(t, hosts) {
    await installPackage(hosts);
    await formCluster(hosts);
    await disableThrottling(hosts);
    await hosts.each(async (host) => {
      await hosts.run(host, 'systemctl start mariadb; mariadb; systemctl disable --now mariadb', SCHEMA);
      await hosts.write(
        host,
        '/etc/mysql/mariadb.conf.d/99.cnf',
        `[mysqld]\nserver_id=${host.at(-1)}\nlog_bin\nbind_address=0.0.0.0\n`,
      );
    });
    await hosts.run('node1', 'crm -w configure', RESOURCES);
    await hosts.until('node1', 'crm_resource --wait; crm_mon -1', /Promoted: \[ node1 \].*Unpromoted: \[ node2 \]/s);
    await sql(hosts, 'node1', 'INSERT INTO app.writes VALUES (1)');
    await rowsOn(hosts, 'node2', /^1$/m);
    t.match(await patch(hosts, '--dry-run true'), { status: 0, output: /db: a replica is ready if it replicates/ });
  },

  async 'a run does not start while replication is broken'(t, hosts) {
    await sql(hosts, 'node2', 'SET sql_log_bin = 0; INSERT INTO app.writes VALUES (2)');
    await sql(hosts, 'node1', 'INSERT INTO app.writes VALUES (2); INSERT INTO app.writes VALUES (3)');
    await hosts.until('node2', "mariadb -Ee 'SHOW SLAVE STATUS'", /Slave_SQL_Running: No/);
    t.match(await patch(hosts, 'true'), { status: 1, output: /db on node2 is not ready: .*Duplicate entry/ });
    t.notMatch(await hosts.run('node1', 'cibadmin -Q -o configuration'), /cluster-patch|standby/);
    await sql(hosts, 'node2', 'SET sql_log_bin = 0; DELETE FROM app.writes WHERE id = 2; START SLAVE');
    await rowsOn(hosts, 'node2', /^1,2,3$/m);
  },

  async 'a readiness command replaces the query'(t, hosts) {
    const failing = `--ready 'db=echo $(uname -n) follows $PRIMARY; exit 3' true`;
    t.match(await patch(hosts, failing), { status: 1, output: /exited with 3 \(node2 follows node1\)/ });
    t.match(await patch(hosts, '--ready typo=true true'), { status: 1, output: /Invalid resource 'typo'/ });
  },

  async 'a patch that breaks replication stops before the switchover, and resumes after the repair'(t, hosts) {
    const before = await demotions(hosts);
    t.match(await patch(hosts, `--timeout 60 ${BREAKING}`), {
      status: 1,
      output: /timed out .*IO thread is not running/,
    });
    t.equal(await demotions(hosts), before);
    await sql(hosts, 'node1', 'INSERT INTO app.writes VALUES (4)');
    await sql(hosts, 'node2', 'SET GLOBAL server_id = 2; START SLAVE');
    const resumed = await patch(hosts, `--timeout 120 ${BREAKING}`);
    t.comment(resumed.output);
    t.match(resumed, { status: 0, output: /node1: banning promotion.*node1: allowing promotion/s });
    t.match(await hosts.run('node1', 'crm_mon -1'), 'Promoted: [ node1 ]');
    t.notMatch(await hosts.run('node1', 'cibadmin -Q -o configuration'), 'cluster-patch');
    await hosts.each((host) => rowsOn(hosts, host, /^1,2,3,4$/m));
  },
};

if (withDebianHosts(MARIADB_PACKAGES))
  t.test('patching MariaDB', (t) => runStages(t, { count: 2, packages: MARIADB_PACKAGES }, STAGES));
