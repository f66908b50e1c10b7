/** pcs commands that run programs or call pcsd. The programs only log their arguments, and the hosts are simulated. */
import t from 'tap';
import { selfSigned } from '../../../lib/pcsd/certificate.js';
import { PATHS } from '../../../lib/pcsd/host.js';
import { FakeHost, NOW } from '../../harness/pcsd-host.js';
import { serveHosts } from '../../harness/pcsd-servers.js';
import { COROSYNC } from '../../shell/levels/commands/fixtures.js';
import { put } from '../docs/help/site.js';
import { butNot, type Exercise, runExercises } from './exercise.js';

const HOME = t.testdir();
const CONF = COROSYNC.replace('alpha', 'n1').replace('beta', 'n2').replaceAll('10.0.0', '127.0.0');
const logging = (name: string, output: string): string =>
  `#!/bin/sh\necho "${name} $*" > ${HOME}/ran\necho "${output}"\n`;
put(HOME, {
  'bin/test': '#!/bin/sh\n',
  'bin/systemctl': `#!/bin/sh\n[ "$1" = show ] || echo "systemctl $*" > ${HOME}/ran\n`,
  'bin/booth': logging('booth', 'booth $1'),
  'bin/sbd': logging('sbd', '[1] /dev/watchdog7\nIdentity: Software Watchdog\nDriver: softdog'),
  'bin/corosync-qnetd-tool': logging('qnetd-tool', ''),
  'bin/corosync-qdevice-tool': logging('qdevice-tool', 'Qdevice $*'),
  'bin/corosync-qnetd-certutil': '#!/bin/sh\n',
  'nssdb/cert9.db': '',
  'booth/broken.conf': 'nonsense',
  'booth/geo.conf': 'site = 127.0.0.1\n',
  'corosync.conf': CONF,
});
const env = {
  HOME,
  PATH: `${HOME}/bin`,
  PCS_SETTINGS_pcsd_cert_location: `${HOME}/pcsd.crt`,
  PCS_SETTINGS_pcsd_key_location: `${HOME}/pcsd.key`,
  PCS_SETTINGS_cib_dir: HOME,
  PCS_SETTINGS_booth_config_dir: `${HOME}/booth`,
  PCS_SETTINGS_corosync_conf_file: `${HOME}/corosync.conf`,
  PCS_SETTINGS_corosync_qdevice_net_server_certs_dir: `${HOME}/nssdb`,
};
const runs = (line: string, program: string): Exercise => [
  `pcs ${line}`,
  'cat $HOME/ran',
  new RegExp(`^${program}\n$`),
];

const LOCAL: readonly Exercise[] = [
  ...['start', 'stop', 'enable', 'disable'].flatMap((verb) => [
    runs(`booth ${verb} --name geo`, `systemctl ${verb} booth@geo.service`),
    runs(`qdevice ${verb} net`, `systemctl ${verb} corosync-qnetd.service`),
  ]),
  runs('booth ticket grant T 127.0.0.1 --name geo', 'booth grant -s 127.0.0.1 -c geo T'),
  runs('booth ticket revoke T 127.0.0.1 --name geo', 'booth revoke -s 127.0.0.1 -c geo T'),
  ['pcs status booth --name geo', /^TICKETS:\nbooth list\n+PEERS:\nbooth peers\n+DAEMON STATUS:\nbooth status/],
  [
    'pcs booth ticket add T odd=1 --name geo --force',
    'pcs booth config --name geo',
    /ticket = "T"\n +acquire-after = 80\n +odd = 1/,
  ],
  ['pcs booth ticket delete T --name geo', 'pcs booth config --name geo', butNot(/site/, /ticket/)],
  ['pcs booth status --name geo', 'cat $HOME/ran', /booth peers -c geo/],
  ['pcs booth enable-authfile --name geo', 'pcs booth config --name geo', /enable-authfile = yes/],
  ['pcs booth clean-enable-authfile --name geo', 'pcs booth config --name geo', butNot(/site/, /authfile/)],
  '! pcs booth destroy --name broken',
  ['pcs booth destroy --name broken --force', 'pcs booth config --name broken', /No such file/],
  'pcs booth setup sites a b c',
  ['pcs booth setup sites a b d --force', 'pcs booth config', /site = d/],
  runs('status qdevice net --full', 'qnetd-tool -l -v'),
  runs('qdevice stop net --force', 'systemctl stop corosync-qnetd.service'),
  'pcs qdevice destroy net',
  runs('qdevice setup model net --enable', 'systemctl enable corosync-qnetd.service'),
  ['pcs status nodes config -f $HOME/empty.xml --corosync_conf $HOME/corosync.conf', /Corosync Nodes:\n n1 n2/],
  runs('stonith sbd device setup device=$HOME/disk --force', 'sbd -d \\S+/disk create'),
  ['pcs quorum device status --full', /^Qdevice -s -v/],
  runs('stonith sbd device setup device=$HOME/disk msgwait-timeout=20 --yes', 'sbd -d \\S+/disk -4 20 create'),
  runs('stonith sbd device message $HOME/disk n2 test', 'sbd -d \\S+/disk message n2 test'),
  ['pcs stonith sbd watchdog list', /^ +\/dev\/watchdog7/m],
  ['pcs stonith sbd watchdog list_json', /"\/dev\/watchdog7": ?\{.*"softdog"/],
];

t.test('on this host', (t) => runExercises(t, LOCAL, { env }));

t.test('through pcsd', async (t) => {
  const hosts = [new FakeHost(), new FakeHost()] as const;
  const served = await serveHosts([...hosts, new FakeHost()], HOME);
  t.teardown(served.end);
  const { certificate: cert, key } = await selfSigned('new', NOW);
  put(HOME, { 'new.crt': cert, 'new.key': key });
  const run = (...exercises: Exercise[]) => runExercises(t, exercises, { env: { ...env, ...served.env } });
  await run(
    ['pcs cluster pcsd-status n2 --request-timeout 60', /n2: Online/],
    ['pcs cluster auth --corosync_conf $HOME/corosync.conf', /n2: Already authorized/],
    ['pcs cluster auth', /n1: Already authorized/],
    ['pcs cluster sync corosync', 'pcs cluster corosync n2', /name: n2/],
    'pcs cluster enable --all',
    'pcs cluster disable n2',
    'pcs booth sync --name geo',
  );
  t.same(
    hosts.map(({ enabled }) => enabled.has('pacemaker')),
    [true, false],
  );
  t.equal(hosts[1].files.get(`${PATHS.booth}/geo.conf`), 'site = 127.0.0.1\n');
  await run('pcs cluster certkey $HOME/new.crt $HOME/new.key', 'pcs pcsd sync-certificates', 'pcs cluster rename shop');
  await run(
    '! pcs cluster certkey $HOME/new.crt $HOME/new.key',
    'pcs cluster certkey $HOME/new.crt $HOME/new.key --force',
  );
  t.ok([...hosts[1].files.values()].includes(cert), 'n2 has the new certificate');
  t.match(hosts[1].files.get(PATHS.corosync), /cluster_name: shop/);
  await run('pcs cluster node rename-corosync n2 n3');
  t.match(hosts[0].files.get(PATHS.corosync), /name: n3/);
  await run(
    ['pcs host deauth n2 --request-timeout 60', 'cat $HOME/known-hosts', butNot(/n1/, /"n2"/)],
    [
      'pcs host auth n2 addr=127.0.0.1 --token $HOME/corosync.conf --request-timeout 60',
      'cat $HOME/known-hosts',
      /"n2"/,
    ],
  );
});
