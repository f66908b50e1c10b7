/** pcsd's authentication, permissions and routes, over TLS on a fake host. */
import { X509Certificate } from 'node:crypto';
import { on, once } from 'node:events';
import { request } from 'node:https';
import { type AddressInfo, connect } from 'node:net';
import { connect as connectTls } from 'node:tls';
import t from 'tap';
import { MAX_CONNECTIONS_PER_ADDRESS, servePcsd } from '../../../../daemon/pcsd/server.js';
import { tlsSettings } from '../../../../daemon/pcsd/tls.js';
import { type Attempts, recordFailure, retryDelaySeconds } from '../../../../lib/pcsd/attempts.js';
import { selfSigned } from '../../../../lib/pcsd/certificate.js';
import { PATHS, type PcsdHost } from '../../../../lib/pcsd/host.js';
import { ROUTES } from '../../../../lib/pcsd/routes/table.js';
import { FakeHost, NOW } from '../../../harness/pcsd-host.js';

const TOKENS = JSON.stringify([
  { token: 'super', username: 'hacluster', creation_date: '' },
  { token: 'nobody', username: 'nobody', creation_date: '' },
]);
const generated = await selfSigned('node1', NOW);

let host: FakeHost;
/** Each test has a host of its own. */
const current = new Proxy({} as PcsdHost, { get: (_, name) => Reflect.get(host, name) });
const server = servePcsd(current, async (user, password) => user === 'hacluster' && password === 'right', generated);

t.before(async () => {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
});
t.beforeEach(() => {
  host = new FakeHost();
  host.files.set(PATHS.tokens, TOKENS);
});
t.teardown(() => {
  server.closeAllConnections();
  server.close();
});

async function post(
  path: string,
  form: Readonly<Record<string, string>> | string = {},
  cookie = '',
): Promise<[number, string]> {
  const { port } = server.address() as AddressInfo;
  const sent = request({
    host: '127.0.0.1',
    port,
    path: `/remote/${path}`,
    method: 'POST',
    rejectUnauthorized: false,
    agent: false,
    headers: { cookie },
  });
  sent.end(typeof form === 'string' ? form : new URLSearchParams(form).toString());
  const [response] = await once(sent, 'response');
  let body = '';
  for await (const chunk of response) body += chunk;
  return [response.statusCode, body];
}

t.test('the certificate is self-signed and names the host', async (t) => {
  const certificate = new X509Certificate(generated.certificate);
  t.equal(certificate.subjectAltName, 'DNS:node1');
  t.equal(certificate.subject, 'CN=node1');
  t.ok(certificate.verify(certificate.publicKey));
  t.ok(Date.parse(certificate.validTo) > NOW);
});

t.test('a wrong password gets no token', async (t) => {
  t.same(await post('auth', { username: 'hacluster', password: 'wrong' }), [200, '']);
  t.equal(host.files.get(PATHS.tokens), TOKENS);
});

t.test('failed logins back off exponentially for each address', async (t) => {
  let attempts: Attempts = new Map();
  const wait = (address: string, now: number) => retryDelaySeconds(attempts, address, now);
  for (let count = 0; count < 5; count++) attempts = recordFailure(attempts, '2001:db8::1', NOW);
  t.equal(wait('2001:db8::1', NOW), 0, 'the first failures cause no delay');
  attempts = recordFailure(attempts, '2001:db8::2', NOW);
  attempts = recordFailure(attempts, '2001:db8::3', NOW);
  t.equal(wait('2001:db8:0:0:1::', NOW), 2, 'a network is one source');
  t.equal(wait('2001:db8:0:1::', NOW), 0);
  t.equal(wait('2001:db8::1', NOW + 2000), 0);
  for (let count = 0; count < 20; count++) attempts = recordFailure(attempts, '2001:db8::1', NOW);
  t.equal(wait('2001:db8::1', NOW), 300);
  attempts = recordFailure(attempts, '::ffff:192.0.2.1', NOW + 600_000);
  t.same([...attempts.keys()], ['192.0.2.1'], 'old entries expire');
});

