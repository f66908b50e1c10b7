import { booleanValue } from '../../../cib/options/boolean.js';
import { watchdogSeconds } from '../../../cib/options/watchdog.js';
import type { LauncherStatus } from '../../../lib/clients/launcher/launcher.js';
import { isLab } from '../../../lib/os/lab.js';
import { findSbd } from '../../../lib/os/processes/panic.js';
import type { SbdDriver, SbdHost } from './driver.js';

/** Loads the sbd driver only on hosts with sbd, because the driver imports libqb and the CIB model. */
export class SbdLink {
  private driver: SbdDriver | undefined;
  private isAttached = false;

  constructor(private readonly host: SbdHost) {}

  /**
   * Start serving sbd if it runs.
   * @param isResumed the node is already a member, so peers may rely on its sbd even if that is not running now
   * @returns whether daemons must wait for sbd's first ping
   * @throws CibError as `serveLibqb`
   */
  async attach({ isResumed = false } = {}): Promise<boolean> {
    if (this.isAttached) return false;
    const { env } = this.host;
    const isRunning = findSbd(env) !== undefined;
    const isExpected = isResumed && !isLab(env) && env['SBD_WATCHDOG_TIMEOUT'] !== undefined;
    if (!isRunning && !isExpected) return false;
    this.isAttached = true;
    const { SbdDriver } = await import('./driver.js');
    this.driver = new SbdDriver(this.host);
    await this.driver.serve();
    // Both settings are on unless they are switched off (sbd(8)).
    return (
      isRunning && ['SBD_PACEMAKER', 'SBD_SYNC_RESOURCE_STARTUP'].every((name) => booleanValue(env[name]) !== false)
    );
  }

  get status(): Pick<LauncherStatus, 'hasSbdWatcher' | 'sbdWatchdogSeconds'> {
    const { driver, host } = this;
    const sbdWatchdogSeconds = driver && watchdogSeconds(host.env['SBD_WATCHDOG_TIMEOUT']);
    return { hasSbdWatcher: driver?.hasWatcher ?? false, sbdWatchdogSeconds };
  }

  changed(): void {
    this.driver?.changed();
  }
}
