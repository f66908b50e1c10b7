/** What a command does, and what it is therefore allowed. Dry runs, safeguards, `watch` and the library ask only this. */

export type Effect = keyof typeof EFFECTS;

interface Allowance {
  /** The CIBs that it may write. A `planned` write must have passed the safeguards, which refuse an `unguarded` one. */
  readonly writes: 'none' | 'copies' | 'planned' | 'unguarded' | 'any';
  /** On this host and on others. With `reads` it may run programs and read files, but not write or copy files. */
  readonly hosts: 'none' | 'reads' | 'any';
  /** A dry run lets it run, gives it a copy of the CIB, or refuses it. */
  readonly dryRun: 'runs' | 'previews' | 'refused';
  /** It can interrupt a service without a plan, so a safeguard refuses it. */
  readonly isUnplanned: boolean;
}

const EFFECTS = {
  /** Reports from the CIB, the daemons or files. */
  reads: { writes: 'none', hosts: 'none', dryRun: 'runs', isUnplanned: false },
  /** Reports, and runs programs on the hosts for that. */
  inspects: { writes: 'none', hosts: 'reads', dryRun: 'runs', isUnplanned: false },
  /** Changes only the session, such as its level or the CIB that it uses. */
  session: { writes: 'none', hosts: 'none', dryRun: 'runs', isUnplanned: false },
  /** Changes the user's files, such as shadow copies, options and reports. */
  local: { writes: 'copies', hosts: 'any', dryRun: 'refused', isUnplanned: false },
  /** Confirms or dismisses something that the cluster has recorded. */
  acknowledges: { writes: 'unguarded', hosts: 'none', dryRun: 'refused', isUnplanned: false },
  /** Changes the CIB, at once or by staging edits. */
  edits: { writes: 'planned', hosts: 'none', dryRun: 'previews', isUnplanned: false },
  /** Acts through the daemons of the CIB in use, on a lab, or by a script. */
  operates: { writes: 'any', hosts: 'any', dryRun: 'refused', isUnplanned: true },
  /** Changes hosts or runs agents, whichever CIB is in use. */
  acts: { writes: 'any', hosts: 'any', dryRun: 'refused', isUnplanned: true },
} as const satisfies Record<string, Allowance>;

export const allowanceOf = (effect: Effect): Allowance => EFFECTS[effect];

export const onlyReports = (effect: unknown): boolean => effect === 'reads' || effect === 'inspects';

/** Whether it may write more than the user's own files. */
export const changesCluster = (effect: Effect): boolean => !['none', 'copies'].includes(EFFECTS[effect].writes);
