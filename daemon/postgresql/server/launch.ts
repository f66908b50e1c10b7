/** Starts a server, always as a standby. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { listDirectory } from '../../../lib/os/fs/read.js';
import { syncDirectory } from '../../../lib/os/fs/write.js';
import type { ProcessId } from '../../../lib/os/processes/process.js';
import type { Layout } from '../layout.js';
import { FIXED_SETTINGS } from './configuration.js';
import { lowLimits, type SettingReader } from './limits.js';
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

/** @throws if the settings are invalid */
export async function launchServer(layout: Layout, config: string, log: ServerLog): Promise<ProcessId> {
  const { datadir } = layout;
  const args = ['-D', datadir, '-c', `config_file=${config}`, '-c', `data_directory=${datadir}`];
  const configured: SettingReader = async (name) =>
    (await runProgram(layout, 'postgres', ['-C', name, ...args])).stdout.trim();
  const raised = await lowLimits(layout, configured);
  for (const { name, value, needed } of raised)
    log.write(`${name} is ${needed}, not ${value}: a standby needs at least the value of its last primary`);
  const fixed = {
    ...FIXED_SETTINGS,
    synchronous_commit: (await configured('synchronous_commit')) === 'remote_apply' ? 'remote_apply' : 'on',
    ...Object.fromEntries(raised.map(({ name, needed }) => [name, needed])),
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
