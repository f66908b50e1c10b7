/** A cluster of the previous release upgrades and goes back while a client writes, with a failover in each mixed state. */

import t, { type Test } from 'tap';
import { buildPackage, formCluster, installPackage, waitForNodes } from '../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { disableThrottling } from '../harness/debian/outages.js';
import { hasPreviousCommit, PREVIOUS_COMMIT, previousBuild } from '../harness/debian/releases.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';
import { acknowledged, whileWriting } from '../harness/debian/writer.js';

/** It is "not installed" unless /usr/local/bin is in its PATH. */
const AGENT = `#!/bin/sh
[ "$1" = meta-data ] || command -v sitetool >/dev/null || exit 5
[ "$1" != stop ] || while [ -e /run/gate-$OCF_RESOURCE_INSTANCE ]; do sleep 0.1; done
exec /usr/lib/ocf/resource.d/pacemaker/Dummy "$@"`;

const RESOURCES = `primitive app ocf:site:App op monitor interval=5s meta resource-stickiness=1000
location app-start app 100: node3
location app-next app 50: node2
primitive leased ocf:site:App
location leased-place leased inf: node1
primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
clone dbs db meta promotable=true
${Array.from({ length: 30 }, (_, index) => `primitive r${index} ocf:pacemaker:Dummy op monitor interval=5s`).join('\n')}
commit`;

/** Logs its starts and stops. They wait while the resource's gate exists. */
const GATED_AGENT = `#!/bin/sh
case $1 in start | stop)
  echo "$1 $OCF_RESOURCE_INSTANCE" >> /run/actions
  while [ -e /run/gate-$OCF_RESOURCE_INSTANCE ]; do sleep 0.1; done
esac
exec /usr/lib/ocf/resource.d/pacemaker/Dummy "$@"`;

const GATED_RESOURCES = `primitive slow ocf:site:Gated op start timeout=600s op monitor interval=1s meta target-role=Stopped
primitive dependant ocf:site:Gated
primitive unrelated ocf:site:Gated op monitor interval=1s
order slow-first Mandatory: slow dependant
location slow-place slow inf: node1
location dependant-place dependant inf: node3
location unrelated-place unrelated inf: node3
commit`;

/** Its deadline is beyond the test's timeout. */
const TRIAL = `primitive tried ocf:pacemaker:Dummy
set app-next.score 60
commit confirm 120`;

const SYSTEM_FILES = 'systemctl cat pacemaker pcsd; ls /etc/systemd/system /etc/profile.d';
let original: string[] = [];

const SERVICES = 'cibadmin -Q -o resources; cibadmin -Q -o constraints';
/** The pending trial's revision, user and deadline, and the services before and after its commit. */
let trial = { summary: '', before: '', after: '' };

const crm = (hosts: DebianHosts, words: string): Promise<string> => hosts.run('node1', `/usr/sbin/crm ${words}`);

/** @param old the nodes that run the previous release afterwards */
async function upgrade(t: Test, hosts: DebianHosts, words: string, old: readonly string[]): Promise<void> {
  // The agents create these files when they start or promote a resource.
  const traces = async () => [
    ...hosts.fenced,
    ...(await hosts.each((host) =>
      hosts.run(host, "find /run -name 'Dummy-*' -o -name 'Stateful-*' | xargs stat -c '%n %y'"),
    )),
  ];
  await hosts.run('node1', 'crm_resource --wait');
  const before = await traces();
  await whileWriting(t, hosts, () => crm(hosts, `cluster upgrade -y ${words}`));
  t.same(await traces(), before, 'no resource was restarted and no node fenced');
  t.notMatch(await hosts.run('node1', 'cibadmin -Q -o crm_config'), /maintenance-mode|migration/);
  const status = await crm(hosts, 'cluster upgrade --status');
  const running = [...status.matchAll(new RegExp(`(node\\d): runs \\S*${PREVIOUS_COMMIT.slice(0, 7)}`, 'g'))];
  t.same(
    running.map(([, node]) => node),
    old,
    status,
  );
}

