import t from 'tap';
import { obscuredNames } from '../../lib/command/crm-conf.js';
import { InputMask } from '../../shell/input-mask.js';

function hidden(input: string, message = input, option = 'passw* pin'): string {
  const mask = new InputMask(() => obscuredNames(option));
  mask.add(input);
  return mask.hide(message);
}

t.test('a line without a secret stays as it is', async (t) => {
  for (const line of [
    'resource start vault-token website',
    'resource param website show passwd',
    'resource secret website show delay',
    'resource meta st set target-role Stopped',
    'constraint order set a b set c d',
    'corosync set totem.token 5000',
    'cluster config update totem token=5000',
    'configure set secret-store.meta.priority 1000',
    'primitive a Dummy password= state=/run/a',
    'primitive a Dummy password op monitor',
    'tag secrets: website',
  ])
    t.equal(hidden(line), line);
});

t.test('only the secret is masked', async (t) => {
  for (const [input, expected] of [
    ['primitive a Dummy passwd=1 port=1', 'primitive a Dummy passwd=****** port=1'],
    ['primitive postgres pgsql password=postgres', 'primitive postgres pgsql password=******'],
    ['primitive a Dummy password=password', 'primitive a Dummy password=******'],
    ['primitive a Dummy pin=1234 op', 'primitive a Dummy pin=****** op'],
    ['primitive a Dummy "password=Made\nUp" op', 'primitive a Dummy password=****** op'],
    ['resource secret a set key MadeUp1', 'resource secret a set key ******'],
    ['set a.params.passwd=MadeUp1', 'set a.params.passwd=******'],
    [`xpath set "//nvpair[@name='passwd']" value MadeUp1`, `xpath set "//nvpair[@name='passwd']" value ******`],
  ] as const)
    t.equal(hidden(input), expected);
});

t.test('a message need not name the parameter', async (t) => {
  t.equal(hidden('primitive a Dummy password=\\\n  MadeUp1', 'near <MadeUp1>'), 'near <******>');
  t.equal(hidden('password=MadeUp1', 'near <MadeUp1>', ''), 'near <MadeUp1>', 'an empty option turns masking off');
});

t.test('a password that is an ordinary word does not garble messages', async (t) => {
  for (const input of [
    'primitive p_mysql ocf:heartbeat:mysql test_passwd="mysql"',
    '<nvpair id="a" name="test_passwd" value="mysql"/>',
  ]) {
    t.equal(hidden(input, 'mysql.crm:1: p_mysql: no such agent'), 'mysql.crm:1: p_mysql: no such agent');
    t.equal(hidden(input, `"mysql", 'mysql', <mysql>`), `"******", '******', <******>`);
  }
  t.equal(hidden('primitive mysql Dummy password=mysql', "Set 'mysql' option"), "Set 'mysql' option");
  t.equal(hidden('xml <nvpair name="password" value = "mysql"/>', 'value = mysql'), 'value = ******');
  t.equal(hidden('group g password mysql', 'missing object mysql'), 'missing object ******');
});

t.test('an abbreviated secret command is masked also if it is malformed', async (t) => {
  for (const line of ['resource sec set key MadeUp1', 'resource sec d --force set key MadeUp1 extra'])
    t.notMatch(hidden(line), 'MadeUp1');
});
