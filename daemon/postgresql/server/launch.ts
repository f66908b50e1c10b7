/** Starts a server. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, closeSync, existsSync, mkdirSync, openSync, rmSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { listDirectory } from '../../../lib/os/fs/read.js';
import { syncDirectory } from '../../../lib/os/fs/write.js';
import type { ProcessId } from '../../../lib/os/processes/process.js';
import type { Layout } from '../layout.js';
import { asArguments, FIXED_SETTINGS, locationOf, readerOf } from './configuration.js';
import { type Control, readControl } from './control.js';
import { environmentOf } from './environment.js';
import { lowLimits, type SettingReader } from './limits.js';
import type { ServerLog } from './log.js';
import { SLOT_PREFIX } from './names.js';
import { childrenOf, identify, isAlive, stopServer, waitUntil } from './processes.js';
import { runProgram } from './programs.js';
import { WalReader } from './records.js';
import { releaseTimelines, removeUnfinishedFork } from './wal.js';

export const hasStandbySignal = ({ datadir }: Layout): boolean => existsSync(join(datadir, 'standby.signal'));

export function putStandbySignal(layout: Layout): void {
  if (hasStandbySignal(layout)) return;
  closeSync(openSync(join(layout.datadir, 'standby.signal'), 'w', 0o600));
  syncDirectory(layout.datadir);
}

export function removeStandbySignal({ datadir }: Layout): void {
  rmSync(join(datadir, 'standby.signal'), { force: true });
  syncDirectory(datadir);
}

/** @throws if no server could start as a standby of this data */
export function checkLevel(control: Control): void {
  if (control.setting('wal_level') === 'minimal')
    throw new Error(
      'the database last ran with wal_level=minimal: start and stop it once by hand with wal_level=replica',
    );
}

export interface Launch {
  readonly isPrimary?: boolean;
  /** These override the user's files. */
  readonly fallback?: Readonly<Record<string, string>>;
}

/** Before these minor versions, a primary's first commits after its start may not wait for standbys. */
const FIRST_SAFE_MINOR: Readonly<Record<string, number>> = { 13: 21, 14: 18, 15: 13, 16: 9, 17: 5 };

export async function canStartAsPrimary(layout: Layout): Promise<boolean> {
  const [, major, minor] = /\) (\d+)\.(\d+)/.exec((await runProgram(layout, 'postgres', ['--version'])).stdout) ?? [];
  return major !== undefined && Number(minor) >= (FIRST_SAFE_MINOR[major] ?? 0);
}

const SETUP_TIMEOUT_MS = 10_000;

/** The postmaster begins the recovery only after it has loaded libraries, certificates and pg_hba.conf. */
export async function passesSetup(server: ProcessId): Promise<boolean> {
  const hasBegun = (): boolean => childrenOf(server).some(({ title }) => /^(?:startup|checkpointer)/.test(title));
  await waitUntil(() => !isAlive(server) || hasBegun(), SETUP_TIMEOUT_MS);
  return isAlive(server);
}

/** With these values, a server could not replicate. */
const UNUSABLE = [
  ['wal_level', 'minimal', 'replica'],
  ['max_wal_senders', '0', '10'],
  ['max_replication_slots', '0', '10'],
] as const;

async function startSettings(
  configured: SettingReader,
  control: Control,
  { isPrimary, fallback }: Launch,
  log: ServerLog,
) {
  const values: Record<string, string> = {
    ...fallback,
    ...FIXED_SETTINGS,
    synchronous_commit: (await configured('synchronous_commit')) === 'remote_apply' ? 'remote_apply' : 'on',
  };
  for (const [name, unusable, usable] of UNUSABLE)
    if ((values[name] ?? (await configured(name))) === unusable) values[name] = usable;
  const raised = isPrimary ? [] : await lowLimits(control, async (name) => values[name] ?? configured(name));
  for (const { name, value, needed } of raised) {
    log.write(`${name} is ${needed}, not ${value}: a standby needs at least the value of its last primary`);
    values[name] = String(needed);
  }
  return values;
}

/** A boot empties /run, where Debian keeps the sockets, and up to version 14 the statistics. */
async function createDirectories(configured: SettingReader): Promise<void> {
  const sockets = (await configured('unix_socket_directories')).split(',');
  const paths = [...sockets, await configured('stats_temp_directory').catch(() => '')];
  for (const path of paths.map((each) => each.trim().replaceAll('"', '')).filter(isAbsolute))
    if (!existsSync(path) && mkdirSync(path, { recursive: true })) chmodSync(path, 0o755);
}

/** @throws if the settings are invalid */
export async function launchServer(
  layout: Layout,
  config: string,
  log: ServerLog,
  launch: Launch = {},
): Promise<ProcessId> {
  const { datadir } = layout;
  const configured = readerOf(layout, config);
  const control = await readControl(layout);
  const settings = await startSettings(configured, control, launch, log);
  await createDirectories(configured).catch(({ message }: Error) => log.write(message));
  if (!(await stopServer(datadir, 0))) throw new Error('processes of the previous server do not end');
  // After a boot, its process id can belong to the keeper.
  rmSync(join(datadir, 'postmaster.pid'), { force: true });
  const slots = join(datadir, 'pg_replslot');
  for (const name of listDirectory(slots))
    if (name.startsWith(SLOT_PREFIX)) rmSync(join(slots, name), { recursive: true });
  releaseTimelines(layout);
  removeUnfinishedFork(layout, (lsn) => new WalReader(layout, control).recordAt(lsn) !== undefined);
  if (launch.isPrimary) removeStandbySignal(layout);
  else putStandbySignal(layout);
  const child = log.withDescriptor((output) =>
    spawn(join(layout.bindir, 'postgres'), [...locationOf(layout, config), ...asArguments(settings)], {
      env: environmentOf(layout),
      cwd: '/',
      stdio: ['ignore', output, output],
      detached: true,
    }),
  );
  await once(child, 'spawn');
  return identify(child.pid as number);
}
