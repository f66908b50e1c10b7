import { Execution } from '../../../cib/cluster/history/operation.js';
import type { Element } from '../../../cib/xml/element.js';

/** An operation that ends within this time is recorded once, with its result. */
const PENDING_DELAY_MS = 50;
/** Minimum delay of a result, so that it can share a write with the results of operations that have just begun. */
const RESULT_DELAY_MS = 10;
/**
 * Maximum delay of any update. Pending probes and monitors may wait this long, since safety does not depend on them.
 */
const MAX_DELAY_MS = 500;

const PENDING = String(Execution.pending);

const isPending = (resource: Element): boolean => resource.child('lrm_rsc_op')?.get('op-status') === PENDING;
const isMonitor = (resource: Element): boolean => resource.child('lrm_rsc_op')?.get('operation') === 'monitor';
const keyOf = (resource: Element): string | undefined => resource.child('lrm_rsc_op')?.get('transition-key');

/**
 * Batches updates of this node's resource history, because every node must process each CIB write. A batch holds at
 * most one update per resource, so the DC sees all of a resource's results, in order. The delay grows with the CIB's
 * write latency. With a fixed delay, high load would shrink the batches and so increase the load further.
 */
export class HistoryBatch {
  /** When the batch is due, on the monotonic clock. */
  deadline: number | undefined;
  private readonly resources = new Map<string | undefined, Element>();
  private pending = 0;
  /** When each unanswered write was sent, by its id. */
  private readonly inFlight = new Map<number, number>();
  private lastWriteMs = 0;

  constructor(
    /** Takes `lrm_resource` elements, and returns the id of their write. */
    private readonly write: (resources: readonly Element[]) => number,
    private readonly monotonic: () => number,
  ) {}

  /** @param resource an `lrm_resource` with the entries of one operation */
  add(resource: Element): void {
    const earlier = this.resources.get(resource.id);
    if (earlier && isPending(earlier) && supersedes(resource, earlier)) this.pending--;
    else if (earlier) this.flush();
    this.resources.set(resource.id, resource);
    if (isPending(resource)) this.pending++;
    this.deadline = Math.min(this.deadline ?? Infinity, this.monotonic() + this.delayOf(resource));
    this.flushIfComplete();
  }

  private delayOf(resource: Element): number {
    if (isPending(resource)) return isMonitor(resource) ? MAX_DELAY_MS : PENDING_DELAY_MS;
    return Math.min(Math.max(2 * this.lastWriteMs, RESULT_DELAY_MS), MAX_DELAY_MS);
  }

  /**
   * Called when a CIB write completes.
   * @returns whether this batch sent the write
   */
  written(id: number): boolean {
    const sentAt = this.inFlight.get(id);
    if (sentAt === undefined) return false;
    this.inFlight.delete(id);
    this.lastWriteMs = this.monotonic() - sentAt;
    this.flushIfComplete();
    return true;
  }

  /** Called after every event. */
  flushIfDue(now: number): void {
    if (this.deadline !== undefined && now >= this.deadline) this.flush();
  }

  private flushIfComplete(): void {
    if (this.pending === 0 && this.inFlight.size === 0) this.flush();
  }

  flush(): void {
    if (this.resources.size === 0) return;
    const resources = [...this.resources.values()];
    this.resources.clear();
    this.pending = 0;
    this.deadline = undefined;
    this.inFlight.set(this.write(resources), this.monotonic());
  }
}

/** Whether writing `later` alone leaves the same history as writing both. */
const supersedes = (later: Element, earlier: Element): boolean =>
  keyOf(later) === keyOf(earlier) && earlier.elements().every(({ name, id }) => later.child(name, id));
