import type { Socket } from 'node:net';
import { type Libc, loadLibc } from '../ffi/libc.js';

/** The process at the other end of a Unix socket, as the kernel knows it. */
export interface Credentials {
  readonly pid: number;
  readonly uid: number;
  readonly gid: number;
  /** Its supplementary groups. They are not read for root. */
  readonly groups?: readonly number[];
}

export type ReadCredentials = (socket: Socket) => Credentials | undefined;

/** Constants from socket(7) and unix(7), on Linux. */
const SOL_SOCKET = 1;
const SO_PEERCRED = 17;
const SO_PEERGROUPS = 59;
const USUAL_GROUP_LIMIT = 64;

/** Node and Bun have no public API for a socket's descriptor. */
interface WithDescriptor {
  readonly _handle?: { readonly fd?: number } | null;
}

/** Reads the credentials that a Unix socket's peer had when it connected or began to listen. They cannot be forged. */
export async function loadCredentials(): Promise<ReadCredentials> {
  const libc = await loadLibc();
  return (socket) => {
    const fd = (socket as unknown as WithDescriptor)._handle?.fd;
    return fd === undefined || fd < 0 ? undefined : peerOf(libc, fd);
  };
}

/** Reads the peer credentials of a descriptor. A listening socket returns the credentials of its own process. */
export function peerOf(libc: Libc, fd: number): Credentials | undefined {
  const value = new Uint32Array(3);
  if (libc.getsockopt(fd, SOL_SOCKET, SO_PEERCRED, value, Uint32Array.of(value.byteLength)) !== 0) return undefined;
  const [pid = 0, uid = 0, gid = 0] = value;
  return uid === 0 ? { pid, uid, gid } : { pid, uid, gid, groups: peerGroupsOf(libc, fd) };
}

/** The socket records them at connection time. In /proc, the pid could be another process's by now. None before Linux 4.13. */
function peerGroupsOf(libc: Libc, fd: number, capacity: number = USUAL_GROUP_LIMIT): number[] {
  const groups = new Uint32Array(capacity);
  const length = Uint32Array.of(groups.byteLength);
  const status = libc.getsockopt(fd, SOL_SOCKET, SO_PEERGROUPS, groups, length);
  const count = (length[0] ?? 0) / groups.BYTES_PER_ELEMENT;
  if (status === 0) return [...groups.subarray(0, count)];
  return count > capacity ? peerGroupsOf(libc, fd, count) : [];
}
