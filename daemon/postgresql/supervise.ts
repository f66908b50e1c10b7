/** Starts and ends the keeper. */
import { spawn } from 'node:child_process';
import { statSync } from 'node:fs';
import { connectAttributes } from '../../lib/clients/attributes/live.js';
import { connectDaemon } from '../../lib/clients/connection.js';
import { type Account, systemAccounts } from '../../lib/os/accounts.js';
import type { Environment } from '../../lib/os/environment.js';
import { dropPrivileges } from '../../lib/os/processes/privileges.js';
import { membersOf, startTimeOf } from '../../lib/os/processes/process.js';
import { commandFor } from '../../lib/os/processes/subdaemon.js';
import type { RunFiles } from './run-files.js';
import { identify, isAlive, signal, waitUntil } from './server/processes.js';

export const PROGRAM = 'metronome-postgresql';
const AGENT = { standard: 'ocf', provider: 'metronome', type: 'PostgreSQL' };
const EXIT_TIMEOUT_MS = 5000;

/** @returns whether it has ended, with the programs of its repair */
export async function endKeeper(files: RunFiles): Promise<boolean> {
  const keeper = files.keeper();
  if (!keeper || (startTimeOf(keeper.pid) ?? keeper.start) !== keeper.start) return true;
  signal(-keeper.pid, 'SIGKILL');
  return waitUntil(() => membersOf(keeper.pid).every((pid) => !isAlive(identify(pid))), EXIT_TIMEOUT_MS);
}

export async function replaceKeeper(files: RunFiles, env: Environment): Promise<void> {
  if (!(await endKeeper(files))) throw new Error('The previous keeper does not end');
  const [file, ...args] = commandFor(PROGRAM);
  const kept = Object.entries(env).filter(([name]) => !/^(?:OCF_|CIB_|PG|METRONOME_ARGV0)/.test(name));
  const child = spawn(file, [...args, 'keep', files.directory], {
    env: Object.fromEntries(kept),
    cwd: '/',
    stdio: 'ignore',
    detached: true,
  });
  child.unref();
  if (child.pid === undefined) throw new Error(`Cannot run ${file}`);
  files.noteKeeper(identify(child.pid));
}

/**
 * Switches to the database's user, with its groups: Debian's TLS key needs one of them. The kernel then keeps that
 * user's other processes from tracing this one, or taking its connections to the cluster.
 * @throws if it does not
 */
export function becomeUser(account: Account): void {
  if (process.getuid?.() === account.uid) return;
  const accounts = systemAccounts();
  const groups = accounts.groupsOf(account).flatMap((name) => accounts.groupByName(name)?.gid ?? []);
  dropPrivileges(account, groups);
  if (statSync('/proc/self/fd').uid === account.uid) throw new Error('The agent is unsafe with fs.suid_dumpable=1');
}

export async function runKeeper(files: RunFiles, env: Environment): Promise<void> {
  const orders = files.orders();
  const account = orders && systemAccounts().byName(orders.settings.user);
  if (!orders || !account) return;
  const { Keeper } = await import('./keeper/keeper.js');
  const { Bulletin } = await import('./keeper/cluster.js');
  const { openLive } = await import('../../lib/clients/cib/live.js');
  const { controllerOver } = await import('../../lib/clients/controller/controller.js');
  const attributes = await connectAttributes(env, PROGRAM);
  const cib = await openLive(env, PROGRAM);
  const controller = await connectDaemon('controller', env, PROGRAM);
  let isLinked = true;
  controller.onClosed(() => (isLinked = false));
  attributes.onClosed(() => (isLinked = false));
  cib.onClosed(() => (isLinked = false));
  becomeUser(account);
  process.umask(0o077);
  const bulletin = new Bulletin(attributes, orders.settings.resource, orders.settings.node);
  const fail = (reason: string) => controllerOver(controller).fail(orders.settings.resource, AGENT, {}, reason);
  await new Keeper(files, orders, bulletin, cib, fail).run(() => isLinked);
}
