import type { LauncherHost } from '../../../daemon/launcher/driver.js';
import { type SbdConnections, SbdDriver, type SbdHost } from '../../../daemon/launcher/sbd/driver.js';
import { SBD_WATCHDOG_TIMEOUT_MS } from './configuration.js';
import type { Machine } from './machine.js';
import type { Process } from './process.js';
import { SbdWatcher } from './sbd-watcher.js';
import type { Site } from './site.js';

const POLL_INTERVAL_MS = 500;
/** Not the pid of a daemon. */
const PID = 1_000_000;

/** Diskless sbd on one boot of a node: the watchdog resets the host unless it is fed. */
export class Sbd {
  private watcher: SbdWatcher | undefined;

  constructor(
    private readonly site: Site,
    private readonly machine: Machine,
  ) {}

  /** The launcher's side of the connection. Its daemons wait for the first ping. */
  linkTo(host: SbdHost, launcher: Process): ReturnType<LauncherHost['openSbd']> {
    const driver = new SbdDriver(host);
    let serving: Promise<void> | undefined;
    const connections: SbdConnections = {
      listen: async (services) => (this.watcher = new SbdWatcher(launcher, services)),
      openCib: () => this.machine.openCib(launcher, 'pacemakerd'),
    };
    const attach = () => (serving ??= driver.serve(connections)).then(() => true);
    return { status: {}, changed: () => driver.changed(), attach };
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
      this.watcher?.poll(isWatched);
      // A launcher that wrongly reports quorum keeps the node alive.
      const isQuorate = system.isRunning && (membership.view.quorate || this.watcher?.isQuorate === true);
      hadQuorum ||= isQuorate;
      const isHealthy = !machine.hasPanicked && !machine.isHung && system.isRunning && (isQuorate || !hadQuorum);
      if (isHealthy || !isWatched) fedAt = timeline.now;
      if (timeline.now - fedAt >= SBD_WATCHDOG_TIMEOUT_MS) site.onReset(node.name);
      else timeline.after(POLL_INTERVAL_MS, poll);
    };
    poll();
  }
}
