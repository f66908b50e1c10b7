import { CibError } from '../../cib/result/error.js';
import { type LauncherRequest, type LauncherStatus, START_KIND } from '../../lib/clients/launcher/launcher.js';
import { openMembership } from '../../lib/clients/membership/open.js';
import { ping } from '../../lib/clients/ping.js';
import { runDirectories } from '../../lib/ipc/location.js';
import { type Caller, serve } from '../../lib/ipc/service.js';
import { systemAccounts } from '../../lib/os/accounts.js';
import type { Log } from '../../lib/os/logging/log.js';
import { panic } from '../../lib/os/processes/panic.js';
import { bootId, ignoreDebugSignals, onStopSignal } from '../../lib/os/processes/process.js';
import { prepareReset } from '../../lib/os/processes/reset.js';
import { startDaemon } from '../../lib/os/processes/subdaemon.js';
import { localSystem } from '../../lib/os/processes/system.js';
import { readDaemonSettings, rotateLogs } from '../../lib/os/settings.js';
import { systemClock as clock } from '../../lib/os/time/clock.js';
import { LauncherDriver } from './driver.js';
import { beginHold, classifyStart } from './hold.js';
import { SbdLink } from './sbd/link.js';

/** The exit status if a required service is not running. The service manager may then retry. */
const UNAVAILABLE = 69;

/**
 * Starts and supervises this node's daemons until it is stopped.
 * @returns the exit status
 */
export async function runLauncher(version: string): Promise<number> {
  const { env } = process;
  const settings = readDaemonSettings('pacemakerd', [], env, clock.now);
  if ('text' in settings) return settings.status;
  const { log } = settings;
  ignoreDebugSignals();
  await prepareReset();
  rotateLogs(settings, clock);
  const [runDirectory = ''] = runDirectories(env);
  env[START_KIND] = classifyStart(env);
  const status = await new Promise<number>((resolve, reject) => {
    const driver = new LauncherDriver({
      env,
      clock,
      log,
      runDirectory,
      system: localSystem,
      boot: bootId(),
      exit: resolve,
      uuid: () => crypto.randomUUID(),
      spawn: (name, environment, ended) => startDaemon(name, ended, { environment }).pid,
      openMembership: () => openMembership(env, clock),
      openSbd: (host) => new SbdLink(host),
      ping: (socket) => ping(socket, env),
      hold: () => beginHold(log),
      panic: () => panic(env, log),
    });
    const begin = async () => {
      await listen(driver, `${runDirectory}/launcher`, log);
      log('notice', `Starting Pacemaker ${version}`, { kind: 'started' });
      await driver.start();
    };
    begin().catch((error) => {
      const reason = startFailure(error);
      if (reason === undefined) return reject(error);
      log('crit', reason);
      resolve(UNAVAILABLE);
    });
  });
  process.exit(status);
}

/** The log message for a failed start; undefined for an internal error. */
function startFailure(error: NodeJS.ErrnoException): string | undefined {
  if (error.code === 'EADDRINUSE') return `Pacemaker is already active, aborting startup: ${error.message}`;
  if (!(error instanceof CibError)) return undefined;
  const missing = error.code === 'ELIBACC' ? 'the IPC server for SBD' : 'the cluster layer';
  return `Exiting without ${missing}: ${error.message}`;
}

/** Listen to clients and signals. */
async function listen(driver: LauncherDriver, path: string, log: Log): Promise<void> {
  void onStopSignal().then(() => driver.shutDown());
  const service = {
    request(body: unknown, { privileged }: Caller): LauncherStatus | undefined {
      const { kind } = body as LauncherRequest;
      if (kind === 'status') return driver.status;
      if (kind !== 'shutdown') throw new CibError('EPROTONOSUPPORT');
      if (!privileged) throw new CibError('EACCES');
      driver.shutDown();
      return undefined;
    },
  };
  await serve(service, { path, mode: 0o666, accounts: systemAccounts, log });
}
