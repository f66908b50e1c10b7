/** The matrix of services and failed nodes. */
import t from 'tap';
import { parseXml } from '../../cib/xml/parse.js';
import { assess } from '../../lib/health/assess.js';
import { finding, type HealthFinding } from '../../lib/health/codes.js';
import { unpackWithConstraints } from '../../lib/scheduler/dependencies/dependencies.js';
import { viewOf } from '../../web/view/cluster.js';
import { findingsBesideMatrix, takeoverMatrix } from '../../web/view/takeover.js';
import { primitive } from '../harness/cib.js';
import { clusterOf, NOW } from '../harness/histories.js';

const cib = clusterOf({
  resources: `<group id="g">${primitive('a')}${primitive('b')}</group>${primitive('c')}<clone id="all">${primitive('d')}</clone>`,
  history: ['n1 a start', 'n1 b start', 'n2 c start', 'n1 d start', 'n2 d start'],
});
const view = viewOf(unpackWithConstraints(parseXml(cib), NOW) as never, []);

const downtime = (node: string, resource: string, seconds: number): HealthFinding =>
  finding('downtime', '', {
    node,
    resource,
    downtime: { resource, seconds, detection: 1, fencing: 1, recovery: seconds - 2, unrecorded: [] },
  });
const noFailover = (node: string, resource: string): HealthFinding =>
  finding('no-failover', `if this node fails, no other node can take over ${resource}`, { node, resource });

const drawn = (findings: readonly HealthFinding[]): string[] =>
  takeoverMatrix(view, findings).rows.map(({ service, cells }) =>
    [service, ...cells.map((cell) => (cell.kind === 'downtime' ? cell.downtime.seconds : cell.kind))].join(' '),
  );

t.test('a group is down until its last member is back, and what stays down comes first', async (t) => {
  t.same(drawn([downtime('n1', 'a', 5), downtime('n1', 'b', 9), noFailover('n2', 'c')]), [
    'c unaffected down unaffected',
    'g 9 unaffected unaffected',
    'all continues continues unaffected',
  ]);
});

t.test('a member that stays down counts, although another comes back', async (t) => {
  t.equal(drawn([downtime('n1', 'a', 5), noFailover('n1', 'b')])[0], 'g down unaffected unaffected');
});

t.test('no prediction is not good news', async (t) => {
  t.equal(drawn([])[0], 'g unknown unaffected unaffected');
  t.same(drawn([downtime('n1', 'b', 9), finding('fencing-impossible', '', { node: 'n2' })]), [
    'g 9 unknown unaffected',
    'c unaffected unknown unaffected',
    'all continues unknown unaffected',
  ]);
  t.equal(drawn([finding('quorum-at-risk', '')])[2], 'all unknown unknown unknown');
});

t.test('a node that the quorum depends on takes every service with it', async (t) => {
  const atRisk = finding('quorum-at-risk', '', { nodes: ['n1', 'n2'] });
  t.equal(drawn([atRisk])[0], 'g no-quorum no-quorum unknown');
});

t.test('the check of the CIB alone also finds the nodes that the quorum depends on', async (t) => {
  const offline = parseXml(clusterOf({ resources: primitive('a'), history: ['n1 a start'], lost: 'n3' }));
  offline.child('status')?.child('node_state', 'n3')?.set('expected', 'down');
  const twoOfThree = viewOf(unpackWithConstraints(offline, NOW) as never, []);
  const findings = assess(offline, [], NOW);
  t.same(takeoverMatrix(twoOfThree, findings).rows, [
    { service: 'a', cells: [{ kind: 'no-quorum' }, { kind: 'no-quorum' }] },
  ]);
  t.match(
    findingsBesideMatrix(twoOfThree, findings).find(({ code }) => code === 'no-failover')?.text,
    /the cluster loses quorum/,
  );
});

t.test('the list has one line for all that a node leaves down, and no downtime', async (t) => {
  const findings = [...['a', 'b', 'c'].map((id) => noFailover('n1', id)), downtime('n2', 'c', 3)];
  t.same(
    findingsBesideMatrix(view, findings).map(({ text }) => text),
    ['if this node fails, no other node can take over g, c'],
  );
});
