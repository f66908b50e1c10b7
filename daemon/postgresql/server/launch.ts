/** Starts a server, always as a standby. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { listDirectory } from '../../../lib/os/fs/read.js';
import { syncDirectory } from '../../../lib/os/fs/write.js';
import type { Layout } from '../layout.js';
import type { ProcessId } from '../run-files.js';
import { FIXED_SETTINGS } from './configuration.js';
import type { ServerLog } from './log.js';
import { SLOT_PREFIX } from './names.js';
import { identify, stopServer } from './processes.js';
import { PROGRAM_ENVIRONMENT, runProgram } from './programs.js';
import { removeUnfinishedFork } from './wal.js';

export const hasStandbySignal = ({ datadir }: Layout): boolean => existsSync(join(datadir, 'standby.signal'));

export function putStandbySignal(layout: Layout): void {
  if (hasStandbySignal(layout)) return;
  closeSync(openSync(join(layout.datadir, 'standby.signal'), 'w', 0o600));
  syncDirectory(layout.datadir);
}

/** The settings that a standby needs at least as high as its last primary, with their names in pg_controldata. */
const LIMITS = {
  max_connections: 'max_connections',
  max_worker_processes: 'max_worker_processes',
  max_wal_senders: 'max_wal_senders',
  max_prepared_transactions: 'max_prepared_xacts',
  max_locks_per_transaction: 'max_locks_per_xact',
};

type SettingReader = (name: string) => Promise<string>;

/** The limits with whose configured values the server would refuse to start, and the values that it needs. */
async function raisedLimits(
  layout: Layout,
  configured: SettingReader,
  log: ServerLog,
): Promise<Record<string, number>> {
  const { stdout } = await runProgram(layout, 'pg_controldata', [layout.datadir]);
  const raised: Record<string, number> = {};
  for (const [name, label] of Object.entries(LIMITS)) {
    const needed = Number(new RegExp(`^${label} setting: +(\\d+)`, 'm').exec(stdout)?.[1]);
    const value = Number(await configured(name));
    if (!(needed > value)) continue;
    log.write(`${name} is ${needed}, not ${value}: a standby needs at least the value of its last primary`);
    raised[name] = needed;
  }
  return raised;
}

/** @throws if the settings are invalid */
export async function launchServer(layout: Layout, config: string, log: ServerLog): Promise<ProcessId> {
  const { datadir } = layout;
  const args = ['-D', datadir, '-c', `config_file=${config}`, '-c', `data_directory=${datadir}`];
  const configured: SettingReader = async (name) =>
    (await runProgram(layout, 'postgres', ['-C', name, ...args])).stdout.trim();
  const fixed = {
    ...FIXED_SETTINGS,
    synchronous_commit: (await configured('synchronous_commit')) === 'remote_apply' ? 'remote_apply' : 'on',
    ...(await raisedLimits(layout, configured, log)),
  };
  if (!(await stopServer(datadir, 0))) throw new Error('processes of the previous server do not end');
  // After a boot, its process id can belong to the keeper.
  rmSync(join(datadir, 'postmaster.pid'), { force: true });
  const slots = join(datadir, 'pg_replslot');
  for (const name of listDirectory(slots))
    if (name.startsWith(SLOT_PREFIX)) rmSync(join(slots, name), { recursive: true });
  await removeUnfinishedFork(layout);
  putStandbySignal(layout);
  const output = openSync(log.path, 'a', 0o640);
  try {
    const settings = Object.entries(fixed).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
    const child = spawn(join(layout.bindir, 'postgres'), [...args, ...settings], {
      env: { PATH: PROGRAM_ENVIRONMENT.PATH },
      cwd: '/',
      stdio: ['ignore', output, output],
      detached: true,
    });
    await once(child, 'spawn');
    return identify(child.pid as number);
  } finally {
    closeSync(output);
  }
}
