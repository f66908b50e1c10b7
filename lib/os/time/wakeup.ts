import type { Clock } from './clock.js';

/** Lets tasks wait for a change, without missing one that comes between their check and their wait. */
export class Wakeup {
  revision = 0;
  private readonly waiting = new Set<() => void>();

  constructor(private readonly clock: Pick<Clock, 'after'>) {}

  notify(): void {
    this.revision++;
    for (const wake of this.waiting) wake();
  }

  /** Resolves once the revision is a different one, or after the timeout. */
  async after(revision: number | undefined, timeoutMs = Infinity): Promise<void> {
    if (revision !== this.revision) return;
    await new Promise<void>((resolve) => {
      const wake = (): void => {
        cancel();
        this.waiting.delete(wake);
        resolve();
      };
      const cancel = this.clock.after(timeoutMs, wake);
      this.waiting.add(wake);
    });
  }
}
