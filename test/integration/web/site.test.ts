/** The web UI on a fake cluster: login, permissions, updates and cross-site protection. */
import { once } from 'node:events';
import { ClientRequest, createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import t from 'tap';
import type { Request } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { requestListener, servePcsd } from '../../../daemon/pcsd/server.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { type Clock, systemClock } from '../../../lib/os/time/clock.js';
import { selfSigned } from '../../../lib/pcsd/certificate.js';
import type { Exchange } from '../../../lib/pcsd/exchange.js';
import { PATHS } from '../../../lib/pcsd/host.js';
import type { ClusterAccess } from '../../../web/access.js';
import { type SiteOptions, siteOf } from '../../../web/site.js';
import type { Update } from '../../../web/view/update.js';
import { cibWith, meta, pairs, primitive, type Sections } from '../../harness/cib.js';
import { FakeHost, NOW } from '../../harness/pcsd-host.js';

/** The fake cluster's state and its subscriber. */
let resources = primitive('web');
let sections: Sections = {};
let trial: string | undefined;
const listeners = new Set<() => void>();
const changed = (): void => {
  for (const listener of listeners) listener();
};
let groups: readonly string[] = [];
const removed = new Set<string>();
const cibUsers: (string | undefined)[] = [];

const access: ClusterAccess = {
  async cib(user) {
    cibUsers.push(user);
    return {
      backend: 'live',
      async call({ operation }: Request) {
        if (operation === 'confirm') trial = undefined;
        if (operation === 'trial') return { output: trial && parseXml(trial) };
        return { output: parseXml(cibWith({ ...sections, resources })) };
      },
      subscribe: async (listener: () => void) => {
        if (user === 'restricted') throw new CibError('EACCES');
        listeners.add(listener);
        return () => listeners.delete(listener);
      },
      history: async () => [],
      onClosed() {},
      async close() {},
    } as unknown as LiveClient;
  },
  async fencer() {
    throw new CibError('ENOTCONN');
  },
};

/** Pending timers must not keep the process alive. */
const clock: Clock = {
  ...systemClock,
  after(delay, callback) {
    const timer = setTimeout(callback, delay).unref();
    return () => clearTimeout(timer);
  },
};

const options: SiteOptions = {
  access,
  clock,
  assets: new Map([['main.js', 'run()']]),
  secure: false,
  identify: async ({ user, password }) =>
    password === 'right' ? { kind: 'accepted', user: { name: String(user), groups } } : { kind: 'refused' },
  refresh: (user) => (removed.has(user.name) ? undefined : user),
  actsAs: ({ name }) => name,
  may: ({ name }, need) => name !== 'outsider' && (name !== 'reader' || need === 'read'),
  start: async (node) => ({ status: node === 'node2' ? 0 : 1, output: 'not known here' }),
};
const host = new FakeHost();
const server = createServer(requestListener(host, async () => ({ kind: 'refused' }), siteOf(options)));
let origin = '';

t.before(async () => {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
t.teardown(() => {
  server.closeAllConnections();
  server.close();
});

const post = (path: string, body: unknown, headers: Record<string, string> = {}): Promise<Response> =>
  fetch(`${origin}/page/${path}`, {
    method: 'POST',
    headers: { Origin: origin, 'Content-Type': 'application/json', ...headers },
    body: JSON.stringify(body),
  });

async function logIn(user = 'hacluster'): Promise<{ cookie: string; body: { user: string; update: Update } }> {
  const response = await post('login', { user, password: 'right' });
  const cookie = response.headers.get('set-cookie') ?? '';
  t.match(cookie, /^session-\d+=[\w-]{43}; Path=\/; HttpOnly; SameSite=Strict$/);
  return { cookie: cookie.split(';')[0] as string, body: (await response.json()) as { user: string; update: Update } };
}

/** The initial state that is embedded in the document. */
async function stateIn(cookie = ''): Promise<{ user?: string }> {
  const text = await (await fetch(origin, { headers: { cookie } })).text();
  return JSON.parse(/id="state">(.*)<\/script>/.exec(text)?.[1] ?? '');
}

t.test('requests without a session are refused', async (t) => {
  t.same(await stateIn(), {});
  t.same(await stateIn(`session-${new URL(origin).port}=guessed`), {});
  for (const path of ['events', 'logout', 'nonsense', 'constructor']) {
    t.equal((await fetch(`${origin}/page/${path}`)).status, 401, path);
    t.equal((await post(path, {})).status, 401, path);
  }
  t.equal((await post('login', { user: 'hacluster', password: 'wrong' })).status, 403);
});

t.test('the login response and the document contain the initial state', async (t) => {
  const { cookie, body } = await logIn();
  t.match(body, {
    user: 'hacluster',
    update: { kind: 'view', view: { resources: [{ id: 'web', state: 'down' }] } },
  });
  t.match(await stateIn(cookie), { user: 'hacluster', update: { kind: 'view' } });
  t.ok(cibUsers.includes('hacluster'), 'the CIB is read as the user');
  await post('logout', {}, { cookie });
  t.same(await stateIn(cookie), {});
});

t.test('a writer confirms the commit that the page shows, and no other', async (t) => {
  const { cookie } = await logIn();
  const reader = await logIn('reader');
  const trials = async () => {
    const state = await (await fetch(`${origin}/page/state`, { headers: { cookie } })).json();
    return (state as { view: { trials: unknown } }).view.trials;
  };
  trial = '<trial revision="0.5.0" user="ann" deadline="7"/>';
  changed();
  t.same(await trials(), [{ id: '0.5.0', user: 'ann', deadline: 7 }]);
  t.equal((await post('confirm', { revision: '0.5.0' }, { cookie: reader.cookie })).status, 403);
  t.equal((await post('confirm', { revision: '0.4.0' }, { cookie })).status, 400);
  t.equal((await post('dismiss', { revision: 'all' }, { cookie })).status, 400);
  t.equal((await post('confirm', { revision: '0.5.0' }, { cookie })).status, 200);
  t.same(await trials(), []);
});

t.test('changes are streamed as events', async (t) => {
  const { cookie, body } = await logIn();
  const { version } = body.update as { version: string };
  const response = await fetch(`${origin}/page/events?since=${version}`, { headers: { cookie } });
  t.equal(response.headers.get('content-type'), 'text/event-stream');
  const reader = (response.body as ReadableStream<Uint8Array>).getReader();
  resources = primitive('web') + primitive('db');
  changed();
  let received = '';
  while (!/^data: .*\n\n/m.test(received))
    received += Buffer.from((await reader.read()).value as Uint8Array).toString();
  const update = JSON.parse(/^data: (.*)$/m.exec(received)?.[1] ?? '');
  t.match(update, { kind: 'change', change: { resources: { order: ['web', 'db'], entries: [{ id: 'db' }] } } });
  t.equal(update.change.nodes, undefined);
  await reader.cancel();
});

t.test('cross-site requests and third-party scripts are refused', async (t) => {
  const { cookie } = await logIn();
  t.equal((await post('logout', {}, { cookie, Origin: 'http://evil.example' })).status, 403);
  t.equal((await post('logout', {}, { cookie, 'Content-Type': 'text/plain' })).status, 403);
  t.match(await stateIn(cookie), { user: 'hacluster' }, 'still logged in');
  const { headers } = await fetch(origin);
  t.match(headers.get('content-security-policy'), /default-src 'none'; script-src 'self'; style-src 'self'/);
  t.equal(headers.get('x-frame-options'), 'DENY');
});

t.test('the cluster is started on a node', async (t) => {
  const { cookie } = await logIn();
  t.equal((await post('start', { node: 'node2' }, { cookie })).status, 200);
  const refused = await post('start', { node: 'node3' }, { cookie });
  t.same([refused.status, await refused.json()], [400, { message: 'not known here' }]);
});

t.test('a build without the web UI responds with 503', async (t) => {
  const handlers = siteOf({ ...options, assets: new Map() });
  const response = await handlers['']?.({ request: { headers: {} } } as unknown as Exchange);
  t.match(response, { status: 503, body: /npm run build/ });
});

t.test('text from the CIB cannot close the script element', async (t) => {
  resources = primitive('web', '', 'description="&lt;/script&gt;&lt;b&gt;"');
  changed();
  const { cookie } = await logIn();
  t.match(await stateIn(cookie), { update: { view: { resources: [{ description: '</script><b>' }] } } });
});

t.test('another cluster is seen through one of its hosts, as the same user', async (t) => {
  const other = new FakeHost();
  other.files.set(PATHS.tokens, JSON.stringify([{ token: 'secret', username: 'hacluster', creation_date: '' }]));
  const handlers = siteOf({ ...options, secure: true, may: ({ groups }) => groups.includes('haclient') });
  const remote = servePcsd(other, async () => false, await selfSigned('other', NOW), handlers);
  t.teardown(() => {
    remote.closeAllConnections();
    remote.close();
  });
  remote.listen(0, '127.0.0.1');
  await once(remote, 'listening');
  const { port } = remote.address() as AddressInfo;
  const known = (token: string) => ({ dest_list: [{ addr: '127.0.0.1', port }], token });
  host.files.set(PATHS.knownHosts, JSON.stringify({ known_hosts: { other: known('secret'), stale: known('old') } }));
  const { cookie } = await logIn('alice');
  const forwarded = await post('../via/other/page/logout', {}, { cookie });
  t.same([forwarded.status, forwarded.headers.get('set-cookie')], [200, null], 'it cannot set our cookies');
  const get = (path: string, headers = { cookie }) => fetch(`${origin}/via/${path}`, { headers });
  t.same(await (await fetch(`${origin}/page/hosts`, { headers: { cookie } })).json(), ['other', 'stale']);
  cibUsers.length = 0;
  t.equal((await get('other/page/state')).status, 403, 'alice is in no permitted group');
  t.equal((await get('stale/page/state')).status, 401);
  t.equal((await get('nosuch/page/state')).status, 404);
  t.equal((await get('other/remote/check_host')).status, 404, 'only /page is forwarded');
  t.equal((await get('other/page/state', { cookie: '' })).status, 401);
  t.same(cibUsers, []);
  groups = ['haclient'];
  const member = await logIn('alice');
  t.match(await (await get('other/page/state', member)).json(), { kind: 'view' });
  t.ok(cibUsers.includes('alice'));
  t.capture(other, 'run', async () => ({ status: 0, output: '', stdout: '{"result":[]}' }));
  const timeouts = t.capture(ClientRequest.prototype, 'setTimeout', ClientRequest.prototype.setTimeout);
  t.equal((await get('other/page/incidents', member)).status, 200);
  t.same(timeouts.args()[0], [1_800_000], 'a slow request gets the stop timeout');
});

t.test('the login response has no cluster state without the read permission', async (t) => {
  t.equal((await logIn('outsider')).body.update.kind, 'lost');
});

t.test('a remedy comes as commands, and as arguments for pcs', async (t) => {
  const before = { resources, sections };
  t.teardown(() => {
    ({ resources, sections } = before);
  });
  sections = {
    crm_config: pairs('cluster_property_set', 'options', { 'no-quorum-policy': 'ignore', 'stonith-enabled': 'false' }),
    nodes: '<node id="1" uname="n1"/>',
    status: '<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>',
  };
  resources = primitive('web', meta('web', { 'target-role': 'Stopped' }));
  const response = await fetch(`${origin}/page/why?resource=web`, { headers: { cookie: (await logIn()).cookie } });
  t.has(await response.json(), {
    remedy: {
      command: 'pcs resource enable web',
      commands: ['pcs resource enable web'],
      arguments: ['resource enable web'],
    },
  });
});

t.test('incidents are shown only to users who may read the whole CIB', async (t) => {
  const stdout = JSON.stringify({
    result: [{ start: 'old' }, { start: 'new' }],
    messages: [{ level: 'warning', text: 'w' }],
  });
  const runs = t.capture(host, 'run', async () => ({ status: 0, output: '', stdout }));
  const get = async (user: string) =>
    fetch(`${origin}/page/incidents`, { headers: { cookie: (await logIn(user)).cookie } });
  t.equal((await get('restricted')).status, 403);
  t.same(runs.args(), []);
  t.same(await (await get('admin')).json(), { incidents: [{ start: 'new' }, { start: 'old' }], warnings: ['w'] });
});

t.test("the health check runs with the user's rights", async (t) => {
  const runs = t.capture(host, 'run', async () => ({ status: 0, output: '', stdout: '{"result":[]}' }));
  const health = ['-o', 'json', 'cluster', 'health'];
  for (const user of ['reader', 'restricted']) {
    const { cookie } = await logIn(user);
    t.equal((await fetch(`${origin}/page/health`, { headers: { cookie } })).status, 200);
    t.equal((await post('rehearse', {}, { cookie })).status, 403);
    t.same(runs.args(), [['crm', [...health, '--cib-only'], { user }]]);
  }
  t.equal((await post('rehearse', {}, { cookie: (await logIn('admin')).cookie })).status, 200);
  t.same(runs.args(), [['crm', health, { user: 'admin' }]]);
});

t.test("a forwarded request does not get the rights of another user's token", async (t) => {
  host.files.set(PATHS.tokens, JSON.stringify([{ token: 'secret', username: 'admin' }]));
  const start = async (user: string) =>
    (await post('start', { node: 'node2' }, { cookie: `token=secret; CIB_user=${user}` })).status;
  t.same([await start('reader'), await start('admin'), await start('hacluster')], [403, 200, 200]);
});

t.test('a session and its event stream end when the account is removed', async (t) => {
  const { cookie } = await logIn('leaver');
  const events = await fetch(`${origin}/page/events`, { headers: { cookie } });
  removed.add('leaver');
  t.equal((await post('start', { node: 'node2' }, { cookie })).status, 401);
  for await (const chunk of events.body ?? []) if (!t.notMatch(Buffer.from(chunk).toString(), /event: beat/)) break;
});

t.test('two sites on one host keep separate sessions, although browsers share their cookies', async (t) => {
  const other = createServer(requestListener(host, async () => ({ kind: 'refused' }), siteOf(options)));
  await once(other.listen(0, '127.0.0.1'), 'listening');
  const first = { origin, ...(await logIn()) };
  t.teardown(() => {
    origin = first.origin;
    other.close().closeAllConnections();
  });
  origin = `http://127.0.0.1:${(other.address() as AddressInfo).port}`;
  const cookies = `${first.cookie}; ${(await logIn('second')).cookie}`;
  t.equal((await stateIn(cookies)).user, 'second');
  origin = first.origin;
  t.equal((await stateIn(cookies)).user, 'hacluster');
});
