/** Times of fencing by watchdogs alone, in seconds. */

/** For how long a node that is cut off may not know it, where a quorum device votes: its usual `sync_timeout`. */
export const DEVICE_SYNC = 30;
/** `SBD_WATCHDOG_TIMEOUT` beside such a device. */
export const WITH_DEVICE = DEVICE_SYNC + 5;

/** After how long a lost node has reset itself (`stonith-watchdog-timeout`): sbd takes some seconds before its own time begins. */
export const selfFencingTime = (watchdog: number): number => watchdog + Math.max(watchdog, 10);
