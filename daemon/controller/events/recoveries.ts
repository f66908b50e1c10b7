import type { ActionRecord } from '../../../lib/os/logging/event-search.js';

type Result = Pick<ActionRecord, 'resource' | 'target' | 'action' | 'interval'>;

/** The steps that can lie between a failure and the stop that recovers from it. */
const PRECEDES_STOP: ReadonlySet<string> = new Set(['demote', 'notify']);

/** Follows this node's results, to tell which failure a stop was to recover from. */
export class Recoveries {
  /** The last failure of each resource on each node, until the resource is stopped or known to work. */
  private readonly open = new Map<string, ActionRecord>();

  succeeded({ resource, target, action, interval }: Result): void {
    const key = `${target} ${resource}`;
    // The recovery goes on although a monitor that has failed succeeds again.
    const isSameMonitor = interval > 0 && interval === this.open.get(key)?.interval;
    if (!PRECEDES_STOP.has(action) && !isSameMonitor) this.open.delete(key);
  }

  /** @returns for a stop, the failure that is still open */
  failed(event: ActionRecord): ActionRecord | undefined {
    const key = `${event.target} ${event.resource}`;
    if (event.action === 'stop') return this.open.get(key);
    if (event.action !== 'notify') this.open.set(key, event);
    return undefined;
  }
}
