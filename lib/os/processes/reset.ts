import { writeFileSync } from 'node:fs';
import { type Libc, loadLibc } from '../ffi/libc.js';
import type { Log } from '../logging/log.js';
import { flushLogs } from '../logging/output.js';

/** SysRq keys, by `PCMK_panic_action`. */
const KEYS: Readonly<Record<string, string>> = { reboot: 'b', crash: 'c', off: 'o' };
const RB_AUTOBOOT = 0x0123_4567;
const RB_POWER_OFF = 0x4321_fedc;

/** The ways to reset a host. */
export interface Kernel {
  /** @throws system errors */
  sysrq(key: string): void;
  libc?: Pick<Libc, 'reboot' | 'sync'>;
}

export const hostKernel: Kernel = { sysrq: (key) => writeFileSync('/proc/sysrq-trigger', key) };

/** Preloads libc, because a panic cannot wait for a library to load. */
export async function prepareReset(): Promise<void> {
  hostKernel.libc = await loadLibc();
}

/**
 * @param wanted `PCMK_panic_action`; the prefix `sync-` syncs the file systems first
 * @returns only if it failed
 */
export function resetHost(wanted: string, { sysrq, libc }: Kernel, log: Log): void {
  const action = wanted.replace(/^sync-/, '');
  log('error', `Panicking the system directly: ${wanted}`);
  if (action !== wanted) {
    flushLogs();
    // Unlike a SysRq sync, sync(2) waits for the writes to complete.
    libc?.sync();
  }
  try {
    sysrq(KEYS[action] ?? 'b');
  } catch (error) {
    log('error', `Could not trigger SysRq: ${(error as Error).message}`);
  }
  libc?.reboot(action === 'off' ? RB_POWER_OFF : RB_AUTOBOOT);
  log('error', 'Could not panic the system');
}
