/** `lib/os/ffi/libc.ts` on Bun's FFI, because koffi costs each daemon 2 MB. */
import { dlopen } from 'bun:ffi';

export async function loadLibc() {
  const int = 'i32';
  return dlopen('libc.so.6', {
    close: { args: [int], returns: int },
    fcntl: { args: [int, int, int], returns: int },
    mlock: { args: ['usize', 'usize'], returns: int },
    pipe2: { args: ['ptr', int], returns: int },
    poll: { args: ['ptr', 'usize', int], returns: int },
    prlimit: { args: [int, int, 'ptr', 'ptr'], returns: int },
    read: { args: [int, 'ptr', 'usize'], returns: int },
    reboot: { args: [int], returns: int },
    sync: { args: [], returns: 'void' },
    flock: { args: [int, int], returns: int },
    getsockopt: { args: [int, int, int, 'ptr', 'ptr'], returns: int },
    sched_setscheduler: { args: [int, int, 'ptr'], returns: int },
    sendto: { args: [int, 'ptr', 'usize', int, 'ptr', 'u32'], returns: 'i64' },
    socket: { args: [int, int, int], returns: int },
    tcgetattr: { args: [int, 'ptr'], returns: int },
    tcsetattr: { args: [int, int, 'ptr'], returns: int },
    waitpid: { args: [int, 'ptr', int], returns: int },
  }).symbols;
}
