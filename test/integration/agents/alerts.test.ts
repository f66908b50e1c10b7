import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { AGENTS, type Outcome, Sandbox, type Variables } from './sandbox.js';

const result = (task: string, rc: string, desc: string): Variables => ({
  kind: 'resource',
  rsc: 'web',
  status: '0',
  target_rc: '0',
  task,
  rc,
  desc,
});

const EVENTS = {
  lost: { kind: 'node', desc: 'lost' },
  fenced: { kind: 'fencing', task: 'st_notify_fence', rc: '0', desc: 'Operation reboot succeeded' },
  attribute: { kind: 'attribute', attribute_name: 'note', attribute_value: '-1 %s \\n *\nBcc: other' },
  started: result('start', '0', 'OK'),
  failed: result('monitor', '7', 'Not running'),
  monitored: result('monitor', '0', 'OK'),
  cancelled: result('monitor', '0', 'Cancelled'),
} satisfies Record<string, Variables>;

/** Users copy one sample to another directory, so each runs from such a copy. */
function alert(sandbox: Sandbox, sample: string, event: Variables, attributes: Variables = {}): Outcome {
  const copy = sandbox.write(sample, readFileSync(join(AGENTS, 'alerts', `alert_${sample}.sh.sample`), 'utf8'), 0o755);
  const time = { timestamp: '22:13:20', timestamp_epoch: '1700000000', timestamp_usec: '345678' };
  const fields = Object.entries({ node: 'node1', node_sequence: '4', ...time, ...event });
  const variables = Object.fromEntries(fields.map(([name, value]) => [`CRM_alert_${name}`, value]));
  return sandbox.run([copy], { TZ: 'UTC', ...variables, ...attributes });
}

t.test('the file sample writes one line for each event', async (t) => {
  const sandbox = new Sandbox(t);
  const recipient = sandbox.path('alerts log');
  for (const event of Object.values(EVENTS)) t.equal(alert(sandbox, 'file', { ...event, recipient }).status, 0);
  alert(sandbox, 'file', { ...EVENTS.lost, recipient }, { debug_exec_order: 'true' });
  t.same(
    readFileSync(recipient, 'utf8')
      .replace(/written [\d:.]+/, 'written TIME')
      .split('\n'),
    [
      '22:13:20: node node1: lost',
      '22:13:20: fencing of node1: Operation reboot succeeded',
      '22:13:20: attribute note on node1: -1 %s \\n * Bcc: other',
      '22:13:20: start of web on node1: OK',
      '22:13:20: monitor of web on node1: Not running',
      '22:13:20: monitor of web on node1: OK',
      '22:13:20 (number 4, written TIME): node node1: lost',
      '',
    ],
  );
  t.hasStrict(alert(sandbox, 'file', EVENTS.lost), { status: 0, stderr: '' }, 'without a recipient');
  t.not(alert(sandbox, 'file', { ...EVENTS.lost, recipient: sandbox.directory }).status, 0, 'a failure is reported');
});

t.test('the mail sample', async (t) => {
  const sandbox = new Sandbox(t);
  sandbox.mock('sendmail', 'echo "$*"; cat');
  sandbox.mock('crm_attribute', 'echo shop');
  const mail = (event: Variables, attributes?: Variables) =>
    alert(sandbox, 'smtp', event, attributes).stdout.split('\n\n');

  const [header, body] = mail(EVENTS.failed);
  t.same(header?.split('\n'), [
    `-t -i -f hacluster@${hostname()}`,
    `From: hacluster@${hostname()}`,
    `To: root@${hostname()}`,
    'Subject: [shop] monitor of web on node1: Not running',
  ]);
  t.match(body, 'CRM_alert_rc=7\n');
  const attributes = { email_sender: 'ha@example.com', cluster_name: 'test' };
  t.same(mail({ ...EVENTS.attribute, recipient: 'admin@example.com' }, attributes)[0]?.split('\n'), [
    '-t -i -f ha@example.com',
    'From: ha@example.com',
    'To: admin@example.com',
    'Subject: [test] attribute note on node1: -1 %s \\n * Bcc: other',
  ]);
  t.same(mail(EVENTS.cancelled), ['']);
  t.equal(alert(sandbox, 'smtp', EVENTS.lost, { email_client: sandbox.mock('broken', 'exit 75') }).status, 75);
});

t.test('the SNMP sample', async (t) => {
  const sandbox = new Sandbox(t);
  const common = { trap_binary: sandbox.recorder('snmptrap'), trap_snmp_persistent_dir: sandbox.directory };
  const traps = (event: Variables, attributes?: Variables) => {
    t.equal(alert(sandbox, 'snmp', { recipient: '127.0.0.1', ...event }, { ...common, ...attributes }).status, 0);
    return sandbox.calls('snmptrap');
  };
  const values = ['s node1', 's web', 's monitor', 's Not running', 'i 0', 'i 7', 'i 0', 's n/a', 's n/a'];
  t.same(traps(EVENTS.failed), [
    [
      '-v',
      '2c',
      '-c',
      'public',
      '--',
      '127.0.0.1',
      '',
      '.1.3.6.1.4.1.32723.2.1',
      ...values.flatMap((value, index) => [`.1.3.6.1.4.1.32723.1.${index + 1}`, value[0], value.slice(2)]),
      // 2023-11-14 22:13:20.3
      '.1.3.6.1.2.1.25.1.2',
      'x',
      '07E70B0E160D1403',
    ],
  ]);
  const secure = { trap_version: '3', trap_options: '-u me -A *', trap_add_hires_timestamp_oid: 'false' };
  t.match(traps(EVENTS.lost, secure)[0]?.join(' '), /^-v 3 -u me -A \* -- 127.* i 2147483647 .*\.9 s n\/a$/);

  const rows: [Variables, Variables, isSent: boolean][] = [
    [EVENTS.lost, { trap_node_states: 'member,lost' }, true],
    [EVENTS.lost, { trap_node_states: 'member' }, false],
    [EVENTS.fenced, {}, true],
    [EVENTS.fenced, { trap_fencing_tasks: 'none' }, false],
    [EVENTS.started, { trap_resource_tasks: 'start,stop' }, true],
    [EVENTS.started, { trap_resource_tasks: 'restart' }, false],
    [EVENTS.monitored, {}, false],
    [EVENTS.monitored, { trap_monitor_success: 'true' }, true],
    [EVENTS.cancelled, { trap_monitor_success: 'true' }, false],
    [{ ...EVENTS.attribute, attribute_value: 'red' }, {}, true],
    [{ ...EVENTS.lost, recipient: '' }, {}, false],
  ];
  for (const [event, attributes, isSent] of rows)
    t.equal(traps(event, attributes).length, Number(isSent), JSON.stringify([event, attributes]));
});
