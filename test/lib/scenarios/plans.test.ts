/** The wording and the limits of plans. `test/simulator/plans.test.ts` compares them with the daemons. */
import { writeFileSync } from 'node:fs';
import t, { type Test } from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { predictTransition } from '../../../lib/editing/impact/predict.js';
import { clusterOf, DATABASE, POWER, service, start, type TestedCluster } from './cluster.js';

const SITE = [
  POWER,
  DATABASE,
  ...['ip', 'fs', 'site'].map((id) => service(id, 'params x=1')),
  'group web fs site',
  'rsc_defaults resource-stickiness=100',
  'colocation with inf: ip dbs:Promoted',
  'order first Mandatory: dbs:promote ip:start',
  'order second Mandatory: ip web',
  'location home web 50: node1',
  'location away web inf: node3',
  'location primary dbs role=Promoted inf: node2',
].join('\n');
const SWITCHOVER = 'location switch dbs role=Promoted inf: node1';
const NIGHT = 'location night web rule -inf: date spec hours=22-23';

/** `web` prefers node1 and sticks to node3. The primary is on node2, with the highest score. */
async function displaced(t: Test): Promise<TestedCluster> {
  const cluster = await clusterOf(t.testdir(), SITE);
  start(cluster);
  rewrite(cluster, /(<transient_attributes id="2".*?"master-db" value=)"10"/s, '$1"20"');
  if (!(await cluster.run('configure delete away primary'))) throw new Error(cluster.output());
  return cluster;
}

function rewrite({ file, saved, session }: TestedCluster, pattern: RegExp, replacement: string): void {
  writeFileSync(file, saved().replace(pattern, replacement));
  session.dropWorkspace();
}

async function planOf({ run, step, output }: TestedCluster, edit: string): Promise<string> {
  if (!(await run('configure', edit))) throw new Error(output());
  const { said } = await step('impact');
  await run('undo', 'up');
  output();
  return said;
}

t.test('a plan follows the stop before a removal, and the aborts after it', async (t) => {
  const cluster = await displaced(t);
  for (const [edit, expected] of [
    ['set site.x 2', /Restart +site on node3 \([^)]*\)\nTotal/],
    [
      'delete fs',
      /Stop +fs on node3 \(deleted\)\n.*Move +site from node3 to node1 \(fs must stop before the change\)\n/,
    ],
    ['rename fs data', /Start +data on node1 \(renamed from fs\)\n/],
    [SWITCHOVER, /Move +site from node3 to node1 \(.*switch.*\) - may start on node3\n/],
    ['delete dbs', /^(?=.* db .*node1)(?=.* db .*node2)(?=.* db .*node3)/s],
  ] as const)
    t.match(await planOf(cluster, edit), expected, edit);
});

t.test('in a failover test, a resource keeps its place across an abort, except on Pacemaker', async (t) => {
  const cluster = await displaced(t);
  t.match(await cluster.test('scenario s\nstandby node2\nexpect web started on node3'), { ok: true });
  await cluster.run('configure property dc-version=2.1.5');
  t.match(await cluster.test('scenario s\nstandby node2\nexpect web started on node1'), { ok: true });
});

t.test('under our DC, a plan restarts in place, and only promotion scores cause alternatives', async (t) => {
  const cluster = await displaced(t);
  rewrite(cluster, /<node_state /g, '$&dc-term="x" ');
  for (const edit of ['delete fs', SWITCHOVER]) {
    const plan = await planOf(cluster, edit);
    t.match(plan, /Restart +site on node3/, edit);
    t.notMatch(plan, /may start|timing/, edit);
  }
  t.match(await planOf(cluster, 'set db.params.x 2'), /Restart +ip on node2 .* - may start on node1 or node3\n/);
});

t.test("pcs's checks see the first transition only", async (t) => {
  const { step, saved } = await displaced(t);
  const before = parseXml(saved());
  t.same(await step(`configure ${SWITCHOVER}`), { ok: true, said: '' });
  const { effects } = await predictTransition(before, parseXml(saved()), Date.UTC(2026, 0, 1));
  t.match(
    effects.find(({ subject }) => subject === 'site'),
    { what: 'Restart' },
  );
});

