import { judgeWatchdogTimeout, watchdogSeconds } from '../../../cib/options/watchdog.js';
import { DEFAULTS } from '../../../lib/clients/sbd/node.js';
import { devicesOf, readSettings, settingOf } from '../../../lib/clients/sbd/sysconfig.js';
import { servicesBy } from '../../../lib/os/processes/services.js';
import type { PcsContext } from '../cli/context.js';
import { secondsIn } from '../validation/values.js';
import { localRunner } from './services.js';

const TIMEOUTS = 'fencing-watchdog-timeout / stonith-watchdog-timeout';

/**
 * Watchdog fencing requires diskless SBD, and a timeout above SBD_WATCHDOG_TIMEOUT.
 * @param value '' removes the property
 */
export async function checkWatchdogTimeout(context: PcsContext, value: string): Promise<void> {
  const { reports } = context;
  const seconds = value === '' ? 0 : secondsIn(value);
  // The caller has already reported an invalid duration.
  if (seconds === undefined) return;
  const runner = localRunner(context);
  const { enabled } = await servicesBy(runner).state(undefined, 'sbd');
  if (enabled !== 'enabled') {
    if (seconds > 0) reports.error(`${TIMEOUTS} can only be unset or set to 0 while SBD is disabled`);
    return;
  }
  const settings = await readSettings(runner, undefined);
  if (devicesOf(settings).length > 0) {
    if (seconds > 0)
      reports.forceableError(`${TIMEOUTS} can only be unset or set to 0 while SBD is enabled with devices`);
    return;
  }
  const sbdTimeout = watchdogSeconds(settingOf(settings, 'SBD_WATCHDOG_TIMEOUT')) ?? DEFAULTS.watchdog;
  const verdict = judgeWatchdogTimeout(seconds, sbdTimeout);
  if (seconds === 0) {
    reports.forceableError(`${TIMEOUTS} cannot be unset or set to 0 while SBD is enabled without devices`);
  } else if (verdict === 'too-short' || verdict === 'no-margin') {
    reports.forceableError(
      `The ${TIMEOUTS} must be greater than SBD watchdog timeout '${sbdTimeout}', entered '${value}'`,
    );
  }
}
