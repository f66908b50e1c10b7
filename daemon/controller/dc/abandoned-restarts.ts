/** Finds the restarts whose commands have died. See docs/design/holds.md. */
import type { TransitionGraph } from '../transition/graph.js';

/** A command releases its hold at the latest when the DC is idle. This is its time to notice that. */
const GRACE_MS = 10_000;

export class AbandonedRestarts {
  /** When to release each hold, by its token. */
  private readonly due = new Map<string, number>();
  /** The holds of the latest transition, until that has ended. */
  private stopping: readonly string[] = [];

  get deadline(): number | undefined {
    return this.due.size > 0 ? Math.min(...this.due.values()) : undefined;
  }

  transitionBegan({ restarts, busyNodes }: TransitionGraph): void {
    for (const token of this.due.keys()) if (!restarts.includes(token)) this.due.delete(token);
    // The DC is idle during an action of its predecessor, which further stops may await.
    this.stopping = busyNodes.length > 0 ? [] : restarts;
  }

  becameIdle(now: number): void {
    for (const token of this.stopping) if (!this.due.has(token)) this.due.set(token, now + GRACE_MS);
    this.stopping = [];
  }

  /** If the release fails, the next transition lists these holds again. */
  takeDue(now: number): string[] {
    const tokens = [...this.due].filter(([, at]) => at <= now).map(([token]) => token);
    for (const token of tokens) this.due.delete(token);
    return tokens;
  }
}
