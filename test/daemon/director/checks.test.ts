import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer as createWeb } from 'node:http';
import { type AddressInfo, createServer, type Server } from 'node:net';
import t from 'tap';
import { runCheck } from '../../../daemon/director/checks/run.js';
import type { Check } from '../../../daemon/director/configuration/check.js';

const CHECK: Check = {
  type: 'negotiate',
  connects: 0,
  service: 'http',
  transport: 'tcp',
  address: '127.0.0.1',
  port: 0,
  connectTime: 10_000,
  negotiateTime: 10_000,
  attempts: 1,
  request: '',
  receive: '',
  method: 'GET',
  virtualHost: undefined,
  login: '',
  password: '',
  database: '',
  secret: '',
  command: '',
  arguments: [],
};

/** Listen on an ephemeral port while `use` runs. */
async function withServer<Result>(server: Server, use: (port: number) => Promise<Result>): Promise<Result> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    return await use((server.address() as AddressInfo).port);
  } finally {
    server.close();
  }
}

/** A server that replies to each received line with the next of `lines`. */
const scriptedServer = (lines: readonly string[]): Server =>
  createServer((socket) => {
    const left = [...lines];
    const say = () => socket.write(left.shift() ?? '');
    if (left[0] !== '') say();
    else left.shift();
    socket.on('data', (data) => {
      for (const _ of data.toString().matchAll(/\n/g)) say();
    });
    socket.on('error', () => {});
  });

t.test('line-based protocols', async (t) => {
  const user = { login: 'u', password: 'p' };
  const rows: [given: Partial<Check>, answers: readonly string[], up: boolean][] = [
    [{ service: 'smtp' }, ['220 here\r\n'], true],
    [{ service: 'submission' }, ['554 go away\r\n'], false],
    [{ service: 'pop' }, ['+OK\r\n'], true],
    [{ service: 'pop', ...user }, ['+OK\r\n', '+OK\r\n', '-ERR no\r\n'], false],
    [{ service: 'pop', ...user }, ['+OK\r\n', '+OK\r\n', '+OK\r\n'], true],
    [{ service: 'imap', ...user }, ['* OK\r\n', '* CAPABILITY x\r\n1 OK\r\n'], true],
    [{ service: 'imap', ...user }, ['* OK\r\n', '1 NO\r\n'], false],
    [{ service: 'nntp' }, ['200 news\r\n'], true],
    [{ service: 'nntp' }, ['400 none\r\n'], false],
    [{ service: 'redis' }, ['', '+PONG\r\n'], true],
    [{ service: 'redis', request: 'GET a', receive: '^on$' }, ['', '$2\r\non\r\n'], true],
    [{ service: 'redis', password: 'p' }, ['', '-ERR\r\n'], false],
    [{ service: 'redis', request: 'INFO', receive: 'role:master' }, ['', '$14\r\n#\r\nrole:master\r\n'], true],
    [{ service: 'redis', request: 'ROLE', receive: '^master' }, ['', '*2\r\n$6\r\nmaster\r\n:0\r\n'], true],
    [{ service: 'tcp', receive: '^SSH' }, ['SSH-2.0\r\n'], true],
    [{ service: 'sip' }, ['', 'SIP/2.0 200 OK\r\n'], true],
    [{ service: 'simpletcp', request: 'a\\n', receive: 'b+' }, ['', 'a\nbb\n'], true],
    [{ type: 'connect' }, ['x'], true],
  ];
  for (const [given, answers, up] of rows) {
    const check = { ...CHECK, ...given };
    const result = await withServer(scriptedServer(answers), (port) =>
      runCheck({ ...check, port }, check.type !== 'connect', {}),
    );
    t.equal(result.up, up, `${JSON.stringify(given)} ${result.text}`);
  }
});

