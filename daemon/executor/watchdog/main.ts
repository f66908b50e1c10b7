import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { CibError } from '../../../cib/result/error.js';
import { openLive } from '../../../lib/clients/cib/live.js';
import { connectController } from '../../../lib/clients/controller/controller.js';
import { connectFencer } from '../../../lib/clients/fencer/live.js';
import { SYSTEM_RUN_DIRECTORY } from '../../../lib/ipc/location.js';
import type { Log } from '../../../lib/os/logging/log.js';
import { findSbd, holdsWatchdog, PANIC, panic } from '../../../lib/os/processes/panic.js';
import { systemClock as clock } from '../../../lib/os/time/clock.js';
import { type ClusterLink, RemoteWatchdog } from './driver.js';
import { SbdService } from './sbd.js';
import type { DisklessSbd } from './settings.js';

const NAME = 'pacemaker-remoted';
/**
 * If this daemon crashes, systemd also restarts sbd, which disarms the watchdog. This file makes the restarted daemon
 * self-fence instead.
 */
const RESET_MARKER_FILE = `${SYSTEM_RUN_DIRECTORY}/watchdog-needed`;

/** Connects through this daemon's own proxy sockets. */
async function connect(env: NodeJS.ProcessEnv): Promise<ClusterLink> {
  const opening = [
    openLive(env, NAME, { command: NAME }),
    connectController(env, NAME),
    connectFencer(env, NAME),
  ] as const;
  const close = () => void Promise.allSettled(opening.map(async (client) => (await client).close()));
  try {
    const [cib, controller, fencer] = await Promise.all(opening);
    return { cib, controller, fencer, close };
  } catch (error) {
    close();
    throw error;
  }
}

/**
 * Starts to answer sbd, which may start later or never.
 * @returns undefined if that is impossible
 */
export async function startWatchdog({ seconds, node }: DisklessSbd, log: Log): Promise<RemoteWatchdog | undefined> {
  const { env } = process;
  const selfFence = (reason: string): never => {
    log('error', `Watchdog self-fencing required: ${reason}`);
    // Reset the host directly: sbd may be stopping, or may not have opened its watchdog yet.
    panic(env, log, { viaSbd: false });
    process.exit(PANIC);
  };
  if (existsSync(RESET_MARKER_FILE)) selfFence('the previous pacemaker-remoted died with active resources');
  const sbd = new SbdService(node ?? hostname().toLowerCase());
  try {
    await sbd.serve(clock, log);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    log('warning', `Watchdog self-fencing is unavailable: ${error.message}`);
    return undefined;
  }
  let inquisitor: number | undefined;
  const watchdog = new RemoteWatchdog({
    clock,
    log,
    seconds,
    connect: () => connect(env),
    isMonitored() {
      inquisitor = sbd.hasWatcher ? (inquisitor ?? findSbd(env)) : undefined;
      if (inquisitor !== undefined && !holdsWatchdog(inquisitor)) inquisitor = undefined;
      return inquisitor !== undefined;
    },
    reportHealth: (isHealthy) => sbd.reportHealth(isHealthy),
    markNeeded: (isNeeded) =>
      isNeeded ? writeFileSync(RESET_MARKER_FILE, '') : rmSync(RESET_MARKER_FILE, { force: true }),
    panic: selfFence,
  });
  watchdog.tick();
  return watchdog;
}
