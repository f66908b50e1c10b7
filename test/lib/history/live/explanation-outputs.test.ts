/** Which output `resource why` quotes, and the hints of `crm status`. */

import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import type { CibClient } from '../../../../lib/clients/cib/client.js';
import type { ControllerClient } from '../../../../lib/clients/controller/controller.js';
import type { EventRequest } from '../../../../lib/clients/controller/events.js';
import type { Fencer } from '../../../../lib/clients/fencer/fencer.js';
import type { EventContext } from '../../../../lib/history/live/access.js';
import { withOutputs } from '../../../../lib/history/live/explanation-outputs.js';
import { eventText } from '../../../../lib/history/timeline/event-text.js';
import { timelineOf } from '../../../../lib/history/timeline/timeline.js';
import { selectFailures } from '../../../../lib/os/logging/event-search.js';
import type { EventRecord } from '../../../../lib/os/logging/events.js';
import { outputLines } from '../../../../lib/services/explain/output-text.js';
import { explain } from '../../../../lib/why/explain.js';
import { statusHints } from '../../../../shell/levels/root/status-hints.js';
import { type Incident, incidentCib, NOW, PENDING, scheduled } from '../../scheduler/history.js';
import { cibOf } from '../../scheduler/placed.js';

const primitive = (id: string): string => `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy"/>`;
const BASE: Incident = {
  resources: `<group id="g">${primitive('db')}${primitive('app')}</group>${primitive('report')}${primitive('other')}`,
  constraints: '<rsc_order id="o" first="g" then="report"/>',
};
const FATAL: Incident = { ...BASE, operations: ['n1', 'n2'].map((node) => ['db', 'start', node, 6] as const) };
const MORE = 'For more, run `crm resource logs db`.';

const origin = (node: string, age: number) => ({ time: new Date(1000 * (NOW - age)).toISOString(), node, program: '' });
const failure = (action: string, target: string, output: string, age = 400): EventRecord => ({
  ...origin(target, age),
  kind: 'action',
  resource: 'db',
  action,
  interval: 0,
  target,
  result: 'Error',
  failed: true,
  took: 0,
  output,
});

const failedStop = (age: number, ageOfCause: number): EventRecord =>
  ({ ...failure('stop', 'n3', 'busy', age), recovers: origin('n3', ageOfCause).time }) as EventRecord;

const fenced = (target: string, age: number): EventRecord => ({
  ...origin('n1', age),
  kind: 'fenced',
  id: '1',
  target,
  action: 'reboot',
  succeeded: true,
  client: 'test',
  origin: 'n1',
});

function contextOf(incident: Incident, log: readonly EventRecord[], user?: string): EventContext {
  const events = async (request: EventRequest): Promise<unknown> =>
    'search' in request ? selectFailures(log, request.search) : { sources: [{ node: 'n1', state: 'unsupported' }] };
  const call = async () => ({ output: incidentCib(incident) });
  const history = async () =>
    log
      .flatMap((each) =>
        each.kind === 'fenced'
          ? { ...each, state: each.succeeded ? 'success' : 'failed', completedAt: Date.parse(each.time) }
          : [],
      )
      .reverse();
  return {
    fencer: async () => ({ history, close() {} }) as unknown as Fencer,
    env: { CIB_user: user },
    cib: async () => ({ backend: 'live', call }) as unknown as CibClient,
    controller: async () =>
      ({ events, nodes: async () => ({ self: { name: 'n1' } }), close() {} }) as unknown as ControllerClient,
  };
}

async function quoted(id: string, incident: Incident, log: readonly EventRecord[], user?: string): Promise<string[]> {
  const cluster = scheduled(incident);
  const explanation = explain(cluster, id, undefined, { remedy: false, isLive: true });
  return outputLines((await withOutputs(contextOf(incident, log, user), cluster, explanation)).outputs);
}

const hints = (incident: Incident, log: readonly EventRecord[], user?: string): Promise<string[]> =>
  statusHints(contextOf(incident, log, user), [], 1000 * NOW);

t.test('a resource, its group and its dependants quote the failure once', async (t) => {
  const log = ['n1', 'n2'].map((node) => failure('start', node, 'line 7: typo\nocf-exit-reason:Invalid'));
  const expected = ['Output of the failed start of db on n1, n2:', '  | line 7: typo', '  | Invalid', MORE];
  for (const id of ['db', 'g', 'app', 'report']) t.same(await quoted(id, FATAL, log), expected, id);
  t.same(await quoted('other', FATAL, log), []);
  t.same(await quoted('db', BASE, log), [], 'not after a cleanup');
  t.same(await quoted('db', FATAL, log, 'alice'), [], 'not for a user who may not read the event log');
  t.match((await quoted('db', FATAL, []))[0], /^No output of the failed start of db on n1.*the node is still starting/);
  t.same(await hints(FATAL, log), ['For the cause, run `crm resource why db`.']);
  t.same(await hints(BASE, log), []);
});

t.test('a hanging start has the output of this attempt', async (t) => {
  const hanging: Incident = { ...BASE, operations: [['db', 'start', 'n1', PENDING]] };
  const slow = (age: number): EventRecord[] => [
    { ...origin('n1', age), kind: 'slow', resource: 'db', action: 'start', took: 3000, output: 'port in use' },
  ];
  for (const id of ['db', 'app'])
    t.same(await quoted(id, hanging, slow(397)), ['Output so far of the start of db on n1:', '  | port in use']);
  t.same(await quoted('db', hanging, slow(401)), []);
});

