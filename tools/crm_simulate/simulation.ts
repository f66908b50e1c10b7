import type { TransitionChange } from '../../cib/cluster/model/graph.js';
import type { ScoreEntry } from '../../cib/cluster/model/score.js';
import type { Element } from '../../cib/xml/element.js';
import type { Modification } from '../../lib/simulation/inject.js';
import type { Step } from '../../lib/simulation/step.js';

/** The output of a simulation, in order. */
export interface Simulation {
  readonly parts: readonly Part[];
  /** Lists have headings and bullets, unless only scores are requested. */
  readonly fancy: boolean;
}

export type Part =
  | { readonly kind: 'remark'; readonly text: string }
  /** The cluster is in maintenance mode. */
  | { readonly kind: 'disabled' }
  /** How many resources are disabled or blocked. */
  | { readonly kind: 'counts'; readonly text: string }
  | {
      readonly kind: 'status';
      readonly title: 'Current cluster status' | 'Revised Cluster Status';
      readonly content: StatusContent;
    }
  | { readonly kind: 'modifications'; readonly entries: readonly (Modification | Step)[] }
  | { readonly kind: 'scores'; readonly title: ScoresTitle; readonly entries: readonly ScoreEntry[] }
  | { readonly kind: 'changes'; readonly changes: readonly TransitionChange[] }
  | { readonly kind: 'execution'; readonly steps: readonly Step[] }
  | { readonly kind: 'timings'; readonly files: readonly Timing[] };

export type ScoresTitle =
  'Assignment Scores' | 'Utilization Information' | 'Assignment Scores and Utilization Information';

/** The CPU time that one file took. */
export interface Timing {
  readonly file: string;
  readonly seconds: number;
}

/** The status is rendered at once, because the scheduler then changes the cluster. */
export type StatusContent = { readonly text: string } | { readonly elements: readonly Element[] };
