/** The exporter's HTTP service: routes and limits. */
import { createServer, type IncomingMessage, type Server } from 'node:http';
import { unescape as percentDecode } from 'node:querystring';
import type { ClientEnvironment } from '../../lib/clients/cib/client.js';
import { assess } from '../../lib/health/assess.js';
import type { Clock } from '../../lib/os/time/clock.js';
import { RoleChecker } from './checker.js';
import { metricsText } from './metrics.js';
import { ClusterReader, type ClusterReading, sharedReads } from './reader.js';
import { recentResults } from './recent.js';
import type { CheckedRole } from './roles.js';

const MAX_CONNECTIONS = 256;
const MAX_WAITING_REQUESTS = 128;
const MAX_HEADER_BYTES = 8192;
const CONNECTION_TIMEOUT_MS = 10_000;
const ROLE_PATH = /^\/resources\/([^/]+)\/(started|promoted|unpromoted)$/;
/** HAProxy's `httpchk` sends OPTIONS by default. */
const METHODS = ['GET', 'HEAD', 'OPTIONS'];

type Reply = readonly [status: number, body: string];

function routes(env: ClientEnvironment, clock: Clock): (request: IncomingMessage) => Promise<Reply> {
  const reader = new ClusterReader(env, clock);
  const readCluster = sharedReads(clock, () => reader.snapshot());
  const readFencing = sharedReads(clock, () => reader.fencingHistory());
  const findingsOf = recentResults(clock, ({ cluster, trial }: ClusterReading) =>
    assess(cluster.cib.clone(), [], clock.now(), trial),
  );
  // Created lazily, because it watches every CIB change, which /metrics does not need.
  let checker: RoleChecker | undefined;
  let rendered:
    | { readonly snapshot: ClusterReading | undefined; readonly fencing: unknown; readonly text: string }
    | undefined;
  return async ({ method = '', url = '', headers }) => {
    if (!METHODS.includes(method)) return [405, `Invalid method: expected ${METHODS.join(', ')}\n`];
    if (Number(headers['content-length']) > 0 || headers['transfer-encoding']) return [413, 'Expected no body\n'];
    const [path = ''] = url.split('?');
    if (path === '/metrics') {
      const [snapshot, fencing] = await Promise.all([readCluster(), readFencing()]);
      if (!rendered || rendered.snapshot !== snapshot || rendered.fencing !== fencing)
        rendered = { snapshot, fencing, text: metricsText(snapshot, fencing, snapshot && findingsOf(snapshot)) };
      return [200, rendered.text];
    }
    const [, id, role] = ROLE_PATH.exec(path) ?? [];
    if (id === undefined) return [404, 'Expected /metrics or /resources/ID/started, /promoted or /unpromoted\n'];
    checker ??= new RoleChecker(env, clock, reader, readCluster);
    const { answer, reading } = await checker.check(percentDecode(id), role as CheckedRole);
    if (answer === 'yes') return [200, `${role}\n`];
    if (answer === 'contested') return [503, `May also be ${role} on a node whose daemons an upgrade has stopped\n`];
    if (!reading.snapshot) return [503, 'The cluster daemons of this node do not answer\n'];
    return [503, reading.snapshot.isQuorate ? `Not ${role} on this node\n` : 'This node has no quorum\n'];
  };
}

export function exporterServer(env: ClientEnvironment, clock: Clock, warn: (text: string) => void): Server {
  const answer = routes(env, clock);
  let waiting = 0;
  const server = createServer({ maxHeaderSize: MAX_HEADER_BYTES }, async (request, response) => {
    const reply = ++waiting > MAX_WAITING_REQUESTS ? ([503, 'Too many requests\n'] as const) : answer(request);
    const [status, body] = await Promise.resolve(reply).catch((error: Error): Reply => {
      warn(`Cannot answer a request: ${error.stack}\n`);
      return [500, 'Internal error; see the log of crm_exporter\n'];
    });
    waiting--;
    response.writeHead(status, { 'Content-Type': 'text/plain; version=0.0.4; charset=utf-8', Connection: 'close' });
    response.end(body);
  });
  // A probe such as `nc -N` closes its sending side after the request.
  Object.assign(server, { httpAllowHalfOpen: true });
  let connections = 0;
  return server.on('connection', (socket) => {
    const cancel = clock.after(++connections > MAX_CONNECTIONS ? 0 : CONNECTION_TIMEOUT_MS, () => socket.destroy());
    socket.once('close', () => {
      connections--;
      cancel();
    });
  });
}
