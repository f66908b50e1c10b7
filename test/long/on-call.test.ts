/**
 * Incidents on three systemd hosts. On a node other than the failing one, the true cause must be on the screen
 * within two commands: `crm status`, and the one that it suggests.
 */
import t, { type Test } from 'tap';
import { waitForNodes } from '../harness/debian/cluster.js';
import { DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { POSTGRESQL_PACKAGES, setUpPostgresql, waitForReplication } from '../harness/debian/postgresql.js';

const PACKAGES = [...POSTGRESQL_PACKAGES, 'apache2'];
const OPERATOR = 'node2';
const FAILING = 'node3';
const APACHE = 'ocf:heartbeat:apache params configfile=/etc/apache2/apache2.conf';
const TYPO_FILE = '/etc/apache2/conf-enabled/typo.conf';
const APACHE_TYPO = {
  prepare: `echo 'DocumentRot /srv' > ${TYPO_FILE}`,
  cause: /line 1 of \S+typo\.conf.*Invalid command 'DocumentRot'/s,
  repair: `rm ${TYPO_FILE}`,
};

/** The scripts run on the failing node. */
interface Incident {
  readonly prepare?: string;
  /** Defines the resource `svc`, which may run only on the failing node. */
  readonly configuration?: string;
  /** Runs when the cluster is idle. */
  readonly trigger?: string;
  /** The output of crm_mon at which the operator is called. */
  readonly symptom?: RegExp;
  readonly isFenced?: boolean;
  /** A script that succeeds when the operator is called. */
  readonly ready?: string;
  readonly cause: RegExp;
  /** Resources whose `why` must show the cause too. */
  readonly affected?: readonly string[];
  /** Arguments of `crm history` that must show it too. */
  readonly histories?: readonly string[];
  readonly checksAccess?: boolean;
  readonly repair?: string;
}

const unit = (name: string, ...lines: readonly string[]): string =>
  `cat > /etc/systemd/system/${name} <<'END'\n${lines.join('\n')}\nEND\nsystemctl daemon-reload\n`;

const INCIDENTS: Readonly<Record<string, Incident>> = {
  'a wrong fence password': {
    configuration: 'primitive svc stonith:fence_login params password=hunter2 pcmk_host_list=node1',
    cause: /Login with \*{6} was refused/,
  },
  'a missing Redis package': {
    configuration: 'primitive svc ocf:heartbeat:redis',
    cause: /redis-server/,
  },
  'an Apache typo, with the OCF agent': { ...APACHE_TYPO, configuration: `primitive svc ${APACHE}` },
  'a port in use, while the start hangs': {
    prepare: 'systemd-run --unit=squatter --socket-property=ListenStream=80 sleep infinity',
    configuration: `primitive svc ${APACHE} op start timeout=40s`,
    symptom: /svc\s.*Starting/,
    ready: "test $(grep -c 'waiting for apache' /var/log/pacemaker/pacemaker.log) -ge 10",
    cause: /starting on node3.*Address already in use/s,
    repair: 'systemctl stop squatter.socket',
  },
  'an Apache typo, with the systemd unit': { ...APACHE_TYPO, configuration: 'primitive svc systemd:apache2' },
  'a unit that crashes, and is restarted': {
    prepare: unit(
      'worker.service',
      '[Service]',
      `ExecStart=/bin/sh -c 'until rm /run/poison 2>&-; do sleep 1; done; echo "panic: corrupt job 17"; exit 2'`,
    ),
    configuration: 'primitive svc systemd:worker op monitor interval=5s',
    trigger: 'touch /run/poison',
    cause: /panic: corrupt job 17/,
    histories: ['why svc', 'resource svc'],
    checksAccess: true,
  },
  'a unit whose required unit fails': {
    prepare:
      unit('keys.service', '[Service]', 'Type=oneshot', 'ExecStart=/bin/cat /etc/shop/key.pem') +
      unit('shop.service', '[Unit]', 'Requires=keys.service', 'After=keys.service', '[Service]', 'ExecStart=sleep 1d'),
    configuration: 'primitive svc systemd:shop',
    cause: /key\.pem: No such file/,
  },
  'a missing program, which the probe finds': {
    configuration: 'primitive svc Filesystem params device=none directory=/srv fstype=tmpfs',
    symptom: /svc\s.*Not installed/,
    cause: /couldn't find command: modprobe/,
  },
  'a wrong mount option, in a group with a dependant': {
    prepare: 'ln -s /bin/true /usr/sbin/modprobe',
    configuration: `primitive svc-fs Filesystem params device=none directory=/srv fstype=tmpfs options=size=lots
      primitive svc-app ocf:pacemaker:Dummy
      primitive svc-report ocf:pacemaker:Dummy
      group svc svc-fs svc-app
      order report-last Mandatory: svc svc-report`,
    cause: /mount: \/srv: .*bad (?:option|value)/i,
    affected: ['svc', 'svc-app', 'svc-report'],
  },
  "a unit's stop that times out, so that the node is fenced": {
    prepare: unit(
      'queue.service',
      '[Service]',
      'ExecStart=sleep 1d',
      `ExecStop=/bin/sh -c 'echo "waiting for 3 clients to disconnect"; sleep 1d'`,
    ),
    configuration: 'primitive svc systemd:queue op stop timeout=10s',
    trigger: 'crm resource stop svc',
    isFenced: true,
    symptom: /Online: \[ node1 node2 node3 \]/,
    cause: /waiting for 3 clients to disconnect/,
    histories: [`node ${FAILING}`, 'why svc'],
  },
  'a typo in postgresql.conf': {
    trigger: `crm -w node standby ${FAILING}
      echo 'shared_bufers = 64MB' >> /etc/postgresql/15/main/postgresql.conf
      crm node online ${FAILING}`,
    cause: /"shared_bufers" in file \S+ line \d+/,
  },
};

/** The test's fence agent, with a password that it never accepts. */
const FENCE_LOGIN = `sed -e s/fence_power/fence_login/ -e 's/name="plug"/name="password"/' \
  -e 's/plug | port) plug/password) password/' \
  -e 's/^reply=.*/echo "ERROR: Login with $password was refused" >\\&2; exit 1/' /usr/sbin/fence_power |
  install /dev/stdin /usr/sbin/fence_login`;

/** What a terminal of 24 rows shows after the command. */
async function screenAfter(t: Test, hosts: DebianHosts, command: string): Promise<string> {
  const terminal = hosts.terminal(OPERATOR, `${command} || true; echo '[end]'; read`);
  await terminal.shows('[end]');
  const screen = terminal.everything.trimEnd().split('\n').slice(-24, -1).join('\n');
  await terminal.close();
  t.comment(`${OPERATOR}# ${command}\n${screen}`);
  return screen;
}

async function provoke(hosts: DebianHosts, incident: Incident): Promise<void> {
  const { prepare, configuration, trigger, ready, isFenced, symptom = /Failed Resource Actions/ } = incident;
  if (prepare) await hosts.run(FAILING, prepare);
  const location = `location svc-home svc resource-discovery=exclusive inf: ${FAILING}`;
  if (configuration) await hosts.run(OPERATOR, 'crm -F configure', `${configuration}\n${location}\ncommit\n`);
  if (trigger) await hosts.run(FAILING, `crm_resource --wait; ${trigger}`);
  if (isFenced) await hosts.until(OPERATOR, `stonith_admin --history ${FAILING}`, /successful/);
  await hosts.until(OPERATOR, 'crm_mon -1r', symptom);
  await (ready ? hosts.until(FAILING, ready) : hosts.run(OPERATOR, 'crm_resource --wait'));
}

async function assertCauseShown(
  t: Test,
  hosts: DebianHosts,
  { cause, affected = [], histories = [] }: Incident,
): Promise<void> {
  const status = await screenAfter(t, hosts, 'crm status');
  const suggested = /crm resource why [\w-]+/.exec(status)?.[0];
  t.match(suggested ? await screenAfter(t, hosts, suggested) : status, cause, 'two commands show the cause');
  for (const id of affected) t.match(await hosts.run('node1', `pcs resource why ${id}`), cause, `why ${id}`);
  for (const words of histories) t.match(await screenAfter(t, hosts, `crm history ${words} | cat`), cause, words);
}

/** pcsd runs as root, and any member of haclient can read the CIB and the detail log. */
async function assertRestricted(t: Test, hosts: DebianHosts, cause: RegExp): Promise<void> {
  const site = 'https://localhost:2224';
  const webPage = (user: string): string => `echo ${user}:CHANGE-ME | chpasswd
    curl -fks -o /dev/null -c jar -H 'Origin: ${site}' --json '{"user":"${user}","password":"CHANGE-ME"}' ${site}/page/login
    curl -fks -b jar '${site}/page/why?resource=svc'`;
  await hosts.run(OPERATOR, 'useradd -m -G haclient alice; systemctl start pcsd');
  t.match(await hosts.until(OPERATOR, webPage('hacluster')), cause, 'the web UI quotes it for hacluster');
  for (const script of [webPage('alice'), 'cd /; runuser -u alice -- crm resource why svc'])
    t.notMatch(await hosts.run(OPERATOR, script), cause, 'another user gets no output');
  t.notMatch(await hosts.run(FAILING, 'cibadmin -Q; cat /var/log/pacemaker/pacemaker.log'), cause);
}

async function restore(hosts: DebianHosts, { repair, configuration = '' }: Incident): Promise<void> {
  if (repair) await hosts.run(FAILING, repair);
  const ids = [...configuration.matchAll(/primitive (\S+)/g)].map(([, id]) => id).join(' ');
  await waitForNodes(hosts);
  await hosts.run(OPERATOR, `crm -w resource stop ${ids}; crm -F -w configure delete ${ids}; crm -w resource cleanup`);
  await hosts.run(OPERATOR, `stonith_admin --cleanup --history ${FAILING}`);
  await waitForReplication(hosts);
}

if (withDebianHosts(PACKAGES)) {
  t.test('on call', async (t) => {
    const hosts = await DebianHosts.start(3, PACKAGES);
    t.teardown(() => hosts.end());
    await hosts.each((host) => hosts.run(host, `systemctl disable --now apache2; ${FENCE_LOGIN}`));
    await setUpPostgresql(hosts);
    for (const [name, incident] of Object.entries(INCIDENTS)) {
      await t.test(name, async (t) => {
        // The database's node stays off, so its log is out of reach.
        hosts.bootsAfterFencing = incident.configuration !== undefined;
        await provoke(hosts, incident);
        await assertCauseShown(t, hosts, incident);
        if (incident.checksAccess) await assertRestricted(t, hosts, incident.cause);
        t.same(hosts.fenced.splice(0), incident.isFenced ? [`reboot ${FAILING}`] : []);
      });
      if (incident.configuration) await restore(hosts, incident);
    }
  });
}
