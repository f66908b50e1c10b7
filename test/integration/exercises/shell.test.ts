/** crm commands that need an editor, simulated hosts or one session for several lines. */
import { readFileSync, writeFileSync } from 'node:fs';
import t from 'tap';
import { bench, SMALL } from '../../shell/harness.js';
import { COROSYNC, writeReport, writeTemplate } from '../../shell/levels/commands/fixtures.js';
import { HOSTS, installAgents, openSite, put } from '../docs/help/site.js';

const REPORT = 'history source DIR/report';
const STAGED = ['configure', 'set vip.ip 10.0.0.7'];

/** What the last line prints, and the lines. `DIR` is the test's directory. */
const SESSIONS: readonly (readonly [prints: RegExp, ...lines: string[]])[] = [
  [/^a line\n$/, 'corosync set logging.logfile DIR/corosync.log', 'corosync log'],
  [/OFFLINE: \[ alpha \]/, 'cibstatus node alpha offline', 'cibstatus run nograph'],
  [/Utilization Information/, 'cibstatus node alpha online', 'cibstatus simulate utilization'],
  [/granted="false"/, 'cibstatus ticket ticketA revoke', 'cibstatus show'],
  [/standby="true"/, 'cibstatus ticket ticketA standby', 'cibstatus show'],
  [/standby="false"/, 'cibstatus ticket ticketA standby', 'cibstatus ticket ticketA activate', 'cibstatus show'],
  [/^\+.*@value=10.0.0.7/m, ...STAGED, 'diff xml'],
  [/ip=10.0.0.8/, ...STAGED, 'filter "sed s/0.7/0.8/" changed', 'show vip'],
  [/^10.0.0.7\n$/, ...STAGED, 'commit force replace', 'up', 'resource param vip show ip'],
  [/Initiating/, REPORT, 'history exclude Initiating', 'history exclude clear', 'history log'],
  [/^one\n$/, REPORT, 'history session save one', 'history session update', 'history session list'],
  [/^$/, REPORT, 'history session save one', 'history session delete one', 'history session list'],
  [/Utilization/, REPORT, 'history transition 7 nograph utilization'],
  [/<node_state/, 'cib new s withstatus', 'cib use s withstatus', 'cibstatus show'],
  [/2 transitions/, REPORT, 'history refresh force'],
  [/^address\n$/, 'configure template list templates'],
  [/^net\n$/, 'configure template new net address', 'configure template list configs'],
  [/^$/, 'configure template', 'new net address', 'delete net --force', 'list configs'],
];

for (const [prints, ...lines] of SESSIONS) {
  t.test(lines.join('; '), async (t) => {
    const directory = t.testdir();
    writeTemplate(directory);
    await writeReport(directory);
    put(directory, { 'corosync.log': 'a line\n' });
    const { run, output } = openSite(directory, installAgents(directory));
    let printed = '';
    for (const line of lines) {
      const ok = await run(line.replaceAll('DIR', directory));
      printed = output();
      t.ok(ok, line, { printed });
    }
    t.match(printed, prints);
  });
}

t.test('what the editor saves is kept', async (t) => {
  const directory = t.testdir({ 'corosync.conf': COROSYNC });
  writeTemplate(directory);
  const { run, output } = bench(directory, {
    answers: [],
    options: { settings: [['path.sharedir', directory]] },
    edit: (file) => writeFileSync(file, readFileSync(file, 'utf8').replace('10.0.0.1', '10.0.0.9')),
  });
  t.ok(await run('corosync edit', 'corosync get nodelist.node.ring0_addr'));
  t.match(output(), /^10.0.0.9$/m);
  t.ok(await run('configure template', 'new net address params ip=10.0.0.1', 'edit net', 'show net'));
  t.match(output(), /ip="?10.0.0.9/);
});

t.test('configure user, in a schema that has it', async (t) => {
  const { run, saved, output } = bench(t.testdir(), { cib: SMALL.replace('pacemaker-3.9', 'pacemaker-1.2') });
  t.ok(await run('configure user joe read xpath:"/cib"'), output());
  t.match(saved(), /<acl_user id="joe">\s*<read [^>]*xpath="\/cib"/);
});

t.test('sbd status', async (t) => {
  const { run, output, node } = openSite(t.testdir(), {});
  node('host').files.set('/etc/sysconfig/sbd', Buffer.from('SBD_WATCHDOG_TIMEOUT=5\n'));
  for (const name of HOSTS) node(name).services.set('sbd', { active: true, enabled: name !== 'beta' });
  t.ok(await run('sbd status'));
  t.match(output(), /Diskless SBD.*^beta +\|YES +\|NO/ms);
});
