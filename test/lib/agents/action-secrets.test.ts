import t from 'tap';
import { outputMask, publicWordsOf, SecretSearch, secretsIn } from '../../../cib/options/secret-text.js';
import { SECRET, SECRET_NAMES } from '../../../cib/options/secrets.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { actionSecrets, maskedRun } from '../../../lib/agents/action-secrets.js';
import { SecretFiles } from '../../../lib/agents/secret-files.js';

t.test('output is masked with the secrets that the agent got', async (t) => {
  const env = { PCMK_secrets_dir: t.testdir() };
  const parameters = { licence: SECRET, password: 'pw', url: 'db://me:s3cret@host', user: 'admin' };
  await SecretFiles.of(env).write('db', 'licence', 'changed meanwhile');
  const mask = outputMask(actionSecrets({ resource: 'db', parameters }, env, { licence: 'first-line\nsecond-line' }));
  t.equal(mask('> first-line\n> second-line\nadmin pw pwd s3cret'), '> ******\n> ******\nadmin ****** pwd ******');
});

t.test("the daemons follow the system's pattern, and a command masks labelled values too", async (t) => {
  const directory = t.testdir({ 'crm.conf': '[core]\nobscure_pattern = pin\n' });
  const env = { CRM_SYSTEM_CONFIG_FILE: `${directory}/crm.conf`, HOME: directory };
  t.equal(outputMask(actionSecrets({ resource: 'db', parameters: { pin: '4711' } }, env))('bad 4711'), 'bad ******');
  const operation = { instance: 'db', action: 'monitor', parameters: new Map() };
  t.same(maskedRun({ stderr: 'token=Example42' }, operation, env), { stderr: 'token=******' });
});

t.test('a message keeps a value that contains a password, but not a long number', async (t) => {
  const pairs = '<nvpair name="password" value="oracle19"/><nvpair name="path" value="/u01/oracle19"/>';
  const part = parseXml(`<resources>${pairs}<nvpair name="passwd" value="83749201"/></resources>`);
  const search = new SecretSearch(publicWordsOf([part], SECRET_NAMES)).addStored(secretsIn(part));
  t.equal(search.inMessage('path=/u01/oracle19, login with 83749201'), 'path=/u01/oracle19, login with ******');
  t.equal(search.inMessage('login with oracle19'), 'login with ******');
  t.equal(search.inLog('cd /u01/oracle19'), 'cd /u01/******');
});

t.test('a secret is masked as shells quote it', async (t) => {
  for (const quote of ["'\\''", `'"'"'`, "\\'"])
    t.equal(
      outputMask([{ label: 'password', text: "Hunter'2xyz" }])(`+ login 'Hunter${quote}2xyz'`),
      "+ login '******'",
    );
});

t.test('ordinary messages are not masked', async (t) => {
  const mask = outputMask([]);
  for (const text of [
    'cannot read /etc/app/secrets.yml: Permission denied',
    "cannot open '/etc/nginx/htpasswd': No such file or directory",
    'Access denied (using password: YES)',
    'secrets.yml: No such file or directory',
  ])
    t.equal(mask(text), text);
  for (const text of [
    '/etc/htpasswd: password=xyz',
    'password: NO-xyz',
    'secrets.yml: xyz',
    'db.password: xyz is wrong',
    'secret/db/password: xyz',
    'app /password=xyz',
    '"db/password": "xyz"',
  ])
    t.notMatch(mask(text), 'xyz');
});
