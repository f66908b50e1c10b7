/** The commits of a script's dry run. The cluster acts on each one, so the plan of their sum can miss an interruption. */
import { withoutInstance } from '../../cib/cluster/find.js';
import type { Element } from '../../cib/xml/element.js';
import type { PreviewClient } from '../../lib/clients/cib/preview.js';
import {
  type Effect,
  effectText,
  type Impact,
  ImpactSequence,
  objectionToInterruptions,
} from '../../lib/editing/impact.js';
import type { Objection, Safeguards } from '../../lib/editing/transaction.js';
import type { Edits } from '../../lib/editing/workspace.js';

interface Commit {
  /** Such as `line 3`. */
  readonly place: string;
  readonly edits: Edits;
  readonly noInterrupt: boolean | undefined;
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
  private writes = 0;
  private erasures = 0;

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

  /** Records the writes since the previous call as one commit, if there are any. */
  async record(place: string, { noInterrupt }: Safeguards): Promise<void> {
    const { writes, stops, renames, erased } = this.copy;
    if (writes === this.writes && erased.length === this.erasures) return;
    await this.planLast();
    const cib = this.copy.cib.clone();
    this.last = {
      place,
      noInterrupt,
      edits: { base: this.cib, cib, stops, renames, erased: erased.slice(this.erasures) },
    };
    this.cib = cib;
    this.writes = writes;
    this.erasures = erased.length;
  }

  /** What the plan of the sum lacks. */
  async judge(sum: Impact | undefined, { ifPlan }: Safeguards): Promise<Judgement> {
    if (this.count > 1 || this.last?.noInterrupt) await this.planLast();
    const known = new Set(interruptionsIn(sum).map(({ subject }) => withoutInstance(subject)));
    const warnings = this.planned.flatMap(({ place, impact }) =>
      interruptionsIn(impact)
        .filter(({ subject }) => !known.has(withoutInstance(subject)))
        .map((effect) => `${place} also causes an interruption: ${effectText(effect).replace(/ +/, ' ')}`),
    );
    if (ifPlan === undefined || this.count <= 1) return { warnings, objection: this.objectionToInterruptions() };
    const message = `--if-plan admits one commit, but the script has ${this.count}`;
    return { warnings, objection: { code: 'ESTALE', message } };
  }

  private objectionToInterruptions(): Objection | undefined {
    for (const { place, impact, noInterrupt } of this.planned) {
      const objection = noInterrupt ? objectionToInterruptions({ impact }) : undefined;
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
