/** pcs with pcsd: authentication and cluster setup, which changes no host if it fails. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { PATHS } from '../../../../lib/pcsd/host.js';
import { pcs } from '../../../harness/pcs.js';
import { FakeHost } from '../../../harness/pcsd-host.js';
import { serveHosts } from '../../../harness/pcsd-servers.js';

/** Each call of `testdir` replaces the test's previous directory. */
const directory = t.testdir({});
const hosts = [new FakeHost(), new FakeHost()] as const;

const SETUP = 'cluster setup c n1 addr=127.0.0.1 n2 addr=127.0.0.2';

t.test('cluster setup, keys, booth and disaster recovery', async (t) => {
  const served = await serveHosts(hosts, directory);
  t.teardown(served.end);
  const env = { ...served.env, PCS_SETTINGS_corosync_conf_file: '/nonexistent' };
  const refused = await pcs(`host auth ${served.words.join(' ')} -u hacluster -p wrong`, { env });
  t.match(refused, { code: 1, stderr: /Error: n1: Username and\/or password is incorrect/ });

  // One host cannot store keys: none of them becomes a node
  const { write } = hosts[1];
  Object.assign(hosts[1], {
    write(path: string, content: string) {
      if (path === PATHS.corosyncKey) throw new Error('disk full');
      write(path, content);
    },
  });
  t.match(await pcs(SETUP, { env }), {
    code: 1,
    stderr: /n2: unable to distribute file 'corosync authkey': disk full/,
  });
  t.same(
    hosts.map((host) => host.files.has(PATHS.corosync)),
    [false, false],
  );

  Object.assign(hosts[1], { write });
  t.equal((await pcs(`${SETUP} --start`, { env })).code, 0);
  const [first, second] = hosts.map((host) => [PATHS.corosync, PATHS.corosyncKey].map((path) => host.files.get(path)));
  t.match(first?.[0], /cluster_name: c/);
  t.same(first, second);
  t.same([...hosts[1].running], ['corosync', 'pacemaker']);

  t.match(await pcs(SETUP, { env }), { code: 1, stderr: /The host seems to be in a cluster already/ });

  const corosync = join(t.testdir({}), 'corosync.conf');
  writeFileSync(corosync, first?.[0] ?? '');
  const node = { env: { ...env, PCS_SETTINGS_corosync_conf_file: corosync } };
  const keys = () => hosts.map((host) => host.files.get(PATHS.corosyncKey));
  t.match(await pcs(`cluster authkey corosync ${corosync}`, node), {
    code: 1,
    stderr: /256 bytes key must be provided/,
  });
  t.same(keys(), [first?.[1], first?.[1]]);
  for (const host of hosts) host.running.clear();
  t.match(await pcs('cluster authkey corosync', node), { code: 0, stderr: /n2: successful distribution/ });
  t.equal(keys()[0], keys()[1]);
  t.not(keys()[0], first?.[1]);

  const booth = t.testdir({});
  const own = { env: { ...env, PCS_SETTINGS_booth_config_dir: booth } };
  t.match(await pcs('booth pull n2', own), { code: 1, stderr: /Config doesn't exist/ });
  hosts[1].files.set(`${PATHS.booth}/booth.conf`, `authfile = ${PATHS.booth}/a.key\nsite = 10.0.0.1\n`);
  hosts[1].files.set(`${PATHS.booth}/a.key`, 'secret');
  t.match(await pcs('booth config n2', own), { code: 0, stdout: /site = 10.0.0.1/ });
  t.match(await pcs('booth pull n2', own), { code: 0, stderr: /Booth config saved/ });
  t.match(readFileSync(join(booth, 'booth.conf'), 'utf8'), 'site = 10.0.0.1');
  t.equal(readFileSync(join(booth, 'a.key'), 'utf8'), 'secret');

  // n1 and n2 as clusters of their own
  const sites = t.testdir({});
  const conf = (name: string) => `nodelist {\n node {\n name: ${name}\n nodeid: 1\n ring0_addr: 127.0.0.1\n }\n}\n`;
  writeFileSync(join(sites, 'corosync.conf'), conf('n1'));
  hosts[1].files.set(PATHS.corosync, conf('n2'));
  const site = {
    env: {
      ...env,
      PCS_SETTINGS_corosync_conf_file: join(sites, 'corosync.conf'),
      PCS_SETTINGS_pcsd_dr_config_location: join(sites, 'dr'),
    },
  };
  t.match(await pcs('dr config', site), { code: 1, stderr: 'Error: Disaster-recovery is not configured\n' });
  t.match(await pcs('dr set-recovery-site n1', site), { code: 1, stderr: /'n1' is part of local cluster/ });
  t.equal((await pcs('dr set-recovery-site n2', site)).code, 0);
  t.match(JSON.parse(hosts[1].files.get(PATHS.recovery) ?? ''), { local: { role: 'RECOVERY' } });
  writeFileSync(join(sites, 'dr'), hosts[0].files.get(PATHS.recovery) ?? '');
  t.match(await pcs('dr config', site), {
    stdout: 'Local site:\n  Role: Primary\nRemote site:\n  Role: Recovery\n  Nodes:\n    n2\n',
  });
  Object.assign(hosts[0], { run: async () => ({ status: 0, output: 'well\n' }) });
  t.match(await pcs('dr status', site), {
    code: 1,
    stdout: /^--- Local cluster - Primary site ---\nwell\n\n\n--- Remote cluster - Recovery site ---\nError: Unable/,
  });
  Object.assign(hosts[1], { run: async () => ({ status: 0, output: 'ready\n' }) });
  t.match(await pcs('dr status', site), { code: 0, stdout: /Recovery site ---\nready\n/ });
  t.equal((await pcs('dr destroy', site)).code, 0);
  t.notOk(hosts.some((host) => host.files.has(PATHS.recovery)));
});

const ONE_NODE = 'nodelist {\n node {\n name: n1\n nodeid: 1\n ring0_addr: 127.0.0.1\n }\n}\n';
const DEVICE = 'quorum {\n device {\n model: net\n net {\n host: n3\n algorithm: lms\n }\n }\n}\n';
const ADD = 'cluster node add n2 addr=127.0.0.2';

/**
 * A cluster of n1 that is stopped, and two more hosts.
 * @param conf its corosync.conf
 */
async function stoppedCluster(t: Pick<Test, 'testdir' | 'teardown'>, conf: string) {
  const own = t.testdir({ corosync: conf, booth: {} });
  const member = new FakeHost();
  const newcomer = new FakeHost();
  member.files.set(PATHS.corosync, conf);
  const served = await serveHosts([member, newcomer, new FakeHost()], own);
  t.teardown(served.end);
  const env = {
    ...served.env,
    PCS_SETTINGS_corosync_conf_file: join(own, 'corosync'),
    PCS_SETTINGS_corosync_authkey_file: '/nonexistent',
    PCS_SETTINGS_pacemaker_authkey_file: '/nonexistent',
    PCS_SETTINGS_booth_config_dir: join(own, 'booth'),
  };
  return { own, member, newcomer, run: (line: string) => pcs(line, { env }) };
}

t.test('corosync-qdevice starts and stops with the cluster', async (t) => {
  const { member, run } = await stoppedCluster(t, ONE_NODE + DEVICE);
  t.match(await run('quorum device update model algorithm=ffsplit'), { code: 0 });
  t.same([...member.running], [], 'a node that is stopped stays so');
  await run('cluster start --all');
  t.same([...member.running], ['corosync', 'corosync-qdevice', 'pacemaker']);
  await run('cluster enable --all');
  t.same(member.enabled, member.running);
  member.files.set(`${PATHS.qdevice}/key4.db`, 'key');
  await run('cluster destroy --all --yes');
  t.same([...member.running, ...member.enabled, ...member.list(PATHS.qdevice)], []);
});

t.test('no node is added without a certificate for the quorum device', async (t) => {
  const { member, run } = await stoppedCluster(t, ONE_NODE + DEVICE);
  t.match(await run(ADD), { code: 1, stderr: /Cannot copy the quorum device's certificate/ });
  t.notMatch(member.files.get(PATHS.corosync), /n2/);
});

t.test('a node that is added can run booth', async (t) => {
  const { own, newcomer, run } = await stoppedCluster(t, ONE_NODE);
  await run('booth setup sites 10.0.0.1 10.0.0.2 arbitrators 10.0.0.3 --name=geo');
  writeFileSync(join(own, 'booth', 'broken.conf'), 'nonsense');
  t.match(await run(ADD), { code: 0 }, 'a broken file keeps no node out');
  t.same(newcomer.list(PATHS.booth).sort(), ['broken.conf', 'geo.conf', 'geo.key']);
});

t.test('a reload is retried while Corosync waits for its quorum device', async (t) => {
  const { member, run } = await stoppedCluster(t, ONE_NODE + DEVICE);
  const busy = [{ status: 1, output: 'Could not reload configuration. Error CS_ERR_TRY_AGAIN' }];
  member.running.add('corosync');
  const others = member.run;
  Object.assign(member, {
    run: async (program: string, args: string[]) =>
      program === 'corosync-cfgtool' ? (busy.pop() ?? { status: 0, output: '' }) : others(program, args),
  });
  t.match(await run('quorum device remove'), { code: 0, stderr: /n1: Corosync configuration reloaded/ });
});
