import t from 'tap';
import { SecretSearch } from '../../../cib/options/secret-text.js';
import { HIDDEN, maskedValue, namesIn, SECRET_NAMES, secretsOf } from '../../../cib/options/secrets.js';

t.test('secret names', async (t) => {
  const secret =
    'passwd db_password monpassword secret_key API_TOKEN test_pass erlang_cookie trap_community hexadecimal_kg routing_key';
  const plain = 'bypass erlang_cookie_file smb_passdb_backend master-secrets fail-count-passwd#start_0 token_timeout';
  t.same(
    `${secret} ${plain}`.split(' ').filter((name) => SECRET_NAMES.test(name)),
    secret.split(' '),
  );
});

/** The secrets are «marked». */
const VALUES = [
  'password=«x»,vers=3.0',
  'user=a,pass=«x,,y;z»,ro',
  '-o secret=«x»,name=b -v',
  '-e MYSQL_ROOT_PASSWORD=«x,y» -e URL=mysql://u:«p@ss»@db/ -e "DB_PASS=«a b»" -e A=b',
  `--password «x,y» --api-key='«a "b»' --ask-pass --verbose`,
  'Server=db;Pwd=«a b»;Port=1',
  'Server=db; Password=«a b»; Port=1',
  'Password=«a b»;Server=db',
  'Driver={x};PWD={«a;b}}c»};Port=1',
  'password=«{SHA}x»',
  'password=«a b c»',
  'password=«a» user=b',
  'password=«a» -v',
  'PGPASSWORD=«a» psql',
  'host=db password = «x» port=1',
  'https://chat.example:8443/in?token=«x»&room=a@b',
  '{"user":"a","password":"«x\\"y»"}',
  '-H "Authorization: Bearer «x.y»"',
  '# old password: «x»',
  '-v 3 -a SHA -A «x» -X "«a b»" -c«y»',
  'password= user=a',
  'password=  user=a',
  '-e PASSWORD= -e A=b',
  'host= password=  «x» port=1',
  'user=a,password= «eA==»,ro',
  'db://me:«a/b»@db/x@y',
  'db://me:«/a/b@c»@db:1/x',
  'http://[::1]:80/a@b db://a:1,b:2/x?user=a@b',
  'secret1:1;secret2:2',
  'mysqladmin -uroot -p«x» ping && mkdir -pv a',
  `/usr/bin/mariadb -e "a; b" -p'«a b»' db`,
  'mysql -p«1234»',
  'mysql -p db',
  '-p«x» -u root',
  'run --name mysql -p3306:3306 -p127.0.0.1:1:2/tcp db',
  'ssh -p22 -u',
  'https://hooks.example/«T0/B0/x»',
  'https://chat.example/api/12/«q7Zr-Kd83hsPwq0Lmx2Vb_a»/send?key=«0f3a9c1e77b24d5a8e60»&room=1',
  'https://ping.example/«5bf66975-d4c7-4bf5-bcc8-b8d8a82ea278»',
  'git fetch https://«ghp_a8Kd72hsPwq0Lmx2Vb9»@code.example/me/site.git',
  'http://localhost:8080/server-status?auto http://repo/ubuntu-22.04-x86_64/applicationHealthCheckService',
  'curl -fsu me:«x» http://a/ --proxy-user "me:«a b»"',
  'podman run -u 10:10 tools curl --user me:«x»',
];

t.test('only the secret part of a longer value is masked', async (t) => {
  for (const marked of VALUES) {
    const expected = marked.replace(/«.*?»/g, HIDDEN);
    for (const value of [marked.replace(/[«»]/g, ''), expected])
      t.equal(maskedValue('trap_options', value, SECRET_NAMES), expected);
  }
});

t.test('the path of a webhook is masked', async (t) => {
  for (const marked of [
    'https://hooks.example/«T0/B0/x»',
    'https://me:«x»@hooks.example:8443/«a?sig=y»',
    'https://hooks.example?«sig=y»',
    'https://hooks.example/',
    'file:///var/log/alerts',
    'root@example.org',
  ]) {
    const value = marked.replace(/[«»]/g, '');
    for (const name of ['recipient', 'webhook_url'])
      t.equal(maskedValue(name, value, SECRET_NAMES), marked.replace(/«.*?»/g, HIDDEN));
  }
  t.equal(maskedValue('statusurl', 'http://a/status', SECRET_NAMES), 'http://a/status');
});

t.test('the former reading finds what 0.10.0 does', async (t) => {
  for (const value of ['https://hooks.example/x', 'curl -u me:x', 'routing_key=x'])
    t.equal(maskedValue('options', value, namesIn('former'), 'former'), value);
});

t.test('a message that repeats the input has none of its secrets', async (t) => {
  for (const marked of VALUES.filter((each) => /«.{4,}»/.test(each) || /«x»/.test(each))) {
    const value = marked.replace(/«(.*?)»/g, (_, text) => (text === 'x' ? 'MadeUp-1' : text));
    const search = new SecretSearch();
    const secrets = secretsOf('trap_options', value, SECRET_NAMES);
    for (const secret of secrets) search.addInput(secret, secret.text, 'anywhere');
    t.notMatch(search.inputIn(`Set value=${value}`), 'MadeUp-1', marked);
  }
});

t.test('both readings of a single assignment are secrets', async (t) => {
  t.strictSame(
    secretsOf('command', 'password=MadeUp1 client', SECRET_NAMES).map(({ text }) => text),
    ['MadeUp1 client', 'MadeUp1'],
  );
});
