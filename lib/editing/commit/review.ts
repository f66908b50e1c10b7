import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { finding } from '../checks/finding.js';
import { type CheckSettings, type Verdict, verifyChange } from '../checks/verify.js';
import { impactOfEdits, prefetchStatus, type StatusReader } from '../impact/edits.js';
import { type ExposureFinder, type Impact, impactText } from '../impact/impact.js';
import type { Edits } from '../workspace/merge.js';
import type { RemovalPolicy } from './removal.js';

/** The front end's callbacks for a commit: they show findings and ask for consent. Each throws a CibError to cancel. */
export interface Reviewer {
  readonly checks: CheckSettings;
  readonly removal: RemovalPolicy;
  now(): Date;
  /** Gets the edits as they apply to the current configuration, before they are verified. */
  merged?(edits: Edits): void;
  /** Unless the verdict is `accepted`, the commit needs force or the user's consent. */
  verified(verdict: Verdict): Promise<void> | void;
  /** Gets the merged configuration after its verification, and throws if that fails the user's tests. */
  test?: ((cib: Element, client: CibClient) => Promise<void>) | undefined;
  findExposures?: ExposureFinder | undefined;
  /** Called if the change has an impact. Without it, the impact is not calculated. */
  planned?: ((impact: Impact) => Promise<void> | void) | undefined;
  /** Call `planned` even if the change has no impact. */
  readonly alwaysPlans?: boolean | undefined;
  /** The impact, where it is not that on the CIB being written, as for a shadow copy. Undefined if it is. */
  impactOf?: ((edits: Edits) => Promise<Impact | undefined>) | undefined;
}

/** Verifies edits of the current configuration and calculates their impact. A repeat reports only what is new. */
export class Review {
  private readonly seen = new Set<string>();
  private status: StatusReader | undefined;

  constructor(
    private readonly client: CibClient,
    private readonly reviewer: Reviewer,
  ) {}

  /** Prefetch the status for the impact calculation, while the caller merges. */
  prepare(): void {
    if (this.reviewer.planned && this.client.backend === 'live') this.status = prefetchStatus(this.client);
  }

  /** @param warnings shown before the findings */
  async run(edits: Edits, warnings: readonly string[] = []): Promise<void> {
    const { client, reviewer } = this;
    const now = reviewer.now();
    reviewer.merged?.(edits);
    const verdict = await verifyChange(edits, client, reviewer.checks, now);
    const findings = [...warnings.map((text) => finding('discarded-edit', text)), ...verdict.findings];
    const texts = [...verdict.errors, ...findings.map(({ text }) => text)];
    if (this.isNew(texts)) await reviewer.verified({ ...verdict, findings });
    await reviewer.test?.(edits.cib, client);
    if (!reviewer.planned) return;
    const impact =
      (await reviewer.impactOf?.(edits)) ??
      (await impactOfEdits(edits, client, now.getTime(), this.status, reviewer.findExposures));
    const hasImpact =
      impact.effects.length > 0 || (impact.stalled ?? impact.deferred ?? impact.exposures) !== undefined;
    if ((hasImpact || reviewer.alwaysPlans) && this.isNew([impactText(impact)])) await reviewer.planned(impact);
  }

  private isNew(texts: readonly string[]): boolean {
    const before = this.seen.size;
    for (const text of texts) this.seen.add(text);
    return this.seen.size > before;
  }
}

/** The edits that replace the configuration section, and keep the current root and status. */
export function replacing(current: Element, cib: Element): Edits {
  const replaced = current.cloneShallow();
  replaced.children.push(...cib.elements('configuration'), ...current.elements('status'));
  return { base: current, cib: replaced };
}
