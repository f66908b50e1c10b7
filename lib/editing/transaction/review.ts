import type { Discarded } from '../../../cib/merge/discarded.js';
import type { Merged } from '../../../cib/merge/merge.js';
import type { Version } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import type { CibClient, Stops } from '../../clients/cib/client.js';
import { finding } from '../checks/finding.js';
import { type Verdict, verifyChange } from '../checks/verify.js';
import { impactOfEdits, prefetchStatus, type StatusReader, withStatus } from '../impact/edits.js';
import { type Impact, impactText } from '../impact/impact.js';
import type { Edits } from '../workspace/merge.js';
import { removedIds } from '../workspace/removed-ids.js';
import { discardWarnings } from './conflicts.js';
import type { TransactionSettings } from './settings.js';

/** Sees the parts of the plan as a commit computes them. Each callback may throw a CibError to cancel the commit. */
export interface Reviewer {
  /** Gets the edits as they apply to the current configuration, before they are verified, and those lost in conflicts. */
  merged?: ((edits: Edits, discarded: readonly Discarded[]) => Promise<void> | void) | undefined;
  /** Called if there are findings. */
  verified?(verdict: Verdict): Promise<void> | void;
  /** Called if the findings refuse the change. @returns whether the user wants it nevertheless */
  overrides?(verdict: Verdict): Promise<boolean> | boolean;
  /** Gets the whole plan, each time that it is calculated. */
  admits?: ((edits: Edits, impact: Impact) => Promise<void>) | undefined;
  /** Called if the change has an impact. Without it and `admits`, the impact is not calculated. */
  planned?: ((impact: Impact) => Promise<void> | void) | undefined;
  /** Call `planned` even if the change has no impact. */
  readonly alwaysPlans?: boolean | undefined;
  /** The review is over, and the first stop or the write comes next. */
  approved?(edits: Edits, impact: Impact | undefined): Promise<void>;
  written?(version: Version): void;
}

export const NO_FINDINGS: Verdict = { violations: [], findings: [], accepted: true };

export const verificationFailed = (): CibError => new CibError('schema_validation', 'verification failed');

export const verdictOn = async (client: CibClient, edits: Edits, settings: TransactionSettings): Promise<Verdict> =>
  settings.checks === 'none'
    ? NO_FINDINGS
    : verifyChange(withoutStatus(edits), client, settings.checks, settings.now());

/** Some commands edit a CIB with its status. That must not change the findings; a check that needs it asks the client. */
function withoutStatus(edits: Edits): Edits {
  const { base, cib, renames } = edits;
  if ([base, cib].every((root) => !root.child('status')?.children.length)) return edits;
  const emptied = (root: Element): Element => withStatus(root, new Element('status'));
  return { ...edits, base: emptied(base), cib: emptied(cib), renames };
}

const stopsOf = ({ removal }: TransactionSettings): Stops | undefined =>
  removal ? (removal.leavesNoOrphan ? 'all' : undefined) : 'none';

/** Verifies edits of the current configuration and calculates their impact. A repeat reports only what is new. */
export class Review {
  private readonly seen = new Set<string>();
  private status: StatusReader | undefined;

  constructor(
    private readonly client: CibClient,
    private readonly settings: TransactionSettings,
    private readonly reviewer: Reviewer,
  ) {}

  /** Prefetch the status for the impact calculation, while the caller merges. */
  prepare(): void {
    const { client, settings, reviewer } = this;
    if (reviewer.planned && !settings.impactOf && client.backend === 'live') this.status = prefetchStatus(client);
  }

  /** @param merge its warnings precede the findings */
  async run(merged: Edits, merge?: Merged): Promise<void> {
    const { client, settings, reviewer } = this;
    const edits = { ...merged, stops: stopsOf(settings) };
    if (client.noteStops && removedIds(edits).length > 0) client.noteStops(edits.stops);
    await reviewer.merged?.(edits, merge?.discarded.mine ?? []);
    const discarded = merge ? discardWarnings(merge) : [];
    const found = await verdictOn(client, edits, settings);
    const verdict = {
      ...found,
      findings: [...discarded.map((text) => finding('discarded-edit', text)), ...found.findings],
    };
    if (this.isNew([...verdict.violations, ...verdict.findings].map(({ text }) => text))) {
      await reviewer.verified?.(verdict);
      if (!verdict.accepted && !settings.acceptsErrors && !(await reviewer.overrides?.(verdict)))
        throw verificationFailed();
    }
    await settings.test?.(edits.cib, client);
    const impact = (reviewer.planned ?? reviewer.admits) ? await this.plan(edits) : undefined;
    await reviewer.approved?.(edits, impact);
  }

  private async plan(edits: Edits): Promise<Impact> {
    const { client, settings, reviewer } = this;
    const impact =
      (await settings.impactOf?.(edits)) ??
      (await impactOfEdits(
        edits,
        client,
        settings.rulesAt ?? settings.now().getTime(),
        this.status,
        settings.findExposures,
      ));
    await reviewer.admits?.(edits, impact);
    const hasImpact =
      impact.effects.length > 0 ||
      (impact.stalled ?? impact.deferred ?? impact.timed ?? impact.exposures) !== undefined;
    if ((hasImpact || reviewer.alwaysPlans) && this.isNew([impactText(impact)])) await reviewer.planned?.(impact);
    return impact;
  }

  private isNew(texts: readonly string[]): boolean {
    const before = this.seen.size;
    for (const text of texts) this.seen.add(text);
    return this.seen.size > before;
  }
}
