/**
 * Corosync's client libraries, as its headers (corosync/cpg.h, quorum.h, cmap.h) declare them. Unused calls are
 * omitted. The library versions are those of Corosync 3.
 */
import { CibError, type ErrorCode } from '../../../../cib/result/error.js';
import { declarePolling } from '../../../os/ffi/descriptor-watch.js';
import { loadNative, type Native } from '../../../os/ffi/native.js';

/** Longest name of a group, in bytes. */
export const MAX_NAME_BYTES = 128;

const CS_OK = 1;
/** Corosync is busy: the same call works later. */
export const CS_TRY_AGAIN = 6;
const CS_NOT_EXIST = 12;

/** Maps Corosync's errors to ours. Any other means that Corosync is unreachable. */
const ERRORS: ReadonlyMap<number, ErrorCode> = new Map([
  [CS_TRY_AGAIN, 'EAGAIN'],
  [7, 'EINVAL'],
  [10, 'EBUSY'],
  [11, 'EACCES'],
  [CS_NOT_EXIST, 'ENXIO'],
]);

/** The names of the `cs_error_t` values that these calls return, without `CS_ERR_`. */
const ERROR_NAMES: Readonly<Record<number, string>> = {
  2: 'LIBRARY',
  5: 'TIMEOUT',
  6: 'TRY_AGAIN',
  7: 'INVALID_PARAM',
  8: 'NO_MEMORY',
  9: 'BAD_HANDLE',
  10: 'BUSY',
  11: 'ACCESS',
  12: 'NOT_EXIST',
  13: 'NAME_TOO_LONG',
  14: 'EXIST',
  17: 'NAME_NOT_FOUND',
};

/** @throws CibError for anything but success */
export function check(status: number, call: string): void {
  if (status === CS_OK) return;
  const reason = status in ERROR_NAMES ? `CS_ERR_${ERROR_NAMES[status]}` : `status ${status}`;
  throw new CibError(ERRORS.get(status) ?? 'ENOTCONN', `Corosync: ${call} failed with ${reason}`);
}

/** The delay before a call is retried after `CS_TRY_AGAIN`. */
const RETRY_INTERVAL_MS = 5;

type NativeCall = Libraries['cmapGet'];

/**
 * Make a call that waits for Corosync's reply, in a thread. Corosync replies to nothing while it synchronises a new
 * membership, which takes up to `sync_timeout` with a quorum device. A handle takes one call at a time.
 * @returns the status, which is never `CS_TRY_AGAIN`
 */
export async function request(call: NativeCall, ...args: readonly unknown[]): Promise<number> {
  for (;;) {
    const status = await new Promise<number>((resolve, reject) => {
      call.async(...args, (error: Error | null, result: number) => (error ? reject(error) : resolve(result)));
    });
    if (status !== CS_TRY_AGAIN) return status;
    await new Promise((resolve) => setTimeout(resolve, RETRY_INTERVAL_MS));
  }
}

export const isMissing = (status: number): boolean => status === CS_NOT_EXIST;

function declareTypes(native: Native) {
  native.struct('cpg_address', { nodeid: 'uint32_t', pid: 'uint32_t', reason: 'uint32_t' });
  native.struct('cpg_name', { length: 'uint32_t', value: native.array('char', MAX_NAME_BYTES, 'String') });
  native.struct('iovec', { base: 'const void *', length: 'size_t' });
  native.proto(
    'void cpg_deliver(uint64_t handle, const cpg_name *group, uint32_t node, uint32_t pid, void *message, size_t length)',
  );
  native.proto(
    'void cpg_confchg(uint64_t handle, const cpg_name *group, const cpg_address *members, size_t member_count, const cpg_address *left, size_t left_count, const cpg_address *joined, size_t joined_count)',
  );
  native.struct('cpg_callbacks', { deliver: 'cpg_deliver *', confchg: 'cpg_confchg *' });
  native.proto(
    'void quorum_notify(uint64_t handle, uint32_t quorate, uint64_t ring, uint32_t count, const uint32_t *members)',
  );
  native.struct('quorum_callbacks', { notify: 'quorum_notify *' });
}

