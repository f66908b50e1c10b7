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

/** What follows the loss of a node: a primary that commits, one whose commits wait, or none. */
export type LossOutcome = 'writable' | 'waiting' | 'no-primary';

export const formatOutcomes = (outcomes: ReadonlyMap<string, LossOutcome>): string =>
  [...outcomes].map((pair) => pair.join('=')).join(' ');

export const parseOutcomes = (text: string): Map<string, LossOutcome> =>
  new Map([...text.matchAll(/(\S+)=(\S+)/g)].map(([, node = '', outcome]) => [node, outcome as LossOutcome]));

/** Rounded up to a power of two, so that it seldom changes. */
export function formatLag(bytes: number): string {
  const mib = 2 ** Math.max(0, Math.ceil(Math.log2(bytes / 2 ** 20)));
  return mib < 1024 ? `under ${mib} MiB` : `under ${mib / 1024} GiB`;
}

/** @returns bytes */
export function parseLag(text: string): number | undefined {
  const [, count, unit] = /^under (\d+) ([MG])iB$/.exec(text) ?? [];
  return count === undefined ? undefined : Number(count) * 2 ** (unit === 'M' ? 20 : 30);
}

/** @param resource the primitive's id, without an instance number */
export const replicaAttributes = (resource: string) =>
  ({
    state: `${resource}-state`,
    lag: `${resource}-lag`,
    reason: `${resource}-reason`,
    /** What is wrong although the node can do its part. */
    warning: `${resource}-warning`,
    /** `primary` or `standby`, while readers should use the node. It outlasts a change of the primary. */
    readable: `${resource}-readable`,
    /** `failing`, while the node cannot archive the WAL that it should. */
    archive: `${resource}-archive`,
    // Only the primary has these.
    /** `waiting`, while no commit returns. */
    commits: `${resource}-commits`,
    ifLost: `${resource}-if-lost`,
    requiredStandbys: `${resource}-required-standbys`,
    logicalSlots: `${resource}-logical-slots`,
    // Private.
    report: `${resource}-report`,
    settings: `${resource}-settings`,
    access: `${resource}-access`,
    physicalSlots: `${resource}-physical-slots`,
    // An operator sets these, and the agent deletes them.
    acceptLoss: `${resource}-accept-loss`,
    copyAgain: `${resource}-copy-again`,
  }) as const;
