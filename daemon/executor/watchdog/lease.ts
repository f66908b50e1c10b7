import { Exit } from '../../../cib/cluster/history/operation.js';
import type { Execution } from '../../../lib/agents/execute.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';

/**
 * The lease, one driver tick and sbd's own 4 s together fit into the margin of `selfFencingTime`. A cluster node
 * answers a renewal from its local state, so renewals continue while Corosync is stalled.
 */
export const LEASE_MS = 4000;

const STARTING_ACTIONS: readonly string[] = ['start', 'promote', 'migrate_from'];
/** Results of a probe after which the cluster does not stop the resource. */
const INACTIVE: readonly number[] = [Exit.notRunning, Exit.notInstalled, Exit.invalidParameter];

type Action = Pick<ResourceAction, 'resource' | 'action' | 'interval'>;

/** `expired`: sbd must stop feeding the watchdog. `overdue`: the watchdog should have reset the host by now. */
export type LeaseState = 'valid' | 'expired' | 'overdue';

/** A remote node's right to run resources while the cluster may assume that it self-fences. Times are monotonic. */
export class Lease {
  /** Set before the watchdog attribute is written to the CIB, and cleared after it is removed. */
  isPromised = false;
  private readonly active = new Set<string>();
  private renewedAt = 0;

  constructor(private readonly watchdogMs: number) {}

  /** Whether the cluster could start a resource elsewhere that is active here. */
  get isNeeded(): boolean {
    return this.isPromised && this.active.size > 0;
  }

  /**
   * Call when a reply confirms that this node is not being fenced.
   * @param requestedAt when the request was sent
   */
  renew(requestedAt: number): void {
    this.renewedAt = Math.max(this.renewedAt, requestedAt);
  }

  began({ resource, action }: Action): void {
    if (STARTING_ACTIONS.includes(action)) this.active.add(resource);
  }

  ended({ resource, action, interval }: Action, { status, exit }: Execution): void {
    if (status === 'cancelled') return;
    if (action === 'stop' && exit === Exit.ok) this.active.delete(resource);
    if (action !== 'monitor') return;
    if (!INACTIVE.includes(exit)) this.active.add(resource);
    else if (interval === 0) this.active.delete(resource);
  }

  /** The lease ages only while it is needed. */
  check(now: number): LeaseState {
    if (!this.isNeeded) this.renew(now);
    const age = now - this.renewedAt;
    if (age < LEASE_MS) return 'valid';
    return age < LEASE_MS + this.watchdogMs ? 'expired' : 'overdue';
  }
}
