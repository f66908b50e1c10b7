import t from 'tap';
import { unpack } from '../../cib/cluster/unpack.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { Step } from '../../lib/history/incidents/incident.js';
import { constraintViews } from '../../web/view/constraints.js';
import { componentsOf } from '../../web/view/graph.js';
import { rowsOf } from '../../web/view/resources.js';
import { serviceIndexOf } from '../../web/view/service-index.js';
import { laneOf, serviceLanes } from '../../web/view/timeline.js';
import { cibWith, meta, pairs, primitive } from '../harness/cib.js';

const set = (ids: string, attributes = ''): string =>
  `<resource_set id="set-${ids}" ${attributes}>${[...ids].map((id) => `<resource_ref id="${id}"/>`).join('')}</resource_set>`;

t.test('arrows read as sentences, also in sets', async (t) => {
  const constraints = `
    <rsc_order id="o">${set('ab', 'sequential="false"')}${set('cd')}</rsc_order>
    <rsc_colocation id="c" score="INFINITY">${set('ef')}${set('g')}</rsc_colocation>
    <rsc_location id="l" rsc="h" node="n1" score="-INFINITY"/>`;
  const components = componentsOf({ resources: [], constraints: constraintViews(parseXml(cibWith({ constraints }))) });
  const arrows = components.map(({ edges }) => edges.map(({ from, to, label }) => `${from} ${label} ${to}`));
  t.same(arrows, [
    ['c starts after a', 'c starts after b', 'd starts after c'],
    ['e runs with g', 'f runs with e'],
    [],
  ]);
  t.equal(components[2]?.vertices[0]?.lines[1], 'avoids n1');
});

t.test('a constraint on a tag gives each member its arrow, and an ordered set reads in order', async (t) => {
  const cib = parseXml(
    cibWith({
      constraints: `<rsc_order id="o" first="db" then="apps"/><rsc_order id="chain">${set('xy')}</rsc_order>`,
      defaults: '<tags><tag id="apps"><obj_ref id="shop"/><obj_ref id="wiki"/></tag></tags>',
    }),
  );
  const constraints = constraintViews(cib);
  const resources = [{ id: 'db', state: 'off', places: [] }] as never;
  const [first] = componentsOf({ resources, constraints });
  t.same(
    first?.edges.map(({ from, label, to }) => `${from} ${label} ${to}`),
    ['shop starts after db', 'wiki starts after db'],
  );
  t.same(
    first?.vertices.map(({ id }) => id),
    ['db', 'shop', 'wiki'],
  );
  t.equal(constraints[1]?.text, 'x, then y');
});

t.test('rules and serialized orders are spelled out', async (t) => {
  const constraints = `
    <rsc_location id="l" rsc="a"><rule id="r" score="-INFINITY">
      <expression id="e" attribute="rack" operation="eq" value="7"/></rule></rsc_location>
    <rsc_order id="o" first="a" then="b" kind="Serialize"/>`;
  const texts = constraintViews(parseXml(cibWith({ constraints }))).map(({ text }) => text);
  t.same(texts, ['a avoids nodes where rack eq 7', 'b is serialized with a']);
});

t.test('a node on which the migration-threshold is reached is marked', async (t) => {
  const state = (id: number, count: string): string =>
    `<node_state id="${id}" uname="n${id}" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="${id}">${pairs('instance_attributes', `s${id}`, { 'fail-count-a#monitor_1000': count })}</transient_attributes></node_state>`;
  const cib = cibWith({
    nodes: '<node id="1" uname="n1"/><node id="2" uname="n2"/>',
    resources: `<primitive id="a" class="ocf" provider="test" type="A">${meta('a', { 'migration-threshold': '2' })}</primitive>`,
    status: state(1, '1') + state(2, '2'),
  });
  t.same(rowsOf(unpack(parseXml(cib), { now: 0 }))[0]?.excluded, ['n2']);
});

t.test('a crowded lane keeps its failures', async (t) => {
  const start = new Date(0).toISOString();
  const end = new Date(1000).toISOString();
  const step = (failed: boolean): Step => ({ kind: 'operation', node: 'n1', text: '', start, end, failed });
  const { rows, hidden } = laneOf([...Array.from({ length: 20 }, () => step(false)), step(true)]);
  t.same([rows.length, hidden, rows[0]?.[0]?.failed], [5, 16, true]);
});

t.test('a constraint with sets shows its score and node', async (t) => {
  const constraints = `
    <rsc_location id="l" node="n1" score="5">${set('ab')}</rsc_location>
    <rsc_colocation id="c" score="-INFINITY">${set('c')}${set('d')}</rsc_colocation>`;
  const texts = constraintViews(parseXml(cibWith({ constraints }))).map(({ text }) => text);
  t.same(texts, ['a b: each prefers n1 (5)', 'c with d: anti-colocated']);
});

t.test('an incident has one bar for each service', async (t) => {
  const resources = `<group id="shop">${primitive('a')}${primitive('b')}</group><clone id="dbs">${primitive('db')}</clone>`;
  const view = { resources: rowsOf(unpack(parseXml(cibWith({ resources })), { now: 0 })) };
  const interruptions = ['b', 'db:1', 'a', 'deleted', 'b'].map((resource) => ({ resource }));
  t.same(
    serviceLanes(interruptions as never, serviceIndexOf(view as never)).map(
      (lane) => `${lane.service}: ${lane.interruptions.map(({ resource }) => resource)}`,
    ),
    ['shop: b,b', 'dbs: db:1', 'deleted: deleted'],
  );
});
