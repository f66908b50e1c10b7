import { setTimeout as sleep } from 'node:timers/promises';

const REQUEST_INTERVAL_MS = 200;
const REQUESTS_PER_CHECK = 10;
/** A recovery can wait for the timeouts of a monitor, a demotion, a stop and their notifications. */
export const RECOVERY_TIMEOUT_MS = 900_000;

/** Keeps sending numbered requests to a service. It runs outside the hosts, so it reaches both sides of a partition. */
export abstract class Client {
  readonly acknowledged: number[] = [];
  /** When the longest time without an acknowledgement ended, by `performance.now`. */
  resumedAt = 0;
  private failures = 0;
  private servedAt = 0;
  private longestGapMs = 0;
  private lastError: unknown;
  private isStopped = false;

  /** @throws unless the service acknowledges it */
  protected abstract request(id: number): Promise<unknown>;

  async start(): Promise<void> {
    void this.send();
  }

  stop(): void {
    this.isStopped = true;
  }

  /** @returns what gives the longest time from now on without an acknowledged request, in seconds */
  measureDowntime(): () => number {
    this.servedAt = performance.now();
    this.longestGapMs = 0;
    return () => Math.round(this.longestGapMs / 1000);
  }

  private async send(): Promise<void> {
    for (let id = 1; !this.isStopped; id++) {
      try {
        await this.request(id);
        this.acknowledged.push(id);
        if (performance.now() - this.servedAt > this.longestGapMs) this.resumedAt = performance.now();
        this.longestGapMs = Math.max(this.longestGapMs, performance.now() - this.servedAt);
        this.servedAt = performance.now();
      } catch (error) {
        this.failures++;
        this.lastError = error;
      }
      await sleep(REQUEST_INTERVAL_MS);
    }
  }

  private async waitUntil(holds: () => boolean, problem: string): Promise<void> {
    for (const deadline = performance.now() + RECOVERY_TIMEOUT_MS; !holds(); await sleep(REQUEST_INTERVAL_MS))
      if (performance.now() > deadline) throw new Error(`${problem}; last error: ${this.lastError}`);
  }

  /**
   * Waits until further requests are acknowledged.
   * @throws on timeout
   */
  served(): Promise<void> {
    const wanted = this.acknowledged.length + REQUESTS_PER_CHECK;
    return this.waitUntil(() => this.acknowledged.length >= wanted, 'The service acknowledges no requests');
  }

  /**
   * Waits until a further request has failed.
   * @throws on timeout
   */
  refused(): Promise<void> {
    const before = this.failures;
    return this.waitUntil(() => this.failures > before, 'The service still acknowledges requests');
  }
}
