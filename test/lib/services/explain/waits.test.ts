import { join } from 'node:path';
import t from 'tap';
import { waitLines } from '../../../../cib/cluster/waits/wait.js';
import { waitsOf } from '../../../../cib/cluster/waits/waits.js';
import { serialize } from '../../../../cib/xml/serialize.js';
import { openCib } from '../../../../lib/clients/cib/open.js';
import { queryWaits } from '../../../../lib/status/waits.js';
import { progressText } from '../../../../lib/waiting/pending.js';
import { explain } from '../../../../lib/why/explain.js';
import { explanationText } from '../../../../lib/why/text.js';
import { warningsOf } from '../../../../tools/pcs/status/warnings.js';
import { viewOf } from '../../../../web/view/cluster.js';
import { problemsOf } from '../../../../web/view/problems.js';
import { withWaits } from '../../../../web/view/waits.js';
import { primitive } from '../../../harness/cib.js';
import { type Incident, incidentCib, NOW, PENDING, scheduled } from '../../scheduler/history.js';

const slow = (id: string): string =>
  primitive(id, `<operations><op id="${id}-start" name="start" interval="0" timeout="10min"/></operations>`);
const resources = slow('x') + slow('y') + primitive('z');
const FENCED = {
  resources: `${resources}<primitive id="power" class="stonith" type="fence_lab"/>`,
  options: { 'fencing-enabled': 'true' },
};
const LOST = { ...FENCED, nodes: ['n1', 'n2', '!n3'], active: { x: 'n3' } };
const COROSYNC_ONLY = { n3: { in_ccm: `${NOW - 90}`, crmd: '0', join: 'down', expected: 'down' } };
/** In the stored form. */
const notice = (kind: string, rest: string) => ({ n1: { awaiting: `${kind} ${NOW - 12} ${rest}` } });
const STARTING: Incident = { resources, operations: [['y', 'start', 'n2', PENDING]] };
const why = (incident: Incident, id: string, node?: string) => explain(scheduled(incident), id, node, { isLive: true });

/** Each of these holds up x. */
const CASES: Readonly<Record<string, readonly [Incident, RegExp]>> = {
  'an unrelated operation': [STARTING, /^Waiting for start of y on n2 \(6m40s so far, timeout 10m\)/],
  'a stop': [
    { ...FENCED, operations: [['x', 'stop', 'n1', PENDING]] },
    /stop of x on n1 \(6m40s so far, timeout 20s exceeded\).*the node is fenced/s,
  ],
  'a probe': [{ resources, operations: [['x', 'monitor', 'n3', PENDING]] }, /probe of x on n3/],
  'a notification': [
    { resources, states: notice('action', '0 0 n2 1:2:0:x notify x 100000 start') },
    /^Waiting for notify of x on n2 \(12s so far, timeout 1m40s\).*goes on without it/s,
  ],
  'a start whose entry was erased': [
    { resources, states: notice('action', '0 0 n2 1:2:0:x start x 20000') },
    /^Waiting for start of x on n2 \(12s so far, timeout 20s\)/,
  ],
  'only Corosync': [
    { ...FENCED, states: COROSYNC_ONLY },
    /n3, which runs only Corosync \(1m30s so far\).*no timeout.*crm cluster start n3.*crm cluster stop n3/s,
  ],
  'node-pending-timeout': [
    { ...FENCED, options: { ...FENCED.options, 'node-pending-timeout': '2min' }, states: COROSYNC_ONLY },
    /1m30s so far, timeout 2m.*It is fenced/s,
  ],
  'a join': [{ ...FENCED, nodes: ['n1', '~n2'] }, /^Waiting for n2 to join\n/],
  'unreported fencing': [LOST, /for n3, which needs fencing\n.*not reported a fencing request.*--confirm n3/s],
  fencing: [{ ...LOST, states: notice('fencing', '0 10 n3') }, /for fencing of n3 .*each device is 1m/s],
  'the query before a race delay': [
    { ...LOST, states: notice('race', '0 0 n3 30 0') },
    /race delay before the fencing of n3\n.*asks the fence device.*waits 30s from its answer/s,
  ],
  'a race delay': [
    { ...LOST, states: notice('race', `0 0 n3 30 ${NOW + 18}`) },
    /race delay before the fencing of n3\n.*waits 30s, until 20\d\d-.*No action is needed/s,
  ],
  'failing fencing': [{ ...LOST, states: notice('fencing', '3 10 n3') }, /n3 \(12s so far\).*3 of 10 attempts/s],
  'abandoned fencing': [{ ...LOST, states: notice('fencing', '10 10 n3') }, /gave up after attempt 10/],
  'fencing of a node that has returned': [
    { ...FENCED, nodes: ['n1', '~n2'], states: notice('fencing', '0 10 n2') },
    /fencing of n2.*cannot join/s,
  ],
  'no quorum': [
    { ...LOST, quorum: false },
    /for quorum.*cluster start n3.*for quorum to fence n3.*Fencing needs quorum/s,
  ],
  'no DC': [{ resources, nodes: [] }, /election of a DC/],
  'dc-deadtime': [{ ...LOST, states: notice('dc-deadtime', '0 0 n3') }, /n3 to start \(12s so far, timeout 20s\)/],
  'transition-delay': [
    { resources, options: { 'transition-delay': '30s' }, states: notice('transition-delay', '0 0') },
    /transition-delay \(12s so far, timeout 30s\)/,
  ],
  load: [{ resources, states: notice('load', '0 0 n1 n2') }, /load on n1, n2 \(12s so far\).*load-threshold/s],
};

