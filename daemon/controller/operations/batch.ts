import { Execution } from '../../../cib/cluster/history/operation.js';
import type { Element } from '../../../cib/xml/element.js';

/** An operation that ends within this time is recorded once, with its result. */
const PENDING_DELAY_MS = 50;
/** How long a result waits for those of other operations that have just begun. */
const RESULT_DELAY_MS = 10;

const PENDING = String(Execution.pending);

const isPending = (resource: Element): boolean => resource.child('lrm_rsc_op')?.get('op-status') === PENDING;
const keyOf = (resource: Element): string | undefined => resource.child('lrm_rsc_op')?.get('transition-key');

/**
 * Collects updates of this node's resource history for one CIB write: every node pays for each write. A batch holds
 * one update per resource, so the DC sees every result, and those of a resource in order.
 */
export class HistoryBatch {
  /** When the batch is due, on the monotonic clock. */
  deadline: number | undefined;
  private readonly resources = new Map<string | undefined, Element>();
  private pending = 0;

  /** @param write takes `lrm_resource` elements */
  constructor(private readonly write: (resources: readonly Element[]) => void) {}

  /** @param resource an `lrm_resource` with the entries of one operation */
  add(resource: Element): void {
    const earlier = this.resources.get(resource.id);
    if (earlier && isPending(earlier) && supersedes(resource, earlier)) this.pending--;
    else if (earlier) this.flush();
    this.resources.set(resource.id, resource);
    if (isPending(resource)) this.pending++;
    if (this.pending === 0) this.flush();
  }

  /** Called after every event. */
  proceed(now: number): void {
    if (this.resources.size === 0) return;
    const delay = this.pending < this.resources.size ? RESULT_DELAY_MS : PENDING_DELAY_MS;
    this.deadline = Math.min(this.deadline ?? Infinity, now + delay);
    if (now >= this.deadline) this.flush();
  }

  flush(): void {
    if (this.resources.size === 0) return;
    const resources = [...this.resources.values()];
    this.resources.clear();
    this.pending = 0;
    this.deadline = undefined;
    this.write(resources);
  }
}

/** Whether writing `later` alone leaves the same history as writing both. */
const supersedes = (later: Element, earlier: Element): boolean =>
  keyOf(later) === keyOf(earlier) && earlier.elements().every(({ name, id }) => later.child(name, id));