t.test('unauthorized requests are refused and change nothing', async (t) => {
  host.files.set(PATHS.corosync, 'totem {\n}\n');
  const before = JSON.stringify([...host.files]);
  const forms = [
    {},
    { data_json: '{}' },
    { data_json: '{"a":{"type":"corosync_conf","data":"x"}}', corosync_conf: 'x' },
  ];
  for (const name of [...Object.keys(ROUTES), 'nonsense', 'constructor']) {
    for (const form of forms) {
      t.equal((await post(name, form))[0], 401, name);
      t.equal((await post(name, form, 'token=guessed'))[0], 401, name);
      const [status] = await post(name, form, 'token=nobody');
      t.ok(status === 403 || status === 404, name);
      // A request forwarded for a user without the permission.
      t.match(String((await post(name, form, 'token=super; CIB_user=x; CIB_user_groups=eA=='))[0]), /403|404/, name);
    }
  }
  t.equal(JSON.stringify([...host.files]), before);
});

t.test('one invalid file name rejects the whole request', async (t) => {
  const put = (files: unknown) => post('put_file', { data_json: JSON.stringify(files) }, 'token=super');
  const conf = { type: 'corosync_conf', data: 'totem {\n}\n' };
  t.equal((await put({ a: conf, b: { type: 'booth_config', name: '../passwd', data: 'x' } }))[0], 400);
  t.notOk(host.files.has(PATHS.corosync));
  t.same(await put({ a: conf }), [200, '{"files":{"a":{"code":"written","message":""}}}']);
  t.match((await put({ a: { ...conf, data: 'quorum {\n}\n' } }))[1], /conflict/);
  t.equal(host.files.get(PATHS.corosync), conf.data);
});

t.test('the corosync.conf of a new cluster brings a CIB, but replaces none', async (t) => {
  const conf = { type: 'corosync_conf', data: 'totem {\n}\n', rewrite_existing: true };
  const send = (action: string, file: object) => post(action, { data_json: JSON.stringify({ file }) }, 'token=super');
  const path = `${PATHS.state}/cib.xml`;
  host.files.delete(path);
  await send('put_file', conf);
  await send('stage_files', { ...conf, new_cluster: true });
  t.notOk(host.files.has(path));
  await send('take_files', { ...conf, new_cluster: true });
  t.match(host.files.get(path), / epoch="0".*name="resource-stickiness" value="1"/);
  host.files.set(path, 'kept');
  await send('put_file', { ...conf, new_cluster: true });
  t.equal(host.files.get(path), 'kept');
  host.files.delete(path);
});

t.test('staged files take effect only when they are installed', async (t) => {
  const before = 'totem {\n}\n';
  const after = 'quorum {\n}\n';
  host.files.set(PATHS.corosync, before);
  const form = { data_json: JSON.stringify({ a: { type: 'corosync_conf', data: after, rewrite_existing: true } }) };
  const files = () => [...host.files].filter(([path]) => path.startsWith('/etc'));
  t.match(await post('stage_files', form, 'token=super'), [200, /"written"/]);
  t.equal(host.files.get(PATHS.corosync), before);
  t.match(await post('discard_files', form, 'token=super'), [200, /"deleted"/]);
  t.same(files(), [[PATHS.corosync, before]]);
  t.match(await post('take_files', form, 'token=super'), [200, /"not_found"/], 'the staged file is gone');
  t.same(files(), [[PATHS.corosync, before]]);
  await post('stage_files', form, 'token=super');
  t.match(await post('take_files', form, 'token=super'), [200, /"rewritten"/]);
  t.same(files(), [[PATHS.corosync, after]]);
});

