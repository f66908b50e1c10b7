import type { Log } from '../../../lib/os/logging/log.js';
import type { Clock } from '../../../lib/os/time/clock.js';
import { loadOf, type NodeLoad } from './load.js';

export interface LoadHost {
  readonly clock: Clock;
  readonly log: Log;
  /** The one-minute load average, and the number of cores. */
  readonly processors?: () => { readonly average: number; readonly cores: number };
  /** Overrides `node-action-limit` for this node, unless it is 0. */
  readonly actionLimit?: number;
}

const LOAD_INTERVAL_MS = 30_000;
const MODES = { none: 'negligible', low: 'low', medium: 'medium', high: 'high' } as const;

/** Measures this node's load and reports it, so that the DC can throttle actions on a busy node. */
export class LoadMonitor {
  private load: NodeLoad | undefined;

  constructor(
    private readonly host: LoadHost,
    private readonly options: { readonly loadThreshold: number },
    private readonly send: (load: NodeLoad) => void,
  ) {}

  start(): void {
    this.measure();
    this.host.clock.after(LOAD_INTERVAL_MS, () => this.start());
  }

  announce(): void {
    if (this.load) this.send(this.load);
  }

  /** A new `load-threshold` applies at once. */
  optionsChanged(): void {
    if (this.load) this.measure();
  }

  private measure(): void {
    const { processors, actionLimit, log } = this.host;
    if (!processors) return;
    const { average, cores } = processors();
    const before = this.load;
    this.load = { ...loadOf(average, cores, this.options.loadThreshold), limit: actionLimit };
    const { strain } = this.load;
    // Operators search for these messages of Pacemaker.
    if (strain === 'high') log('notice', `High CPU load detected: ${average.toFixed(6)}`);
    if (strain === 'medium') log('info', `Moderate CPU load detected: ${average.toFixed(6)}`);
    if (strain !== (before?.strain ?? 'none'))
      log('info', `New throttle mode: ${MODES[strain]} load (was ${MODES[before?.strain ?? 'none']})`);
    if (before?.strain !== strain) this.announce();
  }
}
