/** A client's connection through the HAProxy backend of docs/monitoring.md, during a refresh and upgrades. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { formCluster, installPackage, ROOT } from '../harness/debian/cluster.js';
import { addressOf, type DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';
import { disableThrottling } from '../harness/debian/outages.js';
import { futurePackage } from '../harness/debian/releases.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const BALANCER_PORT = 5000;
const ECHO_PORT = 5432;
const CHECK_INTERVAL_MS = 100;

/** Its probe outlasts two of HAProxy's checks. */
const SLOW_AGENT = `#!/bin/sh
[ "$1 \${OCF_RESKEY_CRM_meta_interval:-0}" != "monitor 0" ] || sleep 4
exec /usr/lib/ocf/resource.d/pacemaker/Stateful "$@"\n`;

const RESOURCES = `primitive db ocf:pacemaker:Slow op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
clone dbs db meta promotable=true
location home dbs role=Promoted 100: node2
commit`;

/** The checks go to the hosts, and the clients to an echo server in this process. */
function startBalancer(t: Test): void {
  const [backend = ''] = /^backend primary[^`]*/m.exec(readFileSync(join(ROOT, 'docs/monitoring.md'), 'utf8')) ?? [];
  const servers = backend.replace(/(node\d):5432/g, (_, node) => `127.0.0.1:${ECHO_PORT} addr ${addressOf(node)}`);
  const frontend = `frontend clients\n bind 127.0.0.1:${BALANCER_PORT}\n default_backend primary`;
  writeFileSync('/run/haproxy.cfg', `defaults\n timeout connect 5s\n${frontend}\n${servers}`);
  const echo = createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(ECHO_PORT, '127.0.0.1');
  const haproxy = spawn('haproxy', ['-db', '-f', '/run/haproxy.cfg'], { stdio: 'ignore' });
  t.teardown(() => {
    haproxy.kill();
    echo.close();
  });
}

const statusOf = (node: string): Promise<string> =>
  fetch(`http://${addressOf(node)}:9665/resources/db/promoted`).then(
    async (reply) => `${reply.status} ${await reply.text()}`,
    () => 'no answer',
  );

async function echoes(socket: Socket): Promise<boolean> {
  if (socket.destroyed) return false;
  socket.write('x');
  return Promise.race([once(socket, 'data').then(() => true), once(socket, 'close').then(() => false)]).catch(
    () => false,
  );
}

async function connectClient(): Promise<Socket> {
  for (; ; await sleep(CHECK_INTERVAL_MS)) {
    const client = connect(BALANCER_PORT, '127.0.0.1').on('error', () => {});
    if (await echoes(client)) return client;
  }
}

/** Asserts that a connection outlasts a task, and that only node2 claims the role meanwhile. */
async function undisturbed(t: Test, hosts: DebianHosts, task: () => Promise<unknown>): Promise<void> {
  const client = await connectClient();
  const primaries = new Set<string>();
  let isDone = false;
  const watch = async (node: string): Promise<void> => {
    for (; !isDone; await sleep(CHECK_INTERVAL_MS)) {
      const status = await statusOf(node);
      if (status.startsWith('200')) primaries.add(node);
      else if (node === 'node2') t.comment(`${node}: ${status}`);
    }
  };
  await Promise.all([...hosts.names.map(watch), task().finally(() => (isDone = true))]);
  t.ok(await echoes(client), 'the connection has survived');
  t.same([...primaries], ['node2']);
  client.destroy();
}

const STAGES: Record<string, Stage> = {
  async 'a refresh'(t, hosts) {
    await installPackage(hosts);
    await formCluster(hosts);
    await disableThrottling(hosts);
    await hosts.each(async (host) => {
      await hosts.write(host, '/usr/lib/ocf/resource.d/pacemaker/Slow', SLOW_AGENT, '755');
      await hosts.run(host, 'echo LISTEN=0.0.0.0:9665 >/etc/default/crm_exporter; systemctl start crm_exporter');
    });
    await hosts.run('node1', 'crm -w configure', RESOURCES);
    await hosts.until('node1', 'crm_resource --wait; crm_mon -1', /Promoted: \[ node2 \]/);
    await undisturbed(t, hosts, () => hosts.run('node1', 'crm -w resource refresh db; crm -w resource refresh'));
  },

  async 'an upgrade of all nodes'(t, hosts) {
    await installPackage(hosts, futurePackage());
    await undisturbed(t, hosts, () => hosts.run('node1', 'crm cluster upgrade -y'));
  },

  async 'an upgrade that is abandoned while the primary has no daemons'(t, hosts) {
    await hosts.write(
      'node2',
      '/run/systemd/system/pacemaker.service.d/fail.conf',
      '[Service]\nRestart=no\nExecStartPre=false\n',
    );
    // With fencing, the cluster would reset node2 before it promotes another node.
    await hosts.run('node2', 'systemctl daemon-reload; crm -w configure property stonith-enabled=false');
    await undisturbed(t, hosts, async () => {
      t.not((await hosts.attempt('node1', 'crm cluster upgrade -y --back node2')).status, 0);
      await hosts.run('node1', 'crm_attribute -n maintenance-mode -v false');
      await hosts.until('node1', 'crm_resource --wait; crm_mon -1', /Promoted: \[ node[13] \]/);
    });
    const client = await connectClient();
    await Promise.all([once(client.resume(), 'close').catch(() => {}), hosts.run('node2', 'systemctl stop corosync')]);
    const statuses = await Promise.all(hosts.names.map(statusOf));
    t.match(statuses[1], /^503/, 'it gives the role up when it leaves Corosync');
    t.equal(statuses.filter((status) => status.startsWith('200')).length, 1);
  },
};

if (spawnSync('haproxy', ['-v']).error) t.plan(0, 'needs haproxy');
else if (withDebianHosts())
  t.test('role checks', (t) => {
    startBalancer(t);
    return runStages(t, { count: 3 }, STAGES);
  });
