/**
 * Checks that log in to a database or a directory. Each client library is loaded when it is first needed, and gets
 * our connected socket, which the check's timeout destroys.
 */
import type { Socket } from 'node:net';
import { type Check, patternOf } from '../configuration/check.js';
import type { Protocol } from '../configuration/directives.js';
import { openSocket } from './conversation.js';

/** @throws if the login or the query fails */
type Login = (check: Check, open: () => Promise<Socket>) => Promise<void>;

const NO_ROWS = 'query returned no rows';
/** The pending call fails with the same error; an event without a listener would end the process. */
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

const pgsql: Login = async ({ login: user, password, database, request }, open) => {
  const { Client } = await import('pg');
  const socket = await open();
  // pg connects its stream itself.
  socket.connect = () => {
    queueMicrotask(() => socket.emit('connect'));
    return socket;
  };
  // As a function, an empty password is not looked up in the environment or ~/.pgpass.
  const client = new Client({
    stream: () => socket,
    user,
    password: () => password,
    database: database || user,
    ssl: false,
  });
  client.on('error', ignore);
  await client.connect();
  // Several statements have a result each.
  const results = [await client.query(request)].flat();
  await client.end();
  if (results.every(({ rows }) => rows.length === 0)) throw new Error(NO_ROWS);
};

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
  let socket: Socket | undefined;
  try {
    await new Promise<void>((resolve, reject) => {
      signal.addEventListener('abort', reject, { once: true });
      const open = async (): Promise<Socket> => {
        signal.throwIfAborted();
        socket = await openSocket(check, signal, check.service === 'ldaps');
        contain(socket, reject);
        return socket;
      };
      login(check, open).then(resolve, reject);
    });
    return 'Success';
  } finally {
    socket?.destroy();
  }
}

/** The libraries parse in the socket's listeners and trust the server: a broken one must fail only its own check. */
function contain(socket: Socket, fail: (error: unknown) => void): void {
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
