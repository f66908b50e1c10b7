import t from 'tap';
import { unpack } from '../../cib/cluster/unpack.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { Step } from '../../lib/history/incidents/incident.js';
import { constraintViews } from '../../web/view/constraints.js';
import { componentsOf } from '../../web/view/graph.js';
import { relocatedParts } from '../../web/view/relocations.js';
import { rowsOf } from '../../web/view/resources.js';
import { serviceIndexOf } from '../../web/view/service-index.js';
import { laneOf } from '../../web/view/timeline.js';
import { cibWith, meta, pairs, primitive } from '../harness/cib.js';
import { location } from '../harness/histories.js';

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

t.test('the arrows of sets keep their actions, kinds and roles', async (t) => {
  const arrowsOf = (constraints: string): string[] =>
    componentsOf({ resources: [], constraints: constraintViews(parseXml(cibWith({ constraints }))) })
      .flatMap(({ edges }) => edges)
      .map(({ from, to, label }) => `${from} ${label} ${to}`);
  const order = (attributes: string, ...sets: string[]) =>
    `<rsc_order id="o" ${attributes}>${sets.join('')}</rsc_order>`;
  t.same(arrowsOf(order('', set('abc', 'action="stop"'))), ['b stops after a', 'c stops after b']);
  t.same(arrowsOf(order('kind="Optional"', set('ab'))), ['b starts after (optional) a']);
  t.same(arrowsOf(order('', set('a', 'action="promote"'), set('b'))), ['b starts after promote of a']);
  t.same(arrowsOf(order('', set('ab', 'sequential="false" require-all="false"'), set('c'))), [
    'c starts after (any one) a',
    'c starts after (any one) b',
  ]);
  t.same(
    arrowsOf(`<rsc_colocation id="c" score="INFINITY">${set('a')}${set('b', 'role="Promoted"')}</rsc_colocation>`),
    ['a runs with promoted b'],
  );
  const [stops] = constraintViews(
    parseXml(cibWith({ constraints: order('kind="Optional"', set('ab', 'action="stop"')) })),
  );
  t.equal(stops?.text, 'stop a, then stop b (optional)');
});

t.test('a location by pattern is noted on the services that match', async (t) => {
  const resources = `${primitive('web1')}${primitive('db')}<group id="g">${primitive('web2')}</group>`;
  const notesOf = (pattern: string): string[] => {
    const constraints = `<rsc_location id="l" rsc-pattern="${pattern}" node="n1" score="-INFINITY"/>`;
    const views = constraintViews(parseXml(cibWith({ resources, constraints })));
    return componentsOf({ resources: [], constraints: views })
      .flatMap(({ vertices }) => vertices)
      .map(({ id, lines }) => `${id} ${lines[1]}`);
  };
  t.same(notesOf('^web'), ['web1 avoids n1']);
  t.same(notesOf('!^web'), ['db avoids n1', 'g avoids n1']);
});

t.test('a constraint on a tag gives each member its arrow, and an ordered set reads in order', async (t) => {
  const cib = parseXml(
    cibWith({
      constraints: `<rsc_order id="o" first="db" then="apps"/><rsc_order id="chain">${set('xy')}</rsc_order>`,
      defaults: '<tags><tag id="apps"><obj_ref id="shop"/><obj_ref id="wiki"/></tag></tags>',
    }),
  );
  const constraints = constraintViews(cib);
  const resources = [{ id: 'db', state: 'stopped', places: [] }] as never;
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

t.test('a serialized set is a chain, since an arrow for each pair would fill many screens', async (t) => {
  const constraints = `<rsc_order id="o" kind="Serialize">${set('abcd', 'sequential="false"')}</rsc_order>`;
  const [order] = constraintViews(parseXml(cibWith({ constraints })));
  t.same(
    order?.links?.map(({ from, to }) => from + to),
    ['ab', 'bc', 'cd'],
  );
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

t.test("a service's menu knows its members, and their pins", async (t) => {
  const resources = `<group id="shop">${primitive('a')}${primitive('b')}</group><clone id="dbs">${primitive('db')}</clone>`;
  const constraints = ['b', 'db'].map((id) => location(`cli-prefer-${id}`, id, 'n1', 'INFINITY')).join('');
  const cib = parseXml(cibWith({ resources, constraints: constraints + location('home', 'a', 'n1') }));
  const view = { resources: rowsOf(unpack(cib, { now: 0 })), constraints: constraintViews(cib) };
  t.same(
    ['a', 'b', 'db'].map((id) => serviceIndexOf(view as never).get(id)?.id),
    ['shop', 'shop', 'dbs'],
  );
  t.same(
    ['shop', 'a', 'b', 'dbs'].map((id) => relocatedParts(view, id)),
    [['b'], [], ['b'], ['db']],
  );
});
