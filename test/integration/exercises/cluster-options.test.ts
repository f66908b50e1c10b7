/** The options of `crm cluster`, `crm sbd` and `crm corosync`, on simulated hosts. */
import t from 'tap';
import { install, type Program } from '../../lib/hosts/fake.js';
import { SharedDisks } from '../../lib/hosts/sbd/disks.js';
import { type Layout, NAMES, SBD_FILE, Site } from '../../lib/hosts/site.js';
import { INSTALLED, RunningSite } from '../lib/hosts/running-site.js';
import { butNot } from './exercise.js';

const directory = t.testdir();
const NONE: Layout = { members: [] };
const PAIR: Layout = { members: ['host', 'beta'] };
const STOPPED: Layout = { ...PAIR, stopped: PAIR.members };
const WITH_SBD: Layout = { members: NAMES, hasSbd: true };
const SITES = '--clusters web=10.9.0.1,db=10.9.0.2';
const QDEVICE = 'init -y qdevice --qnetd-hostname arbiter';

function siteOf(layout: Layout): Site {
  const storage = new SharedDisks();
  storage.create('/dev/a', [35, 2, 1, 70]);
  let pid = 100;
  const program: Program = (argv, ...rest) => {
    if (argv[0] === 'kill') pid++;
    if (argv[0] === 'pidof') return { stdout: `${pid}\n` };
    if (argv[0] === 'ssh-add') return { stdout: 'ssh-ed25519 AGENT laptop\n' };
    if (argv.join(' ') === 'ip -o -6 addr show') return { stdout: '2: eth0 inet6 fd00::1/64 scope global\n' };
    if (argv.join(' ') === 'id -un' && rest[0].name === 'arbiter') return { stdout: 'admin\n' };
    return storage.program(argv, ...rest);
  };
  const site = new Site(directory, layout, { program, env: { SSH_AUTH_SOCK: '/agent', HOME: directory } });
  const { node, votes } = site.shell;
  if (layout.hasSbd) for (const { files } of site.all) files.set(SBD_FILE, Buffer.from('SBD_DEVICE=/dev/a\n'));
  for (const name of ['authkey', 'booth.conf']) node('arbiter').files.set(`/etc/booth/${name}`, Buffer.from('remote'));
  install(node('host'), 'booth@booth');
  votes.update();
  return site;
}

