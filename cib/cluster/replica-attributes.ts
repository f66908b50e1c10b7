/** The node attributes of `ocf:metronome:PostgreSQL`. */

export type ReplicaState =
  | 'primary'
  | 'streaming'
  | 'catching-up'
  | 'starting'
  | 'replaying'
  | 'candidate'
  | 'rewinding'
  | 'copying'
  | 'waiting'
  | 'failed';

/** @param resource the primitive's id, without an instance number */
export const replicaAttributes = (resource: string) =>
  ({
    state: `${resource}-state`,
    lag: `${resource}-lag`,
    reason: `${resource}-reason`,
    /** What is wrong although the node can do its part. */
    warning: `${resource}-warning`,
    // Only the primary has these two.
    requiredStandbys: `${resource}-required-standbys`,
    logicalSlots: `${resource}-logical-slots`,
    // Private.
    report: `${resource}-report`,
    settings: `${resource}-settings`,
    // An operator sets these, and the agent deletes them.
    acceptLoss: `${resource}-accept-loss`,
    copyAgain: `${resource}-copy-again`,
  }) as const;
