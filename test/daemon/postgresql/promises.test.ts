/** What health, the audit, plans, the scheduler and the exporter make of the agent's attributes. */
import t from 'tap';
import { predict } from '../../../lib/editing/impact.js';
import { assess } from '../../../lib/health/assess.js';
import { switchoverWarnings } from '../../../lib/patching/plan.js';
import { blockedCommits } from '../../../lib/patching/replicas/commits.js';
import { audit, isHarmful } from '../../../lib/prediction/audit.js';
import { consequenceText } from '../../../lib/prediction/audit-text.js';
import { baseline } from '../../../lib/prediction/engine/predict.js';
import { infrastructureOf } from '../../../lib/prediction/infrastructure.js';
import { metricsText } from '../../../tools/crm_exporter/metrics.js';
import type { ClusterReading } from '../../../tools/crm_exporter/reader.js';
import { servingParts } from '../../../tools/crm_exporter/roles.js';
import { primitive } from '../../harness/cib.js';
import { factsFor } from '../../lib/health/clusters.js';
import { DATABASE, World } from '../../lib/patching/world.js';

type Attributes = Record<string, string | number>;

const STANDBY = { 'db-state': 'streaming', 'db-readable': 'standby', 'master-db': 1000 };
const PRIMARY = { 'db-state': 'primary', 'db-readable': 'primary', 'master-db': 1010 };
const WITH_PRIMARY = '<rsc_colocation id="with" rsc="vip" with-rsc="dbs" with-rsc-role="Promoted" score="INFINITY"/>';

const worldOf = (a: Attributes = {}, b: Attributes = {}, c: Attributes = {}, constraints = ''): World =>
  new World({
    nodes: { a: { ...PRIMARY, ...a }, b: { ...STANDBY, ...b }, c: { ...STANDBY, ...c } },
    resources:
      DATABASE.replace('"pacemaker" type="Dummy"', '"metronome" type="PostgreSQL"') +
      primitive('vip') +
      primitive('read'),
    constraints: WITH_PRIMARY + constraints,
  });

const healthOf = ({ cib, now }: World) => assess(cib.clone(), factsFor({}), now);
const readingOf = ({ cluster }: World, node = 'a') => ({ cluster, node, isQuorate: true }) as ClusterReading;

async function noticesOfStandby(world: World, node: string): Promise<string> {
  const before = world.cib.clone();
  world.setAttribute(node, 'standby', 'on');
  return String((await predict(before, world.cib.clone(), world.now)).notices ?? '');
}

const BEHIND = { 'db-state': 'catching-up', 'master-db': '-INFINITY' };
const UNSCORED = { 'master-db': '-INFINITY' };
const LOSSES: Record<string, [ifLost: string | undefined, ofC: Attributes, fatal: string]> = {
  'all is well': ['a=writable b=writable c=writable', {}, ''],
  'too few witnesses': ['a=no-primary b=waiting c=writable', {}, 'ab'],
  'an excluded standby': ['a=waiting b=waiting c=writable', UNSCORED, 'ab'],
  'an unreachable standby': ['a=waiting b=writable c=writable', UNSCORED, 'a'],
  'a standby that is behind': ['a=writable b=writable c=writable', BEHIND, 'ab'],
  'a primary that publishes nothing': [undefined, {}, ''],
};

for (const [name, [ifLost, ofC, fatal]] of Object.entries(LOSSES))
  t.test(`the losses with ${name}`, async (t) => {
    const create = (): World => worldOf(ifLost ? { 'db-if-lost': ifLost } : {}, {}, ofC);
    const { cluster } = create();
    const health = healthOf(create());
    const consequences = [
      ...audit(baseline(cluster, infrastructureOf(cluster, undefined)), { nodes: true, resources: false }),
    ];
    for (const node of ['a', 'b', 'c']) {
      const consequence = consequences.find(({ failure }) => failure.node === node);
      const seen = [
        health.some((each) => each.code === 'no-failover' && each.node === node),
        consequence &&
          isHarmful(consequence) &&
          consequenceText(consequence).includes('db has no primary that can commit'),
        /commits of db will wait|db will have no primary/.test(await noticesOfStandby(create(), node)),
        blockedCommits(cluster, node).length > 0,
      ];
      t.same(seen, Array(4).fill(fatal.includes(node)), node);
    }
    const timed = health
      .filter(({ code, node }) => code === 'downtime' && node === 'a')
      .map(({ resource }) => resource);
    t.same(
      [timed.includes('db'), timed.includes('vip')],
      Array(2).fill(!fatal.includes('a')),
      'the promised downtimes',
    );
  });

