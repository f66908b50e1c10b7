/** The constructs of bench/cliffs.mjs. Each has a usual size, and makes the parts of a CIB for any size. */

const range = (count) => Array.from({ length: count }, (_, at) => at);
const each = (count, make) => range(count).map(make).join('');
const pairs = (id, values) =>
  Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('');
const meta = (id, values) => `<meta_attributes id="${id}-meta">${pairs(`${id}-meta`, values)}</meta_attributes>`;
const monitor = (id) => `<operations><op id="${id}-monitor" name="monitor" interval="10s"/></operations>`;
const primitive = (id, inner = '', type = 'Dummy') =>
  `<primitive id="${id}" class="ocf" provider="pacemaker" type="${type}">${inner}${monitor(id)}</primitive>`;
const primitives = (count) => each(count, (at) => primitive(`r${at}`));
const clones = (count, values = {}, type = 'Dummy') =>
  each(count, (at) => `<clone id="c${at}">${meta(`c${at}`, values)}${primitive(`r${at}`, '', type)}</clone>`);
const groups = (count) =>
  each(count, (at) => `<group id="g${at}">${primitive(`r${at}`)}${primitive(`s${at}`)}</group>`);

const nodeOf = (at) => `n${(at % 3) + 1}`;
const location = (id, resource, node, score) =>
  `<rsc_location id="${id}" rsc="${resource}" node="${node}" score="${score}"/>`;
const colocation = (dependant, primary, score, more = '') =>
  `<rsc_colocation id="${dependant}-with-${primary}" rsc="${dependant}" with-rsc="${primary}" score="${score}" ${more}/>`;
const order = (first, then, kind = 'Mandatory') =>
  `<rsc_order id="${first}-then-${then}" first="${first}" then="${then}" kind="${kind}"/>`;
const set = (id, members, attributes = '') =>
  `<resource_set id="${id}" ${attributes}>${members.map((at) => `<resource_ref id="r${at}"/>`).join('')}</resource_set>`;
const halves = (count, attributes) =>
  set('one', range(count).slice(0, count / 2), attributes) + set('other', range(count).slice(count / 2), attributes);
const chain = (count, link, prefix = 'r') => each(count - 1, (at) => link(`${prefix}${at + 1}`, `${prefix}${at}`));
const star = (count, link) => each(count - 1, (at) => link(`r${at + 1}`, 'r0'));
/** Each resource depends on the two before it, so the number of paths grows exponentially. */
const ladder = (count, link) => chain(count, link) + each(count - 2, (at) => link(`r${at + 2}`, `r${at}`));
const tag = (id, members) => `<tag id="${id}">${members.map((at) => `<obj_ref id="r${at}"/>`).join('')}</tag>`;
const rule = (id, expression) => `<rule id="${id}" score="10">${expression}</rule>`;
const bothWays = (dependant, primary) => colocation(dependant, primary, 'INFINITY') + order(primary, dependant);

/** Primitives with these constraints. */
const constrained = (usual, constraints) => ({
  usual,
  make: (count) => ({ resources: primitives(count), constraints: constraints(count) }),
});

const SCORES = ['INFINITY', '100', '-100', '-INFINITY'];
const forScores = (name, usual, constraints) =>
  SCORES.map((score) => [`${name} ${score}`, constrained(usual, (count) => constraints(count, score))]);
const KINDS = ['Mandatory', 'Optional', 'Serialize'];
const forKinds = (name, usual, constraints) =>
  KINDS.map((kind) => [`${name} ${kind}`, constrained(usual, (count) => constraints(count, kind))]);