t.test('a cluster is started, stopped and destroyed', async (t) => {
  t.equal((await post('cluster_start', {}, 'token=super'))[0], 400, 'no cluster is configured');
  host.files.set(PATHS.corosync, 'totem {\n}\n');
  t.equal((await post('cluster_start', {}, 'token=super'))[0], 200);
  t.same([...host.running], ['corosync', 'pacemaker']);
  await post('cluster_stop', { component: 'pacemaker' }, 'token=super');
  t.same([...host.running], ['corosync']);
  t.equal((await post('cluster_destroy', {}, 'token=super'))[0], 200);
  t.same([[...host.running], [...host.files.keys()]], [[], [PATHS.tokens]]);
});

t.test('one address cannot use up the connections', async (t) => {
  const { port } = server.address() as AddressInfo;
  const clients = Array.from({ length: MAX_CONNECTIONS_PER_ADDRESS + 5 }, () =>
    connect({ host: '127.0.0.1', port, localAddress: '127.0.0.9' }).on('error', () => {}),
  );
  t.teardown(() => {
    for (const client of clients) client.destroy();
  });
  const kept: boolean[] = [];
  for await (const [socket] of on(server, 'connection')) if (kept.push(!socket.destroyed) === clients.length) break;
  t.equal(kept.filter(Boolean).length, MAX_CONNECTIONS_PER_ADDRESS);
  t.equal((await post('check_auth', {}, 'token=super'))[0], 200, 'others are served');
});

t.test('a token stops working when its user is no longer in haclient', async (t) => {
  const permissions = { local_cluster: [{ type: 'user', name: 'nobody', allow: ['full'] }] };
  host.files.set(PATHS.settings, JSON.stringify({ permissions }));
  t.equal((await post('check_host', {}, 'token=nobody'))[0], 403);
  t.equal((await post('check_host', {}, `token=super; CIB_user=nobody; CIB_user_groups=${btoa('haclient')}`))[0], 200);
});

t.test('a certificate with the wrong key is refused', async (t) => {
  const { key } = await selfSigned('node2', NOW);
  t.equal((await post('set_certs', { ssl_cert: generated.certificate, ssl_key: key }, 'token=super'))[0], 400);
  t.notOk(host.files.has(PATHS.key));
});

t.test('unescaped UTF-8 in a form and a question mark in a query are preserved', async (t) => {
  await post('set_corosync_conf', 'corosync_conf=%23Łódź', 'token=super');
  t.equal(host.files.get(PATHS.corosync), '#Łódź');
  await post('set_corosync_conf?corosync_conf=%23a?b', {}, 'token=super');
  t.equal(host.files.get(PATHS.corosync), '#a?b');
});

t.test('a malformed known-hosts change is a client error', async (t) => {
  const broken = { n: { token: '', dest_list: [null] } };
  for (const change of [{ known_hosts_add: null }, { known_hosts_remove: null }, { known_hosts_add: broken }])
    t.equal((await post('known_hosts_change', { data_json: JSON.stringify(change) }, 'token=super'))[0], 400);
});

t.test('a stop that may cost the other nodes their quorum needs force', async (t) => {
  const stop = async (status: string, form = {}) => {
    host.running.add('corosync');
    Object.assign(host, { run: async () => ({ status: 0, output: status }) });
    return [(await post('cluster_stop', form, 'token=super'))[0], host.running.has('corosync')];
  };
  const two = 'Node ID: 1\nQuorate: Yes\nHighest expected: 3\n 1 1 NR n1\n 2 1 NR n2\n';
  t.same(await stop(two), [400, true]);
  t.same(await stop('unreadable'), [400, true]);
  t.same(await stop(two, { force: '1' }), [200, false]);
  t.same(await stop(`${two} 3 1 NR n3\n`), [200, false]);
  t.equal((await post('cluster_stop', {}, 'token=super'))[0], 200, 'already stopped');
});

t.test('a request for another node or all nodes is not applied to this one', async (t) => {
  host.files.set(PATHS.corosync, 'totem {\n}\n');
  host.running.add('pacemaker');
  for (const verb of ['start', 'enable', 'disable', 'stop', 'destroy'])
    for (const form of ['name=unknown', 'all=1'])
      t.equal((await post(`cluster_${verb}`, form, 'token=super'))[0], 400, `${verb} ${form}`);
  t.same([...host.running], ['pacemaker']);
});

