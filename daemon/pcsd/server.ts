import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { Socket } from 'node:net';
import type { User } from '../../lib/pcsd/access.js';
import type { Certificate } from '../../lib/pcsd/certificate.js';
import type { Handlers, HttpResponse } from '../../lib/pcsd/exchange.js';
import type { PcsdHost } from '../../lib/pcsd/host.js';
import { createLogin, type LogIn } from '../../lib/pcsd/login.js';
import type { CheckPassword } from '../../lib/pcsd/passwords.js';
import { HANDLERS } from './handlers.js';
import { DEFAULT_TLS } from './tls.js';

/** The largest requests contain configuration files. */
const MAX_REQUEST_BYTES = 4 * 1024 * 1024;
const HANDSHAKE_TIMEOUT_MS = 10_000;
export const MAX_CONNECTIONS_PER_ADDRESS = 128;
/** Slow clients must not keep others out. */
export const REQUEST_TIMEOUTS = { headersTimeout: 10_000, requestTimeout: 60_000 };
const HEADERS = {
  'Content-Type': 'text/plain; charset=utf-8',
  'Cache-Control': 'no-store, no-cache',
  'Content-Security-Policy': "frame-ancestors 'self'; default-src 'self'",
  'Strict-Transport-Security': 'max-age=63072000',
  'X-Content-Type-Options': 'nosniff',
  'X-Frame-Options': 'SAMEORIGIN',
  'Referrer-Policy': 'no-referrer',
};

class TooLarge extends Error {
  override readonly name = 'TooLarge';
}

/** Creates pcsd's HTTPS server. */
export function servePcsd(
  host: PcsdHost,
  checkPassword: CheckPassword,
  { certificate, key }: Certificate,
  handlers: Handlers = HANDLERS,
  tls = DEFAULT_TLS,
): Server {
  const logIn = createLogin(host, checkPassword);
  const server = createServer(
    { ...tls, cert: certificate, key, handshakeTimeout: HANDSHAKE_TIMEOUT_MS },
    requestListener(host, logIn, handlers),
  );
  Object.assign(server, REQUEST_TIMEOUTS, { maxConnections: 2000 });
  limitPerAddress(server);
  server.on('tlsClientError', (_, socket) => socket.destroy());
  server.on('clientError', (_, socket) => socket.destroy());
  return server;
}

/** One client must not use up the connections that other nodes need. */
function limitPerAddress(server: Server): void {
  const open = new Map<string, Set<Socket>>();
  server.on('connection', (socket: Socket) => {
    const address = socket.remoteAddress ?? '';
    const sockets = open.get(address) ?? new Set();
    if (sockets.size >= MAX_CONNECTIONS_PER_ADDRESS) return void socket.destroy();
    open.set(address, sockets.add(socket));
    socket.once('close', () => {
      sockets.delete(socket);
      if (sockets.size === 0) open.delete(address);
    });
  });
}

/** Identifies a client by its connection alone. */
type IdentifyPeer = (socket: Socket) => User | undefined;

interface Service {
  readonly host: PcsdHost;
  readonly logIn: LogIn;
  readonly handlers: Handlers;
  readonly identify: IdentifyPeer | undefined;
}

/** The request listener for TLS, plain HTTP and the Unix socket. */
export const requestListener =
  (host: PcsdHost, logIn: LogIn, handlers: Handlers, identify?: IdentifyPeer): RequestListener =>
  (request, response) => {
    respond(request, response, { host, logIn, handlers, identify })
      .catch((error: Error): HttpResponse => {
        if (error instanceof TooLarge) return { status: 413, body: 'Too large', headers: { Connection: 'close' } };
        host.log('error', `${request.url}: ${error.stack}`);
        return { status: 500, body: 'Internal error' };
      })
      .then((reply) => reply && send(response, reply));
  };

function send(response: ServerResponse, { status, body, headers }: HttpResponse): void {
  if (response.headersSent) return void response.destroy();
  response.writeHead(status, { ...HEADERS, ...headers, 'Content-Length': Buffer.byteLength(body) });
  response.end(body);
}

async function respond(
  request: IncomingMessage,
  response: ServerResponse,
  { host, logIn, handlers, identify }: Service,
): Promise<HttpResponse | undefined> {
  const [pathname = '', ...query] = (request.url ?? '').split('?');
  const [, name = '', path = ''] = /^\/([^/]*)(?:\/(.*))?$/.exec(pathname) ?? [];
  const handler = Object.hasOwn(handlers, name) ? handlers[name] : undefined;
  if (!handler) return { status: 404, body: 'Not found' };
  return handler({
    request,
    response,
    path,
    host,
    logIn,
    query: new URLSearchParams(query.join('?')),
    address: request.socket.remoteAddress ?? '',
    localUser: identify?.(request.socket),
    body: (maxBytes = MAX_REQUEST_BYTES) => readBody(request, maxBytes),
  });
}

async function readBody(request: IncomingMessage, maxBytes: number): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  // Keep the connection open, so that an oversized request gets its 413 response.
  for await (const chunk of request.iterator({ destroyOnReturn: false })) {
    size += (chunk as Buffer).length;
    if (size > maxBytes) throw new TooLarge();
    chunks.push(chunk as Buffer);
  }
  return Buffer.concat(chunks).toString('utf8');
}
