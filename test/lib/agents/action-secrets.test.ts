import t from 'tap';
import { outputMask } from '../../../cib/options/secret-text.js';
import { actionSecrets } from '../../../lib/agents/action-secrets.js';
import { revealSecrets, SECRET, SecretStore } from '../../../lib/agents/secrets.js';

t.test('output is masked with the secrets that the agent got', async (t) => {
  const env = { PCMK_secrets_dir: t.testdir() };
  const parameters = { licence: SECRET, password: 'pw', url: 'db://me:s3cret@host', user: 'admin' };
  SecretStore.of(env).set('db', 'licence', 'first-line\nsecond-line');
  await revealSecrets(new Map(Object.entries(parameters)), 'db', 'start', env);
  SecretStore.of(env).set('db', 'licence', 'changed meanwhile');
  const mask = outputMask(actionSecrets({ resource: 'db', parameters }, env));
  t.equal(mask('> first-line\n> second-line\nadmin pw pwd s3cret'), '> ******\n> ******\nadmin ****** pwd ******');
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
  ])
    t.equal(mask(text), text);
  for (const text of [
    '/etc/htpasswd: password=xyz',
    'password: NO-xyz',
    'secret/db/password: xyz',
    'app /password=xyz',
    '"db/password": "xyz"',
  ])
    t.notMatch(mask(text), 'xyz');
});
