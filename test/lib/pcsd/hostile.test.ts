/** Unauthorized and malformed requests change nothing, leak nothing and do not block other clients. */

import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { request } from 'node:https';
import { type AddressInfo, connect } from 'node:net';
import t from 'tap';
import { HANDLERS } from '../../../daemon/pcsd/handlers.js';
import { servePcsd } from '../../../daemon/pcsd/server.js';
import { API_COMMANDS } from '../../../lib/pcsd/api/commands.js';
import { selfSigned } from '../../../lib/pcsd/certificate.js';
import type { Exchange, HttpResponse } from '../../../lib/pcsd/exchange.js';
import { PATHS, type PcsdHost } from '../../../lib/pcsd/host.js';
import { ROUTES } from '../../../lib/pcsd/routes/table.js';
import { FakeHost, NOW } from '../../harness/pcsd-host.js';
import { fc } from '../../harness/property.js';
import { scaled } from '../../harness/scale.js';

const SECRET = 'unspeakable';

/** A configured host that records every action. */
class WatchedHost extends FakeHost {
  readonly done: string[] = [];

  constructor() {
    super();
    for (const path of [...Object.values(PATHS), `${PATHS.booth}/booth.conf`, '/etc/passwd']) {
      this.files.set(path, SECRET);
    }
    const tokens = ['nobody', 'hacluster'].map((username) => ({ token: username, username, creation_date: '' }));
    this.files.set(PATHS.tokens, JSON.stringify(tokens));
    // Corrupt settings admit only hacluster.
    this.files.set(PATHS.settings, SECRET);
    const write = this.write;
    const remove = this.remove;
    const control = this.control;
    Object.assign(this, {
      write: (path: string, content: string) => {
        this.done.push(`write ${path}`);
        write(path, content);
      },
      remove: (path: string) => {
        this.done.push(`remove ${path}`);
        remove(path);
      },
      control: async (service: Parameters<typeof control>[0], verb: string) => {
        this.done.push(`${verb} ${service}`);
        return control(service, verb);
      },
      run: async (program: string, args: readonly string[]) => {
        this.done.push([program, ...args].join(' '));
        return { status: 1, output: SECRET };
      },
    });
  }
}

const NAMES = [
  ...Object.keys(ROUTES).map((name) => `remote/${name}`),
  ...Object.keys(API_COMMANDS).map((name) => `api/v1/${name.replace(/[._]/g, '-')}/v1`),
  ...['create', 'run', 'result', 'kill'].map((name) => `api/v2/task/${name}`),
];
const word = fc.oneof(
  fc.constantFrom('../../etc/passwd', '--force', '', 'booth', 'corosync_conf', 'booth_config', '__proto__', 'n1', '\0'),
  fc.string({ maxLength: 20 }),
);
const value = fc.letrec((tie) => ({
  any: fc.oneof({ maxDepth: 3 }, word, fc.integer(), fc.boolean(), fc.constant(null), tie('list'), tie('object')),
  list: fc.array(tie('any'), { maxLength: 3 }),
  object: fc.dictionary(
    fc.oneof(fc.constantFrom('type', 'data', 'name', 'node_list', 'params', 'options'), word),
    tie('any'),
  ),
}));
const FIELDS = [
  'data_json',
  'name',
  'corosync_conf',
  'config',
  'tarball',
  'ssl_cert',
  'ssl_key',
  'cluster_name',
  'certificate',
];
const form = fc
  .dictionary(
    fc.oneof(fc.constantFrom(...FIELDS), word),
    fc.oneof(
      word,
      value.any.map((each) => JSON.stringify(each)),
    ),
  )
  .map((fields) => new URLSearchParams(fields).toString());
const sent = fc.record({
  name: fc.oneof({ weight: 9, arbitrary: fc.constantFrom(...NAMES) }, { weight: 1, arbitrary: word }),
  body: fc.oneof(
    form,
    value.object.map((each) => JSON.stringify(each)),
    word,
  ),
});

async function send(host: PcsdHost, name: string, body: string, cookie: string): Promise<HttpResponse | undefined> {
  const [area = '', ...path] = name.split('/');
  const exchange: Exchange = {
    request: { headers: { cookie }, method: 'POST' } as unknown as IncomingMessage,
    response: {} as ServerResponse,
    path: path.join('/'),
    query: new URLSearchParams(),
    address: '192.0.2.1',
    host,
    logIn: async () => ({ kind: 'refused' }),
    body: async () => body,
  };
  return Object.hasOwn(HANDLERS, area) && ['api', 'remote'].includes(area) ? HANDLERS[area]?.(exchange) : undefined;
}

const STRANGERS = ['', 'token=guessed', 'token=', 'token=nobody', 'token=hacluster; CIB_user=x; CIB_user_groups=eA=='];

t.test('an unauthorized user changes nothing, runs nothing and reads nothing', async () => {
  const host = new WatchedHost();
  const before = JSON.stringify([...host.files]);
  await fc.assert(
    fc.asyncProperty(sent, fc.constantFrom(...STRANGERS), async ({ name, body }, cookie) => {
      const reply = await send(host, name, body, cookie);
      if (reply && String(reply.body).includes(SECRET)) throw new Error(`leaked: ${reply.body}`);
      if (host.done.length > 0) throw new Error(`done: ${host.done}`);
      return reply === undefined || reply.status < 500;
    }),
    { numRuns: scaled(400) },
  );
  t.equal(JSON.stringify([...host.files]), before);
});

t.test('malformed requests from an administrator get a response and damage no other files', async () => {
  const places = [...Object.values(PATHS), '/etc/corosync/', '/etc/pacemaker/'];
  await fc.assert(
    fc.asyncProperty(sent, async ({ name, body }) => {
      const host = new WatchedHost();
      const reply = await send(host, name, body, 'token=hacluster');
      const changed = host.done.flatMap((each) => /^(?:write|remove) (.*)/.exec(each)?.[1] ?? []);
      const own = name === 'remote/set_sbd_config' ? '/etc/default/sbd' : undefined;
      const others = changed.filter((path) => path !== own);
      const strange = others.filter((path) => path.includes('/..') || !places.some((place) => path.startsWith(place)));
      if (strange.length > 0) throw new Error(`changed: ${strange}`);
      return reply === undefined || reply.status < 500;
    }),
    { numRuns: scaled(400) },
  );
});

t.test('two hundred idle connections do not block other clients', async (t) => {
  const server = servePcsd(new FakeHost() as PcsdHost, async () => false, await selfSigned('n1', NOW));
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const slow = Array.from({ length: 200 }, () => connect({ port, host: '127.0.0.1', localAddress: '127.0.0.2' }));
  await Promise.all(slow.map((socket) => once(socket, 'connect')));
  t.teardown(() => {
    for (const socket of slow) socket.destroy();
    server.closeAllConnections();
    server.close();
  });
  const asked = request({ host: '127.0.0.1', port, path: '/remote/check_auth', rejectUnauthorized: false }).end();
  const [response] = (await once(asked, 'response')) as [IncomingMessage];
  t.equal(response.statusCode, 401);
  response.resume();
  const login = request({ host: '127.0.0.1', port, path: '/remote/auth', method: 'POST', rejectUnauthorized: false });
  const [refusal] = (await once(login.end('x'.repeat(20_000)), 'response')) as [IncomingMessage];
  t.equal(refusal.resume().statusCode, 413, 'an oversized request is refused');
});