t.test('a plan follows a cleared failure', async (t) => {
  const cluster = await displaced(t);
  await cluster.run('configure delete web', 'configure location prefer site 50: node1');
  const count = '<nvpair id="count" name="fail-count-site#monitor_10000" value="1"/>';
  rewrite(cluster, /<transient_attributes id="3".*?(?=<nvpair)/s, `$&${count}`);
  t.match(await planOf(cluster, 'set site.x 2'), /Move +site from node3 to node1 .* - may start on node3/);
});

t.test('a plan names the interruptions by time rules that it introduces', async (t) => {
  const cluster = await displaced(t);
  t.match(
    await planOf(cluster, NIGHT),
    /^Nothing will.*\nFrom \S+ 22:00:00.*, by time rule night-rule:\n.*Stop +fs on node3/,
  );
  const from = (date: string) => planOf(cluster, `location late ip rule -inf: date gt ${date}`);
  t.match(await from('2026-01-01T00:30:00Z'), /time rule late-rule:.*Stop +ip.*Stop +site/s);
  t.notMatch(await from('2026-01-02T00:30:00Z'), /time rule/);
  t.notMatch(await planOf(cluster, NIGHT.replace('-inf', '5')), /time rule/);
  await cluster.run(`configure ${NIGHT}`);
  for (const edit of ['set site.x 2', 'location there web 500: node2', 'delete night'])
    t.notMatch(await planOf(cluster, edit), /time rule/, edit);
  t.match(await planOf(cluster, 'order third Mandatory: web power'), /night-rule:\n.*Stop +power .*\n$/);
});

t.test('a start is not both planned and deferred', async (t) => {
  const cluster = await displaced(t);
  await cluster.run(`configure ${service('old', 'meta is-managed=false')}`);
  t.notMatch(await planOf(cluster, service('fresh')), /Deferred/);
});

t.test('a plan invents nothing for an incomplete CIB', async (t) => {
  const cluster = await displaced(t);
  rewrite(cluster, /<lrm_resource id="ip".*?<\/lrm_resource>/gs, '$&$&');
  rewrite(cluster, /(<lrm_resource id=")ip("(?:(?!<\/lrm_resource>).)*<\/lrm_resource><lrm_resource)/gs, '$1hidden$2');
  t.notMatch(await planOf(cluster, 'set ip.x 2'), /hidden|Move|may start/, 'with the history of a hidden resource');
  rewrite(cluster, /<status>.*<\/status>/s, '<status/>');
  for (const edit of [SWITCHOVER, NIGHT, 'delete fs'])
    t.notMatch(await planOf(cluster, edit), / \* /, `without status: ${edit}`);
});

t.test('a remote node whose connection stops cleanly is not fenced', async (t) => {
  const cluster = await clusterOf(t.testdir(), [POWER, DATABASE, 'primitive far ocf:pacemaker:remote'].join('\n'));
  start(cluster);
  const plan = await planOf(cluster, 'location nowhere far rule -inf: defined #uname');
  t.match(plan, /Stop +far/);
  t.notMatch(plan, /Fence/);
});

t.test('previews and the commit agree on the renames of equal members', async (t) => {
  const site = [POWER, 'primitive w-a ocf:test:Service', 'primitive w-b ocf:test:Service', 'group w w-a w-b'];
  const cluster = await clusterOf(t.testdir(), site.join('\n'));
  start(cluster);
  const { said } = await cluster.step('configure rename -r w z --dry-run');
  t.match(said, /primitive z-b \(renamed from w-b\).*Stop +w-b .*renamed to z-b/s);
  const ifPlan = /Plan id: (\w+)/.exec(said)?.[1];
  await cluster.run('configure', 'rename -r w z');
  t.match((await cluster.step('plan')).said, `Plan id: ${ifPlan}`);
  Object.assign(cluster.session.options, { ifPlan });
  t.match(await cluster.step('commit'), { ok: true });
});