t.test('the status, why and the web UI name the same waits', async (t) => {
  const cases = Object.entries(CASES);
  const directory = t.testdir(
    Object.fromEntries(cases.map(([name, [each]]) => [name, serialize(scheduled(each).cib)])),
  );
  for (const [name, [incident, text]] of cases) {
    const waits = await queryWaits(await openCib({ CIB_file: join(directory, name) }, 'crm'), NOW * 1000);
    const lines = waitLines(waits);
    t.match(lines.join('\n'), text, name);
    t.match(explanationText(why(incident, 'x')), lines.join('\n'), `${name}: why`);
    const problems = problemsOf(withWaits(viewOf(scheduled(incident), []), waits));
    t.ok(
      problems.some((each) => each.text === lines[0] && each.advice),
      `${name}: web UI`,
    );
  }
});

t.test("a pending entry and the DC's notice are one wait", async (t) => {
  const states = notice('action', '0 0 n3 2:2:0:x reload x 20000');
  const waits = waitsOf(scheduled({ resources, operations: [['x', 'monitor', 'n3', PENDING]], states }));
  t.same(
    waits.map(({ subject }) => subject),
    ['reload of x on n3'],
  );
});

t.test('without a fence device, no fencing is awaited', async (t) => {
  t.match(waitsOf(scheduled({ ...LOST, resources })), [{ kind: 'fencing', subject: 'a device to fence n3' }]);
});

t.test('maintenance mode is the reason why a lost node is not fenced', async (t) => {
  const waits = waitsOf(scheduled({ ...LOST, options: { ...LOST.options, 'maintenance-mode': 'true' } }));
  t.match(
    waitLines(waits).join('\n'),
    /n3, which needs fencing.*No node is fenced in maintenance mode.*maintenance off/s,
  );
});

t.test('pcs names a race and maintenance mode too', async (t) => {
  const warnings = (incident: Incident) => warningsOf(incidentCib(incident), new Date(NOW * 1000)).join('\n');
  t.match(warnings({ ...LOST, states: notice('race', `0 0 n3 30 ${NOW + 18}`) }), /race delay.*waits 30s, until/s);
  t.match(warnings({ ...LOST, options: { ...LOST.options, 'maintenance-mode': 'true' } }), /maintenance-mode=false/);
  t.notMatch(warnings(LOST), /n3/, 'the list of nodes shows an ordinary fencing');
});

t.test('stale records are not waits', async (t) => {
  const cases: Readonly<Record<string, Incident>> = {
    'a file without a DC': { resources, nodes: [] },
    'an operation on a lost node': { ...STARTING, nodes: ['n1', '!n2'] },
    'a failed operation': {
      resources,
      operations: [
        ['y', 'start', 'n2', PENDING],
        ['y', 'start', 'n2', 1],
      ],
    },
    'failures to fence a healthy node': { ...FENCED, states: notice('fencing', '10 10 n3') },
    "a former DC's notice": { resources, states: { n2: notice('load', '0 0 n1').n1 } },
    "a later release's notice": { resources, states: notice('other', '0 0 n1') },
  };
  for (const [name, incident] of Object.entries(cases)) t.same(waitsOf(scheduled(incident)), [], name);
});

t.test('why names only the waits that concern the resource', async (t) => {
  t.match(explanationText(why(STARTING, 'y')), /^y is starting on n2 \(6m40s so far, timeout 10m\)/);
  t.match(explanationText(why(STARTING, 'y')), 'y: starting on n2, then Started on n2');
  t.has(why(STARTING, 'y').waits, [{ since: '2025-12-31T23:53:20Z', deadline: '2026-01-01T00:03:20Z' }]);
  t.match(explanationText(why(STARTING, 'y', 'n1')), /^y is not running on n1/);
  t.match(explanationText(why(LOST, 'x')), /^x is unreachable: it may still be running on n3/);
  t.equal(why({ ...STARTING, active: { x: 'n1' } }, 'x').waits, undefined);
  t.equal(why({ ...FENCED, states: COROSYNC_ONLY, active: { x: 'n1' } }, 'x').waits, undefined);
  const ordered: Incident = {
    resources,
    constraints: '<rsc_order id="o" first="y" then="x"/>',
    operations: [
      ['z', 'start', 'n1', PENDING],
      ['y', 'start', 'n2', PENDING],
    ],
  };
  t.same(
    why(ordered, 'x').waits?.map(({ subject }) => subject),
    ['start of y on n2'],
  );
});

t.test('the progress line names the running operation, not a queued one', async (t) => {
  t.equal(progressText(scheduled(STARTING), 2000), 'Waiting (2 s): start of y on n2 (6m40s so far, timeout 10m)');
  t.equal(progressText(scheduled(LOST), 2000), 'Waiting (2 s): n3, which needs fencing');
});
