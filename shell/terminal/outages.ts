/** Counts the services that are down or failed. Another process reads the cluster, so that no key waits for that. */

import type { Environment } from '../../lib/os/environment.js';
import { startProgram } from '../../lib/os/processes/program.js';
import { commandFor } from '../../lib/os/processes/subdaemon.js';
import type { ServiceState } from '../../lib/services/states.js';

export interface Outages {
  readonly down: number;
  readonly failed: number;
}

/** A move passes through "down" for a moment, and a transition changes the status many times. */
const SETTLE_MS = 500;
/** The pause after a count, in multiples of its duration, which bounds its share of the CPU on a large cluster. */
const PAUSE_FACTOR = 10;
const TIMEOUT_MS = 30_000;

export class OutageCounter {
  outages: Outages | undefined;
  private isDue = false;
  private isBusy = false;
  private stop: (() => void) | undefined;
  private isClosed = false;

  constructor(
    private readonly env: Environment,
    private readonly changed: () => void,
  ) {}

  /** The status may have changed. */
  expire(): void {
    this.isDue = true;
    if (!this.isBusy) this.countAfter(SETTLE_MS);
  }

  close(): void {
    this.isClosed = true;
    this.stop?.();
  }

  private countAfter(delay: number): void {
    if (this.isClosed) return;
    this.isBusy = true;
    const timer = setTimeout(() => (this.isDue ? void this.count() : (this.isBusy = false)), delay).unref();
    this.stop = () => clearTimeout(timer);
  }

  private async count(): Promise<void> {
    this.isDue = false;
    const begin = performance.now();
    const [file, ...args] = commandFor('crm');
    const env = { ...this.env, CIB_shadow: undefined };
    const program = startProgram(file, [...args, 'get', 'services'], { env, timeout: TIMEOUT_MS, stdout: 'data' });
    this.stop = () => program.kill();
    const states = (await program.ended).stdout.split('\n').map((row) => row.split('\t')[1] ?? '');
    const count = (...wanted: ServiceState[]): number =>
      states.filter((each) => wanted.some((one) => one === each)).length;
    this.outages = { down: count('down', 'unreachable'), failed: count('failed', 'multi-active') };
    if (!this.isClosed) this.changed();
    this.countAfter(Math.max(SETTLE_MS, PAUSE_FACTOR * (performance.now() - begin)));
  }
}
