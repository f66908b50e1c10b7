import { SBD_WATCHDOG_TIMEOUT_MS } from './configuration.js';
import type { Machine } from './machine.js';
import type { Site } from './site.js';

const POLL_INTERVAL_MS = 500;
/** Not the pid of a daemon. */
const PID = 1_000_000;

/** Diskless sbd on one boot of a node: the watchdog resets the host unless it is fed. */
export function watchBySbd(site: Site, machine: Machine): void {
  const { timeline, reality } = site;
  const { node, system } = machine;
  const membership = site.membership.connect(node.id, PID, system);
  const boot = site.bootOf(node.name);
  let fedAt = timeline.now;
  let hadQuorum = false;
  const poll = () => {
    const isServing = reality.of(node.name).size > 0;
    // sbd stops with a cluster that leaves nothing running.
    if (site.unwatched.has(node.name) || site.bootOf(node.name) !== boot || (system.hasCrashed && !isServing)) return;
    const isQuorate = system.isRunning && membership.view.quorate;
    hadQuorum ||= isQuorate;
    if (!machine.hasPanicked && !machine.isHung && system.isRunning && (isQuorate || !hadQuorum)) fedAt = timeline.now;
    if (timeline.now - fedAt >= SBD_WATCHDOG_TIMEOUT_MS) site.onReset(node.name);
    else timeline.after(POLL_INTERVAL_MS, poll);
  };
  poll();
}
