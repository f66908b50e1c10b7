import t from 'tap';
import { digestOf } from '../../../cib/cluster/history/entry.js';
import type { Element } from '../../../cib/xml/element.js';
import { doubtOfInterruptions } from '../../../lib/editing/impact/impact.js';
import { predict } from '../../../lib/editing/impact/predict.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { pendingActions } from '../../../lib/waiting/waiting.js';
import { pairs, primitive } from '../../harness/cib.js';
import { type Incident, incidentCib, NOW, PENDING } from '../scheduler/history.js';

const STOPPED = '<meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes>';
const ORDER = '<rsc_order id="o" first="y" then="x"/>';
const COLOCATION = '<rsc_colocation id="c" rsc="x" with-rsc="y" score="INFINITY"/>';
const STARTING: Partial<Incident> = { operations: [['y', 'start', 'n2', PENDING]] };
const notice = (kind: string, rest: string) => ({ n1: { awaiting: `${kind} ${NOW - 12} ${rest}` } });

const cibOf = (incident: Partial<Incident>, meta = '') =>
  incidentCib({ ...incident, resources: primitive('x', meta) + primitive('y') + (incident.resources ?? '') });

const CASES: Readonly<Record<string, readonly [Partial<Incident>, readonly string[]]>> = {
  'an unrelated start': [STARTING, []],
  'an ordered start': [{ ...STARTING, constraints: ORDER }, ['start y n2']],
  'a colocated start': [{ ...STARTING, constraints: COLOCATION }, ['start y n2']],
  'its own probe': [{ states: notice('action', '0 0 n2 1:2:7:x probe x 20000') }, ['probe x n2']],
  'a fencing': [
    {
      resources: '<primitive id="power" class="stonith" type="fence_lab"/>',
      options: { 'fencing-enabled': 'true' },
      nodes: ['n1', 'n2', '!n3'],
      states: notice('fencing', '0 10 n3'),
    },
    ['fencing  n3'],
  ],
};

t.test('a plan that starts x names the running actions that it must wait for', async (t) => {
  for (const [name, [incident, expected]] of Object.entries(CASES)) {
    const { effects, awaited = [] } = await predict(cibOf(incident, STOPPED), cibOf(incident), NOW * 1000);
    t.match(effects, [{ what: 'Start', subject: 'x', blocked: false }], name);
    t.same(
      awaited.map(({ action, resource, node }) => [action, resource, node].join(' ')),
      expected,
      name,
    );
  }
});

t.test("an action that waits for a former DC's operation is still pending", async (t) => {
  const cib = cibOf({ ...STARTING, constraints: ORDER });
  cib.child('status')?.child('node_state', '2')?.child('lrm')?.set('in-flight', '2:2:0:x');
  const cluster = schedule(cib, { now: NOW * 1000 });
  t.ok(pendingActions(cluster).some(({ key }) => key === 'x_start_0'));
});

/** The start of x is running, with no parameters. */
function startingX(inside: string, isOfFormerDc: boolean): Element {
  const cib = cibOf({ operations: [['x', 'start', 'n2', PENDING]], active: { y: 'n1' } }, inside);
  const history = cib.child('status')?.child('node_state', '2')?.child('lrm') as Element;
  for (const entry of history.walk()) if (entry.name === 'lrm_rsc_op') entry.set('op-digest', digestOf(new Map()));
  if (isOfFormerDc) history.set('in-flight', '2:2:0:x');
  return cib;
}

t.test('a plan shows what follows a running start', async (t) => {
  const changes = { Stop: STOPPED, Restart: pairs('instance_attributes', 'p', { port: 2 }) };
  for (const [what, inside] of Object.entries(changes))
    for (const isOfFormerDc of [false, true]) {
      const impact = await predict(startingX('', isOfFormerDc), startingX(inside, isOfFormerDc), NOW * 1000);
      t.match(impact, { interrupts: true, effects: [{ what, subject: 'x', from: 'n2', blocked: false }] }, what);
    }
});

t.test('a plan does not know whether a start that is due will begin before the change', async (t) => {
  const doubtOf = async (before: Element, after: Element): Promise<string | undefined> =>
    doubtOfInterruptions(await predict(before, after, NOW * 1000));
  t.match(await doubtOf(cibOf({}), cibOf({}, STOPPED)), /about to start x, and/);
  t.equal(await doubtOf(cibOf({}), cibOf({ constraints: ORDER })), undefined, 'it still starts');
  t.equal(await doubtOf(cibOf({}, STOPPED), cibOf({ constraints: ORDER }, STOPPED)), undefined, 'none was due');
});