t.test('a request may name this node, although its host has another name', async (t) => {
  const node = (name: string, address: string) => `node {\nname: ${name}\nring0_addr: ${address}\n}\n`;
  host.files.set(PATHS.corosync, `nodelist {\n${node('far', '198.51.100.77')}${node('near', '127.0.0.1')}}\n`);
  host.running.clear();
  t.same([(await post('cluster_start', 'name=far', 'token=super'))[0], host.running.size], [400, 0]);
  t.same([(await post('cluster_start', 'name=near', 'token=super'))[0], host.running.size], [200, 2]);
  t.equal((await post('cluster_stop', 'all=1&force=1', 'token=super'))[0], 400);
  host.files.set(PATHS.corosync, `nodelist {\n${node('near', '127.0.0.1')}}\n`);
  t.same([(await post('cluster_stop', 'all=1&force=1', 'token=super'))[0], host.running.size], [200, 0], 'only node');
});

t.test('a client installs its own file, although another has staged one since', async (t) => {
  const form = (data: string) => ({ data_json: JSON.stringify({ a: { type: 'booth_config', name: 'b', data } }) });
  for (const data of ['mine', 'theirs']) await post('stage_files', form(data), 'token=super');
  await post('take_files', form('mine'), 'token=super');
  t.equal(host.files.get(`${PATHS.booth}/b`), 'mine');
});

t.test("only the tokens for this cluster's nodes are exported", async (t) => {
  host.files.set(PATHS.corosync, 'nodelist {\nnode {\nname: n1\n}\n}\n');
  host.files.set(PATHS.knownHosts, JSON.stringify({ known_hosts: { n1: {}, foreign: {} } }));
  t.same(await post('get_cluster_known_hosts', {}, 'token=super'), [200, '{"n1":{}}']);
});

t.test('the TLS settings apply, or are reported', async (t) => {
  const cipher = 'ECDHE-RSA-CHACHA20-POLY1305';
  const rows: [env: Record<string, string>, clientMax: 'TLSv1.2' | 'TLSv1.3', result: RegExp][] = [
    [{ PCSD_SSL_OPTIONS: 'OP_NO_TLSv1,OP_NO_TLSv1_2' }, 'TLSv1.2', /^refused$/],
    [{ PCSD_SSL_OPTIONS: 'OP_NO_TLSv1_3' }, 'TLSv1.3', /^TLSv1.2 /],
    [{ PCSD_SSL_CIPHERS: `${cipher}:${cipher.replace('RSA', 'ECDSA')}` }, 'TLSv1.2', /^TLSv1.2 .*CHACHA20/],
    [{ PCSD_SSL_OPTIONS: 'OP_TYPO', PCSD_SSL_CIPHERS: 'TYPO' }, 'TLSv1.3', /'OP_TYPO'.*'TYPO'.*TLSv1.3 /],
    [{ PCSD_SSL_CIPHERS: 'TYPO' }, 'TLSv1.2', /refused$/],
    [{ PCSD_SSL_OPTIONS: 'OP_NO_TLSv1.2' }, 'TLSv1.2', /refused$/],
  ];
  for (const [env, maxVersion, result] of rows) {
    const warnings: string[] = [];
    const tls = tlsSettings(env, (text) => warnings.push(text));
    const server = servePcsd(current, async () => false, generated, {}, tls).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const socket = connectTls({ host: '127.0.0.1', port, maxVersion, rejectUnauthorized: false });
    const agreed = await once(socket, 'secureConnect').then(
      () => `${socket.getProtocol()} ${socket.getCipher().name}`,
      () => 'refused',
    );
    t.match([...warnings, agreed].join(' '), result, JSON.stringify(env));
    socket.destroy();
    server.close();
  }
});
