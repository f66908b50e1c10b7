/**
 * When SBD_SYNC_RESOURCE_STARTUP is unset, Debian 12's sbd expects a clean shutdown to be reported, but Debian 12's
 * Pacemaker exits without reporting it. Diskless sbd then resets the node. A migration therefore reports the shutdown
 * on Pacemaker's behalf.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { CibError } from '../../../cib/result/error.js';
import { pingReply } from '../../../lib/clients/sbd/messages.js';
import { type QbService, serveLibqb } from '../../../lib/ipc/libqb/server.js';
import { findSbd } from '../../../lib/os/processes/panic.js';
import { startTimeOf } from '../../../lib/os/processes/process.js';
import { isActive, type ProgramRunner, servicesBy } from '../../../lib/os/processes/services.js';
import { systemClock as clock } from '../../../lib/os/time/clock.js';

const SERVICE = 'pacemaker';
/** By default, the watcher pings every second. */
const TIMEOUT_MS = 30_000;
const POLL_INTERVAL_MS = 100;

/**
 * The caller must exit afterwards, to free the socket of `pacemakerd`.
 * @throws CibError
 */
export async function stopAndDismissSbd(env: NodeJS.ProcessEnv, runner: ProgramRunner): Promise<void> {
  const services = servicesBy(runner);
  // Report nothing if Pacemaker has crashed: the other nodes then rely on sbd to reset this node.
  const watcher = (await isActive(services, undefined, SERVICE)) ? findSbd(env, 'watcher: Pacemaker') : undefined;
  await services.stop(undefined, SERVICE);
  if (watcher !== undefined && isRunning(watcher) && (await hasExitedCleanly(runner))) await reportShutdown(watcher);
}

const isRunning = (pid: number): boolean => startTimeOf(pid) !== undefined;

async function hasExitedCleanly(runner: ProgramRunner): Promise<boolean> {
  const query = ['systemctl', 'show', '--property=Result,ExecMainStatus', `${SERVICE}.service`];
  const lines = (await runner.run(undefined, query)).stdout.split('\n');
  return lines.includes('Result=success') && lines.includes('ExecMainStatus=0');
}

async function reportShutdown(watcher: number): Promise<void> {
  const pacemakerd: QbService = {
    // Refuse new watchers: their first ping must reach the next launcher, which waits for it.
    admits: ({ pid }) => pid === watcher,
    received: (client, request) => client.reply(request, pingReply(request.message, 'shutdown_complete', clock.now())),
    closed() {},
  };
  const server = await serveLibqb({ pacemakerd }, () => {});
  const deadline = clock.monotonic() + TIMEOUT_MS;
  while (isRunning(watcher) && clock.monotonic() < deadline) await sleep(POLL_INTERVAL_MS);
  await server.stop();
  if (isRunning(watcher))
    throw new CibError('ETIME', `sbd's Pacemaker watcher (PID ${watcher}) did not acknowledge the stop`);
}
