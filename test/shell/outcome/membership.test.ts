/** Verdicts while a node leaves, joins or returns. */

import t, { type Test } from 'tap';
import type { Element } from '../../../cib/xml/element.js';
import { predictOnNodes } from '../../../lib/editing/impact/nodes.js';
import { scheduleConfigured } from '../../../lib/editing/impact.js';
import { Follower } from '../../../lib/outcome/follower.js';
import type { Outcome } from '../../../lib/outcome/outcome.js';
import { ResultLog } from '../../../lib/outcome/result-log.js';
import type { SteppedCluster } from '../../harness/stepped-cluster.js';
import { shop } from './cluster.js';

const stateOf = ({ root }: SteppedCluster, node: string): Element =>
  root.child('status')?.child('node_state', node) as Element;

/** `copy` and `pg` run on both nodes. The other resources, and the primary, prefer n1. */
async function fencedShop(t: Test): Promise<SteppedCluster> {
  const cluster = shop(t);
  for (const line of [
    'configure primitive power stonith:fence_dummy',
    'configure property stonith-enabled=true',
    'configure primitive copy ocf:pacemaker:Dummy',
    'configure clone copies copy',
    'configure primitive pg ocf:pacemaker:Stateful',
    'configure clone pgs pg meta promotable=true',
    'node attribute n1 set master-pg 10',
    'node attribute n2 set master-pg 5',
    'configure property no-quorum-policy=ignore',
    'configure location power-home power 10: n2',
  ])
    t.match(await cluster.run(`crm -F -w ${line}`), { status: 0 }, line);
  return cluster;
}

/** Follows the fencing of n1, which is a member again by the first check. */
async function fence(cluster: SteppedCluster, isStopped: boolean): Promise<Outcome> {
  const { client, waiter } = cluster.direct();
  // Without its history, the simulation would reuse these keys for new requests.
  for (const entry of stateOf(cluster, 'n1').walk()) {
    const key = entry.get('transition-key');
    if (key) entry.set('transition-key', key.replace(/.$/, '0'));
  }
  const log = await ResultLog.open(client);
  const present = await scheduleConfigured(log.before, waiter.now().getTime());
  const impact = predictOnNodes(present, { kind: 'reboot', nodes: ['n1'] }, undefined).impact;
  const context = { ...waiter, attributes: () => Promise.reject(new Error('unused')) };
  const follower = await Follower.of(log, { impact, absent: ['n1'] }, context);
  if (isStopped) stateOf(cluster, 'n1').child('lrm')?.remove();
  await cluster.call({ operation: 'noop' });
  return follower.follow();
}

t.test('what starts anew on a fenced node that has rejoined is no deviation', async (t) => {
  const cluster = await fencedShop(t);
  cluster.actions.length = 0;
  const { verdict, deviations } = await fence(cluster, true);
  t.ok(['start copy', 'start db', 'promote pg'].every((action) => cluster.actions.includes(action)));
  t.same({ verdict, deviations }, { verdict: 'as-planned', deviations: [] });
});

t.test('what has outlasted the fencing of its node is one', async (t) => {
  const { verdict, deviations } = await fence(await fencedShop(t), false);
  t.equal(verdict, 'elsewhere');
  for (const line of [
    'copy is still running on n1',
    'pg is promoted on n1, not on n2',
    'db is running on n1, not on n2',
  ])
    t.ok(deviations.includes(line), line);
});

t.test('an instance that has stopped and started is not called still running', async (t) => {
  const cluster = await fencedShop(t);
  const lines = ['crm node online n1'];
  const step = async (): Promise<void> => {
    if (!cluster.running.has('copy@n1')) for (const line of lines.splice(0)) await cluster.run(line);
  };
  const { output } = await cluster.run('crm --follow node standby n1', { step });
  t.match(output, /copy is running on n1 again/);
});

for (const [change, attributes, text] of [
  ['joins', { crmd: 'online', join: 'member', expected: 'member', 'boot-id': 'second' }, /n2 joined the cluster/],
  ['leaves', { in_ccm: 'false' }, /n2 was fenced or left/],
] as const)
  t.test(`the verdict says that a pending node ${change}`, async (t) => {
    const cluster = await fencedShop(t);
    await cluster.run('crm -w node standby n2');
    const record = (values: Readonly<Record<string, string>>): void => {
      for (const [name, value] of Object.entries(values)) stateOf(cluster, 'n2').set(name, value);
    };
    record({ crmd: 'offline', join: 'down', expected: 'down', 'boot-id': 'first' });
    cluster.failing.add('start web');
    const step = async (kind: string): Promise<void> => (kind === 'sleep' ? record(attributes) : undefined);
    const { output } = await cluster.run('crm --follow configure set web.params.fake 1', { step });
    t.match(output, text);
    t.equal(output.match(/meanwhile/g)?.length, 1);
  });
