import t from 'tap';
import { fromEpoch } from '../../../cib/time/arithmetic.js';
import { localFromEpoch, setLocalZone } from '../../../cib/time/local.js';
import { strftime } from '../../../cib/time/strftime.js';
import { parsePosixZone } from '../../../cib/time/zone.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { type AlertEvent, alertsFor } from '../../../lib/agents/alerts/alert.js';
import { readRecipients } from '../../../lib/agents/alerts/recipients.js';
import type { ActionResult } from '../../../lib/clients/executor/executor.js';

setLocalZone(() => () => 3600);
const NOW = new Date(Date.UTC(2026, 1, 3, 4, 5, 6, 78));

const ALERTS = parseXml(`<alerts>
  <alert id="off" path="/off"><meta_attributes id="m0"><nvpair id="e" name="enabled" value="false"/></meta_attributes>
    <recipient id="r0" value="nobody"/></alert>
  <alert id="file" path="/file"/>
  <alert id="mail" path="/mail">
    <select><select_attributes><attribute id="a" name="ping"/></select_attributes><select_nodes/></select>
    <meta_attributes id="m1"><nvpair id="t" name="timeout" value="5s"/>
      <nvpair id="f" name="timestamp-format" value="%Y-%m-%d %H:%M:%S.%3N"/></meta_attributes>
    <instance_attributes id="i1"><nvpair id="v" name="from" value="cluster"/></instance_attributes>
    <recipient id="r1" value="ann"/>
    <recipient id="r2" value="bob">
      <meta_attributes id="m2"><nvpair id="t2" name="timeout" value="7s"/></meta_attributes>
      <instance_attributes id="i2"><nvpair id="v2" name="from" value="us"/></instance_attributes></recipient>
    <recipient id="r3" value="eve">
      <meta_attributes id="m3"><nvpair id="e3" name="enabled" value="no"/></meta_attributes></recipient>
  </alert>
</alerts>`);

const result = (action: string, exitStatus: number, more: Partial<ActionResult> = {}): ActionResult => {
  const agent = { standard: 'ocf', provider: 'pacemaker', type: 'Dummy' };
  const times = { interval: 0, timeout: 20_000, startDelay: 0 };
  const request = { resource: 'db', agent, action, ...times, parameters: {}, userData: '' };
  const rest = { exitReason: '', output: '', ranAt: 1, changedAt: 1, executionTime: 42, queueTime: 0 };
  return { request, call: 3, status: 'done', exitStatus, ...rest, ...more };
};

t.test('alerts select their recipients, and pass the event as variables', async (t) => {
  const recipients = readRecipients(ALERTS, NOW);
  const told = (event: AlertEvent) =>
    alertsFor(event, recipients, NOW).map(({ path, timeout, variables }) => ({ path, timeout, ...variables }));
  t.same(told({ kind: 'node', node: 'n1', nodeId: 1, state: 'lost' }), [
    {
      path: '/file',
      timeout: 30_000,
      CRM_alert_kind: 'node',
      CRM_alert_node: 'n1',
      CRM_alert_nodeid: '1',
      CRM_alert_desc: 'lost',
      CRM_alert_version: '3.0.2',
      CRM_alert_recipient: '',
      CRM_alert_timestamp: '05:05:06.078000',
      CRM_alert_timestamp_epoch: '1770091506',
      CRM_alert_timestamp_usec: '078000',
    },
    ...[
      { timeout: 5000, CRM_alert_recipient: 'ann', from: 'cluster' },
      { timeout: 7000, CRM_alert_recipient: 'bob', from: 'us' },
    ].map((own) => ({
      path: '/mail',
      CRM_alert_kind: 'node',
      CRM_alert_node: 'n1',
      CRM_alert_nodeid: '1',
      CRM_alert_desc: 'lost',
      CRM_alert_version: '3.0.2',
      CRM_alert_timestamp: '2026-02-03 05:05:06.078',
      CRM_alert_timestamp_epoch: '1770091506',
      CRM_alert_timestamp_usec: '078000',
      ...own,
    })),
  ]);
  const attribute = (name: string) => told({ kind: 'attribute', node: 'n1', nodeId: 1, name, value: '7' });
  t.match(attribute('ping'), [{ CRM_alert_attribute_name: 'ping', CRM_alert_attribute_value: '7' }, { from: 'us' }]);
  t.same(attribute('other'), []);

  const resource = (of: ActionResult, expected = 0) => told({ kind: 'resource', node: 'n1', result: of, expected });
  t.same(resource(result('monitor', 7), 7), [], 'a probe that finds what was expected');
  t.match(resource(result('start', 1)), [
    {
      CRM_alert_rsc: 'db',
      CRM_alert_task: 'start',
      CRM_alert_interval: '0',
      CRM_alert_target_rc: '0',
      CRM_alert_status: '0',
      CRM_alert_rc: '1',
      CRM_alert_exec_time: '42',
      CRM_alert_desc: 'Error occurred',
    },
  ]);
  t.match(resource(result('stop', 1, { status: 'timeout' })), [{ CRM_alert_status: '2', CRM_alert_desc: 'Timed out' }]);
  const action = {
    id: 'f00',
    target: 'n2',
    action: 'off',
    state: 'success',
    origin: 'n1',
    client: 'pacemaker-controld',
  };
  t.match(told({ kind: 'fencing', action: { ...action, delegate: 'n3' } as never }), [
    { CRM_alert_desc: 'Operation off of n2 by n3 for pacemaker-controld@n1: OK (ref=f00)', CRM_alert_rc: '0' },
  ]);
  const failed = { ...action, state: 'failed', status: 'noFenceDevice' };
  t.match(told({ kind: 'fencing', action: failed as never }), [{ CRM_alert_rc: '-19' }]);
});

t.test('timestamp formats', async (t) => {
  const date = fromEpoch(Date.UTC(2026, 0, 4, 13, 5, 6) / 1000, -5400);
  for (const [format, text] of [
    ['%F %T %z', '2026-01-04 11:35:06 -0130'],
    ['%a %A %b %B %e', 'Sun Sunday Jan January  4'],
    ['%j %U %W %Q %G-W%V-%u %y', '004 01 00 %Q 2026-W01-7 26'],
    ['%I:%M %p, %s', '11:35 AM, 1767531906'],
    ['%c%%', 'Sun Jan  4 11:35:06 2026%'],
    ['%-d %_m %0e %^a %#p %5d %5b %Ey %Od %06N', '4  1 04 SUN am 00004   Jan 26 04 012345'],
    ['%N|%2N|%9N', '|01|012345'],
  ] as const)
    t.equal(strftime(format, date, 12_345), text, format);
});

t.test('%Z is the abbreviation of the local zone', async (t) => {
  t.teardown(() => setLocalZone(() => undefined));
  for (const [zone, month, name] of [
    ['CET-1CEST,M3.5.0,M10.5.0/3', 0, 'CET'],
    ['CET-1CEST,M3.5.0,M10.5.0/3', 6, 'CEST'],
    ['<-03>3', 0, '-03'],
  ] as const) {
    setLocalZone(() => parsePosixZone(zone));
    t.equal(strftime('%Z', localFromEpoch(Date.UTC(2026, month) / 1000)), name);
  }
});
