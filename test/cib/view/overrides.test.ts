import t from 'tap';
import { meta, nvpairs, pairs, primitive, type Sections } from '../../harness/cib.js';
import { onlineCib, SteppedCluster } from '../../harness/stepped-cluster.js';

const scheduled = (kind: string, id: string, values: Record<string, string>): string =>
  `<${kind} id="${id}"><rule id="r"><date_expression id="d" operation="gt" start="2090-01-01"/></rule>${nvpairs(id, values)}</${kind}>`;
const STOPS_LATER = { resources: primitive('a', scheduled('meta_attributes', 'later', { 'target-role': 'Stopped' })) };
const LATER = /target-role of a is overridden by target-role=Stopped in set later whenever its rule applies/;

const twoSets = (name: string): string =>
  pairs('meta_attributes', 'weak', { [name]: '1' }) +
  pairs('meta_attributes', 'strong', { [name]: '2' }).replace('>', ' score="9">');
const RESOURCE_DEFAULTS = { defaults: `<rsc_defaults>${twoSets('priority')}</rsc_defaults>` };
const OPERATION_DEFAULTS = { defaults: `<op_defaults>${twoSets('timeout')}</op_defaults>` };
const SCHEDULED_DEFAULTS = {
  defaults: `<rsc_defaults>${scheduled('meta_attributes', 'later', { priority: '1' })}</rsc_defaults>`,
};
const STRONG = /is overridden by \w+ in set strong/;
const NO_OVERRIDE = /^(?!.*(?:is overridden|only while))/s;

/** Without a pattern, there is no warning. A new property or default that another set overrides is refused. */
const CASES: readonly (readonly [Sections, line: string, warning?: RegExp, status?: number])[] = [
  [RESOURCE_DEFAULTS, 'crm configure rsc_defaults priority=3', STRONG, 1],
  [RESOURCE_DEFAULTS, 'crm configure rsc_defaults priority=2', NO_OVERRIDE],
  [RESOURCE_DEFAULTS, 'crm configure rsc_defaults strong: priority=3', NO_OVERRIDE],
  [RESOURCE_DEFAULTS, 'pcs resource defaults set update weak meta priority=3', STRONG, 1],
  [RESOURCE_DEFAULTS, 'pcs resource defaults set create meta priority=3', STRONG, 1],
  [RESOURCE_DEFAULTS, 'pcs resource defaults set create score=10 meta priority=3 rule resource ::Dummy', NO_OVERRIDE],
  [OPERATION_DEFAULTS, 'crm configure op_defaults timeout=3', STRONG, 1],
  [OPERATION_DEFAULTS, 'pcs resource op defaults set update weak meta timeout=3', STRONG, 1],
  [SCHEDULED_DEFAULTS, 'pcs resource defaults update priority=3', /only while the rule of set later/],
  [SCHEDULED_DEFAULTS, 'pcs resource defaults set update later meta priority=3', NO_OVERRIDE],
  [
    { crm_config: pairs('cluster_property_set', 'cib-bootstrap-options', { 'batch-limit': '1' }) },
    'crm configure property extra: batch-limit=2',
    /overridden by batch-limit in set cib-bootstrap-options/,
    1,
  ],
  [STOPS_LATER, 'crm resource stop a'],
  [STOPS_LATER, 'crm resource start a', LATER],
  [STOPS_LATER, 'pcs resource enable a', LATER],
  [STOPS_LATER, 'crm_resource -r a -m -p target-role -v Started', LATER],
  [
    { resources: primitive('a', scheduled('instance_attributes', 'later', { password: 'secret' })) },
    'crm resource param a set password new',
    /password of a is overridden by password in set later/,
  ],
  [
    { resources: `<clone id="c">${meta('c', { priority: 1 })}${primitive('a', meta('a', { priority: 2 }))}</clone>` },
    'crm_resource -r c -m -p priority -v 3',
  ],
  [
    { resources: primitive('a'), crm_config: pairs('cluster_property_set', 'o', { 'maintenance-mode': 'true' }) },
    'crm resource manage a',
    /is-managed of a is overridden by maintenance-mode in set o/,
  ],
  [
    { crm_config: scheduled('cluster_property_set', 'cib-bootstrap-options', { 'batch-limit': '1' }) },
    'pcs property set batch-limit=2',
    /only while the rule of set cib-bootstrap-options applies/,
  ],
];

const directory = t.testdir();
for (const [sections, line, warning = /^(?!.*warning)/is, status = 0] of CASES) {
  t.match(await new SteppedCluster(directory, onlineCib(sections)).run(line), { status, output: warning }, line);
}

t.test('a value that was set beside a rule can be deleted again', async (t) => {
  for (const [sections, set, remove] of [
    [
      SCHEDULED_DEFAULTS,
      'crm_attribute -N n1 -t rsc_defaults -n priority -v 77',
      'crm_attribute -N n1 -t rsc_defaults -n priority -D',
    ],
    [
      { resources: primitive('a', scheduled('instance_attributes', 'later', { fake: '1' })) },
      'crm_resource -r a -p fake -v 77',
      'crm_resource -r a -d fake',
    ],
  ] as const) {
    const cluster = new SteppedCluster(directory, onlineCib(sections));
    t.match(await cluster.run(set), { status: 0, output: /is overridden/ }, set);
    t.match(cluster.configuration, /value="77"/, set);
    t.match(await cluster.run(remove), { status: 0 }, remove);
    t.notMatch(cluster.configuration, /value="77"/, remove);
    t.match(cluster.configuration, /value="1"/, 'the value under the rule stays');
  }
});

t.test('a quiet query prints only the value that was set beside a rule', async (t) => {
  const nodes = `<node id="n1" uname="n1">${scheduled('instance_attributes', 'later', { standby: 'on' })}</node>`;
  const cluster = new SteppedCluster(directory, onlineCib({ nodes, status: '' }));
  const query = 'crm_attribute -N n1 -n standby -G';
  t.same(await cluster.run(`${query} -q`), { status: 0, output: 'on\n' });
  await cluster.run('crm_attribute -N n1 -n standby -v off');
  for (const line of [`${query} -q`, 'crm_standby -N n1 -G -q']) {
    t.match(await cluster.run(line), { status: 0, output: /^off\nwarning: .* whenever its rule applies\n$/ }, line);
  }
  t.match(await cluster.run(query), { output: /value=on\n.*value=off\n/ });
});
