import { dirname, join } from 'node:path';
import { CibError } from '../../cib/result/error.js';
import { SECRETS_DIRECTORY, secretsDirectory } from '../../lib/agents/secret-values.js';
import { openAdministration } from '../../lib/clients/membership/open.js';
import { connectWithRetry } from '../../lib/clients/retry.js';
import { SYSTEM_RUN_DIRECTORY } from '../../lib/ipc/location.js';
import { type Account, daemonAccount } from '../../lib/os/accounts.js';
import type { Environment } from '../../lib/os/environment.js';
import { isDetailLogDisabled, logFile, nodeDirectories } from '../../lib/os/fs/directories.js';
import { isLab } from '../../lib/os/lab.js';
import { EVENTS_FILE } from '../../lib/os/logging/events.js';
import {
  closeFiles,
  dropPrivileges,
  handOver,
  handOverDirectory,
  handOverPrivateTree,
  handOverTree,
  isReadableBy,
} from '../../lib/os/processes/privileges.js';
import { buildDirectory, isScript } from '../../lib/os/processes/subdaemon.js';
import { writeAll } from '../../lib/os/stdio.js';
import { systemClock } from '../../lib/os/time/clock.js';

/** The daemons that run no agents, and so do not need root. */
const UNPRIVILEGED: Readonly<Record<string, { readonly needsCluster: boolean; readonly owns?: 'cib' | 'inputs' }>> = {
  'pacemaker-based': { needsCluster: true, owns: 'cib' },
  'pacemaker-attrd': { needsCluster: true },
  'pacemaker-controld': { needsCluster: true },
  'pacemaker-schedulerd': { needsCluster: false, owns: 'inputs' },
};

/**
 * Switches a daemon that does not need root to hacluster at start-up. First changes the owner of its files, which may
 * belong to root after an upgrade or a restore. The nodes of a loopback lab keep their user.
 */
export async function switchToDaemonUser(name: string, env: Environment): Promise<void> {
  const daemon = UNPRIVILEGED[name];
  if (!daemon || env['METRONOME_RUN'] === undefined || isLab(env) || process.getuid?.() !== 0) return;
  const account = daemonAccount();
  // On Node, modules are loaded from the build directory later
  if (!account || (isScript() && !isReadableBy(buildDirectory(), account))) {
    writeAll(2, `${name}: running as root: the user hacluster is missing or cannot read this build\n`);
    return;
  }
  const directories = nodeDirectories(env);
  handOverDirectory(SYSTEM_RUN_DIRECTORY, account, 0o755);
  handOverDirectory(dirname(directories.cib), account);
  handOverDirectory(directories.logs, account);
  if (daemon.owns) handOverTree(directories[daemon.owns], account);
  if (daemon.owns === 'cib') {
    const secrets = secretsDirectory(env);
    // The cibsecret of Pacemaker and 0.8.0 also creates the parent for root alone.
    handOverPrivateTree(secrets === SECRETS_DIRECTORY ? dirname(secrets) : secrets, account);
  }
  if (!isDetailLogDisabled(env)) handOver(logFile(env), account, 0o660);
  handOver(join(dirname(logFile(env)), EVENTS_FILE), account, 0o600);
  if (daemon.needsCluster && env['METRONOME_ENGINE'] !== 'alone') await grantClusterAccess(name, account, env);
  dropPrivileges(account);
  if (daemon.owns) closeFiles(directories[daemon.owns]);
}

/** Corosync only serves root and the users in its configuration map, which it forgets when it restarts. */
async function grantClusterAccess(name: string, { uid }: Account, env: Environment): Promise<void> {
  try {
    const engine = await connectWithRetry(() => openAdministration(env, name), systemClock);
    await engine.set(`uidgid.uid.${uid}`, { type: 'u8', value: '1' }).finally(() => engine.close());
  } catch (error) {
    // The daemon's own connection fails next, and it logs why.
    if (!(error instanceof CibError)) throw error;
  }
}
