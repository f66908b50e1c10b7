import type { Random } from '../../simulator/random.js';
import type { Cluster } from './cluster.js';
import type { Configuration, Values } from './configuration.js';

export interface Step {
  readonly text: string;
  readonly act: (cluster: Cluster) => unknown;
  /** The time that passes before the cluster can react. */
  readonly minSeconds?: number;
}

/** What steps are drawn from. */
export interface Day {
  readonly random: Random;
  readonly configuration: Configuration;
  /** Pacemaker's cluster, in which a step finds its target. */
  readonly reference: Cluster;
  readonly options: Values;
  readonly nodeAttributes: Record<string, Values>;
  /** Starts at the seed, so that consecutive seeds crash every daemon. */
  nextCrash: number;
  fullDisk?: string | undefined;
}

/** Returns nothing if the step has no target. */
export type Draw = (day: Day) => Step | undefined;

export type StepKinds = Readonly<Record<string, readonly [weight: number, draw: Draw]>>;

export const nodesRunning = ({ reference }: Day, service: string): string[] =>
  Object.keys(reference.records.running()[service] ?? {});
