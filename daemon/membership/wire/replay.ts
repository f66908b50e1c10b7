const WORDS = 32;
const WINDOW = WORDS * 32;

/** A sliding window of counters that distinguishes replayed datagrams from reordered ones. */
export class ReplayWindow {
  private highest = -1;
  private readonly seen = new Uint32Array(WORDS);

  /** @returns false for a duplicate, or a counter that is older than the window */
  accept(counter: number): boolean {
    if (counter <= this.highest - WINDOW) return false;
    // Clear the bits that the advancing window reuses.
    const skipped = Math.min(counter - this.highest, WINDOW);
    for (let ahead = 1; ahead <= skipped; ahead++) this.set(this.highest + ahead, false);
    if (counter > this.highest) this.highest = counter;
    else if (this.has(counter)) return false;
    this.set(counter, true);
    return true;
  }

  private has(counter: number): boolean {
    return (((this.seen[Math.floor(counter / 32) % WORDS] as number) >>> (counter % 32)) & 1) === 1;
  }

  private set(counter: number, value: boolean): void {
    const word = Math.floor(counter / 32) % WORDS;
    const bit = 1 << (counter % 32);
    this.seen[word] = value ? (this.seen[word] as number) | bit : (this.seen[word] as number) & ~bit;
  }
}
