/** Plants a password by every route on a lab, and searches every output that `configure show` is a model for. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { openHistory } from '../../../shell/terminal/history.js';
import { startLab } from '../../harness/lab-shell.js';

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
  'crm cib new s; crm -c s resource param a set password hunter12; crm resource param a set password hunter13',
];

const COMMANDS = [
  ...['configure show', 'configure show xml', 'configure blame a', 'cib log 100', 'cib log a', 'cib status s'],
  ...['-c s cib diff', 'cib commit s', 'history incidents', 'history why a', 'cib diff $FIRST', 'resource why a'],
];

t.test('no output has a password', async (t) => {
  const { directory, lab, sh } = await startLab(t, 1);
  writeFileSync(join(directory, 'load.crm'), 'primitive a ocf:metronome:Dummy params password=hunter9\n');
  mkdirSync(join(directory, '.config/crm'), { recursive: true });
  writeFileSync(join(directory, '.config/crm/crm.conf'), '[core]\nobscure_pattern = passw* tok*\n');
  await sh('crm configure property stonith-enabled=false');
  const first = (await sh('crm cib log 1')).output.split(' ')[0];
  for (const route of ROUTES) t.match(await sh(`${route}; crm_resource --wait`), { status: 0 }, route);
  t.match((await sh('cibadmin -Q')).output, 'hunter13');
  for (const command of COMMANDS) {
    const { output } = await sh(`FIRST=${first}; crm ${command} || true; crm -o json ${command} || true`);
    t.match(output, /\ba\b/, `${command} names the resource`);
    t.notMatch(output, PASSWORD, command);
  }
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
  for (const path of ['state', 'history', 'configured?id=a', 'why?resource=a', 'health']) {
    const response = await fetch(`${origin}/page/${path}`, { headers });
    t.equal(response.status, 200, path);
    t.notMatch(await response.text(), PASSWORD, path);
  }
  for (const line of ['resource config a', 'resource clone a']) {
    const body = JSON.stringify({ request: { kind: 'commands', lines: [line] } });
    const plan = await (await fetch(`${origin}/page/plan`, { method: 'POST', headers, body })).text();
    t.match(plan, '******', `${line} shows the placeholder`);
    t.notMatch(plan, PASSWORD, line);
  }
});

t.test("the shell's history file leaves out lines with a password", async (t) => {
  const home = t.testdir();
  const history = openHistory({ XDG_DATA_HOME: home }, /^passw|^tok/);
  for (const line of [
    ...ROUTES.filter((route) => PASSWORD.test(route) && !route.includes('hunter6')),
    'secret a set key hunter',
    'status',
  ]) {
    history.add(line);
  }
  t.equal(readFileSync(join(home, 'crmsh/history'), 'utf8'), 'status\n');
});
