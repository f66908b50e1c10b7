import { loadLibc } from '../../../lib/os/ffi/libc.js';

/** Wraps a switch to raw mode. */
export type KeepFlowControl = (makeRaw: () => void) => void;

const IXON = process.arch === 'ppc64' ? 0x200 : 0x400;
const TCSANOW = 0;
/** Large enough for a `struct termios`. Its first field has the input flags. */
const TERMIOS_WORDS = 32;

/** Preserves XON/XOFF, which raw mode would disable. A slow serial terminal loses output without it. */
export async function flowControlOf(fd: number): Promise<KeepFlowControl> {
  const libc = await loadLibc();
  const termios = new Uint32Array(TERMIOS_WORDS);
  const flags = (): number => termios[0] ?? 0;
  return (makeRaw) => {
    const wasOn = libc.tcgetattr(fd, termios) === 0 && (flags() & IXON) !== 0;
    makeRaw();
    if (!wasOn || libc.tcgetattr(fd, termios) !== 0) return;
    termios[0] = flags() | IXON;
    libc.tcsetattr(fd, TCSANOW, termios);
  };
}
