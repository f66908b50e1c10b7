import t from 'tap';
import { effectText } from '../../../../lib/editing/impact/impact.js';
import { predict } from '../../../../lib/editing/impact/predict.js';
import { explain } from '../../../../lib/why/explain.js';
import { explanationText } from '../../../../lib/why/text.js';
import { meta, primitive } from '../../../harness/cib.js';
import { type Incident, incidentCib, NOW, scheduled } from '../../scheduler/history.js';

const x = primitive('x');
const y = primitive('y');
const onFail = (task: string, policy: string): string =>
  primitive('x', `<operations><op id="op" name="${task}" interval="0" on-fail="${policy}"/></operations>`);
const DBS = `<clone id="dbs">${meta('dbs', { promotable: 'true' })}${primitive('db')}</clone>`;
const WITH_PRIMARY = '<rsc_colocation id="c" rsc="x" with-rsc="dbs" with-rsc-role="Promoted" score="INFINITY"/>';
const SCORED = { resources: DBS + x, transient: { n1: { 'master-db': '10' }, n2: { 'master-db': '5' } } };
const FATAL: Incident = {
  resources: x,
  operations: [
    ['x', 'start', 'n2', 1, 'port'],
    ['x', 'start', 'n3', 6, 'typo'],
  ],
};
const COUNT = { n1: { 'fail-count-x#start_0': 'INFINITY' } };
const STANDBY = { resources: x, nodes: ['n1'], active: { x: 'n1' }, attributes: { n1: { standby: 'on' } } };

const CASES: Readonly<Record<string, readonly [Incident, question: string, RegExp]>> = {
  'a fatal error': [FATAL, 'x n1', /on n1: start failed on n3 \(.*typo\): a fatal error/],
  'a fatal error, seen from a node with another': [FATAL, 'x n2', /on n2: start failed on n3 \(.*typo/],
  'on-fail=stop': [
    { resources: onFail('start', 'stop'), operations: [['x', 'start', 'n2', 1]] },
    'x n1',
    /on n1: start failed on n2 .*on-fail=stop/,
  ],
  'another member of a cloned group': [
    { resources: `<clone id="c"><group id="g">${y}${x}</group></clone>`, transient: COUNT },
    'y n1',
    /on n1: x failed there/,
  ],
  'a failed start that is not the last failure': [
    { resources: x, transient: COUNT, operations: [['x', 'monitor', 'n1', 1]] },
    'x n1',
    /on n1: it failed there: a failed start/,
  ],
  'a failed stop': [
    { resources: x, operations: [['x', 'stop', 'n1', 1]] },
    'x',
    /stop failed on n1, and fencing is disabled/,
  ],
  'on-fail=block': [
    { resources: onFail('stop', 'block'), operations: [['x', 'stop', 'n1', 1]] },
    'x',
    /stop failed on n1, and has on-fail=block/,
  ],
  'a replica': [SCORED, 'dbs n2', /unpromoted on n2: promoted-max=1 is reached on n1/],
  'a replica without a score': [SCORED, 'dbs n3', /unpromoted on n3: .*no promotion score/],
  'a banned primary': [
    { ...SCORED, constraints: '<rsc_location id="l" rsc="dbs" role="Promoted" node="n1" score="-INFINITY"/>' },
    'dbs n1',
    /unpromoted on n1: .*location constraint l/,
  ],
  'a stop for standby': [STANDBY, 'x', /stop on n1 because n1 is in standby/],
};

t.test('why names the true cause', async (t) => {
  for (const [name, [incident, question, text]] of Object.entries(CASES)) {
    const [id = '', node] = question.split(' ');
    t.match(explanationText(explain(scheduled(incident), id, node)), text, name);
  }
});

t.test('why does not detach a resource from what it needs', async (t) => {
  const advice = (incident: Incident, node?: string) => explain(scheduled(incident), 'x', node).remedy?.command ?? '';
  t.equal(advice({ resources: DBS + x, constraints: WITH_PRIMARY }), '', 'no primary');
  const afterPromotion = '<rsc_order id="o" first="dbs" first-action="promote" then="x" then-action="start"/>';
  t.equal(advice({ resources: DBS + x, constraints: afterPromotion }), '', 'no promotion');
  for (const node of ['n1', 'n3']) t.notMatch(advice({ ...SCORED, constraints: WITH_PRIMARY }, node), 'delete c', node);
  for (const need of [
    '<rsc_colocation id="c" rsc="x" with-rsc="y" score="INFINITY"/>',
    '<rsc_order id="o" first="y" then="x"/>',
  ]) {
    const constraints = `${need}<rsc_location id="ban" rsc="y" node="n1" score="-INFINITY"/>`;
    t.equal(advice({ resources: x + y, nodes: ['n1'], constraints }), '', need);
  }
});

t.test('a plan gives the cause of a deferred stop', async (t) => {
  const after = { ...STANDBY, options: { 'maintenance-mode': 'true' } };
  const { deferred } = await predict(incidentCib({ ...after, attributes: {} }), incidentCib(after), NOW * 1000);
  t.same(deferred?.map(effectText), ['Stop     x on n1 (standby of n1 is on)']);
});

t.test('why finds what keeps the primary from a dependant', async (t) => {
  const advice = (incident: Incident) => explain(scheduled(incident), 'x').remedy;
  const ban = (id: string): string =>
    `<rsc_location id="${id}" rsc="dbs"><rule id="r" role="Promoted" score="-INFINITY">
      <expression id="e" attribute="#uname" operation="defined"/></rule></rsc_location>`;
  t.equal(advice({ ...SCORED, constraints: WITH_PRIMARY + ban('ban') }), undefined);
  t.match(
    advice({ ...SCORED, constraints: WITH_PRIMARY + ban('drbd-fence-by-handler-r0') })?.change,
    /^let DRBD resynchronise/,
  );
  const stopped = { resources: DBS + x, constraints: WITH_PRIMARY, options: { 'stop-all-resources': 'true' } };
  t.match(advice(stopped)?.command, 'stop-all-resources=false');
});
