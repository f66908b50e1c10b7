/**
 * Checks that log in to a database or a directory. Each client library is loaded when it is first needed, and gets
 * our connected socket, which the check's timeout destroys.
 */
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { connect as connectSecurely } from 'node:tls';
import type { Check } from '../configuration/check.js';
import type { Protocol } from '../configuration/directives.js';
import { patternOf } from '../configuration/pattern.js';
import { openSocket } from './conversation.js';

/** Wraps a connected socket, for example in TLS, before the client library gets it. */
type Upgrade = (socket: Socket) => Promise<Socket>;

/** @throws if the login or the query fails */
type Login = (check: Check, open: (upgrade?: Upgrade) => Promise<Socket>) => Promise<void>;

const NO_ROWS = 'query returned no rows';
/** An `error` event without a listener would crash the process. The pending call reports the same error. */
const ignore = (): void => {};

const mysql: Login = async ({ login: user, password, database, request }, open) => {
  const { createConnection } = await import('mysql2/promise');
  const connection = await createConnection({
    stream: await open(),
    user,
    password,
    database,
    connectTimeout: 0,
    disableEval: true,
  });
  connection.on('error', ignore);
  const [rows] = await connection.query(request);
  await connection.end();
  if (!Array.isArray(rows) || rows.length === 0) throw new Error(NO_ROWS);
};

/** SSLRequest of PostgreSQL's protocol: its length, and the code 80877103. */
const SSL_REQUEST = Buffer.from('0000000804d2162f', 'hex');
/** The SQLSTATE with which pg_hba.conf refuses a connection. */
const NOT_AUTHORIZED = '28000';

/**
 * Like libpq's default, `sslmode=prefer`: use TLS if the server offers it, and retry without TLS if that is refused.
 */
const pgsql: Login = async (check, open) => {
  let isOffered = false;
  const startTls: Upgrade = async (socket) => {
    socket.write(SSL_REQUEST);
    const closed = once(socket, 'close').then(() => Promise.reject(new Error('connection closed')));
    const [answer] = await Promise.race([once(socket, 'data'), closed]);
    if (String(answer) === 'N') return socket;
    if (String(answer) !== 'S') throw new Error('invalid response to the TLS request');
    isOffered = true;
    const secure = connectSecurely({ socket, rejectUnauthorized: false });
    await once(secure, 'secureConnect');
    return secure;
  };
  let socket: Socket | undefined;
  try {
    socket = await open(startTls);
    await queryPostgres(check, socket);
  } catch (error) {
    const isRefused = socket === undefined || (error as { code?: string }).code === NOT_AUTHORIZED;
    if (!isOffered || !isRefused) throw error;
    await queryPostgres(check, await open());
  }
};

async function queryPostgres({ login: user, password, database, request }: Check, socket: Socket): Promise<void> {
  const { Client } = await import('pg');
  // pg calls `connect` on its stream, but this socket is already connected.
  socket.connect = () => {
    queueMicrotask(() => socket.emit('connect'));
    return socket;
  };
  // Pass the password as a function, so that pg does not replace an empty one from the environment or ~/.pgpass.
  const client = new Client({
    stream: () => socket,
    user,
    password: () => password,
    database: database || user,
    ssl: false,
  });
  client.on('error', ignore);
  await client.connect();
  // A query with several statements returns an array of results.
  const results = [await client.query(request)].flat();
  await client.end();
  if (results.every(({ rows }) => rows.length === 0)) throw new Error(NO_ROWS);
}

const ldap: Login = async ({ login, password, request, receive }, open) => {
  const { Client } = await import('ldapts');
  const socket = await open();
  const client = new Client({ url: 'ldap://localhost', createConnection: () => socket });
  await client.bind(password ? login : '', login ? password : '').catch(() => {
    throw new Error('Bind failed');
  });
  const { searchEntries } = await client
    .search(request.replace(/^\//, ''), { scope: 'base' })
    .catch(() => ({ searchEntries: [] }));
  const [entry] = searchEntries;
  if (!entry) throw new Error('No answer received');
  if (!patternOf(receive).test(entry.dn)) throw new Error(`Response mismatch: ${entry.dn}`);
};

export const LOGINS: Readonly<Partial<Record<Protocol, Login>>> = { mysql, pgsql, ldap, ldaps: ldap };

/** Bytes that a server may send in one check. */
const MAX_RESPONSE_BYTES = 16 * 1024 * 1024;

export async function checkLogin(login: Login, check: Check, signal: AbortSignal): Promise<string> {
  const sockets: Socket[] = [];
  try {
    await new Promise<void>((resolve, reject) => {
      signal.addEventListener('abort', reject, { once: true });
      const open = async (upgrade?: Upgrade): Promise<Socket> => {
        signal.throwIfAborted();
        const connected = await openSocket(check, signal, check.service === 'ldaps');
        sockets.push(connected);
        const socket = upgrade ? await upgrade(connected) : connected;
        sockets.push(socket);
        catchListenerErrors(socket, reject);
        return socket;
      };
      login(check, open).then(resolve, reject);
    });
    return 'Success';
  } finally {
    for (const socket of sockets) socket.destroy();
  }
}

/**
 * Catch exceptions from the socket's listeners, where the client libraries parse responses without validating them. A
 * broken server must fail only its own check.
 */
function catchListenerErrors(socket: Socket, fail: (error: unknown) => void): void {
  const emit = socket.emit.bind(socket);
  socket.emit = (event: string | symbol, ...args: unknown[]): boolean => {
    try {
      if (event === 'data' && socket.bytesRead > MAX_RESPONSE_BYTES) throw new Error('response too long');
      return emit(event, ...args);
    } catch (error) {
      fail(error);
      return true;
    }
  };
}
