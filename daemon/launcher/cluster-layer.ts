import { CibError } from '../../cib/result/error.js';
import { PRESENCE_GROUP } from '../../lib/clients/launcher/presence.js';
import type { Membership } from '../../lib/clients/membership/membership.js';
import { connectWithRetry } from '../../lib/clients/retry.js';
import type { Log } from '../../lib/os/logging/log.js';
import type { Clock } from '../../lib/os/time/clock.js';

const RECONNECT_INTERVAL_MS = 1000;
/** Must exceed the time that Corosync may spend synchronising with a quorum device. */
const SHUTDOWN_TIMEOUT_MS = 60_000;

/** The launcher's connection to Corosync: it vetoes Corosync's shutdown, and reconnects after a crash. */
export class ClusterLayer {
  private membership: Membership | undefined;
  private stopEngine: (() => Promise<void>) | undefined;
  private isShuttingDown = false;
  private isPresent = false;

  constructor(
    private readonly open: () => Promise<Membership>,
    private readonly clock: Clock,
    private readonly log: Log,
  ) {}

  get isQuorate(): boolean {
    return this.membership?.view.quorate ?? false;
  }

  /**
   * @param changed called when the connection or the quorum may have changed
   * @returns the name of the local node
   * @throws CibError
   */
  async connect(changed: (isConnected: boolean) => void): Promise<string> {
    const membership = await connectWithRetry(this.open, this.clock);
    this.membership = membership;
    membership.onView(() => changed(true));
    membership.onClosed(() => {
      if (this.isShuttingDown) return;
      this.membership = undefined;
      this.stopEngine = undefined;
      membership.close();
      changed(false);
      this.reconnect(changed);
    });
    if (this.isPresent) this.announcePresence();
    changed(true);
    try {
      this.stopEngine = await membership.vetoShutdown?.();
    } catch (error) {
      // Not fatal: older engines do not support the veto, and a lost connection is reopened.
      if (!(error instanceof CibError)) throw error;
      this.log('warning', `Could not register for Corosync shutdown requests: ${error.message}`);
    }
    return membership.self.name;
  }

  /**
   * Joins the group that shows the fencers that this node runs the cluster daemons. Repeated after each reconnection.
   */
  announcePresence(): void {
    this.isPresent = true;
    this.membership?.join(PRESENCE_GROUP, { changed() {}, received() {} }).catch((error: unknown) => {
      if (!(error instanceof CibError)) throw error;
      this.log('warning', `Could not join the process group ${PRESENCE_GROUP}: ${error.message}`);
    });
  }

  private reconnect(changed: (isConnected: boolean) => void): void {
    this.connect(changed).catch((error: unknown) => {
      if (!(error instanceof CibError)) throw error;
      this.clock.after(RECONNECT_INTERVAL_MS, () => this.reconnect(changed));
    });
  }

  async shutDown(): Promise<void> {
    this.isShuttingDown = true;
    if (!this.stopEngine) return;
    this.log('info', 'Asking Corosync to shut down');
    const timeout = new Promise<never>((_, reject) => {
      this.clock.after(SHUTDOWN_TIMEOUT_MS, () => reject(new CibError('ETIME')));
    });
    try {
      await Promise.race([this.stopEngine(), timeout]);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      // Corosync may exit before it replies.
      if (error.code !== 'ENOTCONN') this.log('error', `Corosync shutdown failed: ${error.message}`);
    }
  }
}
