import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { audit, type Consequence } from '../../../lib/prediction/audit.js';
import { auditDetails, auditSummary, consequenceText } from '../../../lib/prediction/audit-text.js';
import { meta, primitive } from '../../harness/cib.js';
import { cibOf, type Situation } from '../scheduler/placed.js';
import { baselineOf } from './baseline.js';

const FENCED = { 'fencing-enabled': 'true', 'have-watchdog': 'true', 'stonith-watchdog-timeout': '10s' };

function consequences(situation: Situation, what: 'nodes' | 'resources'): Record<string, Consequence> {
  const cib = parseXml(cibOf({ options: FENCED, ...situation }));
  const before = serialize(cib);
  const found = [...audit(baselineOf(cib), { nodes: what === 'nodes', resources: what === 'resources' })];
  t.equal(serialize(cib), before, 'the CIB is only read');
  return Object.fromEntries(
    found.map((each) => [each.failure.kind !== 'resource' ? each.failure.node : each.failure.resource, each]),
  );
}

const never = (rsc: string, node: string): string =>
  `<rsc_location id="${rsc}-not-${node}" rsc="${rsc}" node="${node}" score="-INFINITY"/>`;

t.test('each instance of a globally unique clone is a service', async (t) => {
  const lostWith = (perNode: number) => {
    const options = meta('X', { 'globally-unique': 'true', 'clone-max': 3, 'clone-node-max': perNode });
    const lost = consequences({ resources: `<clone id="X">${primitive('c')}${options}</clone>`, active: {} }, 'nodes');
    return Object.values(lost).flatMap(({ down }) => down);
  };
  t.same(lostWith(1).sort(), ['c:0', 'c:1', 'c:2']);
  t.same(lostWith(2), []);
});

t.test('a node fails', (t) => {
  const clone = `<clone id="X">${primitive('c')}${meta('X', {})}</clone>`;
  const lost = consequences(
    {
      resources: primitive('x') + primitive('y') + clone,
      constraints: never('y', 'n2') + never('y', 'n3'),
      active: { x: 'n1', y: 'n1', c: 'n1' },
    },
    'nodes',
  );
  t.same(Object.keys(lost), ['n1', 'n2', 'n3'], 'each of them');
  t.match(lost['n1'], { down: ['y'], fenced: ['n1'], fewer: [{ resource: 'c', before: 3, after: 2 }] });
  t.match(lost['n1']?.moved, [{ resource: 'x', from: ['n1'] }]);
  t.match(lost['n2'], { down: [], moved: [] });
  t.match(consequenceText(lost['n1'] as Consequence), /^If node n1 fails:\n {2}y is not recovered\n/);
  t.match(
    auditSummary(Object.values(lost)),
    '3 failures simulated: 1 of them would cause a lasting outage (1 only of pinned resources).',
  );
  t.end();
});

t.test('quorum', (t) => {
  const nodes = ['n1', 'n2', '!n3'];
  const three = consequences({ resources: primitive('x'), nodes, active: { x: 'n1' } }, 'nodes');
  t.match(three['n2'], { down: ['x'] }, 'one of three is not enough');
  const two = consequences({ resources: primitive('x'), nodes: ['n1', 'n2'], active: { x: 'n1' } }, 'nodes');
  t.match(two['n1'], { down: ['x'], losesAllNodes: true }, 'with diskless SBD, nor is one of two');
  const resources = `${primitive('x')}<primitive id="power" class="stonith" type="fence_power"/>`;
  const pair = consequences(
    { resources, options: { 'fencing-enabled': 'true' }, nodes: ['n1', 'n2'], active: { x: 'n1' } },
    'nodes',
  );
  t.match(pair['n1'], { down: [], moved: [{ resource: 'x', to: ['n2'] }] }, 'with a fence device, it is');
  t.end();
});

t.test('a resource fails', (t) => {
  const lost = consequences(
    {
      resources: primitive('x') + primitive('y'),
      constraints: never('y', 'n2') + never('y', 'n3'),
      active: { x: 'n1', y: 'n1' },
    },
    'resources',
  );
  t.match(lost['x'], { failure: { kind: 'resource', node: 'n1' }, down: [], moved: [{ resource: 'x', from: ['n1'] }] });
  t.match(lost['y'], { down: ['y'], moved: [] });
  const group = `<group id="g">${primitive('a')}${primitive('b')}</group>`;
  const both = consequences({ resources: group, nodes: ['n1', 'n2'], active: { a: 'n1', b: 'n1' } }, 'resources');
  t.match(both['a'], { moved: [{ resource: 'a' }, { resource: 'b' }] }, 'a group goes together');
  t.end();
});

