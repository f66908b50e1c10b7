import type { SbdHost } from '../../../daemon/launcher/sbd/driver.js';
import { SBD_WATCHDOG_TIMEOUT_MS } from './configuration.js';
import type { Machine } from './machine.js';
import type { Process } from './process.js';
import type { Site } from './site.js';

const POLL_INTERVAL_MS = 500;
/** Not the pid of a daemon. */
const PID = 1_000_000;

/** Diskless sbd on one boot of a node: the watchdog resets the host unless it is fed. */
export class Sbd {
  private launcher: { readonly host: SbdHost; readonly process: Process } | undefined;

  constructor(
    private readonly site: Site,
    private readonly machine: Machine,
  ) {}

  /** @returns that the launcher must wait for a ping */
  attach(host: SbdHost, process: Process): true {
    this.launcher = { host, process };
    return true;
  }

  private pingLauncher(): void {
    if (!this.launcher?.process.isRunning) return;
    const { host } = this.launcher;
    host.post({ kind: host.state() === 'shutdown_complete' ? 'sbd-disconnected' : 'sbd-ping' });
  }

  /** Called once Corosync runs. */
  start(): void {
    const { site, machine } = this;
    const { timeline, reality } = site;
    const { node, system } = machine;
    const membership = site.membership.connect(node.id, PID, system);
    const boot = site.bootOf(node.name);
    let fedAt = timeline.now;
    let hadQuorum = false;
    const poll = () => {
      const isServing = reality.of(node.name).size > 0;
      const isWatched = !site.unwatched.has(node.name);
      // sbd stops with a cluster that leaves nothing running.
      if (site.bootOf(node.name) !== boot || (system.hasCrashed && !(isServing && isWatched))) return;
      this.pingLauncher();
      const isQuorate = system.isRunning && membership.view.quorate;
      hadQuorum ||= isQuorate;
      const isHealthy = !machine.hasPanicked && !machine.isHung && system.isRunning && (isQuorate || !hadQuorum);
      if (isHealthy || !isWatched) fedAt = timeline.now;
      if (timeline.now - fedAt >= SBD_WATCHDOG_TIMEOUT_MS) site.onReset(node.name);
      else timeline.after(POLL_INTERVAL_MS, poll);
    };
    poll();
  }
}
