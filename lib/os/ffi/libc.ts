import { loadNative } from './native.js';

/** C library functions that Node lacks. */
export interface Libc {
  /** For a descriptor that Node has not opened. In a worker thread, `closeSync` would print a warning. */
  close(fd: number): number;
  fcntl(fd: number, command: number, value: number): number;
  mlock(address: bigint, length: bigint): number;
  pipe2(fds: Int32Array, flags: number): number;
  poll(polled: Int32Array, count: number, timeoutMs: number): number;
  prlimit(pid: number, resource: number, limits: BigUint64Array | null, old: BigUint64Array | null): number;
  read(fd: number, buffer: Buffer, size: number): number;
  reboot(command: number): number;
  sync(): void;
  flock(fd: number, operation: number): number;
  getsockopt(fd: number, level: number, name: number, value: Uint32Array, length: Uint32Array): number;
  sched_setscheduler(pid: number, policy: number, parameters: Int32Array): number;
  sendto(fd: number, data: Buffer, size: number, flags: number, address: Buffer, addressSize: number): unknown;
  socket(domain: number, type: number, protocol: number): number;
  tcgetattr(fd: number, termios: Uint32Array): number;
  tcsetattr(fd: number, when: number, termios: Uint32Array): number;
  waitpid(pid: number, status: Int32Array, options: number): number;
}

/** The executable uses `build/bun/libc.js` instead of this file, so that most daemons need not load `koffi`. */
export async function loadLibc(): Promise<Libc> {
  const libc = (await loadNative()).load('libc.so.6');
  return {
    close: libc.func('int close(int fd)'),
    fcntl: libc.func('int fcntl(int fd, int command, int value)'),
    mlock: libc.func('int mlock(uintptr_t address, size_t length)'),
    pipe2: libc.func('int pipe2(void *fds, int flags)'),
    poll: libc.func('int poll(void *polled, unsigned long count, int timeout)'),
    prlimit: libc.func('int prlimit(int pid, int resource, const void *limits, void *old)'),
    read: libc.func('int read(int fd, void *buffer, size_t size)'),
    reboot: libc.func('int reboot(int command)'),
    sync: libc.func('void sync()'),
    flock: libc.func('int flock(int fd, int operation)'),
    getsockopt: libc.func(
      'int getsockopt(int fd, int level, int name, _Inout_ uint32_t *value, _Inout_ uint32_t *length)',
    ),
    sched_setscheduler: libc.func('int sched_setscheduler(int pid, int policy, _Inout_ int32_t *parameters)'),
    sendto: libc.func(
      'long sendto(int fd, const void *data, size_t size, int flags, const void *address, uint32_t length)',
    ),
    socket: libc.func('int socket(int domain, int type, int protocol)'),
    tcgetattr: libc.func('int tcgetattr(int fd, void *termios)'),
    tcsetattr: libc.func('int tcsetattr(int fd, int when, const void *termios)'),
    waitpid: libc.func('int waitpid(int pid, void *status, int options)'),
  };
}
