import { earliest } from '../../lib/os/machine.js';
import type { SearchState } from './search.js';

/** A search that has found a capable device, and still waits for others. */
interface PartialSearch {
  readonly deadline: number;
  expire(): void;
}

/** Limits how long a search waits for undecided devices once it has a capable one. */
export class SearchLimits {
  private readonly partial = new Map<object, PartialSearch>();

  get deadline(): number | undefined {
    return earliest(...[...this.partial.values()].map(({ deadline }) => deadline).filter(Number.isFinite));
  }

  tick(now: number): void {
    for (const search of [...this.partial.values()]) if (search.deadline <= now) search.expire();
  }

  /**
   * @param deadlineOf until when a device is awaited, on the monotonic clock
   * @param onResult gets the state once the wait is over, and every later one
   * @returns the receiver of the search's progress
   */
  watch(deadlineOf: (device: string) => number, onResult: (state: SearchState) => void): (state: SearchState) => void {
    let isOver = false;
    const onProgress = (state: SearchState): void => {
      const { capable, undecided } = state;
      const expire = (): void => {
        isOver = true;
        this.partial.delete(onProgress);
        onResult(state);
      };
      if (isOver || undecided.length === 0) expire();
      else if (capable.length === 0) this.partial.delete(onProgress);
      else this.partial.set(onProgress, { deadline: Math.max(...undecided.map(deadlineOf)), expire });
    };
    return onProgress;
  }
}
