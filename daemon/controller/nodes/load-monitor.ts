import type { Clock } from '../../../lib/os/time/clock.js';
import { loadOf, type NodeLoad } from './load.js';

export interface LoadHost {
  readonly clock: Clock;
  /** The one-minute load average, and the number of cores. */
  readonly processors?: () => { readonly average: number; readonly cores: number };
  /** Overrides `node-action-limit` for this node, unless it is 0. */
  readonly actionLimit?: number;
}

const LOAD_INTERVAL_MS = 30_000;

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
    const { processors, actionLimit } = this.host;
    if (!processors) return;
    const { average, cores } = processors();
    const before = this.load;
    this.load = { ...loadOf(average, cores, this.options.loadThreshold), limit: actionLimit };
    if (before?.strain !== this.load.strain) this.announce();
  }
}
