import t from 'tap';
import type { Graph } from '../../../../cib/cluster/model/graph.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { audit, existingFaults } from '../../../../lib/prediction/audit.js';
import { stallOf } from '../../../../lib/scheduler/graph/stall.js';
import { orderingCycles } from '../../../../lib/scheduler/orderings/cycles.js';
import { schedule } from '../../../../lib/scheduler/schedule.js';
import { execute } from '../../../../lib/simulation/execute.js';
import { explain } from '../../../../lib/why/explain.js';
import { explanationText } from '../../../../lib/why/text.js';
import { meta, primitive } from '../../../harness/cib.js';
import { fc } from '../../../harness/property.js';
import { baselineOf } from '../../../lib/prediction/baseline.js';
import { cibOf, type Situation, unpacked } from '../../../lib/scheduler/placed.js';

const NOW = Date.UTC(2026, 0, 1);

const order = (first: string, then: string, more = ''): string =>
  `<rsc_order id="${first}-${then}" first="${first}" then="${then}" ${more}/>`;
const set = (ids: string, more = ''): string =>
  `<resource_set id="set-${ids}" ${more}>${[...ids].map((id) => `<resource_ref id="${id}"/>`).join('')}</resource_set>`;

const resources = [
  ...[...'abc'].map((id) => primitive(id)),
  `<group id="g">${primitive('d')}${primitive('e')}</group>`,
  `<group id="u">${meta('u', { ordered: 'false' })}${primitive('v')}${primitive('w')}</group>`,
  `<clone id="k">${primitive('f')}</clone>`,
  `<clone id="m">${meta('m', { promotable: 'true' })}${primitive('p')}</clone>`,
].join('');

const CASES: Readonly<Record<string, readonly [constraints: string, ...cycles: string[]]>> = {
  'a chain': [order('a', 'b') + order('b', 'c') + order('a', 'c')],
  'three constraints': [
    order('a', 'b') + order('b', 'c') + order('c', 'a'),
    'a starts before b (order a-b), b starts before c (order b-c), c starts before a (order c-a)',
  ],
  'against a group': [order('e', 'd'), 'e starts before d (order e-d), d starts before e (group g)'],
  'against an unordered group': [order('w', 'v')],
  'through a member': [
    order('g', 'a') + order('a', 'd'),
    'g starts before a (order g-a), a starts before d (order a-d), d is part of g',
  ],
  'through a promotion': [
    order('m', 'a', 'first-action="promote" then-action="start"') + order('a', 'm'),
    'm is promoted before a starts (order m-a), a starts before m (order a-m)',
  ],
  'between a start and a promotion': [order('m', 'a') + order('a', 'm', 'then-action="promote"')],
  'stops only': [
    order('a', 'b') + order('a', 'b', 'first-action="stop" symmetrical="false"').replace('a-b', 'down'),
    'b stops before a (order a-b), a stops before b (order down)',
  ],
  'mutual exclusion': [
    order('a', 'b', 'first-action="stop" then-action="start" kind="Optional" symmetrical="false"') +
      order('b', 'a', 'first-action="stop" then-action="start" kind="Optional" symmetrical="false"'),
  ],
  'a set': [
    `<rsc_order id="o">${set('ab', 'sequential="false"')}${set('c')}</rsc_order>${order('c', 'b')}`,
    'c starts before b (order c-b), b starts before c (order o)',
  ],
};

t.test('cycles are named step by step', async (t) => {
  for (const [name, [constraints, ...cycles]] of Object.entries(CASES)) {
    t.same(
      orderingCycles(unpacked({ resources, constraints })).map(({ text }) => text.replace('ordering cycle: ', '')),
      cycles,
      name,
    );
  }
});

const scheduled = (situation: Situation) => schedule(parseXml(cibOf(situation)), { now: NOW, explain: true });

t.test('a configuration has a cycle exactly if starting or stopping everything gets stuck', async (t) => {
  const id = fc.constantFrom(...'abcdegkuvw');
  const constraint = fc.tuple(id, id, fc.constantFrom('', 'kind="Optional"', 'symmetrical="false"'));
  const seen = { cyclic: 0, acyclic: 0 };
  const property = fc.property(
    fc.uniqueArray(constraint, { minLength: 2, maxLength: 7, selector: ([a, b]) => a + b }),
    (drawn) => {
      const constraints = drawn.map(([first, then, more]) => (first === then ? '' : order(first, then, more))).join('');
      const active = Object.fromEntries([...'abcdefvw'].map((each) => [each, 'n1']));
      const clusters = [
        scheduled({ resources, constraints }),
        scheduled({ resources, constraints, active, options: { 'stop-all-resources': 'true' } }),
      ];
      const completes = clusters.every(({ graph }) => execute(graph as Graph, () => 'done'));
      seen[completes ? 'acyclic' : 'cyclic']++;
      const hasCycle = clusters.every((cluster) => orderingCycles(cluster).length > 0);
      return hasCycle !== completes && clusters.some(stallOf) !== completes;
    },
  );
  fc.assert(property, { numRuns: 300 });
  t.ok(seen.cyclic > 30 && seen.acyclic > 30, JSON.stringify(seen));
});

const CYCLE = {
  resources: primitive('a') + primitive('b') + primitive('c'),
  constraints: order('a', 'b') + order('b', 'a') + order('b', 'c'),
};

t.test('why names the cycle, and promises no start', async (t) => {
  for (const resource of 'ac') {
    const text = explanationText(explain(scheduled(CYCLE), resource));
    t.match(text, /no start is scheduled.*ordering cycle: a starts before b.*the transition cannot complete/s);
  }
  const running = scheduled({
    ...CYCLE,
    active: { a: 'n1', b: 'n1', c: 'n1' },
    constraints: `${CYCLE.constraints}<rsc_location id="l" rsc-pattern=".*" node="n1" score="1"/>`,
  });
  t.match(explanationText(explain(running, 'a')), /a is running.*ordering cycle/s);
});

t.test('audit finds that running resources would not recover', async (t) => {
  const constraints = `${CYCLE.constraints}<rsc_location id="l" rsc-pattern=".*" node="n1" score="1"/>`;
  const cib = parseXml(cibOf({ ...CYCLE, constraints, active: { a: 'n1', b: 'n1', c: 'n1' } }));
  t.match(existingFaults(schedule(cib, { now: NOW }), baselineOf(cib)), [/^ordering cycle/]);
  t.match(
    [...audit(baselineOf(cib), { nodes: ['n1'], resources: false })],
    [{ down: ['a', 'b', 'c'], stalled: /cannot complete/ }],
  );
});
