import type { Sleep } from '../clients/cib/changes.js';
import type { Daemons } from '../command/daemons.js';
import type { Evidence } from '../history/incidents/evidence.js';
import type { Setup } from '../hosts/setup.js';
import type { ClusterFilter } from './filter.js';
import type { PowerOff } from './power-offs.js';

/** The scheduler's inputs explain causes, which a test already knows. */
export type Logs = Omit<Evidence, 'inputs'> & { readonly powerOffs: readonly PowerOff[] };

/** What the front end supplies to a test of the real cluster. */
export interface LiveContext {
  readonly setup: Setup;
  readonly daemons: Pick<Daemons, 'controller' | 'fencer'>;
  readonly filter: ClusterFilter;
  readonly sleep: Sleep;
  /** The limit of each wait. */
  readonly timeoutMs: number;
  /** Replaces the line of progress; an empty text erases it. */
  readonly progress: ((text: string) => void) | undefined;
  /** Collects and reads the logs of these nodes, between two times in milliseconds since 1970. */
  readLogs(nodes: readonly string[], from: number, to: number): Promise<Logs>;
}
