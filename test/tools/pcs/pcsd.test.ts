/** The local pcsd's certificate and tokens, and logins of non-root users. */

import { createPrivateKey, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import t from 'tap';
import { HANDLERS } from '../../../daemon/pcsd/handlers.js';
import { requestListener } from '../../../daemon/pcsd/server.js';
import { selfSigned } from '../../../lib/pcsd/certificate.js';
import { PATHS } from '../../../lib/pcsd/host.js';
import type { LogIn } from '../../../lib/pcsd/login.js';
import { pcs } from '../../harness/pcs.js';
import { FakeHost, NOW } from '../../harness/pcsd-host.js';

const own = await selfSigned('a', NOW);
const other = await selfSigned('b', NOW);
const home = t.testdir({ 'a.crt': own.certificate, 'a.key': own.key, 'b.key': other.key, token: 'secret' });
const at = (name: string): string => join(home, name);
const env = {
  HOME: home,
  PCS_SETTINGS_pcsd_cert_location: at('pcsd.crt'),
  PCS_SETTINGS_pcsd_key_location: at('pcsd.key'),
  PCS_SETTINGS_pcsd_users_conf_location: at('tokens'),
};
const token = (name: string) => ({ token: name, username: 'hacluster', creation_date: '' });
t.beforeEach(() => writeFileSync(at('tokens'), JSON.stringify([token('t1'), token('t2')])));
const tokens = (): string[] =>
  JSON.parse(readFileSync(at('tokens'), 'utf8')).map((each: { token: string }) => each.token);

/** The arguments of `pcs pcsd`, run in this order. */
const CASES: Readonly<Record<string, readonly [stderr: RegExp, tokens?: readonly string[]]>> = {
  [`certkey ${at('a.crt')} ${at('b.key')}`]: [/Error: SSL certificate does not match the key/],
  [`certkey ${at('a.crt')} ${at('a.key')}`]: [/Certificate and key updated/, ['t1', 't2']],
  [`certkey ${at('a.crt')} ${at('a.key')} `]: [/Error: certificate and\/or key already exists/],
  [`certkey ${at('a.crt')} ${at('a.key')} --force`]: [/Certificate and key updated/, ['t1', 't2']],
  'deauth t1': [/^$/, ['t2']],
  'deauth t1 t3': [/^Error: Following tokens were not found: 't3'\n$/],
  deauth: [/^$/, []],
  [`accept_token ${at('token')}`]: [/^$/, ['t1', 't2', Buffer.from('secret').toString('base64')]],
};

for (const [line, [stderr, after]] of Object.entries(CASES)) {
  t.test(`pcs pcsd ${line.replaceAll(home, '')}`, async (t) => {
    const ran = await pcs(`pcsd ${line}`, { env });
    t.match(ran.stderr, stderr);
    t.equal(ran.code, after === undefined ? 1 : 0);
    t.same(tokens(), after ?? ['t1', 't2']);
  });
}

t.test('a damaged known-hosts is overwritten only to remove all hosts', async (t) => {
  const world = {
    env: { ...env, PCS_SETTINGS_pcsd_known_hosts_location: at('hosts'), PCS_SETTINGS_corosync_conf_file: at('absent') },
  };
  const auth = () => pcs(`host auth n2 addr=127.0.0.1 --token ${at('token')}`, world);
  for (const text of ['{"known_hosts":{"n1":{},}}', '[]', '{"known_hosts":["n1"]}']) {
    writeFileSync(at('hosts'), text);
    t.match(await auth(), { code: 1, stderr: `Unable to parse known-hosts file '${at('hosts')}'` });
    t.equal(readFileSync(at('hosts'), 'utf8'), text);
  }
  t.same([(await pcs('host deauth', world)).code, (await auth()).code], [0, 0]);
  writeFileSync(at('hosts'), '');
  t.has(await auth(), { code: 0 }, 'an empty file has nothing to lose');
});

t.test('damaged tokens are saved before they are overwritten', async (t) => {
  for (const text of ['[{"token":"t1"},]', '[{"token":"t1"}]']) {
    writeFileSync(at('tokens'), text);
    t.match(await pcs(`pcsd accept_token ${at('token')}`, { env }), { code: 0, stderr: /^Warning: .*tokens\.damaged/ });
    t.equal(readFileSync(at('tokens.damaged'), 'utf8'), text);
  }
});

t.test('pcs client cert-key-gen', async (t) => {
  writeFileSync(at('pcsd.crt'), own.certificate);
  t.match(await pcs('client cert-key-gen', { env }), { code: 1, stderr: /already exists, use --force/ });
  t.match(await pcs('client cert-key-gen --force', { env }), { code: 0, stderr: /Certificate and key updated/ });
  const made = new X509Certificate(readFileSync(at('pcsd.crt')));
  t.not(made.toString(), own.certificate);
  t.ok(made.checkPrivateKey(createPrivateKey(readFileSync(at('pcsd.key')))));
});

t.test('pcs client local-auth', async (t) => {
  // The real log-in needs the account on this machine.
  const logIn: LogIn = async (name, password) =>
    password === 'right' ? { kind: 'accepted', user: { name, groups: ['haclient'] } } : { kind: 'refused' };
  const host = new FakeHost();
  host.files.set(PATHS.tokens, '[,');
  const server = createServer({ cert: own.certificate, key: own.key }, requestListener(host, logIn, HANDLERS));
  t.teardown(() => server.close());
  server.listen(0, 'localhost');
  await once(server, 'listening');
  const line = `client local-auth ${(server.address() as AddressInfo).port} -u hacluster -p`;
  const { getuid } = process;
  t.teardown(() => Object.assign(process, { getuid }));
  Object.assign(process, { getuid: () => 0 });
  t.match(await pcs(`${line} right`, { env }), { code: 1, stderr: /cannot be run as superuser/ });
  Object.assign(process, { getuid: () => 1000 });
  t.match(await pcs(`${line} wrong`, { env }), { code: 1, stderr: /password is incorrect/ });
  t.notOk(existsSync(at('.pcs')));
  t.match(await pcs(`${line} right --request-timeout=60`, { env }), { code: 0 });
  t.match(await pcs(line.replace(/ -p$/, ''), { env, stdin: 'right\r\n' }), { code: 0 });
  t.equal(host.files.get(`${PATHS.tokens}.damaged`), '[,');
  t.match(await pcs('pcsd status localhost', { env }), { stdout: '  localhost: Online\n' });
  writeFileSync(at('corosync.conf'), 'nodelist {\nnode {\nname: localhost\n}\n}\n');
  const login = `host auth localhost addr=localhost:${(server.address() as AddressInfo).port} -u hacluster -p right`;
  t.match(await pcs(login, { env: { ...env, PCS_SETTINGS_corosync_conf_file: at('corosync.conf') } }), { code: 0 });
  t.notOk(host.files.has(PATHS.knownHosts), "a user's own tokens do not replace the cluster's");
});
