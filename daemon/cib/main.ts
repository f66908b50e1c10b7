import { hostname } from 'node:os';
import { CibError } from '../../cib/result/error.js';
import { SecretFiles } from '../../lib/agents/secret-files.js';
import type { Membership } from '../../lib/clients/membership/membership.js';
import { openMembership } from '../../lib/clients/membership/open.js';
import { connectWithRetry } from '../../lib/clients/retry.js';
import { encryptionOf, runningTotem } from '../../lib/corosync/encryption.js';
import { ownName, systemAccounts } from '../../lib/os/accounts.js';
import { lockDirectory } from '../../lib/os/fs/directory-lock.js';
import { systemFiles } from '../../lib/os/fs/files.js';
import { withTimeouts } from '../../lib/os/fs/timeouts.js';
import { isLab } from '../../lib/os/lab.js';
import { openLog } from '../../lib/os/logging/log.js';
import { onSignals, runId, yieldToEventLoop } from '../../lib/os/processes/process.js';
import { openNodeLog } from '../../lib/os/settings.js';
import { writeAll } from '../../lib/os/stdio.js';
import { systemClock } from '../../lib/os/time/clock.js';
import { NewerFormat } from '../../lib/os/versions.js';
import { aloneOrdering, clusterOrdering } from './cluster.js';
import { Driver } from './driver.js';
import { enforcingAgreements, standDown } from './exclusion.js';
import { TICK_MS } from './ordering.js';
import { serve } from './server.js';
import { isLaunched, LIMITS, NAME, ROLLBACK_PROGRAM, readOptions } from './settings.js';

/** Owner of the CIB directory when root runs the daemon, so that Pacemaker can take it over. */
const FILE_OWNER = 'hacluster';

/**
 * Connect to the cluster layer. Returns undefined for a cluster of one: a daemon in a lab without an engine, or one
 * started manually on a host where no engine runs.
 * @throws CibError `ENOTCONN` if an engine is required but not running
 */
async function findCluster(env: NodeJS.ProcessEnv): Promise<Membership | undefined> {
  const { METRONOME_ENGINE: engine, METRONOME_DIR: lab } = env;
  if (engine === 'alone') return undefined;
  // The engine may have just died. A cluster of one would acknowledge changes that never reach the other nodes.
  if (isLaunched(env)) return connectWithRetry(() => openMembership(env, systemClock), systemClock);
  if (lab !== undefined && engine === undefined) return undefined;
  try {
    return await openMembership(env, systemClock);
  } catch (error) {
    if (engine === undefined && error instanceof CibError) return undefined;
    throw error;
  }
}

const runsNode = (env: NodeJS.ProcessEnv): boolean => isLaunched(env) || isLab(env) || Boolean(env['PCMK_secrets_dir']);

const isEncrypted = async (cluster: Membership): Promise<boolean> =>
  encryptionOf(await runningTotem((key) => cluster.value(key))).hasCipher;

async function runRollback(socket: string, revision: string): Promise<void> {
  const { startDaemon } = await import('../../lib/os/processes/subdaemon.js');
  const environment = { ...process.env, PCMK_cib_socket: socket };
  await new Promise((resolve) => startDaemon(ROLLBACK_PROGRAM, resolve, { args: [revision], environment }));
}

/**
 * Run the CIB daemon until SIGTERM or SIGINT.
 * @returns the exit status
 */
export async function runDaemon(args: readonly string[]): Promise<number> {
  const isRoot = process.getuid?.() === 0;
  const options = readOptions(args, process.env, isRoot || (isLaunched(process.env) && ownName() === FILE_OWNER));
  if ('text' in options) {
    writeAll(options.status === 0 ? 1 : 2, options.text);
    return options.status;
  }
  // A manually started daemon must not write to the cluster's logs.
  const log = isLaunched(process.env)
    ? openNodeLog(NAME, process.env, Date.now).log
    : openLog(NAME, options.logLevel, Date.now, options.logFile);
  const { directory, socket, settings } = options;
  const owner = isRoot ? systemAccounts().byName(FILE_OWNER) : undefined;
  const stopped = onSignals(['SIGTERM', 'SIGINT']);
  const files = systemFiles(owner);
  try {
    // Lock before reading: only one daemon may recover the directory and append to its journal.
    await files.makeDirectory(directory);
    await lockDirectory(directory);
    const cluster = await findCluster(process.env);
    const lost = () => {
      // Exiting prevents unreplicated acknowledgements. The launcher respawns this daemon.
      log('crit', 'Exiting immediately after losing connection to cluster layer');
      process.exit(1);
    };
    cluster?.onClosed(lost);
    const self = cluster?.self ?? { id: 1, name: hostname() };
    const driver = await Driver.start({
      files: withTimeouts(files, systemClock),
      directory,
      boot: runId(process.env),
      settings,
      log,
      now: Date.now,
      pause: yieldToEventLoop,
      runRollback: (revision) => runRollback(socket, revision),
      secretDirectory: runsNode(process.env) ? SecretFiles.of(process.env) : undefined,
      isEncrypted: cluster && !cluster.isAlwaysPrivate ? () => isEncrypted(cluster) : undefined,
      openOrdering: cluster
        ? clusterOrdering(cluster, process.pid, log, lost, enforcingAgreements(cluster, log))
        : aloneOrdering(self, process.pid, log),
    });
    const serving = await serve({
      driver,
      limits: LIMITS,
      path: socket,
      node: self.name,
      log,
    });
    log('notice', `serving the CIB in ${directory} on ${socket}`);
    const ticking = setInterval(() => driver.tick(), TICK_MS);
    await stopped;
    serving.close();
    await driver.stop();
    clearInterval(ticking);
    cluster?.close();
    serving.drop();
    log('notice', 'stopped');
    return 0;
  } catch (error) {
    if (error instanceof NewerFormat && isLaunched(process.env))
      standDown(`This node cannot start: ${error.message}`, log);
    log('error', `Fatal error: ${(error as Error).message}`);
    // Open handles would keep the process alive.
    process.exit(1);
  }
}