t.test('HTTP checks', async (t) => {
  const rows: [given: Partial<Check>, up: boolean][] = [
    [{ request: 'index.html', receive: 'it w[a-z]+' }, true],
    [{ request: 'index.html', receive: 'nothing' }, false],
    [{ request: '/index.html', receive: 'HTTP/1.1 200 OK' }, true],
    // A body pattern is not matched against the status line
    [{ request: 'index.html', receive: 'OK' }, false],
    [{ request: 'index.html', receive: 'grün' }, true],
    [{ request: 'gone' }, false],
    [{ request: 'gone', receive: '^HTTP/1.1 404' }, true],
    [{ request: 'moved', receive: 'it works' }, true],
    [{ request: 'host', receive: '^www$', virtualHost: 'www' }, true],
    [{ request: 'index.html', method: 'HEAD' }, true],
  ];
  const web = () =>
    createWeb((request, answer) => {
      if (request.url === '/moved') answer.writeHead(302, { location: '/index.html' });
      else if (request.url === '/gone') answer.writeHead(404);
      answer.end(request.url === '/host' ? request.headers.host : 'it works, grün');
    });
  for (const [given, up] of rows) {
    const result = await withServer(web(), (port) => runCheck({ ...CHECK, ...given, port }, true, {}));
    t.equal(result.up, up, `${JSON.stringify(given)} ${result.text}`);
  }
});

t.test('a refused connection or a timeout fails the check', async (t) => {
  const port = await withServer(createServer(), async (free) => free);
  t.match(await runCheck({ ...CHECK, port }, true, {}), { up: false });
  const mute = (socket: { on(name: string, call: () => void): void }) => socket.on('error', () => {});
  const late = await withServer(createServer(mute), (at) =>
    runCheck({ ...CHECK, port: at, negotiateTime: 50 }, true, {}),
  );
  t.match(late, { up: false });
});

t.test('external checks', async (t) => {
  const external = { ...CHECK, type: 'external' as const, arguments: ['10.0.0.1', '80', '10.0.0.2', '81'] };
  const env = { PATH: process.env['PATH'] };
  t.match(await runCheck({ ...external, command: 'test 10.0.0.1 =' }, false, env), { up: false });
  t.match(await runCheck({ ...external, command: 'true' }, false, env), { up: true });
});

t.test('UDP checks', async (t) => {
  /** A DNS response for `a.b` with one record, whose name is a pointer to the question. */
  const record = (type: string, data: string) =>
    `id\x81\x80\0\x01\0\x01\0\0\0\0\x01a\x01b\0\0\x01\0\x01\xc0\x0c\0${type}\0\x01\0\0\0\0\0\x04${data}`;
  const rows: [given: Partial<Check>, asked: string, answer: string, up: boolean][] = [
    [{ service: 'udp', request: 'ping\\n', receive: 'pong' }, 'ping\n', 'pong', true],
    [{ service: 'simpletcp', request: 'ping', receive: 'pong' }, 'ping', 'busy', false],
    [
      { service: 'dns', request: 'a.b', receive: '^1.2.3.4$' },
      '\x01a\x01b\0',
      record('\x01', '\x01\x02\x03\x04'),
      true,
    ],
    [
      { service: 'dns', request: '1.2.3.4', receive: '^c.b$' },
      '\x011\x07in-addr',
      record('\x0c', '\x01c\xc0\x0e'),
      true,
    ],
    // A name that points at itself
    [{ service: 'dns', request: '2001::1' }, '\x010\x012\x03ip6', record('\x0c', '\x01c\xc0\x21'), false],
  ];
  for (const [given, asked, answer, up] of rows) {
    const server = createSocket('udp4', (question, from) => {
      t.match(question.toString('latin1'), asked);
      server.send(Buffer.from(answer, 'latin1'), from.port, from.address);
    });
    await once(server.bind(0, '127.0.0.1'), 'listening');
    const result = await runCheck({ ...CHECK, ...given, transport: 'udp', port: server.address().port }, true, {});
    server.close();
    t.equal(result.up, up, `${JSON.stringify(given)} ${result.text}`);
  }
});

t.test('a server that hangs, closes or uses another protocol fails only its login check', async (t) => {
  const replies = [
    '',
    'HTTP/1.1 400 Bad Request\r\n\r\n',
    'R\0\0\0\x08\0\0\0\x63',
    '\x01\0\0\0\x0a',
    '0\x03\x02\x05\x01',
  ];
  for (const service of ['mysql', 'pgsql', 'ldap', 'ldaps'] as const)
    for (const reply of [...replies, undefined]) {
      const server = createServer((socket) => {
        socket.on('error', () => {}).resume();
        if (reply !== undefined) socket.end(reply);
      });
      const check = { ...CHECK, service, login: 'u', ...(reply === undefined && { negotiateTime: 50 }) };
      const result = await withServer(server, (port) => runCheck({ ...check, port }, true, {}));
      t.same(
        [result.up, result.text === 'timed out'],
        [false, reply === undefined],
        `${service} ${JSON.stringify(reply)}: ${result.text}`,
      );
    }
});

