/** Plans and patch runs on a database whose commits wait for standbys. */
import t from 'tap';
import type { Element } from '../../../cib/xml/element.js';
import { predictOnNodes } from '../../../lib/editing/impact/nodes.js';
import { type Impact, predict } from '../../../lib/editing/impact.js';
import { setTransient } from '../../../lib/editing/operations.js';
import { objectionToInterruptions } from '../../../lib/editing/plan/safeguards.js';
import { advance } from '../../../lib/patching/machine.js';
import { planOrder, planText, switchoverWarnings } from '../../../lib/patching/plan.js';
import { NOT_PROBED } from '../../../lib/patching/replicas/readiness.js';
import { Consent } from '../../../shell/change/consent.js';
import { primitive } from '../../harness/cib.js';
import { DATABASE, World } from './world.js';

const NODES = ['a', 'b', 'c'];
const STANDBYS = {
  ready: { 'db-state': 'streaming', 'master-db': 1000 },
  excluded: { 'db-state': 'streaming', 'master-db': '-INFINITY' },
  behind: { 'db-state': 'catching-up', 'master-db': '-INFINITY' },
  disconnected: { 'db-state': 'waiting', 'master-db': '-INFINITY' },
};

const worldOf = (
  c: keyof typeof STANDBYS,
  ofPrimary: Record<string, string | number> = {},
  { resources = '', constraints = '' } = {},
): World =>
  new World({
    nodes: { a: { 'db-state': 'primary', 'master-db': 1010, ...ofPrimary }, b: STANDBYS.ready, c: STANDBYS[c] },
    resources: DATABASE.replace('"pacemaker" type="Dummy"', '"metronome" type="PostgreSQL"') + resources,
    constraints,
  });

async function noticesOfStandby(world: World, node: string): Promise<string> {
  const before = world.cib.clone();
  world.setAttribute(node, 'standby', 'on');
  const { notices } = await predict(before, world.cib.clone(), world.now);
  world.setAttribute(node, 'standby', null);
  return notices?.join('\n') ?? '';
}

function firstEffect({ cluster, now }: World, node: string, commands = new Map<string, string>()) {
  const state = { node, isReboot: false, timeoutMs: 1000, former: undefined, isAborted: false };
  const host = { stack: 'running', job: 'none', awaitsReboot: false } as const;
  return advance(state, { now, cluster, host, essential: [], readiness: { ...NOT_PROBED, commands } }).effect;
}

t.test('every plan names the nodes without which commits wait, and a patch run waits for them', async (t) => {
  for (const [c, required, needed] of [
    ['ready', 1, ''],
    ['ready', 2, 'abc'],
    ['excluded', 1, 'ab'],
    ['behind', 1, 'ab'],
    ['disconnected', 1, 'ab'],
    ['disconnected', undefined, 'ab'],
    ['disconnected', 0, ''],
  ] as const) {
    const world = worldOf(c, required === undefined ? {} : { 'db-required-standbys': required });
    const patch = planText(planOrder(world.cluster, NODES)).join('\n');
    for (const node of NODES) {
      const stop = predictOnNodes(world.cluster, { kind: 'stop', nodes: [node] }, undefined).impact;
      const seen = [
        (await noticesOfStandby(world, node)).includes(`commits of db will wait: without ${node},`),
        String(stop.notices).includes('commits of db will wait'),
        patch.includes(`commits of db wait until ${node} returns`),
        firstEffect(world, node).kind === 'wait',
      ];
      t.same(seen, Array(4).fill(needed.includes(node)), `${node}, with c ${c} and ${required} required`);
      if (needed.includes(node)) t.notMatch(patch, `${node}: no interruption`);
    }
  }
});

t.test('a readiness command accepts that commits wait', async (t) => {
  t.match(firstEffect(worldOf('behind'), 'b'), { reason: /accept that with --ready 'db=true'$/ });
  t.match(firstEffect(worldOf('behind'), 'b', new Map([['db', 'true']])), { kind: 'begin' });
});

t.test('the plan of a switchover names the logical slots', async (t) => {
  const world = worldOf('ready', { 'db-logical-slots': 'audit, search' });
  t.match(await noticesOfStandby(world, 'a'), 'db loses the logical replication slots audit, search');
  t.equal(await noticesOfStandby(world, 'b'), '');
  t.match(switchoverWarnings(world.cluster, NODES), [/audit, search$/]);
  t.same(switchoverWarnings(world.cluster, ['b']), []);
});

function impactOfRequest(world: World, node: string, name: string) {
  const target = { id: node, name: node, remote: false };
  const { cib } = setTransient(world.cib, target, new Map([[name, '1']]), undefined, []);
  return predict(world.cib.clone(), cib as Element, world.now);
}

const actionsOf = ({ effects }: Impact): string[] =>
  effects.map(({ what, subject, from, to }) => `${what} ${subject.split(':')[0]} ${to ?? from}`).sort();

t.test('the plan of an accepted loss has the switchover, and the databases that are replaced', async (t) => {
  const constraints = '<rsc_colocation id="with" rsc="vip" with-rsc="dbs" with-rsc-role="Promoted" score="INFINITY"/>';
  const world = worldOf('disconnected', {}, { resources: primitive('vip'), constraints });
  const impact = await impactOfRequest(world, 'c', 'db-accept-loss');
  t.same(actionsOf(impact), ['Demote db a', 'Move vip c', 'Promote db c', 'Restart db a', 'Restart db b']);
  t.match(impact.notices, [/replaces the database of db on all other nodes with that of c: .* lost/]);
  t.equal(new Consent().take(impact, world.cib).interruptions.length, 4);
  t.match(objectionToInterruptions({ impact })?.message, /would interrupt .*db/);
});

t.test('the plan of a new copy restarts that standby, and warns if commits wait for it', async (t) => {
  const impact = await impactOfRequest(worldOf('behind'), 'b', 'db-copy-again');
  t.same(actionsOf(impact), ['Restart db b']);
  t.match(impact.notices, [/replaces the database of db on b with a copy/, /commits of db will wait: without b,/]);
  t.ok(objectionToInterruptions({ impact }));
});

t.test('a request that the primary ignores, or that is pending already, has no impact', async (t) => {
  const world = worldOf('ready');
  for (const name of ['db-accept-loss', 'db-copy-again'])
    t.same(Object.entries(await impactOfRequest(world, 'a', name)), Object.entries({ effects: [], interrupts: false }));
  world.setAttribute('b', 'db-accept-loss', '1');
  t.same(actionsOf(await impactOfRequest(world, 'b', 'other')), []);
});