t.test('a move that depends on timing does not read as a split of the group', async (t) => {
  const site = [
    POWER,
    ...['ip', 'fs', 'app', 'site'].map((id) => service(id)),
    'group web fs app site',
    'rsc_defaults resource-stickiness=100',
    'order second Optional: ip app',
    'location home web 150: node1',
    'location away web inf: node3',
  ];
  const cluster = await clusterOf(t.testdir(), site.join('\n'));
  start(cluster);
  await cluster.run('configure delete away', 'configure', 'delete ip', 'set app.params.x 2');
  t.match((await cluster.step('impact')).said, /Move +fs .*\(only if all of group web moves, depending on timing\)/);
});

t.test('a plan for Pacemaker admits an abort between the stops and the starts', async (t) => {
  const members = (group: string): string[] => [...'abcdefg'].map((letter) => `${group}-${letter}`);
  const cluster = await clusterOf(
    t.testdir(),
    [
      POWER,
      DATABASE,
      ...['nfs', 'shop'].flatMap((id) => [
        ...members(id).map((member) => service(member)),
        `group ${id} ${members(id).join(' ')}`,
      ]),
      'rsc_defaults resource-stickiness=100',
      'order nfs-first Mandatory: nfs shop',
      'location home shop 50: node1',
      'location shop-away shop inf: node2',
      'location nfs-away nfs inf: node3',
      'location primary dbs role=Promoted inf: node1',
    ].join('\n'),
  );
  start(cluster);
  await cluster.run('configure delete shop-away nfs-away');
  const { said } = await cluster.step('--dry-run node standby node3');
  // The group is free to move only if the abort comes after its last stop, and before its first start.
  t.match(said, /Restart +shop-a on node2 .* - may start on node1\n/);
});

t.test('the end of maintenance mode is not the whole cause', async (t) => {
  const resources = ['a', 'b'].map((id) => service(id, 'params x=1'));
  const cluster = await clusterOf(
    t.testdir(),
    [POWER, ...resources, 'group g a b', 'location home g 5: node1'].join('\n'),
  );
  start(cluster);
  await cluster.run('configure property maintenance-mode=true');
  const suspended = cluster.saved();
  for (const [edit, expected] of [
    ['node standby node1', /Move +b from node1 to node. \(maintenance-mode is false; node1 is in standby\)/],
    ['configure location off g -inf: node1', /Move +a .* \(maintenance-mode is false; location constraint off\)/],
    ['configure location to g 50: node3', /Move +a .* \(maintenance-mode is false; location constraint to\)/],
    ['resource stop b', /Stop +b on node1 \(maintenance-mode is false; target-role is Stopped\)/],
    ['resource param b set x 2', /Restart +b on node1 \(maintenance-mode is false; its definition has changed\)/],
  ] as const) {
    rewrite(cluster, /.*/s, suspended);
    await cluster.step(edit);
    t.match(await planOf(cluster, 'property maintenance-mode=false'), expected, edit);
  }
});

t.test('a later action has the cause that its own transition records', async (t) => {
  const statements = [
    POWER,
    DATABASE,
    service('web'),
    'primitive flag ocf:pacemaker:attribute params name=up',
    'location flag-home flag inf: node1',
    'location web-up web rule -inf: not_defined up or up eq 0',
    'location db-up dbs rule -inf: not_defined up or up eq 0',
  ];
  const cluster = await clusterOf(t.testdir(), statements.join('\n'));
  start(cluster);
  const said = await planOf(cluster, 'set flag.meta.target-role Stopped');
  t.match(said, /Stop +web on node1 \(location constraint web-up .*\bup\b.*\)\n/);
  t.notMatch(said, 'promotion scores');
});

t.test('a demotion after maintenance mode names the missing scores', async (t) => {
  const cluster = await clusterOf(t.testdir(), [POWER, DATABASE].join('\n'));
  start(cluster);
  await cluster.run('configure property maintenance-mode=true');
  rewrite(cluster, /<nvpair [^>]*name="master-db"[^>]*>/g, '');
  t.match(
    await planOf(cluster, 'property maintenance-mode=false'),
    /Demote +db:\d .*\(maintenance-mode is false; no instance of dbs can be promoted: no promotion score exists/,
  );
});
