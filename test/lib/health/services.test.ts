/** Health and audit report the present state of services, not that after the pending transition. */
import t from 'tap';
import { leftoversIn } from '../../../lib/health/checks/leftovers.js';
import { checkServices } from '../../../lib/health/checks/services.js';
import { existingFaults } from '../../../lib/prediction/audit.js';
import { baseline } from '../../../lib/prediction/engine/predict.js';
import { infrastructureOf } from '../../../lib/prediction/infrastructure.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { meta, primitive } from '../../harness/cib.js';
import { type Incident, PENDING, scheduled } from '../scheduler/history.js';

const DEVICE = '<primitive id="pdu" class="stonith" type="fence_pdu"/>';
const BASE: Incident = {
  resources: primitive('db') + primitive('web') + primitive('other') + DEVICE,
  constraints: '<rsc_order id="o" first="db" then="web"/>',
  options: { 'fencing-enabled': 'true' },
  active: { db: 'n1', web: 'n1', other: 'n2' },
};
const place = (node: string, score: string): string =>
  `<rsc_location id="l-${node}" rsc="db" node="${node}" score="${score}"/>`;
const LOST = { n1: { in_ccm: 'false', crmd: 'offline', 'boot-id': 'b' } };
const FENCED: Partial<Incident> = {
  states: { n1: { ...LOST.n1, join: 'down', expected: 'down' } },
  status: '<fenced_boot id="1" boot-id="b"/>',
};
type Operation = NonNullable<Incident['operations']>[number];
const FAILURE: Operation = ['db', 'monitor', 'n1', 1];
const STOPPED: readonly Operation[] = [FAILURE, ['db', 'stop', 'n1', 0]];
const down = (id: string): string => `${id} is enabled, but does not run`;

const CASES: Readonly<Record<string, readonly [Partial<Incident>, ...string[]]>> = {
  healthy: [{}],
  'about to move': [{ constraints: place('n3', 'INFINITY') }],
  'stopping for a move': [{ constraints: place('n3', 'INFINITY'), operations: [['db', 'stop', 'n1', PENDING]] }],
  'starting as planned': [{ active: { other: 'n2' }, operations: [['db', 'start', 'n3', PENDING]] }],
  'stopped on purpose': [
    { resources: primitive('db', meta('db', { 'target-role': 'Stopped' })) + DEVICE, constraints: '', active: {} },
  ],
  failed: [{ operations: [['db', 'monitor', 'n1', 1]] }, 'db has failed on n1', down('db')],
  'down with a failed dependency, while another service moves': [
    { active: { db: 'n1' }, operations: [FAILURE, ['web', 'stop', 'n1', 0]] },
    'db has failed on n1',
    down('db'),
    down('web'),
  ],
  'stopped after a failure, and not started yet': [{ active: { web: 'n1' }, operations: STOPPED }, down('db')],
  'a new dependant of a failed service': [
    { active: { db: 'n1' }, operations: [FAILURE] },
    'db has failed on n1',
    down('db'),
  ],
  'a new dependant of a recovered service': [{ active: { db: 'n2' }, operations: STOPPED }],
  'a dependant of a recovered service is about to start': [
    { active: { db: 'n2' }, operations: [...STOPPED, ['web', 'stop', 'n1', 0]] },
  ],
  'on a lost node': [
    { states: LOST },
    ...['db', 'web'].map((id) => `${id} was lost with n1, and is not recovered yet`),
  ],
  'starting after a fencing': [
    { ...FENCED, active: { web: 'n2', other: 'n2' }, operations: [['db', 'start', 'n3', PENDING]] },
    down('db'),
  ],
  'cleaned up while a node is fenced': [{ ...FENCED, active: { web: 'n2', other: 'n2' } }],
  'running, but banned everywhere': [
    { constraints: ['n1', 'n2', 'n3'].map((node) => place(node, '-INFINITY')).join('') },
    'db is enabled, but will be stopped',
  ],
};

function statesOf(incident: Partial<Incident>) {
  const present = scheduled({ ...BASE, ...incident });
  return { present, idle: baseline(present, infrastructureOf(present)) };
}

for (const [name, [incident, ...texts]] of Object.entries(CASES))
  t.test(name, async (t) => {
    const { present, idle } = statesOf(incident);
    t.same(
      [...checkServices(present, idle)].map(({ text }) => text),
      texts,
    );
    t.equal(existingFaults(present, idle).length > 0, texts.length > 0, 'audit agrees');
  });

t.test('a prediction would hide a failure, so the type checker rejects it', async (t) => {
  const { idle } = statesOf({ operations: [['db', 'monitor', 'n1', 1]] });
  // @ts-expect-error
  t.same([...checkServices(idle.cluster, idle)], []);
  // @ts-expect-error
  t.same([...checkServices(schedule(idle.cib, idle.run), idle)], []);
});

t.test('a cleanup is no fix for a service that its failures keep down', async (t) => {
  const findingsAfter = (nodes: readonly string[], active: Record<string, string>) => {
    const operations = nodes.flatMap((node): Operation[] => [
      ['db', 'start', node, 1],
      ['db', 'stop', node, 0],
    ]);
    const transient = Object.fromEntries(nodes.map((node) => [node, { 'fail-count-db#start_0': 'INFINITY' }]));
    return leftoversIn(scheduled({ ...BASE, active, operations, transient })).map(({ finding }) => finding);
  };
  const everywhere = findingsAfter(['n1', 'n2', 'n3'], {}).map(({ fix, inspect }) => [fix, inspect]);
  t.same(everywhere, Array(3).fill([undefined, 'crm resource why db']));
  t.match(findingsAfter(['n2'], { db: 'n1' }), [{ text: /correct the error/, fix: 'crm resource cleanup db n2' }]);
});
