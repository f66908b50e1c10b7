/** Plants a password by every route on a lab, and searches every output that `configure show` is a model for. */

import { mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { readText } from '../../../lib/os/fs/text.js';
import { secretTestOf } from '../../../shell/terminal/secret-lines.js';
import { startLab } from '../../harness/lab-shell.js';
import { bench } from '../../shell/harness.js';

const PASSWORD = /hunter/;
const PAIR = 'a-instance_attributes-password';

const ROUTES = [
  'crm -F configure primitive a ocf:metronome:Dummy params password=hunter1',
  'pcs resource update a "password=one hunter2" --force',
  'crm resource param a set password hunter3',
  'crm -F configure set a.password hunter4',
  'crm_resource -r a -v hunter5 -ppassword',
  `cibadmin -M -X '<nvpair id="${PAIR}" value="hunter6"/>'`,
  `cibadmin -M -X '<nvpair value="hunter7" name="password" id="${PAIR}"/>'`,
  `crm -F configure xpath set '//nvpair[@id="${PAIR}"]' value=hunter8`,
  'crm -F configure load update $T/load.crm',
  'crm -w resource stop a; crm -w resource start a',
  'crm_attribute -v hunter10 -n passwd',
  'crm node attribute node1 set password hunter11',
  'attrd_updater -n password -U hunter14; crm node status-attr node1 set password hunter15',
  'crm -F resource param a set token hunter16; crm_attribute -N node1 -n token -v hunter17',
  'attrd_updater -n db_password -U hunter18; attrd_updater -n dsn -U db://me:hunter19@db/',
  'crm -F configure load update $T/embedded.crm',
  'crm -F resource param b set url https://me:hunter20@db/',
  'pcs alert create path=/bin/true id=mail options password=hunter21; pcs alert recipient add mail value=root options api_key=hunter22',
  'pcs alert recipient add mail value=https://chat.example/hunter23; crm configure alert chat /bin/true to https://chat.example/hunter24',
  'crm cib new s; crm -c s resource param a set password hunter12; crm resource param a set password hunter13',
];

const EMBEDDED = `# old password: hunter30
primitive b ocf:metronome:Dummy params options="user=app,pass=hunter31,vers=3.0" erlang_cookie=hunter32 args="--password hunter33" check="mysql -uroot -phunter39"
bundle box docker image=db options="-e DB_PASSWORD=hunter34" meta target-role=Stopped
alert snmp /bin/true attributes trap_community=hunter35 trap_options="-A hunter36" to "https://chat.example/in?token=hunter37" to https://chat.example/T0/hunter38
`;

const COMMANDS = [
  'configure show',
  'configure show xml',
  'configure blame a',
  'configure blame a; crm -o json configure blame chat',
  'cib log 100',
  'cib log a',
  'cib status s',
  '-c s cib diff',
  'cib commit s',
  'history incidents',
  'history why a',
  'cib diff $FIRST',
  'resource why a',
  'cib show',
  'configure apply $T/changed.crm --plan',
  'snapshot - configured',
];

t.test('no output has a password', async (t) => {
  const { directory, lab, sh } = await startLab(t, 1);
  writeFileSync(join(directory, 'load.crm'), 'primitive a ocf:metronome:Dummy params password=hunter9\n');
  writeFileSync(join(directory, 'embedded.crm'), EMBEDDED);
  mkdirSync(join(directory, '.config/crm'), { recursive: true });
  writeFileSync(join(directory, '.config/crm/crm.conf'), '[core]\nobscure_pattern = passw* tok*\n');
  await sh('crm configure property stonith-enabled=false');
  const first = (await sh('crm cib log 1')).output.split(' ')[0];
  for (const route of ROUTES) t.match(await sh(`${route}; crm_resource --wait`), { status: 0 }, route);
  t.match((await sh('cibadmin -Q')).output, 'hunter13');
  await sh('crm configure save $T/saved.crm; sed s/hunter/hunter0/g $T/saved.crm >$T/changed.crm');
  for (const command of COMMANDS) {
    const { output } = await sh(`FIRST=${first}; crm ${command} || true; crm -o json ${command} || true`);
    t.match(output, /\ba\b/, `${command} names the resource`);
    t.notMatch(output, PASSWORD, command);
  }
  for (const command of ['crm configure blame b', 'CIB_shadow=s crm_shadow --diff || true']) {
    const { output } = await sh(command);
    t.match(output, '******', command);
    t.notMatch(output, PASSWORD, command);
  }
  for (const command of [
    'crm cib show xml',
    'crm -o xml cib show xml',
    'crm history show live',
    'crm -o xml history show live',
    'CIB_shadow=s crm_shadow --diff --output-as=xml || true',
  ]) {
    const { output } = await sh(command);
    t.match(output, PASSWORD, `${command} can be restored`);
    t.notMatch(output, '******', command);
  }
  t.match(await sh('crm report -S -Q -d $T/report'), { status: 0 });
  const report = readdirSync(join(directory, 'report'), { recursive: true }).map(
    (name) => `${directory}/report/${name}`,
  );
  t.match(report.join(), /cib\.xml/);
  t.match(report.join(), /pe-input/);
  for (const file of report.filter((path) => statSync(path).isFile())) t.notMatch(await readText(file), PASSWORD, file);
  const dryRun = await sh('pcs resource clone a --dry-run');
  t.match(dryRun.output, '******');
  t.notMatch(dryRun.output, PASSWORD, 'pcs --dry-run');
  t.notMatch((await sh('cat $T/lab/node1/log/*')).output, PASSWORD, 'logs');

  const link = /http:\S+/.exec((await lab('page')).output)?.[0] ?? '';
  const { origin, hash } = new URL(link);
  const headers = { cookie: '', origin, 'content-type': 'application/json' };
  const key = JSON.stringify({ key: /[\w-]+$/.exec(hash)?.[0] });
  const login = await fetch(`${origin}/page/login`, { method: 'POST', headers, body: key });
  headers.cookie = login.headers.get('set-cookie')?.split(';')[0] ?? '';
  for (const path of ['state', 'history', 'configured?id=a', 'configured?id=b', 'why?resource=a', 'health']) {
    const response = await fetch(`${origin}/page/${path}`, { headers });
    t.equal(response.status, 200, path);
    t.notMatch(await response.text(), PASSWORD, path);
  }
  for (const line of ['resource config a', 'resource delete a']) {
    const body = JSON.stringify({ request: { kind: 'commands', lines: [line] } });
    const plan = await (await fetch(`${origin}/page/plan`, { method: 'POST', headers, body })).text();
    t.match(plan, '******', `${line} shows the placeholder`);
    t.notMatch(plan, PASSWORD, line);
  }
});

t.test("the shell's history file leaves out lines with a password", async (t) => {
  const { session } = bench(t.testdir());
  const saved: string[] = [];
  for (const line of [
    ...ROUTES.filter((route) => PASSWORD.test(route) && !route.includes('hunter6')),
    'secret a set key hunter',
    'status',
  ]) {
    if (!(await secretTestOf(session, line))()) saved.push(line);
  }
  t.same(saved, ['status']);
});