t.test('a failed stop and its trigger outlast the fencing', async (t) => {
  const log = (age: number) => [
    failure('start', 'n3', 'typo', age + 1),
    failedStop(age, age + 1),
    fenced('n3', age - 5),
  ];
  t.same(await quoted('db', BASE, log(60)), [
    'Output of the failed start of db on n3 (2025-12-31T23:58:59Z, Error):',
    '  | typo',
    'Output of the failed stop of db on n3 (2025-12-31T23:59:00Z, Error):',
    '  | busy',
    MORE,
  ]);
  t.match(await hints(BASE, log(60)), ['The stop of db on n3 failed at', 'crm resource why db']);
  t.same(await hints(BASE, log(60), 'alice'), []);
  t.same(await quoted('db', BASE, log(7200)), [], 'for an hour');
  t.equal((await quoted('db', { ...BASE, nodes: ['n1', 'n2', '!n3'] }, log(7200))).length, 5, 'or while it is offline');
});

t.test('a failed stop is past once its node has run the resource again', async (t) => {
  const log = [failure('stop', 'n3', 'busy', 600), fenced('n3', 590)];
  const running: Incident = { ...BASE, active: { db: 'n3' } };
  const stoppedAgain: Incident = { ...BASE, operations: [['db', 'stop', 'n3', 0]] };
  for (const repaired of [running, stoppedAgain]) {
    t.same(await quoted('db', repaired, log), []);
    t.same(await hints(repaired, log), []);
  }
  t.match(await quoted('db', { ...BASE, active: { db: 'n1' } }, log), [/^Output of the failed stop/]);
});

t.test('a failure that did not cause the stop is not quoted', async (t) => {
  const old = failure('start', 'n3', 'typo', 61);
  const heading = /^Output of the failed stop/;
  t.match((await quoted('db', BASE, [old, failure('stop', 'n3', 'busy', 60), fenced('n3', 55)]))[0], heading);
  const operations = '><operations><op id="s" name="start" interval="0" on-fail="ignore"/></operations></primitive>';
  const ignoring: Incident = { resources: primitive('db').replace('/>', operations) };
  t.match((await quoted('db', ignoring, [old, failedStop(60, 61), fenced('n3', 55)]))[0], heading);
});

t.test('a failed fencing is shown with its device and output, until one succeeds', async (t) => {
  const lost: Incident = {
    resources: `${primitive('db')}${primitive('other')}<primitive id="pdu" class="stonith" type="fence_pdu"/>`,
    options: { 'fencing-enabled': 'true' },
    active: { db: 'n3', other: 'n1', pdu: 'n1' },
    states: { n3: { in_ccm: 'false', crmd: 'offline', expected: 'member' } },
  };
  const attempt = (id: string, output: string, age: number): EventRecord =>
    ({
      ...fenced('n3', age),
      id,
      succeeded: false,
      delegate: 'n2',
      device: 'pdu',
      reason: 'Timeout',
      output,
    }) as EventRecord;
  const log = [attempt('a', 'earlier', 120), attempt('b', 'password=abc\nlogin:', 60)];
  const heading = 'Fence device pdu on n2 failed to fence n3 (2025-12-31T23:59:00Z, Timeout)';
  const expected = [`${heading}:`, '  | password=******', '  | login:'];
  t.same(await quoted('db', lost, log), expected);
  t.same(await hints(lost, log), expected);
  t.same(await hints(lost, log, 'alice'), [`${heading}.`], 'no output for a user who may not read the event log');
  t.same(await hints(BASE, [...log, fenced('n3', 30)]), []);
  t.match(eventText(log[1] as EventRecord), /: Timeout \(device pdu: password=\*+ \| login:\)$/);
  const { device, output, ...older } = log[1] as Extract<EventRecord, { kind: 'fenced' }>;
  const { entries } = timelineOf(new Map(Object.entries({ n1: [older], n2: log.slice(1) })));
  t.match(entries, [{ nodes: ['n1', 'n2'], event: { device, output } }], 'an older node logs the same event');
});

t.test('a failed stop that is gone from the CIB is reported only if the node was fenced for it', async (t) => {
  const stop = (age: number): EventRecord => failure('stop', 'n3', 'busy', age);
  const offline: Incident = { ...BASE, nodes: ['n1', 'n2', '!n3'] };
  const operations = '><operations><op id="s" name="stop" interval="0" on-fail="block"/></operations></primitive>';
  const blocking: Incident = { resources: primitive('db').replace('/>', operations) };
  t.same(await quoted('db', BASE, [stop(60)]), []);
  t.same(await hints(BASE, [fenced('n3', 600), stop(60), fenced('n2', 50)]), []);
  t.same(await hints(blocking, [stop(60), fenced('n3', 50)]), []);
  t.same(await hints(offline, [stop(7200), fenced('n3', 50)]), []);
  const rebooted: Incident = { ...offline, states: { n3: { 'boot-id': 'later' } } };
  t.same(await hints(rebooted, [stop(7200), fenced('n3', 7190)]), [], 'a later outage has another cause');
});

t.test('the status names the maintenance mode that standby hides', async (t) => {
  const both = { standby: 'on', maintenance: 'on' };
  const attributes = { n1: both, n2: { standby: 'on' }, n3: { maintenance: 'on' } };
  const call = async () => ({ output: parseXml(cibOf({ resources: '', attributes })) });
  const cib = async () => ({ backend: 'live', call }) as unknown as CibClient;
  t.same(await statusHints({ ...contextOf(BASE, []), cib }, [], 1000 * NOW), [
    'n1 is also in maintenance mode, so standby does not move its resources.',
  ]);
});
