import { chmodSync, lchownSync, mkdirSync, unlinkSync } from 'node:fs';
import { dirname } from 'node:path';
import { daemonAccount } from '../accounts.js';
import type { ReadCredentials } from './credentials.js';
import { acceptAt, isListening, type Listener, type SocketConnection } from './socket-listener.js';

/** The limit of `sockaddr_un`. */
export const MAX_SOCKET_PATH_BYTES = 107;

/** Accept clients on a Unix socket; see `bindSocket`. */
export const listen = (
  path: string,
  mode: number,
  accept: (connection: SocketConnection) => void,
  credentialsOf: ReadCredentials = () => undefined,
): Promise<Listener> => bindSocket(path, mode, () => acceptAt(path, accept, credentialsOf));

/**
 * Creates a Unix socket with this mode from the start, and replaces a stale one.
 * @throws an error `EADDRINUSE` if a process listens on it, or `ENAMETOOLONG`
 */
export async function bindSocket(path: string, mode: number, bind: () => Promise<Listener>): Promise<Listener> {
  if (Buffer.byteLength(path) > MAX_SOCKET_PATH_BYTES) {
    // The path would be truncated silently.
    throw Object.assign(new Error(`socket path ${path} is too long`), { code: 'ENAMETOOLONG' });
  }
  mkdirSync(dirname(path), { recursive: true, mode: 0o755 });
  if (await isListening(path)) {
    throw Object.assign(new Error(`another daemon is listening on ${path}`), { code: 'EADDRINUSE' });
  }
  try {
    unlinkSync(path);
  } catch {}
  const before = process.umask(0o777 & ~mode);
  let listener: Listener;
  try {
    listener = await bind();
  } finally {
    process.umask(before);
  }
  chmodSync(path, mode);
  // A private socket of root's must still admit the daemons that run as hacluster.
  const account = mode === 0o600 && process.getuid?.() === 0 ? daemonAccount() : undefined;
  if (account) lchownSync(path, account.uid, account.gid);
  return listener;
}