/** The pattern matches the output, the commands on the hosts, and the hosts' files, in this order. */
const EFFECTS: readonly (readonly [line: string, before: Layout, effect: RegExp])[] = [
  ['init -y --quiet --transport udpu', NONE, /transport: udpu/],
  ['init -y --unicast --multi-heartbeats', NONE, /transport: knet.*ring1_addr: 10.1.0.1/s],
  ['init --force --ipv6', NONE, /ip_version: ipv6.*ring0_addr: fd00::1/s],
  ['init -y -S --watchdog /dev/watchdog1', NONE, /SBD_WATCHDOG_DEV="?.dev.watchdog1/],
  ['init -y --use-ssh-agent --no-overwrite-sshkey --skip-csync2-sync', NONE, /ed25519 AGENT/],
  ['init -y --no-use-ssh-agent', NONE, butNot(/ed25519 KEY/, /AGENT/)],
  [`${QDEVICE} --qnetd-port 5500 --qdevice-tie-breaker highest`, PAIR, /port: 5500.*tie_breaker: highest/s],
  [`${QDEVICE} --qdevice-tls off`, PAIR, butNot(/tls: off/, /Exchanging certificates/)],
  [`${QDEVICE} --qdevice-heuristics /bin/true --qdevice-heuristics-mode on`, PAIR, /mode: on/],
  [
    'join -y -c beta --quiet --use-ssh-agent --watchdog /dev/ignored',
    { members: ['beta'] },
    butNot(/AGENT/, /ignored/),
  ],
  ['remove -y beta --quiet --use-ssh-agent', PAIR, /expected_votes: 1/],
  ['remove -y beta --no-use-ssh-agent', PAIR, /expected_votes: 1/],
  ['enable --now', STOPPED, /enable pacemaker.*start pacemaker/s],
  ['crash_test -f --kill-sbd', WITH_SBD, /pidof sbd\nhost: kill -9 100/],
  ['crash_test -f --kill-pacemakerd --kill-loop', PAIR, /pidof pacemakerd\nhost: kill -9 119/],
  [`geo_init -y --quiet ${SITES}`, PAIR, /site="10.9.0.2"/],
  ...[`geo_join ${SITES}`, 'geo_init_arbitrator'].flatMap((command) => [
    [`${command} -y -c admin@arbiter --quiet --use-ssh-agent`, PAIR, /AGENT.*booth.conf,remote/s] as const,
    [`${command} -y -c admin@arbiter --no-use-ssh-agent`, PAIR, butNot(/ed25519 KEY/, /AGENT/)] as const,
  ]),
];

for (const [line, before, effect] of EFFECTS)
  t.test(line, async (t) => {
    const site = siteOf(before);
    const { ok, said, log } = await site.shell.step(`cluster ${line}`);
    t.ok(ok, 'succeeds', { said });
    t.ok(effect.test([said, ...log, site.fingerprint()].join('\n')), String(effect));
    if (line.includes('--quiet')) t.notMatch(said, /INFO: (?!Done)/);
  });

for (const [line, before, output] of [
  ['cluster start --dry-run', STOPPED, /Planned: Starting/],
  [`cluster geo_join --dry-run -c arbiter ${SITES}`, PAIR, /Planned: Writing the booth/],
  ['cluster geo_init_arbitrator --dry-run -c arbiter', PAIR, /Planned: Enabling/],
  ['sbd configure show disk_metadata', WITH_SBD, /msgwait.*70/],
  ['sbd configure watchdog-timeout=60 --dry-run', WITH_SBD, /Planned: Initializing .dev.a: watchdog 60s/],
  ['sbd device add /dev/b --dry-run', WITH_SBD, /Planned: Initializing .dev.b/],
  ['corosync link add --dry-run host=10.1.0.1 beta=10.1.0.2', PAIR, /Planned: Propagating/],
  ['corosync link remove --dry-run 1', { ...PAIR, hasSecondLink: true }, /Planned: Propagating/],
] as const)
  t.test(`${line} changes nothing`, async (t) => {
    const site = siteOf(before);
    const state = site.fingerprint() + site.shell.saved();
    t.match(await site.shell.step(line), { ok: true, said: output });
    t.equal(site.fingerprint() + site.shell.saved(), state);
  });

t.test('health --fix enables Pacemaker', async (t) => {
  const { step, node, session } = siteOf(PAIR).shell;
  await step('configure property stonith-enabled=false');
  // The session keeps its connection to the file, which now stands for the live CIB.
  delete session.env['CIB_file'];
  node('host').services.set('pacemaker', { active: true, enabled: false });
  const { said } = await step('cluster health --local --fix');
  t.same(said.match(/(?<=^ERROR.*\[).*(?=\]$)/gm), ['fencing-disabled']);
  t.match(said, /^OK .*pacemaker is now enabled at boot/m);
  t.ok(node('host').services.get('pacemaker')?.enabled);
});

t.test('patch', async (t) => {
  const cluster = new RunningSite(directory, { members: NAMES }, INSTALLED);
  const { step, session } = cluster.site.shell;
  delete session.env['CIB_file'];
  t.match(await step('cluster patch --dry-run true'), { ok: true, said: /beta/ });
  t.same(cluster.patched, []);
  t.match(await step('cluster patch --yes --quiet --reboot --timeout 7 true'), { ok: true, said: /^$/ });
  t.same(cluster.rebooted.toSorted(), NAMES.toSorted());

  cluster.override = ([, , script]) => (script?.includes('setsid -f') ? { status: 1 } : undefined);
  t.notOk((await step('cluster patch --yes true')).ok);
  t.equal(cluster.standby.size, 1);
  t.ok((await step('cluster patch --yes --abort')).ok);
  t.equal(cluster.standby.size, 0);
});
