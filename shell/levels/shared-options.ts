/** Options that commands of several levels have. */

/** crm's own `--dry-run` sets it too, since a command with this option has steps to show instead of a plan. */
export const DRY_RUN = { flags: ['--dry-run'], summary: 'run the checks and show the steps' } as const;

export const ALL_NODES = { flags: ['--all'], summary: 'select every node' } as const;

/** @param summary what it overrides in this command */
export const forceOption = (summary: string) => ({ flags: ['--force'], keyword: 'force', summary }) as const;

interface MayBeDry {
  readonly dryRun: boolean;
}

/** The effect of a command that changes hosts unless it has `--dry-run`. */
export const hostEffect = ({ dryRun }: MayBeDry): 'acts' | 'inspects' => (dryRun ? 'inspects' : 'acts');

/** The same, for an input that keeps its options apart. */
export const actsUnlessDry = ({ options }: { readonly options: MayBeDry }): 'acts' | 'inspects' => hostEffect(options);
