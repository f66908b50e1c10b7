import type { ActionRecord } from '../../../lib/os/logging/event-search.js';

/** The steps that can lie between a failure and the stop that recovers from it. */
const PRECEDES_STOP: ReadonlySet<string> = new Set(['demote', 'notify']);

/** Follows this node's results, to tell which failure a stop was to recover from. */
export class Recoveries {
  /** The last failure of each resource on each node, until the resource is stopped or known to work. */
  private readonly open = new Map<string, ActionRecord>();

  /** @returns for a stop, the failure that is still open */
  note(event: ActionRecord): ActionRecord | undefined {
    const { resource, target, action, interval, failed } = event;
    const key = `${target} ${resource}`;
    const failure = this.open.get(key);
    // The recovery goes on although a monitor that has failed succeeds again.
    const isSameMonitor = interval > 0 && interval === failure?.interval;
    if (failed && action !== 'stop' && action !== 'notify') this.open.set(key, event);
    else if (!failed && !PRECEDES_STOP.has(action) && !isSameMonitor) this.open.delete(key);
    return action === 'stop' ? failure : undefined;
  }
}
