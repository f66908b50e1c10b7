/**
 * Defers work until the fencer has read the CIB, including every change notified before the work was requested. Without
 * the topology, a single device could fence where a level requires several. The DC may also request unfencing because
 * of a change that is still being read.
 */
export class Readiness {
  private readsStarted = 0;
  private readsFinished = 0;
  private readonly deferred: { readonly reading: number; readonly callback: () => void }[] = [];

  constructor(public isConfigured: boolean) {}

  readingBegan(): void {
    this.readsStarted++;
  }

  /** After a failure, the previous configuration stays in use, if there is one. */
  readingEnded(): void {
    this.readsFinished++;
  }

  whenCurrent(callback: () => void): void {
    this.deferred.push({ reading: this.readsStarted, callback });
    this.release();
  }

  release(): void {
    while (this.isConfigured && (this.deferred[0]?.reading ?? Infinity) <= this.readsFinished)
      this.deferred.shift()?.callback();
  }
}
