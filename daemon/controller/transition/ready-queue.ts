import { Heap } from '../../../lib/os/heap.js';

/**
 * Jobs whose inputs are confirmed, in graph order. Jobs that are subject to the same limits share a lane, so finding
 * the next job takes one check per lane instead of one per job.
 */
export class ReadyQueue<Job extends { readonly index: number }> {
  private readonly lanes = new Map<string, Heap<Job>>();

  add(lane: string, job: Job): void {
    let jobs = this.lanes.get(lane);
    if (!jobs) this.lanes.set(lane, (jobs = new Heap((a, b) => a.index < b.index)));
    jobs.push(job);
  }

  /** Whether the first job of any lane matches. */
  hasNext(matches: (job: Job) => boolean): boolean {
    return [...this.lanes.values()].some(({ first }) => first !== undefined && matches(first));
  }

  /**
   * Remove the first job that may begin.
   * @param mayBegin must give the same result for all jobs of a lane
   */
  take(mayBegin: (job: Job) => boolean): Job | undefined {
    let best: Heap<Job> | undefined;
    this.lanes.forEach((jobs, lane) => {
      const { first } = jobs;
      if (!first) this.lanes.delete(lane);
      else if (first.index < (best?.first?.index ?? Infinity) && mayBegin(first)) best = jobs;
    });
    const job = best?.first;
    best?.removeFirst();
    return job;
  }
}