function declareCalls(native: Native) {
  const cpg = native.load('libcpg.so.4');
  const quorum = native.load('libquorum.so.5');
  const cmap = native.load('libcmap.so.4');
  return {
    native,
    ...declarePolling(native),
    cpgInitialize: cpg.func('int cpg_initialize(_Out_ uint64_t *handle, cpg_callbacks *callbacks)'),
    cpgDescriptor: cpg.func('int cpg_fd_get(uint64_t handle, _Out_ int *fd)'),
    cpgDispatch: cpg.func('int cpg_dispatch(uint64_t handle, int how)'),
    cpgJoin: cpg.func('int cpg_join(uint64_t handle, const cpg_name *group)'),
    cpgSend: cpg.func('int cpg_mcast_joined(uint64_t handle, int guarantee, const iovec *parts, unsigned int count)'),
    cpgIterate: cpg.func(
      'int cpg_iteration_initialize(uint64_t handle, int type, void *group, _Out_ uint64_t *iteration)',
    ),
    cpgNext: cpg.func('int cpg_iteration_next(uint64_t iteration, void *description)'),
    cpgIterated: cpg.func('int cpg_iteration_finalize(uint64_t iteration)'),
    cpgFinalize: cpg.func('int cpg_finalize(uint64_t handle)'),
    quorumInitialize: quorum.func(
      'int quorum_initialize(_Out_ uint64_t *handle, quorum_callbacks *callbacks, _Out_ uint32_t *type)',
    ),
    quorumDescriptor: quorum.func('int quorum_fd_get(uint64_t handle, _Out_ int *fd)'),
    quorumDispatch: quorum.func('int quorum_dispatch(uint64_t handle, int how)'),
    quorumTrack: quorum.func('int quorum_trackstart(uint64_t handle, unsigned int flags)'),
    quorumIsQuorate: quorum.func('int quorum_getquorate(uint64_t handle, _Out_ int *quorate)'),
    quorumFinalize: quorum.func('int quorum_finalize(uint64_t handle)'),
    cmapInitialize: cmap.func('int cmap_initialize(_Out_ uint64_t *handle)'),
    cmapGet: cmap.func(
      'int cmap_get(uint64_t handle, const char *key, void *value, _Inout_ size_t *length, _Out_ int *type)',
    ),
    cmapIterate: cmap.func('int cmap_iter_init(uint64_t handle, const char *prefix, _Out_ uint64_t *iteration)'),
    cmapNext: cmap.func(
      'int cmap_iter_next(uint64_t handle, uint64_t iteration, char *key, _Out_ size_t *length, _Out_ int *type)',
    ),
    cmapIterated: cmap.func('int cmap_iter_finalize(uint64_t handle, uint64_t iteration)'),
    cmapFinalize: cmap.func('int cmap_finalize(uint64_t handle)'),
  };
}

export type Libraries = ReturnType<typeof declareCalls>;

/** `M_MMAP_THRESHOLD` of mallopt(3), and its initial value. */
const MMAP_THRESHOLD = { parameter: -3, bytes: 128 * 1024 } as const;

/**
 * Each connection allocates a zeroed buffer of 1 MB, and hardly uses it. After one has been freed, glibc would take the
 * next from its heap and clear it, which makes it resident. A fixed threshold keeps these buffers in untouched mappings.
 */
function mapLargeBuffers(native: Native): void {
  try {
    native.load('libc.so.6').func('int mallopt(int, int)')(MMAP_THRESHOLD.parameter, MMAP_THRESHOLD.bytes);
  } catch {
    // musl lacks the function, and always maps large blocks.
  }
}

let loaded: Promise<Libraries> | undefined;

/** @throws CibError `ENOTCONN` if Corosync's libraries are not installed */
export function loadLibraries(): Promise<Libraries> {
  loaded ??= loadNative().then((native) => {
    mapLargeBuffers(native);
    try {
      // FFI type names are global to the process, so declare them once.
      declareTypes(native);
      return declareCalls(native);
    } catch (error) {
      throw new CibError('ENOTCONN', `Corosync's libraries cannot be loaded: ${(error as Error).message}`);
    }
  });
  return loaded;
}
