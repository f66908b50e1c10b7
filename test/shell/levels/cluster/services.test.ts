import t from 'tap';
import { CibError } from '../../../../cib/result/error.js';
import { memoryClient } from '../../../../lib/clients/cib/memory.js';
import { primitive } from '../../../harness/cib.js';
import { install } from '../../../lib/hosts/fake.js';
import { cibOf, NOW } from '../../../lib/scheduler/placed.js';
import { CONF, nodes, willing } from './nodes.js';

t.test('start, stop, enable and disable default to the local node', async (t) => {
  const { step, node } = nodes(t.testdir(), { program: willing });
  t.same(await step('cluster start'), {
    ok: true,
    said: 'INFO: Cluster services started on host\n',
    log: ['host: systemctl start corosync.service', 'host: systemctl start pacemaker.service'],
  });
  t.same(await step('cluster start'), {
    ok: true,
    said: 'INFO: Cluster services already started on host\n',
    log: [],
  });
  t.same([node('host').isReleased, node('gamma').isReleased], [true, undefined]);
  t.equal((await step('cluster start --all')).said.split('\n').length, 4);
  t.ok(node('gamma').services.get('pacemaker')?.active);
  t.same((await step('cluster stop beta')).log, [
    'beta: systemctl stop pacemaker.service',
    'beta: systemctl stop corosync.service',
  ]);
  t.same((await step('cluster stop beta')).said, 'INFO: Cluster services already stopped on beta\n');
  t.same((await step('cluster restart gamma')).log, [
    'gamma: systemctl stop pacemaker.service',
    'gamma: systemctl stop corosync.service',
    'gamma: systemctl start corosync.service',
    'gamma: systemctl start pacemaker.service',
  ]);
  t.same(await step('cluster enable beta gamma'), {
    ok: true,
    said: 'INFO: Cluster services enabled on beta\nINFO: Cluster services enabled on gamma\n',
    log: ['pacemaker', 'corosync'].flatMap((unit) =>
      ['beta', 'gamma'].map((name) => `${name}: systemctl enable ${unit}.service`),
    ),
  });
  t.ok(node('beta').services.get('pacemaker')?.enabled);
  t.same((await step('cluster disable --now gamma')).log, [
    'gamma: systemctl disable pacemaker.service',
    'gamma: systemctl disable corosync.service',
    'gamma: systemctl stop pacemaker.service',
    'gamma: systemctl stop corosync.service',
  ]);
});

t.test('the qdevice starts and stops with the nodes', async (t) => {
  const conf = `${CONF}quorum {\n\tdevice {\n\t\tmodel: net\n\t}\n}\n`;
  const { step, node } = nodes(t.testdir(), { conf });
  install(node('host'), 'corosync-qdevice');
  t.match((await step('cluster start')).log, [/corosync/, /start corosync-qdevice/, /pacemaker/]);
  t.match((await step('cluster stop')).log, [/stop pacemaker/, /stop corosync-qdevice/, /stop corosync\.service/]);
  t.match((await step('cluster enable')).log, [
    /enable pacemaker/,
    /enable corosync\.service/,
    /enable corosync-qdevice/,
  ]);
});

t.test('failures are reported for each node', async (t) => {
  const { step, node } = nodes(t.testdir());
  node('beta').down = true;
  node('gamma').services.delete('pacemaker');
  const started = await step('cluster start --all');
  t.notOk(started.ok);
  t.match(started.said, /INFO: Cluster services started on host\n/);
  t.match(started.said, /ERROR: beta: cannot be reached by ssh\n/);
  t.match(started.said, /ERROR: gamma: cannot start pacemaker: Unit pacemaker\.service not found\.\n/);
  for (const [line, said] of [
    ['cluster start --all beta', 'ERROR: cluster.start: Should either use --all or specific node(s)\n'],
    ['cluster stop delta', 'ERROR: cluster.stop: Node "delta" is not a cluster node\n'],
    ['cluster start --now', /Unknown option --now/],
  ] as const)
    t.match(await step(line), { ok: false, said, log: [] }, line);
});

t.test('stop is refused without a DC', async (t) => {
  const { step, node } = nodes(t.testdir(), { outside: { currentDc: async () => undefined } });
  await step('cluster start');
  const refused = await step('cluster stop');
  t.match(refused, { ok: false, said: /No DC found currently/, log: [] });
  t.ok(node('host').services.get('corosync')?.active);
  const alone = nodes(t.testdir(), { cib: '<cib/>', env: { CIB_file: '/nonexistent' }, conf: '' });
  t.match(await alone.step('cluster start --all'), { ok: false, said: /Cannot get the node list from cluster/ });
});

t.test('--follow does not prevent a stop while the CIB cannot be read', async (t) => {
  const cib = () => Promise.reject(new CibError('ENOTCONN', 'the CIB manager is down'));
  const { step } = nodes(t.testdir(), { program: willing, options: { follow: true }, outside: { cib } });
  await step('cluster start');
  t.match(await step('cluster stop'), {
    ok: true,
    said: /WARNING: there will be no verdict: the CIB manager is down/,
    log: [/stop pacemaker/, /stop corosync/],
  });
});

t.test('the local node has a plan also if its name is not the host name', async (t) => {
  const name = 'host.example.com';
  const xml = cibOf({
    nodes: [name, 'beta', 'gamma'],
    resources: primitive('web'),
    constraints: ['beta', 'gamma']
      .map((node) => `<rsc_location id="not-${node}" rsc="web" node="${node}" score="-INFINITY"/>`)
      .join(''),
    active: { web: name },
  });
  const { step } = nodes(t.testdir(), {
    program: willing,
    now: NOW,
    // No address may be one of this machine.
    conf: CONF.replace('name: host', `name: ${name}`).replace(/ring0_addr: 10\.0\.0/g, 'ring0_addr: link'),
    outside: { cib: async () => memoryClient(xml, 'crm', undefined) },
  });
  await step('cluster start');
  t.match(await step('cluster stop'), { ok: true, said: /Lasting outage: web/ });
});

t.test('a node whose CIB was edited by hand starts first', async (t) => {
  const { step, session } = nodes(t.testdir());
  await session.outside.runner?.write('gamma', '/var/lib/pacemaker/cib/cib.xml', '<cib/>');
  const { log } = await step('cluster start --all');
  t.same(log.filter((line) => line.includes(' start ')).slice(0, 2), [
    'gamma: systemctl start corosync.service',
    'gamma: systemctl start pacemaker.service',
  ]);
});
