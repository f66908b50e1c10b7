import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { localRunner } from '../../lib/agents/local-runner.js';
import { bench } from '../harness.js';

const ACTIONS = ['start', 'stop', 'promote', 'demote', 'notify', 'reload', 'migrate_from', 'migrate_to', 'recover'];
const AGENT = `#!/bin/sh
[ $1 = meta-data ] || exec echo "ran $1 $OCF_RESKEY_CRM_meta_timeout"
echo '<resource-agent name="IPaddr2"><version>1.1</version><parameters><parameter name="ip"/></parameters><actions>
${ACTIONS.map((name) => `<action name="${name}" timeout="20s"/>`).join('')}</actions></resource-agent>'
`;

function open(t: Test) {
  const directory = t.testdir({ ocf: { 'resource.d': { heartbeat: { IPaddr2: AGENT } } } });
  chmodSync(join(directory, 'ocf/resource.d/heartbeat/IPaddr2'), 0o755);
  return bench(directory, { now: Date.UTC(2026, 0), outside: { runner: localRunner({}) } });
}

t.test('each action reaches the agent, with the default timeout', async (t) => {
  const { run, output } = open(t);
  t.ok(await run('configure op_defaults timeout=600s', 'maintenance on'), output());
  for (const [words, prints] of [
    ...ACTIONS.map((name) => [name, `ran ${name} 600000`]),
    ['meta-data', /<resource-agent/],
    ['stop ssh', /^\[alpha\] ran stop 600000\n\[beta\] ran stop 600000$/m],
    ['start ssh', /^INFO: vip: start on host: ok\nran start \d+\n$/],
  ]) {
    t.ok(await run(`maintenance action vip ${words}`));
    t.match(output(), prints);
  }
});

for (const [statement, isAllowed] of [
  ['property window: rule date lt 2001-01-01 maintenance-mode=true', false],
  ['property window: rule date gt 2001-01-01 maintenance-mode=true', true],
  ['group g vip meta rule date lt 2001-01-01 maintenance=true', false],
  ['group g vip meta rule date gt 2001-01-01 maintenance=true', true],
  ['rsc_defaults maintenance=true', true],
] as const) {
  t.test(`an action is ${isAllowed ? 'allowed' : 'refused'} with ${statement}`, async (t) => {
    const { run, output } = open(t);
    t.ok(await run(`configure ${statement}`), output());
    t.equal(await run('maintenance action vip start'), isAllowed);
    t.match(output(), isAllowed ? /ran start/ : /Not in maintenance mode/);
  });
}

t.test('maintenance mode in a shadow copy alone allows no action', async (t) => {
  const { run, output } = open(t);
  t.notOk(await run('cib new copy', 'maintenance on', 'maintenance action vip start'));
  t.match(output(), /only in the shadow copy/);
  t.notOk(await run('configure rename vip other', 'maintenance action other start', 'configure rename other vip'));
  t.match(output(), /only in the shadow copy/);
  t.ok(await run('cib commit', 'maintenance action vip start'), output());
});

for (const [rule, timeoutMs] of [
  ['date gt 2001-01-01', 600_000],
  ['date lt 2001-01-01', 20_000],
] as const) {
  t.test(`a default timeout under the rule ${rule}`, async (t) => {
    const { run, output } = open(t);
    t.ok(await run(`configure op_defaults slow: rule ${rule} timeout=600s`, 'maintenance on'), output());
    t.ok(await run('maintenance action vip stop ssh'));
    t.match(output(), `ran stop ${timeoutMs}\n`);
  });
}
