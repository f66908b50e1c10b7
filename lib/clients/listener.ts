import { lstatSync, realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import { CibError } from '../../cib/result/error.js';
import { type DaemonName, type LocationEnvironment, socketPaths } from '../ipc/location.js';
import { daemonAccount } from '../os/accounts.js';
import { clusterNode } from '../os/cluster-node.js';
import type { Stream } from '../os/net/stream.js';
import { connectTo } from './daemon-stream.js';

/** Connects to a daemon of the cluster's node, as `connectToDaemon` does there. */
export const connectOnNode = (name: DaemonName, env: LocationEnvironment): Promise<{ stream: Stream; path: string }> =>
  clusterNode.remote?.connect(name) ?? connectToDaemon(socketPaths(name, env));

/**
 * Connects to the first socket on which a daemon of root, hacluster or this user listens. Other users' sockets are
 * skipped, because a client sends secrets and acts on the replies.
 * @throws CibError `ENOTCONN` if no daemon listens, `EACCES` if a socket is untrusted or inaccessible
 */
export async function connectToDaemon(paths: readonly string[]): Promise<{ stream: Stream; path: string }> {
  let refused: CibError | undefined;
  for (const path of paths) {
    const realPath = resolvePath(path);
    if (realPath === undefined) continue;
    const reason = untrustedReason(realPath);
    if (reason !== undefined) {
      refused ??= new CibError('EACCES', `not connecting to ${path}: ${reason}`, { file: path });
      continue;
    }
    const stream = await connectTo(realPath);
    if (typeof stream !== 'string') return { stream, path };
    if (stream === 'EACCES') refused ??= new CibError('EACCES', undefined, { file: path });
  }
  throw refused ?? new CibError('ENOTCONN');
}

function resolvePath(path: string): string | undefined {
  try {
    return realpathSync.native(path);
  } catch {
    return undefined;
  }
}

/**
 * Why a path without symbolic links is untrusted: another user owns it, or could replace one of its components. No
 * other user can change a path that passes, so the check does not race with the connection.
 */
export function untrustedReason(path: string): string | undefined {
  const trusted = new Set([0, process.geteuid?.(), lstatSync('/').uid]);
  for (let at = path; ; at = dirname(at)) {
    const { uid, mode } = lstatSync(at);
    if (!trusted.has(uid) && uid !== daemonAccount()?.uid) return `${at} belongs to another user (uid ${uid})`;
    // With the sticky bit, only the owner of an entry can replace it.
    if (at !== path && (mode & 0o022) !== 0 && (mode & 0o1000) === 0) return `${at} is writable by other users`;
    if (at === dirname(at)) return undefined;
  }
}
