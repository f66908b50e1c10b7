/** Tries the other nodes' servers in the background, as a standby would connect to them. */
import { type Listener, primaryOf, relatives, type Verdicts, type View } from '../core/view.js';
import type { Layout } from '../layout.js';
import { sinceBoot } from '../run-files.js';
import { connectionString } from '../server/names.js';
import { askServer } from '../server/programs.js';

const PAUSE_MS = { afterSuccess: 10_000, afterFailure: 2000 };
const FAILURES_NEEDED = 3;
const TIMEOUT_MS = 15_000;

interface Trial {
  verdict?: boolean;
  failures: number;
  error?: string;
  /** Infinite while a try runs. */
  dueAt: number;
}

export class Prober {
  private readonly trials = new Map<string, Trial>();

  constructor(
    private readonly layout: Layout,
    private readonly passfile: string,
  ) {}

  get verdicts(): Verdicts {
    return Object.fromEntries(
      [...this.trials].flatMap(([node, { verdict }]) => (verdict === undefined ? [] : [[node, verdict]])),
    );
  }

  warnings = (): string[] =>
    [...this.trials].flatMap(([node, { verdict, error }]) =>
      verdict === false ? `it cannot connect to ${node}: ${error}` : [],
    );

  /** Begins the tries that are due. Before a node has a ledger, the role may not exist. */
  probe(view: View): void {
    const peers = view.ledger ? relatives(view).filter(({ verdicts }) => verdicts) : [];
    for (const node of this.trials.keys()) if (!peers.some((peer) => peer.node === node)) this.trials.delete(node);
    const source = view.server.kind === 'standby' && view.server.isStreaming ? primaryOf(view)?.node : undefined;
    for (const { node, listener } of peers) {
      const trial = this.trials.get(node) ?? { failures: 0, dueAt: 0 };
      this.trials.set(node, trial);
      if (node === source) Object.assign(trial, { verdict: true, failures: 0 });
      else if (listener && sinceBoot() >= trial.dueAt) void this.connect(listener, trial);
    }
  }

  private async connect(listener: Listener, trial: Trial): Promise<void> {
    trial.dueAt = Number.POSITIVE_INFINITY;
    // Such a session needs none of max_connections.
    const server = `${connectionString(listener, this.passfile, 'metronome probe')} replication=true`;
    try {
      await askServer(this.layout, server, 'IDENTIFY_SYSTEM', TIMEOUT_MS);
      Object.assign(trial, { verdict: true, failures: 0, dueAt: sinceBoot() + PAUSE_MS.afterSuccess });
    } catch (error) {
      trial.error = (error as Error).message.replace(/^psql: error: /, '').replaceAll(/\s+/g, ' ');
      if (++trial.failures >= FAILURES_NEEDED) trial.verdict = false;
      trial.dueAt = sinceBoot() + PAUSE_MS.afterFailure;
    }
  }
}