export const CONSTRUCTS = Object.fromEntries([
  ['primitives', constrained(100, () => '')],
  ['groups', { usual: 50, make: (count) => ({ resources: groups(count) }) }],
  ['members of a group', { usual: 20, make: (count) => ({ resources: `<group id="g">${primitives(count)}</group>` }) }],
  ['clones', { usual: 30, make: (count) => ({ resources: clones(count) }) }],
  [
    'promotable clones',
    { usual: 10, make: (count) => ({ resources: clones(count, { promotable: true }, 'Stateful') }) },
  ],
  [
    'instances of a unique clone',
    {
      usual: 20,
      make: (count) => ({
        resources: clones(1, { 'globally-unique': true, 'clone-max': count, 'clone-node-max': count }),
      }),
    },
  ],
  ['nodes', { usual: 3, make: (count) => ({ nodes: count, resources: clones(10) + primitive('p') }) }],
  ...forScores('locations', 100, (count, score) =>
    each(count, (at) => location(`l${at}`, `r${at}`, nodeOf(at), score)),
  ),
  [
    'locations of one resource',
    {
      usual: 30,
      make: (count) => ({
        resources: primitives(1),
        constraints: each(count, (at) => location(`l${at}`, 'r0', nodeOf(at), at)),
      }),
    },
  ],
  [
    'location patterns',
    constrained(30, (count) =>
      each(count, (at) => `<rsc_location id="l${at}" rsc-pattern="^r${at}$" node="${nodeOf(at)}" score="10"/>`),
    ),
  ],
  [
    'location set',
    constrained(30, (count) => `<rsc_location id="l" node="n1" score="10">${set('all', range(count))}</rsc_location>`),
  ],
  ...forScores('colocation chain', 20, (count, score) => chain(count, (a, b) => colocation(a, b, score))),
  ...forScores('colocation star', 30, (count, score) => star(count, (a, b) => colocation(a, b, score))),
  ...forScores('colocation ladder', 8, (count, score) => ladder(count, (a, b) => colocation(a, b, score))),
  ...forScores(
    'colocation set',
    8,
    (count, score) => `<rsc_colocation id="c" score="${score}">${set('all', range(count))}</rsc_colocation>`,
  ),
  ...forScores(
    'two colocation sets',
    8,
    (count, score) => `<rsc_colocation id="c" score="${score}">${halves(count, 'sequential="false"')}</rsc_colocation>`,
  ),
  [
    'colocation cycle',
    constrained(20, (count) => chain(count, (a, b) => colocation(a, b, 100)) + colocation('r0', `r${count - 1}`, 100)),
  ],
  ...forKinds('order chain', 20, (count, kind) => chain(count, (a, b) => order(b, a, kind))),
  ...forKinds('order star', 30, (count, kind) => star(count, (a, b) => order(b, a, kind))),
  ...forKinds('order ladder', 8, (count, kind) => ladder(count, (a, b) => order(b, a, kind))),
  ...forKinds(
    'order set',
    10,
    (count, kind) => `<rsc_order id="o" kind="${kind}">${set('all', range(count))}</rsc_order>`,
  ),
  [
    'two order sets',
    constrained(10, (count) => `<rsc_order id="o">${halves(count, 'sequential="false"')}</rsc_order>`),
  ],
  [
    'two order sets, any of the first',
    constrained(
      10,
      (count) => `<rsc_order id="o">${halves(count, 'sequential="false" require-all="false"')}</rsc_order>`,
    ),
  ],
  ['stack of primitives', constrained(10, (count) => chain(count, bothWays))],
  [
    'stack of groups',
    { usual: 8, make: (count) => ({ resources: groups(count), constraints: chain(count, bothWays, 'g') }) },
  ],
  [
    'stack of clones',
    {
      usual: 5,
      make: (count) => ({ resources: clones(count, { interleave: true }), constraints: chain(count, bothWays, 'c') }),
    },
  ],
  [
    'dependants of a clone',
    {
      usual: 30,
      make: (count) => ({
        resources: clones(1) + each(count, (at) => primitive(`d${at}`)),
        constraints: each(count, (at) => bothWays(`d${at}`, 'c0')),
      }),
    },
  ],
  [
    'tickets',
    constrained(30, (count) => each(count, (at) => `<rsc_ticket id="t${at}" rsc="r${at}" ticket="ticket${at}"/>`)),
  ],
  [
    'attribute rules',
    constrained(50, (count) =>
      each(count, (at) => {
        const expression = `<expression id="e${at}" attribute="#uname" operation="eq" value="${nodeOf(at)}"/>`;
        return `<rsc_location id="l${at}" rsc="r${at}">${rule(`rule${at}`, expression)}</rsc_location>`;
      }),
    ),
  ],
  [
    'time rules',
    constrained(20, (count) =>
      each(count, (at) => {
        const spec = `<date_spec id="spec${at}" hours="${at % 24}"/>`;
        const expression = `<date_expression id="e${at}" operation="date_spec">${spec}</date_expression>`;
        return `<rsc_location id="l${at}" rsc="r${at}">${rule(`rule${at}`, expression)}</rsc_location>`;
      }),
    ),
  ],
  [
    'tags',
    {
      usual: 30,
      make: (count) => ({
        resources: primitives(count),
        constraints: each(count, (at) => location(`l${at}`, `t${at}`, nodeOf(at), 10)),
        more: `<tags>${each(count, (at) => tag(`t${at}`, [at]))}</tags>`,
      }),
    },
  ],
  [
    'members of a tag',
    {
      usual: 30,
      make: (count) => ({
        resources: primitives(count),
        constraints: bothWays('tag', 'r0'),
        more: `<tags>${tag('tag', range(count).slice(1))}</tags>`,
      }),
    },
  ],
  [
    'users of a template',
    {
      usual: 50,
      make: (count) => ({
        resources: `<template id="t" class="ocf" provider="pacemaker" type="Dummy">${monitor('t')}</template>${primitive('r0')}${each(count, (at) => `<primitive id="u${at}" template="t"/>`)}`,
        constraints: order('r0', 't'),
      }),
    },
  ],
  [
    'utilization',
    {
      usual: 50,
      make: (count) => ({
        options: { 'placement-strategy': 'balanced' },
        node: (name) => `<utilization id="${name}-u">${pairs(`${name}-u`, { cpu: count })}</utilization>`,
        resources: each(count, (at) =>
          primitive(`r${at}`, `<utilization id="u${at}">${pairs(`u${at}`, { cpu: 1 })}</utilization>`),
        ),
      }),
    },
  ],
  [
    'ACL permissions',
    {
      usual: 30,
      make: (count) => ({
        options: { 'enable-acl': true },
        user: 'operator',
        resources: primitives(count),
        more: `<acls><acl_role id="role"><acl_permission id="all" kind="read" xpath="/cib"/><acl_permission id="nodes" kind="write" xpath="//nodes"/>${each(count, (at) => `<acl_permission id="p${at}" kind="write" xpath="//primitive[@id='r${at}']"/>`)}</acl_role><acl_target id="operator"><role id="role"/></acl_target></acls>`,
      }),
    },
  ],
  [
    'remote nodes',
    {
      usual: 10,
      make: (count) => ({ resources: primitives(10) + each(count, (at) => primitive(`remote${at}`, '', 'remote')) }),
    },
  ],
  [
    'guest nodes',
    {
      usual: 10,
      make: (count) => ({
        resources:
          primitives(10) + each(count, (at) => primitive(`vm${at}`, meta(`vm${at}`, { 'remote-node': `guest${at}` }))),
      }),
    },
  ],
  [
    'failures',
    {
      usual: 20,
      make: (count) => ({
        resources: primitives(count),
        failures: range(count).map((at) => `r${at}_monitor_10000@${nodeOf(at)}=7`),
      }),
    },
  ],
  ['revisions', { usual: 200, make: (count) => ({ resources: primitives(30), revisions: count }) }],
]);

/** The resource that `why` asks about. It depends on `r0`, and runs only once that has a ticket. */
const WAITING = {
  resource: primitive('waiting'),
  constraint: `<rsc_ticket id="waits" rsc="waiting" ticket="absent"/>${colocation('waiting', 'r0', 100)}`,
};

export function cibOf({ nodes = 3, node = () => '', options = {}, resources, constraints = '', more = '' }) {
  const names = range(nodes).map((at) => `n${at + 1}`);
  const states = names.map(
    (name, at) =>
      `<node_state id="${at + 1}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member"/>`,
  );
  return `<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1">
<configuration>
<crm_config><cluster_property_set id="options">${pairs('options', { 'stonith-enabled': false, ...options })}</cluster_property_set></crm_config>
<nodes>${names.map((name, at) => `<node id="${at + 1}" uname="${name}">${node(name)}</node>`).join('')}</nodes>
<resources>${resources}${WAITING.resource}</resources>
<constraints>${constraints}${WAITING.constraint}</constraints>${more}
</configuration>
<status>${states.join('')}</status>
</cib>`;
}
