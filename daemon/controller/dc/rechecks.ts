import type { NodeRecord } from '../nodes/nodes.js';

/** Why the scheduler is to look again later. */
type Cause =
  /** Time alone may have changed something. */
  | 'time'
  /** The controller of the node with this id should be there by then (`node-pending-timeout`). */
  | number;

/** When the scheduler is to look again; moments of the monotonic clock. */
export class Rechecks {
  private readonly due = new Map<Cause, number>();

  get deadline(): number | undefined {
    return this.due.size > 0 ? Math.min(...this.due.values()) : undefined;
  }

  /** Of several moments for one cause the earliest counts, so that nothing puts it off for ever. */
  plan(cause: Cause, at: number): void {
    this.due.set(cause, Math.min(at, this.due.get(cause) ?? at));
  }

  /** Nodes have come or gone. @param timeout milliseconds that a member may be without its controller; 0 is any time */
  awaitControllers(nodes: readonly NodeRecord[], timeout: number, now: number): void {
    for (const { id, member, online } of nodes) {
      if (timeout > 0 && member > 0 && online === 0) this.plan(id, now + timeout);
      else this.cancel(id);
    }
  }

  cancel(...causes: readonly Cause[]): void {
    for (const cause of causes) this.due.delete(cause);
  }

  /** @returns whether any is due; those are over then */
  take(now: number): boolean {
    const causes = [...this.due].filter(([, at]) => at <= now).map(([cause]) => cause);
    this.cancel(...causes);
    return causes.length > 0;
  }
}
