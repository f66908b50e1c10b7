import type { Socket } from 'node:net';
import { type Libc, loadLibc } from '../ffi/libc.js';

/** The process at the other end of a Unix socket, as the kernel knows it. */
export interface Credentials {
  readonly pid: number;
  readonly uid: number;
  readonly gid: number;
}

export type ReadCredentials = (socket: Socket) => Credentials | undefined;

/** Constants from socket(7) and unix(7), on Linux. */
const SOL_SOCKET = 1;
const SO_PEERCRED = 17;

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
export function peerOf({ getsockopt }: Libc, fd: number): Credentials | undefined {
  const value = new Uint32Array(3);
  if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, value, Uint32Array.of(value.byteLength)) !== 0) return undefined;
  const [pid = 0, uid = 0, gid = 0] = value;
  return { pid, uid, gid };
}
