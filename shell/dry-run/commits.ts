/** The commits of a script's dry run. The cluster acts on each one, so the plan of their sum can miss an interruption. */
import { withoutInstance } from '../../cib/cluster/find.js';
import { chainRenames } from '../../cib/merge/recorded.js';
import type { Element } from '../../cib/xml/element.js';
import type { PreviewClient } from '../../lib/clients/cib/preview.js';
import { restrictionWarning } from '../../lib/clients/cib/restricted.js';
import {
  type Effect,
  effectText,
  type Impact,
  ImpactSequence,
  objectionToInterruptions,
} from '../../lib/editing/impact.js';
import type { Objection, Safeguards } from '../../lib/editing/transaction.js';
import type { Edits } from '../../lib/editing/workspace.js';
import type { Environment } from '../../lib/os/environment.js';

interface Commit extends Safeguards {
  /** Such as `line 3`. */
  readonly place: string;
  readonly edits: Edits;
}

interface PlannedCommit extends Omit<Commit, 'edits'> {
  readonly impact: Impact;
}

export interface Judgement {
  readonly warnings: readonly string[];
  readonly objection?: Objection | undefined;
}

const interruptionsIn = (impact: Impact | undefined): Effect[] =>
  impact?.effects.filter(({ interrupts }) => interrupts) ?? [];

export class ScriptCommits {
  private readonly sequence: ImpactSequence;
  private readonly planned: PlannedCommit[] = [];
  /** A commit is planned only when another follows, because most scripts have one. */
  private last: Commit | undefined;
  private cib: Element;
  /** How much of the copy's records belongs to earlier commits. */
  private seen = { writes: 0, erased: 0, restarted: 0, renamings: 0 };

  constructor(
    private readonly copy: PreviewClient,
    private readonly now: () => Date,
  ) {
    this.sequence = new ImpactSequence(copy.original);
    this.cib = copy.base;
  }

  get count(): number {
    return this.planned.length + Number(this.last !== undefined);
  }

  /** The `--if-plan` of a script's only commit, whose plan is that of the sum. */
  get ifPlan(): string | undefined {
    return this.count === 1 ? this.last?.ifPlan : undefined;
  }

  /** Records the writes since the previous call as one commit, if there are any. */
  async record(place: string, { ifPlan, noInterrupt }: Safeguards): Promise<void> {
    const { writes, stops, renamings, erased, restarted } = this.copy;
    const { seen } = this;
    if (writes === seen.writes && erased.length === seen.erased && restarted.length === seen.restarted) return;
    await this.planLast();
    const cib = this.copy.cib.clone();
    const renames = chainRenames(renamings.slice(seen.renamings));
    const actions = { erased: erased.slice(seen.erased), restarted: restarted.slice(seen.restarted) };
    this.last = { place, ifPlan, noInterrupt, edits: { base: this.cib, cib, stops, renames, ...actions } };
    this.cib = cib;
    this.seen = { writes, erased: erased.length, restarted: restarted.length, renamings: renamings.length };
  }

  /** What the plan of the sum lacks. */
  async judge(sum: Impact | undefined, { ifPlan }: Safeguards, env: Environment): Promise<Judgement> {
    if (this.count > 1 || this.last?.noInterrupt) await this.planLast();
    const known = new Set(interruptionsIn(sum).map(({ subject }) => withoutInstance(subject)));
    const warnings = this.planned.flatMap(({ place, impact }) =>
      interruptionsIn(impact)
        .filter(({ subject }) => !known.has(withoutInstance(subject)))
        .map((effect) => `${place} also causes an interruption: ${effectText(effect).replace(/ +/, ' ')}`),
    );
    if (ifPlan !== undefined && this.count > 1) {
      const message = `--if-plan admits one commit, but the script has ${this.count}`;
      return { warnings, objection: { code: 'ESTALE', message } };
    }
    for (const { place } of this.planned.filter((each) => this.count > 1 && each.ifPlan !== undefined))
      warnings.push(`${place}: --if-plan is not checked, because the script has several commits`);
    return { warnings, objection: await this.objectionToInterruptions(env) };
  }

  private async objectionToInterruptions(env: Environment): Promise<Objection | undefined> {
    const guarded = this.planned.filter(({ noInterrupt }) => noInterrupt);
    const restriction = guarded.length > 0 ? await restrictionWarning(this.copy, env) : undefined;
    for (const { place, impact } of guarded) {
      const objection = objectionToInterruptions({ impact, restriction });
      if (objection) return { ...objection, message: `${objection.message} (${place})` };
    }
    return undefined;
  }

  private async planLast(): Promise<void> {
    if (!this.last) return;
    const { edits, ...commit } = this.last;
    this.last = undefined;
    this.planned.push({ ...commit, impact: await this.sequence.next(edits, this.now().getTime()) });
  }
}
