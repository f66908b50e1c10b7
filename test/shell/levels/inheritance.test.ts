/** A selection with a container and its members sets an inherited meta-attribute on the container. */
import t from 'tap';
import { CLUSTER, clusterBench, found } from './cluster.js';

const meta = (id: string, name: string, value: string): string =>
  `<meta_attributes id="${id}-meta"><nvpair id="${id}-value" name="${name}" value="${value}"/></meta_attributes>`;
const AGENT = 'class="ocf" provider="heartbeat" type="Thing"';

/** @param own the meta-attributes of resources and templates, by id */
const cibWith = (own: Readonly<Record<string, string>> = {}): string =>
  CLUSTER.replace(
    /<resources>.*<\/tags>/s,
    `<resources>
      <template id="daemon" ${AGENT}>${own['daemon'] ?? ''}</template>
      <group id="wiki">
        <primitive id="wiki-ip" ${AGENT}>${own['wiki-ip'] ?? ''}</primitive>
        <primitive id="wiki-web" template="daemon"/>
      </group>
      <clone id="db">${meta('db', 'promotable', 'true')}
        <group id="db-group"><primitive id="db-server" ${AGENT}>${own['db-server'] ?? ''}</primitive></group>
      </clone>
    </resources>
    <constraints/>
    <tags><tag id="parts"><obj_ref id="wiki-ip"/><obj_ref id="wiki"/></tag></tags>`,
  ).replace(/<lrm .*<\/lrm>/s, '');

const values = (saved: string, name: string): string =>
  found(saved, 'nvpair', { name })
    .map((pair) => `${pair.parent?.parent?.id}=${pair.get('value')}`)
    .sort()
    .join(' ');

t.test('only the container gets the value', async (t) => {
  const cases: [lines: string[], name: string, expected: string][] = [
    [["resource stop 'wiki*'", "resource start 'wiki*'", 'resource stop wiki'], 'target-role', 'wiki=Stopped'],
    [["resource stop 'wiki*'", 'resource start wiki'], 'target-role', 'wiki=Started'],
    [["resource start '*'", 'resource stop wiki'], 'target-role', 'db=Started wiki=Stopped'],
    [['resource stop parts'], 'target-role', 'wiki=Stopped'],
    [['resource stop wiki-ip wiki'], 'target-role', 'wiki=Stopped'],
    [["resource stop 'wiki-*'"], 'target-role', 'wiki-ip=Stopped wiki-web=Stopped'],
    [['resource stop daemon'], 'target-role', 'daemon=Stopped'],
    [["resource unmanage 'wiki*'", 'resource manage wiki'], 'is-managed', 'wiki=true'],
    [["resource maintenance 'db*'"], 'maintenance', 'db=true'],
    [["maintenance on 'wiki*'"], 'maintenance', 'wiki=true'],
    [["resource meta 'wiki*' set target-role Stopped"], 'target-role', 'wiki=Stopped'],
    [["resource demote 'db*'"], 'target-role', 'db=Unpromoted'],
  ];
  for (const [lines, name, expected] of cases) {
    const { run, saved, output } = clusterBench(t.testdir(), { cib: cibWith() });
    t.ok(await run(...lines), lines.join('; '));
    t.notMatch(output(), 'overridden', lines.join('; '));
    t.equal(values(saved(), name), expected, lines.join('; '));
  }
});

t.test('a selected member keeps a stop of its own', async (t) => {
  const cib = cibWith({ 'wiki-ip': meta('wiki-ip', 'target-role', 'Stopped') });
  const { run, saved } = clusterBench(t.testdir(), { cib });
  t.ok(await run("resource stop 'wiki*'", 'resource start wiki'));
  t.equal(values(saved(), 'target-role'), 'wiki-ip=Stopped wiki=Started');
});

t.test('a selected member does not keep another value', async (t) => {
  const cases: [owner: string, line: string, expected: string][] = [
    ['wiki-ip', "resource stop 'wiki*'", 'wiki=Stopped'],
    ['db-server', "resource stop 'db*'", 'db=Stopped'],
    ['daemon', "resource stop '*'", 'db=Stopped wiki=Stopped'],
    ['daemon', "resource stop 'wiki*'", 'daemon=Started wiki-web=Stopped wiki=Stopped'],
    ['wiki-ip', "resource meta 'wiki*' set target-role Stopped", 'wiki-ip=Stopped wiki=Stopped'],
    ['db-server', "resource demote 'db*'", 'db-server=Unpromoted db=Unpromoted'],
  ];
  for (const [owner, line, expected] of cases) {
    const cib = cibWith({ [owner]: meta(owner, 'target-role', 'Started') });
    const { run, saved, output } = clusterBench(t.testdir(), { cib });
    t.ok(await run(line), `${line}: ${output()}`);
    t.equal(values(saved(), 'target-role'), expected, `${line}, with a value in ${owner}`);
  }
});

t.test('a query still answers for the members', async (t) => {
  const { run, output } = clusterBench(t.testdir(), { cib: cibWith({ 'wiki-ip': meta('ip', 'priority', '3') }) });
  await run('resource meta wiki set resource-stickiness 5');
  output();
  await run("resource meta 'wiki*' show resource-stickiness");
  t.equal(output(), 'wiki-ip: 5\nwiki-web: 5\nwiki: 5\n');
});

t.test('a member that defeats the stop of its group is named with the remedy', async (t) => {
  const cib = cibWith({
    'wiki-ip': meta('ip', 'target-role', 'Started'),
    daemon: meta('daemon', 'target-role', 'Started'),
  }).replace(
    '<crm_config/>',
    '<crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>',
  );
  const { run, output, saved } = clusterBench(t.testdir(), { cib });
  t.ok(await run('resource stop wiki'));
  t.match(output(), /\nWARNING: to remove target-role from wiki-ip, repeat the command with --yes\n$/);
  await run('resource why wiki');
  t.match(output(), 'target-role of wiki is Stopped, but wiki-ip overrides it with Started');
  t.ok(await run('resource stop wiki --force'));
  t.notMatch(output(), 'with --force', 'which leaves a template as it is');
  t.equal(values(saved(), 'target-role'), 'daemon=Started wiki=Stopped');
});

t.test("the end of a member's maintenance does not exempt it from that of its group", async (t) => {
  const cases: [lines: string[], name: string, expected: string][] = [
    [['resource maintenance wiki-ip', 'resource maintenance wiki-ip off'], 'maintenance', ''],
    [['maintenance on wiki-ip', 'maintenance off wiki-ip', 'maintenance off wiki-ip'], 'maintenance', ''],
    [['resource unmanage db-server', 'resource manage db-server', 'resource unmanage db'], 'is-managed', 'db=false'],
    // An exception to the group's value is kept.
    [['resource maintenance wiki', 'resource maintenance wiki-ip off'], 'maintenance', 'wiki-ip=false wiki=true'],
    [['resource unmanage db', 'resource manage db-server'], 'is-managed', 'db-server=true db=false'],
    [
      ['configure rsc_defaults is-managed=false', 'resource manage wiki-ip'],
      'is-managed',
      'undefined=false wiki-ip=true',
    ],
  ];
  for (const [lines, name, expected] of cases) {
    const { run, saved, output } = clusterBench(t.testdir(), { cib: cibWith() });
    t.ok(await run(...lines), output());
    t.equal(values(saved(), name), expected, lines.join('; '));
  }
});
