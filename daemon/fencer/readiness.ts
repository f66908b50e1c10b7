/**
 * Defers work until the fencer has read the CIB, with all changes that it had been notified of by then. Without the
 * levels, one device would fence alone; and the DC may request unfencing because of the very change that is being read.
 */
export class Readiness {
  private begun = 0;
  private ended = 0;
  private readonly deferred: { readonly reading: number; readonly proceed: () => void }[] = [];

  constructor(public isConfigured: boolean) {}

  readingBegan(): void {
    this.begun++;
  }

  /** After a failure, the previous configuration stays in use, if there is one. */
  readingEnded(): void {
    this.ended++;
  }

  whenCurrent(proceed: () => void): void {
    this.deferred.push({ reading: this.begun, proceed });
    this.release();
  }

  release(): void {
    while (this.isConfigured && (this.deferred[0]?.reading ?? Infinity) <= this.ended) this.deferred.shift()?.proceed();
  }
}