t.test('nothing lost', (t) => {
  const lost = consequences({ resources: primitive('x'), active: { x: 'n1' } }, 'nodes');
  t.equal(consequenceText(lost['n2'] as Consequence), 'If node n2 fails:\n  n2 is fenced\n');
  t.match(auditSummary(Object.values(lost)), /no single point of failure/);
  t.end();
});

t.test('a promotion elsewhere is reported', async (t) => {
  const score = (node: string, value: number): string =>
    `<rsc_location id="on-${node}" rsc="dbs" role="Promoted" node="${node}" score="${value}"/>`;
  const resources = `<clone id="dbs">${primitive('db')}${meta('dbs', { promotable: 'true' })}</clone>`;
  const lost = consequences({ resources, constraints: score('n1', 20) + score('n3', 10) }, 'nodes');
  t.match(consequenceText(lost['n1'] as Consequence), 'db is promoted on n3 instead of n1');
  t.same(lost['n2']?.promoted, []);
});

const HELD = '<fencing_record id="3-b" node="3" boot="b" time="1" outcome="held" count="2"/>';

t.test('a held node returns for quorum', async (t) => {
  const withStatus = (status: string, options: Record<string, string> = { 'fencing-enabled': 'true' }) => {
    const resources = `${primitive('x')}<primitive id="power" class="stonith" type="fence_power"/>`;
    const xml = cibOf({ resources, options, nodes: ['n1', 'n2', '!n3'], active: { x: 'n1' }, status });
    const start = baselineOf(
      parseXml(xml.replace(/(crmd="offline" join="down") expected="member"/, '$1 expected="down"')),
    );
    const timing = { detectionMs: 1000, fencing: () => ({ ms: 1000, isKnown: true }), operationMs: () => 1000 };
    return [...audit(start, { nodes: ['n1'], isolation: true, resources: false, timing })];
  };
  const [failure, isolation] = withStatus(HELD);
  for (const each of [failure, isolation]) {
    t.match(each, { losesQuorum: false, fenced: ['n1'], moved: [{ resource: 'x' }] });
    t.same([each?.down, each?.twice], [[], []]);
  }
  t.match(failure?.assumptions.join(), 'n3, which is held out by fencing-loop-limit');
  t.same(failure?.downtime[0]?.unrecorded, ['the start of a node that is held out']);
  t.match(withStatus('')[0], { down: ['x'], losesQuorum: true }, 'a node that is only offline does not');
  t.match(withStatus(HELD, FENCED)[0], { losesAllNodes: true }, 'diskless SBD resets the others first');
});

t.test('a pinned resource hides nothing else, and a terminal gets services', async (t) => {
  const cib = parseXml(
    cibOf({
      options: FENCED,
      resources: `<clone id="backups">${primitive('backup')}</clone><group id="shop">${primitive('a')}${primitive('b')}</group>`,
      constraints: `${never('backups', 'n2')}${never('backups', 'n3')}<rsc_location id="home" rsc="shop" node="n1" score="9"/>`,
      active: { backup: 'n1', a: 'n1', b: 'n1' },
    }),
  );
  const timing = { detectionMs: 1000, fencing: () => ({ ms: 1000, isKnown: true }), operationMs: () => 1000 };
  const found = [...audit(baselineOf(cib), { nodes: ['n1'], resources: false, timing })];
  t.match(
    auditDetails(found, cib, false),
    /Only on n1: backup\n\nRecovered:\nIf node n1 fails: shop moves to n\d; down/,
  );
  t.match(auditDetails(found, cib, false, true), 'Only on n1: backups\n');
  t.match(auditDetails(found, cib, true), /a is down for about 3s.*\n {2}b is down for about 4s/);
  t.match(auditDetails(found, cib, true, true), /shop moves from n1.*\n.*\n {2}shop is down for about 4s.*\n(?! )/);
});
