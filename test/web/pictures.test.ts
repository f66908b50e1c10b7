import t from 'tap';
import { parseXml } from '../../cib/xml/parse.js';
import type { Step } from '../../tools/report/incidents/incident.js';
import { constraintViews } from '../../web/view/constraints.js';
import { componentsOf } from '../../web/view/graph.js';
import { laneOf } from '../../web/view/timeline.js';
import { cibWith } from '../harness/cib.js';

const set = (ids: string, attributes = ''): string =>
  `<resource_set id="set-${ids}" ${attributes}>${[...ids].map((id) => `<resource_ref id="${id}"/>`).join('')}</resource_set>`;

t.test('arrows point to the dependent resource, also in sets', async (t) => {
  const constraints = `
    <rsc_order id="o">${set('ab', 'sequential="false"')}${set('cd')}</rsc_order>
    <rsc_colocation id="c" score="INFINITY">${set('ef')}${set('g')}</rsc_colocation>
    <rsc_location id="l" rsc="h" node="n1" score="-INFINITY"/>`;
  const components = componentsOf({ resources: [], constraints: constraintViews(parseXml(cibWith({ constraints }))) });
  const arrows = components.map(({ edges }) => edges.map(({ from, to, label }) => `${to} ${label} ${from}`));
  t.same(arrows, [['c after a', 'c after b', 'd after c'], ['e with g', 'f with e'], []]);
  t.equal(components[2]?.vertices[0]?.lines[1], 'avoids n1');
});

t.test('a crowded lane keeps its failures', async (t) => {
  const [start, end] = [new Date(0).toISOString(), new Date(1000).toISOString()];
  const step = (failed: boolean): Step => ({ kind: 'operation', node: 'n1', text: '', start, end, failed });
  const { rows, hidden } = laneOf([...Array.from({ length: 20 }, () => step(false)), step(true)]);
  t.same([rows.length, hidden, rows[0]?.[0]?.failed], [5, 16, true]);
});
