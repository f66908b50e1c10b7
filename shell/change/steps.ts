/** What a line has done. Each step yields one value, and the rest of the line reads their sum. */

import type { Written } from '../../lib/outcome/expectation.js';
import type { ResultLog } from '../../lib/outcome/result-log.js';
import type { Effect } from '../effect.js';

/** A commit to a running cluster, also one that found nothing left to write, or a command on its nodes. */
export interface Changed {
  readonly kind: 'changed';
  readonly written: Written;
  readonly isPlanShown: boolean;
}

export type Step =
  | { readonly kind: 'began'; readonly effect: Effect }
  /** The plan has passed --if-plan and --no-interrupt. */
  | { readonly kind: 'admitted' }
  | Changed
  /** The command waits for the result of its change. If it then fails, so has the change. */
  | { readonly kind: 'awaited' }
  /** It has seen that result, so -w has nothing to add. */
  | { readonly kind: 'settled' }
  /** `edited` is the level of a successful edit, even one without effect. */
  | {
      readonly kind: 'ended';
      readonly edited: string | undefined;
      readonly wants: Pick<Written, 'goals' | 'declared'>;
    };

export const changed = (written: Written = {}, isPlanShown = false): Changed => ({
  kind: 'changed',
  written,
  isPlanShown,
});

/** The results since just before the change, on a connection of their own. */
export interface Watch {
  readonly log: ResultLog;
  /** The name under which that connection owns the line's trial. */
  readonly owner?: string | undefined;
}

/** A line that commits twice is judged by its first plan. */
function sum(earlier: Written, { impact, ...later }: Written): Written {
  const { first = earlier.edits } = earlier;
  const version = later.version ?? earlier.version;
  return { ...earlier, ...later, version, ...(first && later.edits ? { first } : impact && { impact }) };
}

export class LineChange {
  private steps: Step[] = [];
  /** Whoever takes it away has to close it. */
  watch: Watch | undefined;

  add(step: Step): void {
    this.steps.push(step);
  }

  /** Forgets an attempt that has written nothing, and its closed watch. */
  beginAgain(): void {
    this.steps = this.all('began');
    this.watch = undefined;
  }

  has(kind: Step['kind']): boolean {
    return this.steps.some((step) => step.kind === kind);
  }

  private all<Kind extends Step['kind']>(kind: Kind): Extract<Step, { kind: Kind }>[] {
    return this.steps.filter((step): step is Extract<Step, { kind: Kind }> => step.kind === kind);
  }

  /** That of its command, once this has started. */
  get effect(): Effect | undefined {
    return this.all('began').at(-1)?.effect;
  }

  get editedLevel(): string | undefined {
    return this.all('ended').at(-1)?.edited;
  }

  get isPlanShown(): boolean {
    return this.all('changed').some(({ isPlanShown }) => isPlanShown);
  }

  get written(): Written {
    const writes = this.all('changed').map(({ written }) => written);
    return { ...writes.reduce(sum, {}), ...this.all('ended').at(-1)?.wants };
  }
}
