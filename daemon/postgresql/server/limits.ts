/** The settings that a standby needs at least as high as its last primary. */
import type { Control } from './control.js';

/** With their names in pg_controldata. */
const LIMITS = {
  max_connections: 'max_connections',
  max_worker_processes: 'max_worker_processes',
  max_wal_senders: 'max_wal_senders',
  max_prepared_transactions: 'max_prepared_xacts',
  max_locks_per_transaction: 'max_locks_per_xact',
};

export const LIMIT_NAMES: readonly string[] = Object.keys(LIMITS);

export type SettingReader = (name: string) => Promise<string>;

interface LowLimit {
  readonly name: string;
  readonly value: number;
  readonly needed: number;
}

/** The limits that are lower than the control file's. The replay writes a primary's values there before it pauses. */
export async function lowLimits(control: Control, read: SettingReader): Promise<LowLimit[]> {
  const low: LowLimit[] = [];
  for (const [name, label] of Object.entries(LIMITS)) {
    const needed = Number(control.setting(label));
    const value = Number(await read(name));
    if (needed > value) low.push({ name, value, needed });
  }
  return low;
}
