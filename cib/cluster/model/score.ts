/** A line of `crm_simulate`'s score and utilization output. */
export type ScoreEntry =
  /** A message between the scores. */
  | { readonly kind: 'remark'; readonly text: string }
  /** A resource's score on a node. `source` is the name of Pacemaker's function. */
  | {
      readonly kind: 'allocation';
      readonly source: string;
      readonly resource: string;
      readonly node: string;
      readonly score: number;
    }
  /** An instance's promotion score. An inactive instance has no node. */
  | { readonly kind: 'promotion'; readonly resource: string; readonly node: string | undefined; readonly score: number }
  /** A node's capacity before or after the assignment. */
  | {
      readonly kind: 'capacity';
      readonly when: 'Original' | 'Remaining';
      readonly node: string;
      readonly utilization: readonly (readonly [name: string, value: string])[];
    }
  /** A resource's utilization on its assigned node. */
  | {
      readonly kind: 'utilization';
      readonly source: string;
      readonly resource: string;
      readonly node: string;
      readonly utilization: readonly (readonly [name: string, value: string])[];
    };
