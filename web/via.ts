import type { IncomingHttpHeaders, OutgoingHttpHeaders } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { pipeline } from 'node:stream/promises';
import { connectPinned } from '../lib/clients/pcsd/pinning.js';
import { STOP_TIMEOUT_SECONDS } from '../lib/corosync/stack.js';
import type { User } from '../lib/pcsd/access.js';
import type { Exchange, HttpResponse } from '../lib/pcsd/exchange.js';
import { knownHostsOf, type PcsdHost } from '../lib/pcsd/host.js';
import { failure, SECURITY_HEADERS } from './reply.js';

/** Forwards requests to another cluster's pcsd, with the token from `pcs host auth` and the user's identity. */

const CONNECT_TIMEOUT_MS = 10_000;
/** The browser's cookies are never forwarded. */
const FORWARDED_HEADERS = ['accept', 'accept-encoding', 'content-type', 'last-event-id'];
/** Routes that need a longer timeout, because they wait for nodes, fence devices or resource stops. */
const SLOW_PATH = /^\/page\/(?:apply|drop|health|incidents|logs|plan|rehearse|stage|start|stop|text\w*)$/;
const SLOW_TIMEOUT_MS = 1000 * STOP_TIMEOUT_SECONDS;

const pickHeaders = (headers: IncomingHttpHeaders, names: readonly string[]): IncomingHttpHeaders =>
  Object.fromEntries(Object.entries(headers).filter(([name]) => names.includes(name)));

/** Another cluster must not set cookies or serve scripts under this site's origin. */
const responseHeaders = (headers: IncomingHttpHeaders): OutgoingHttpHeaders => ({
  ...pickHeaders(headers, ['cache-control', 'content-encoding', 'x-accel-buffering']),
  ...SECURITY_HEADERS,
  'Content-Type': headers['content-type'] === 'text/event-stream' ? 'text/event-stream' : 'application/json',
});

export const hostsKnownTo = (host: PcsdHost): string[] => Object.keys(knownHostsOf(host).known_hosts).sort();

/** @param exchange its path is `HOST/page/…` */
export async function forward(
  exchange: Exchange,
  { name, groups }: User,
  isAuthorized: () => boolean,
): Promise<HttpResponse | undefined> {
  const { request, response, host, path } = exchange;
  const [, to = '', rest = ''] = /^([^/]+)(\/page\/\w+)$/.exec(path) ?? [];
  const hosts = knownHostsOf(host).known_hosts;
  const known = Object.hasOwn(hosts, to) ? hosts[to] : undefined;
  const [destination] = known?.dest_list ?? [];
  if (!known || !destination) return failure(404, `Not authenticated to ${to}; run: pcs host auth ${to}`);
  const body = request.method === 'POST' ? await exchange.body() : '';
  const headers = pickHeaders(request.headers, FORWARDED_HEADERS);
  const cookies = [
    `token=${known.token}`,
    `CIB_user=${name}`,
    `CIB_user_groups=${Buffer.from(groups.join(' ')).toString('base64')}`,
  ];
  const query = request.url?.split('?')[1];
  const connection = await connectPinned(
    destination,
    known.fingerprints,
    AbortSignal.timeout(CONNECT_TIMEOUT_MS),
  ).catch((error: Error) => error);
  if (!('socket' in connection)) return failure(502, `Request to ${to} failed: ${connection.message}`);
  return new Promise((resolve) => {
    const sent = httpsRequest({
      host: destination.addr,
      port: destination.port,
      method: request.method,
      path: query === undefined ? rest : `${rest}?${query}`,
      headers: { ...headers, Cookie: cookies.join('; '), 'Content-Length': Buffer.byteLength(body) },
      createConnection: () => connection.socket,
    }).setTimeout(SLOW_PATH.test(rest) ? SLOW_TIMEOUT_MS : CONNECT_TIMEOUT_MS);
    sent.on('response', (reply) => {
      sent.setTimeout(0);
      response.writeHead(reply.statusCode ?? 502, responseHeaders(reply.headers));
      // An event stream must not outlive the session.
      reply.on('data', () => isAuthorized() || response.destroy());
      pipeline(reply, response).catch(() => {});
      resolve(undefined);
    });
    sent.on('timeout', () => sent.destroy(new Error('no response')));
    sent.on('error', (error) => resolve(failure(502, `Request to ${to} failed: ${error.message}`)));
    response.on('close', () => sent.destroy());
    sent.end(body);
  });
}