t.test('HTTP responses of shell scripts', async (t) => {
  const rows: [response: string, up: boolean][] = [
    ['HTTP/1.1 200 OK\nContent-Type: text/plain\n\nsynced\n', true],
    [`HTTP/1.1 200 OK\r\n${`Set-Cookie: ${'x'.repeat(4000)}\r\n`.repeat(5)}\r\nsynced`, true],
    ['HTTP/1.1 503 Unavailable\n\nnot synced\n', false],
    ['HTTP/1.1 200 OK\r\nContent-Length: 40\r\n\r\nsynced', true],
    ['HTTP/1.1 200 OK\r\nContent-Length: 40\r\n\r\nsyn', false],
    ['HTTP/1.1 200 OK\r\nServer Name: db\r\nno header\r\n\r\nsynced', true],
    ['HTTP/1.1 200 OK\r\nContent-Length: 3\r\nContent-Length: 6\r\n\r\nsynced', true],
    ['HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\nnot synced', false],
    ['HTTP/1.1 200 OK\r\nTransfer-Encoding: Chunked\r\n\r\n3;a=b\r\nsyn\r\n3\r\nced\r\n0\r\n\r\n', true],
    ['HTTP/1.1 100 Continue\r\n\r\nHTTP/1.0 200\r\n\r\nsynced', true],
    ['\r\nHTTP/1.1 200 OK\r\n\r\nsynced', true],
    ['HTTP/1.1 200 OK\r\r\n\r\nsynced', true],
    ['synced\r\n\r\nsynced', false],
    ['HTTP/1.1 101 Switching\r\nConnection: upgrade\r\nUpgrade: x\r\n\r\n', false],
  ];
  for (const [response, up] of rows) {
    const server = createServer((socket) => socket.on('error', () => {}).once('data', () => socket.end(response)));
    const result = await withServer(server, (port) => runCheck({ ...CHECK, port, receive: 'synced' }, true, {}));
    t.match(result, { up }, JSON.stringify(response.slice(0, 80)));
  }
});

t.test('an HTTP body that stalls fails the check', async (t) => {
  const server = scriptedServer(['', 'HTTP/1.1 200 OK\r\nContent-Length: 40\r\n\r\nsyn']);
  const result = await withServer(server, (port) => runCheck({ ...CHECK, port, negotiateTime: 200 }, true, {}));
  t.same(result, { up: false, text: 'timed out' });
});

t.test('FTP uses EPSV, or PASV if the server lacks it', async (t) => {
  await withServer(scriptedServer(['content\n']), async (data) => {
    for (const passive of [[`229 (|||${data}|)`], ['502 unknown', `227 (127,0,0,1,${data >> 8},${data & 255})`]]) {
      const server = scriptedServer(['220', '230', '200', ...passive, '150'].map((line) => `${line}\r\n`));
      const check: Check = { ...CHECK, service: 'ftp', request: 'file', receive: 'content' };
      t.match(await withServer(server, (port) => runCheck({ ...check, port }, true, {})), { up: true });
    }
  });
});

t.test('simpletcp drops a leading slash of the request', async (t) => {
  const echo = createServer((socket) => socket.on('error', () => {}).pipe(socket));
  const check: Check = { ...CHECK, service: 'simpletcp', request: '/ping\\n', receive: '^ping' };
  t.match(await withServer(echo, (port) => runCheck({ ...check, port }, true, {})), { up: true });
});

t.test('a UDP socket that cannot connect fails only its check', async (t) => {
  // The kernel refuses to connect to the loopback broadcast address, as to one without a route.
  const check: Check = { ...CHECK, service: 'dns', transport: 'udp', address: '127.255.255.255', port: 53 };
  t.match(await runCheck(check, true, {}), { up: false });
});

t.test('simpletcp patterns see line terminators, as in Perl', async (t) => {
  const rows = { '^OK\\r\\n': true, 'OK\\s': true, '^OK.$': true, '^OK$': true, 'OK..': false, '[]O]K': true };
  for (const [receive, up] of Object.entries(rows)) {
    const check: Check = { ...CHECK, service: 'simpletcp', receive };
    t.match(
      await withServer(scriptedServer(['OK\r\n']), (port) => runCheck({ ...check, port }, true, {})),
      { up },
      receive,
    );
  }
});
