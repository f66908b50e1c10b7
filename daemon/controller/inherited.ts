import { Execution } from '../../cib/cluster/history/operation.js';
import type { Element } from '../../cib/xml/element.js';
import type { Observation } from './transition/observation.js';

/** Milliseconds that one is waited for: recovery from the loss of a node waits, too. The usual timeout of an operation. */
const PATIENCE = 20_000;

const isPending = (entry: Element): boolean => entry.get('op-status') === String(Execution.pending);

/**
 * Stops and demotions that an earlier coordinator has begun. Until one has ended, the scheduler takes its resource
 * for what it was, and would start others that need it.
 */
export class InheritedStops {
  /** By their transition keys. */
  private readonly open = new Map<string | undefined, { readonly node: number; readonly until: number }>();

  /** Until when nothing should be decided, on the monotonic clock. */
  get until(): number {
    return Math.max(0, ...[...this.open.values()].map(({ until }) => until));
  }

  /** @param history what a node tells when it joins */
  note(node: number, history: Element, now: number): void {
    for (const entry of history.walk())
      if (isPending(entry) && /^(?:stop|demote)$/.test(entry.get('operation') ?? ''))
        this.open.set(entry.get('transition-key'), { node, until: now + PATIENCE });
  }

  observe(seen: Observation): void {
    const results = seen.kind === 'refreshed' ? seen.results : seen.kind === 'result' ? [seen] : [];
    for (const { entry } of results) if (!isPending(entry)) this.open.delete(entry.get('transition-key'));
  }

  leave(gone: number): void {
    for (const [key, { node }] of this.open) if (node === gone) this.open.delete(key);
  }
}
