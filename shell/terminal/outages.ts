/** Counts the services that are down or failed. Another process reads the cluster, so that no key waits for that. */

import { clusterNode } from '../../lib/os/cluster-node.js';
import { startProgram } from '../../lib/os/processes/program.js';
import { commandFor } from '../../lib/os/processes/subdaemon.js';
import { COLUMNS } from '../../lib/status/rows/columns.js';
import type { Session } from '../session.js';

export interface Outages {
  readonly down: readonly string[];
  /** Those that still serve, although an instance has failed, is out of reach or is one too many. */
  readonly failed: readonly string[];
}

const FIELDS = Object.keys(COLUMNS.services);
const FAULTS = ['multi-active', 'failed', 'unreachable'];

/** @param output of `crm get services` in a pipe */
export function outagesInRows(output: string): Outages {
  const rows = output.split('\n').map((line) => {
    const cells = line.split('\t');
    const cell = (name: keyof typeof COLUMNS.services): string => cells[FIELDS.indexOf(name)] ?? '-';
    return { id: cell('id'), state: cell('state'), isDown: cell('missing') !== '-' };
  });
  return {
    down: rows.filter(({ isDown }) => isDown).map(({ id }) => id),
    failed: rows.filter(({ state, isDown }) => !isDown && FAULTS.includes(state)).map(({ id }) => id),
  };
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
  private isCounting = false;
  private isUrgent = false;
  private stop: (() => void) | undefined;
  private isClosed = false;

  constructor(
    private readonly session: Session,
    private readonly changed: () => void,
  ) {}

  /** The status may have changed. */
  expire(): void {
    this.isDue = true;
    if (!this.isBusy) this.countAfter(SETTLE_MS);
  }

  /** A command has ended. A count from the middle of its transition must not outlast its verdict by a pause. */
  hurry(): void {
    if (!this.isDue) return;
    this.isUrgent = true;
    if (this.isCounting) return;
    this.stop?.();
    this.countAfter(0);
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

  /** A child would need a login of its own on the host of `--host`. */
  private async readServices(): Promise<string> {
    this.stop = undefined;
    if (clusterNode.remote) return (await import('../remote/services.js')).readServices(this.session);
    const [file, ...args] = commandFor('crm');
    const env = { ...this.session.env, CIB_shadow: undefined };
    const program = startProgram(file, [...args, 'get', 'services'], { env, timeout: TIMEOUT_MS, stdout: 'data' });
    this.stop = () => program.kill();
    return (await program.ended).stdout;
  }

  private async count(): Promise<void> {
    this.isDue = this.isUrgent = false;
    this.isCounting = true;
    const begin = performance.now();
    this.outages = outagesInRows(await this.readServices());
    this.isCounting = false;
    if (!this.isClosed) this.changed();
    this.countAfter(this.isUrgent ? 0 : Math.max(SETTLE_MS, PAUSE_FACTOR * (performance.now() - begin)));
  }
}