async function failOver(t: Test, hosts: DebianHosts, from: string, to: string): Promise<void> {
  t.match(await hosts.run('node1', 'crm_resource --locate -r app'), from);
  const fenced = hosts.fenced.length;
  hosts.bootsAfterFencing = false;
  await hosts.crash(from);
  await hosts.until(to, 'test -e /run/Dummy-app.state');
  t.same(hosts.fenced.slice(fenced), [`reboot ${from}`]);
  await hosts.boot(from);
  await waitForNodes(hosts);
  await hosts.until('node1', 'crm_resource --wait; crm_mon -1', /Promoted: \[/);
}

async function assertNoProtocolErrors(t: Test, hosts: DebianHosts): Promise<void> {
  const findErrors = "grep -E 'invalid or unknown message|CIB differs' /var/log/pacemaker/pacemaker.log || true";
  t.same(await hosts.each((host) => hosts.run(host, findErrors)), ['', '', '']);
}

async function recoverDuringStart(t: Test, hosts: DebianHosts): Promise<void> {
  const actions = async (host: string) => (await hosts.run(host, 'cat /run/actions')).trim().split('\n');
  await disableThrottling(hosts);
  t.match(await hosts.run('node2', 'crmadmin -Dq'), 'node2', 'the DC runs this release');
  await hosts.each((host) => hosts.write(host, '/usr/lib/ocf/resource.d/site/Gated', GATED_AGENT, '755'));
  await hosts.run('node2', 'crm -w configure', GATED_RESOURCES);
  await hosts.run('node1', 'touch /run/gate-slow');
  await hosts.run('node2', 'crm resource start slow');
  await hosts.until('node1', 'grep "start slow" /run/actions');

  await hosts.run('node3', 'rm /run/Dummy-unrelated.state');
  await hosts.until('node3', 'test -e /run/Dummy-unrelated.state');
  const recovery = ['start unrelated', 'stop unrelated', 'start unrelated'];
  t.match(await hosts.until('node2', 'crm_mon -1', /unrelated\s.*Started node3/), /slow\s.*Starting node1/);
  t.same(await actions('node3'), recovery, 'the unrelated service is recovered, and the dependant waits');

  await hosts.run('node1', 'rm /run/gate-slow; crm_resource --wait');
  t.same(await actions('node1'), ['start slow'], 'the slow start is neither interrupted nor repeated');
  t.same(await actions('node3'), [...recovery, 'start dependant'], 'the dependant starts afterwards');
  t.match(await hosts.run('node2', 'crmadmin -Dq'), 'node2', 'the DC has not changed');
  await assertNoProtocolErrors(t, hosts);
}

/** The command must let the start end, and neither interrupt nor repeat it. */
async function upgradeDuringStart(t: Test, hosts: DebianHosts, words: string): Promise<void> {
  await hosts.run('node2', 'crm -w resource stop slow');
  await hosts.run('node1', 'touch /run/gate-slow; : >/run/actions');
  await hosts.run('node2', 'crm resource start slow');
  await hosts.until('node1', 'grep "start slow" /run/actions');
  const fenced = hosts.fenced.length;
  const release = async (): Promise<void> => {
    await hosts.until('node1', "grep -qsa 'timeout=30[0]' /proc/[0-9]*/cmdline");
    await hosts.run('node1', 'rm /run/gate-slow');
  };
  await whileWriting(t, hosts, () => Promise.all([crm(hosts, `cluster upgrade -y ${words}`), release()]));
  t.match(await hosts.run('node2', 'crm_resource --wait; crm_mon -1'), /slow\s.*Started node1.*dependant\s.*Started/s);
  t.equal(await hosts.run('node1', 'cat /run/actions'), 'start slow\n');
  t.equal(hosts.fenced.length, fenced, 'no node was fenced');
}

/** In a login shell, the commands are those of the release that the node runs. */
const inLoginShell = (command: string): string => `bash -lc '${command}'`;

async function trialSummary(hosts: DebianHosts, host: string): Promise<string> {
  const status = await hosts.run(host, inLoginShell('crm status'));
  return /commit \S+ by \S+ will be rolled back at [^(]+/.exec(status)?.[0] ?? '';
}

async function beginTrial(t: Test, hosts: DebianHosts): Promise<void> {
  const before = await hosts.run('node1', SERVICES);
  await hosts.run('node1', inLoginShell('crm -w configure'), TRIAL);
  trial = { summary: await trialSummary(hosts, 'node1'), before, after: await hosts.run('node1', SERVICES) };
  t.match(trial.summary, 'by root');
  t.match(trial.after, /id="tried".*id="app-next"[^>]* score="60"/s);
}

async function checkPending(t: Test, hosts: DebianHosts): Promise<void> {
  await hosts.each(async (host) => {
    t.equal(await trialSummary(hosts, host), trial.summary, `the trial is pending on ${host}`);
    t.equal(await hosts.run(host, SERVICES), trial.after, `its change is in effect on ${host}`);
  });
}

async function checkRolledBack(t: Test, hosts: DebianHosts): Promise<void> {
  await hosts.each(async (host) => {
    await hosts.until(host, 'crm_resource --wait; test ! -e /run/Dummy-tried.state');
    t.notMatch(await hosts.run(host, inLoginShell('crm status')), /tried|Unconfirmed|Failed rollbacks/);
    t.equal(await hosts.run(host, SERVICES), trial.before, `the trial is reverted on ${host}`);
    const properties = await hosts.run(host, 'cibadmin -Q -o crm_config');
    const lost = [...acknowledged.keys()].filter((name) => !properties.includes(`name="${name}"`));
    t.same(lost, [], `later changes stay on ${host}`);
  });
}

async function suspendRestart(t: Test, hosts: DebianHosts): Promise<void> {
  const restart = 'setsid /usr/sbin/crm resource restart leased </dev/null >/dev/null 2>&1 & echo $! >/run/restart.pid';
  await hosts.run('node1', `touch /run/gate-leased; ${restart}`);
  await hosts.until('node1', 'cibadmin -Q -o resources | grep held-for');
  await hosts.run('node1', 'kill -STOP $(cat /run/restart.pid); rm /run/gate-leased; crm_resource --wait');
  t.match(await hosts.each((host) => hosts.run(host, 'cat /var/lib/pacemaker/cib/leases')), Array(3).fill('@node1'));
}

async function killRestart(t: Test, hosts: DebianHosts): Promise<void> {
  t.match(await hosts.run('node3', SERVICES), 'held-for', 'the lease has outlasted the downgrade of a node');
  await hosts.run('node1', 'kill -KILL $(cat /run/restart.pid)');
  await hosts.until('node1', 'test -e /run/Dummy-leased.state');
  await checkPending(t, hosts);
  await assertNoProtocolErrors(t, hosts);
}

const STAGES: Record<string, Stage> = {
  async 'the previous release runs the services'(t, hosts) {
    await installPackage(hosts, buildPackage('deb', previousBuild()));
    await hosts.each(async (host) => {
      await hosts.run(host, 'mkdir /usr/lib/ocf/resource.d/site; ln -s /bin/true /usr/local/bin/sitetool');
      await hosts.write(host, '/usr/lib/ocf/resource.d/site/App', AGENT, '755');
    });
    await formCluster(hosts);
    await hosts.run('node1', 'crm -w configure', RESOURCES);
    t.match(await hosts.until('node1', 'crm_resource --wait; crm_mon -1', /Promoted: \[/), /app.*Started node3/);
    await installPackage(hosts);
    original = await hosts.each((host) => hosts.run(host, SYSTEM_FILES));
  },
  'one node upgrades': (t, hosts) => upgrade(t, hosts, 'node2', ['node1', 'node3']),
  'a service fails over from the previous release': (t, hosts) => failOver(t, hosts, 'node3', 'node2'),
  'the others upgrade': (t, hosts) => upgrade(t, hosts, '', []),
  'a trial begins on this release': beginTrial,
  'a restart hangs under its lease': suspendRestart,
  'one node goes back': (t, hosts) => upgrade(t, hosts, '--back node3', ['node3']),
  'the restart is killed, and reverted beside the previous release': killRestart,
  'a service fails over to the previous release': (t, hosts) => failOver(t, hosts, 'node2', 'node3'),
  'both releases have the trial': checkPending,
  'the others go back': (t, hosts) => upgrade(t, hosts, '--back', hosts.names),
  async 'the trial outlasts the downgrade, and the previous release rolls it back'(t, hosts) {
    await checkPending(t, hosts);
    t.match(await hosts.run('node1', inLoginShell('crm configure rollback')), 'was rolled back');
    await checkRolledBack(t, hosts);
  },
  async 'a trial of the previous release outlasts the upgrade, and can be rolled back'(t, hosts) {
    await beginTrial(t, hosts);
    await upgrade(t, hosts, '', []);
    await checkPending(t, hosts);
    t.match(await crm(hosts, 'configure rollback'), 'was rolled back');
    await checkRolledBack(t, hosts);
  },
  async 'the upgrade has left nothing behind'(t, hosts) {
    t.same(await hosts.each((host) => hosts.run(host, SYSTEM_FILES)), original);
    await assertNoProtocolErrors(t, hosts);
  },
  // The remaining node has the longest uptime, so it becomes the DC.
  'two nodes go back': (t, hosts) => upgrade(t, hosts, '--back node1 node3', ['node1', 'node3']),
  'a DC of this release recovers a service during a slow start on the previous one': recoverDuringStart,
  'a node upgrades during its slow start': (t, hosts) => upgradeDuringStart(t, hosts, 'node1'),
  'it goes back during another': (t, hosts) => upgradeDuringStart(t, hosts, '--back node1'),
};

if (!hasPreviousCommit()) t.plan(0, `commit ${PREVIOUS_COMMIT} is not in this clone`);
else if (withDebianHosts([], previousBuild)) t.test('a rolling upgrade', (t) => runStages(t, { count: 3 }, STAGES));