t.test("the plan of a switchover quotes the new primary's warning", async (t) => {
  const world = worldOf({}, { 'db-warning': 'other rules' }, UNSCORED);
  const text = 'b may become the primary of db, but reports: other rules';
  t.same(switchoverWarnings(world.cluster, ['a']), [`Warning: ${text}`]);
  t.match(await noticesOfStandby(world, 'a'), text);
});

const OUTAGES: Record<string, [world: () => World, text?: string]> = {
  'a working database': [() => worldOf()],
  'waiting commits': [
    () => worldOf({ 'db-commits': 'waiting', 'db-reason': 'commits wait' }),
    'dbs cannot commit: its primary on a reports: commits wait',
  ],
  'no primary': [() => worldOf(UNSCORED, UNSCORED, UNSCORED), 'dbs cannot commit: it has no primary'],
};

for (const [name, [create, text]] of Object.entries(OUTAGES))
  t.test(`health and the metrics with ${name}`, async (t) => {
    const found = healthOf(create()).filter(({ code }) => code === 'database-unwritable');
    t.same(
      found.map((each) => [each.state, each.text]),
      text ? [['error', text]] : [],
    );
    t.match(metricsText(readingOf(create()), []), `metronome_database_writable{resource="db"} ${text ? 0 : 1}\n`);
  });

t.test('the metrics have the lag and the archive', async (t) => {
  const text = metricsText(readingOf(worldOf({ 'db-archive': 'failing' }, { 'db-lag': 'under 2 GiB' })), []);
  t.same(text.match(/^metronome_replica.*[1-9]$/gm), [
    'metronome_replica_archive_failing{resource="db",node="a"} 1',
    'metronome_replica_lag_bytes{resource="db",node="b"} 2147483648',
  ]);
});

t.test('the check of a replica needs a server that serves', async (t) => {
  const world = worldOf({}, { 'db-state': 'waiting' }, { 'db-state': 'copying' });
  world.setAttribute('c', 'db-readable', null);
  t.same(
    ['b', 'c'].map((node) => !!servingParts(readingOf(world, node), 'dbs', 'unpromoted')),
    [true, false],
  );
});

const colocation = (rsc: string, other: string, score: string, role = ''): string =>
  `<rsc_colocation id="${rsc}-${other}" rsc="${rsc}" with-rsc="${other}" score="${score}" ${role && `with-rsc-role="${role}"`}/>`;

for (const constraint of [
  colocation('read', 'dbs', 'INFINITY'),
  colocation('read', 'dbs', 'INFINITY', 'Promoted'),
  colocation('read', 'dbs', '50000', 'Unpromoted'),
  colocation('read', 'vip', 'INFINITY'),
])
  for (const [attribute, value] of [
    ['db-state', 'streaming'],
    ['db-readable', 'standby'],
  ])
    t.test(`a rule on ${attribute} does not move the primary: ${constraint}`, async (t) => {
      const rule = `<rsc_location id="l" rsc="read"><rule id="r" score="1000">
        <expression id="e" attribute="${attribute}" operation="eq" value="${value}"/></rule></rsc_location>`;
      const [found] = healthOf(worldOf({}, {}, {}, rule + constraint)).filter(
        ({ code, resource }) => code === 'downtime' && resource === 'db',
      );
      t.equal(found?.node, 'a');
    });
