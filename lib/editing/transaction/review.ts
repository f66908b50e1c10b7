import type { Discarded } from '../../../cib/merge/discarded.js';
import type { Version } from '../../../cib/operations/request.js';
import type { CibError } from '../../../cib/result/error.js';
import type { CibClient, Stops } from '../../clients/cib/client.js';
import { finding } from '../checks/finding.js';
import type { Verification } from '../checks/verify.js';
import { isSameVersion, prefetchStatus, type StatusReader } from '../impact/edits.js';
import { type Impact, impactText } from '../impact/impact.js';
import type { Diff } from '../plan/diff.js';
import { admit } from '../plan/plan.js';
import type { Forecast } from '../plan/safeguards.js';
import type { Edits } from '../workspace/merge.js';
import { removedIds } from '../workspace/removed-ids.js';
import type { Change } from './change.js';
import { discardWarnings } from './conflicts.js';
import { isRefused, verdictOn, verificationFailed } from './findings.js';
import { Forecaster } from './forecast.js';
import type { Proposal } from './route.js';
import type { TransactionSettings } from './settings.js';

/** The edits as they apply to the current configuration. */
interface MergedEdits {
  readonly edits: Edits;
  readonly diff: Diff;
  /** Those that were lost in conflicts. */
  readonly discarded: readonly Discarded[];
  /** The concurrent changes that lost a conflict. */
  readonly overridden: readonly Discarded[];
}

/** Sees the parts of the plan as a commit computes them. Each callback may throw a CibError to cancel the commit. */
export interface Reviewer {
  /** Precedes the verification. */
  merged?: ((merged: MergedEdits) => Promise<void> | void) | undefined;
  /**
   * Called if there are findings.
   * @returns true to commit although they refuse the change, unless one is a harm
   */
  verified?(verdict: Verification): Promise<unknown> | unknown;
  /**
   * Gets each new impact that the safeguards have passed. Without it and them, the impact is not calculated.
   * @returns true if it has waited for an answer
   */
  planned?: ((impact: Impact, edits: Edits) => Promise<unknown> | unknown) | undefined;
  /** The review is over, and the first stop or the write comes next. */
  approved?(edits: Edits, impact: Impact | undefined): Promise<void> | void;
  written?(version: Version): void;
}

interface Verified {
  readonly edits: Edits;
  readonly verdict: Verification;
  /** Set if the findings refuse the change, and nobody has accepted them. */
  readonly refusal?: CibError;
}

const stopsOf = ({ removal }: TransactionSettings): Stops | undefined =>
  removal ? (removal.leavesNoOrphan ? 'all' : removal.sparesRemaining ? 'sparing' : undefined) : 'none';

/** Verifies edits of the current configuration, and holds their plan to the safeguards. A repeat reports only what is new. */
export class Review {
  private readonly forecaster: Forecaster;
  private readonly seen = new Set<string>();
  readonly isGuarded: boolean;
  readonly plans: boolean;
  private status: StatusReader | undefined;
  private admitted: Forecast | undefined;
  /** The commit has stopped resources, and so carried out a part of the admitted plan. */
  hasBegun = false;

  constructor(
    private readonly client: CibClient,
    change: Change,
    private readonly settings: TransactionSettings,
    private readonly reviewer: Reviewer,
  ) {
    this.forecaster = new Forecaster(client, change, settings);
    this.isGuarded = settings.ifPlan !== undefined || settings.noInterrupt === true;
    this.plans = this.isGuarded || reviewer.planned !== undefined;
  }

  /** Asks for the status that the impact needs, while the caller merges. */
  prefetchStatus(): void {
    const { client, settings, reviewer } = this;
    if (reviewer.planned && !settings.impactOf && client.backend === 'live') this.status = prefetchStatus(client);
  }

  /** @throws PlanRefused if a plan with changes was expected */
  async admitEmpty({ edits, merge }: Proposal): Promise<void> {
    if (this.isGuarded && !this.hasBegun) admit((await import('../plan/safeguards.js')).emptyPlan(this.settings));
    if (!merge) await this.reviewer.approved?.(edits, undefined);
  }

  /** Reports the difference, and then the findings. The warnings of the merge are the first. */
  async verify({ edits: merged, merge }: Proposal): Promise<Verified> {
    const { client, forecaster, settings, reviewer } = this;
    const edits = { ...merged, stops: stopsOf(settings) };
    if (client.noteStops && removedIds(edits).length > 0) client.noteStops(edits.stops);
    const { mine = [], theirs = [] } = merge?.discarded ?? {};
    await reviewer.merged?.({ edits, diff: forecaster.diff(edits), discarded: mine, overridden: theirs });
    const found = await verdictOn(client, edits, settings);
    const discarded = (merge ? discardWarnings(merge) : []).map((text) => finding('discarded-edit', text));
    const verdict = { ...found, findings: [...discarded, ...found.findings] };
    if (!this.isNew([...verdict.violations, ...verdict.findings].map(({ text }) => text))) return { edits, verdict };
    const isAnswered = (await reviewer.verified?.(verdict)) === true;
    const refuses = isRefused(verdict, isAnswered || settings.acceptsErrors);
    return { edits, verdict, ...(refuses && { refusal: verificationFailed(verdict) }) };
  }

  /**
   * Runs the user's tests, and calculates the impact if anyone needs it.
   * @throws PlanRefused if a safeguard objects
   */
  async predict({ edits, verdict }: Verified): Promise<Impact | undefined> {
    await this.settings.test?.(edits.cib, this.client);
    const impact = this.plans ? await this.forecaster.impact(edits, this.status) : undefined;
    if (this.isGuarded) await this.guard(edits, verdict, impact);
    return impact;
  }

  /**
   * @param version that of the edits' base
   * @returns false if the CIB has changed during a question, so that the plan has to be made again
   */
  async showAndAsk({ edits }: Verified, impact: Impact | undefined, version: Version): Promise<boolean> {
    const { client, reviewer } = this;
    // The end of a running action does not change the plan.
    const isNew = impact && this.isNew([impactText({ ...impact, awaited: undefined })]);
    if (isNew && (await reviewer.planned?.(impact, edits)) === true) {
      const now = await client.call({ operation: 'query', options: { noChildren: true } });
      if (!isSameVersion(version, now.version)) return false;
    }
    await reviewer.approved?.(edits, impact);
    return true;
  }

  /** @throws PlanRefused */
  private async guard(edits: Edits, verdict: Verification, impact: Impact | undefined): Promise<void> {
    const { forecaster, settings, admitted } = this;
    const { isRestOf, objectionTo } = await import('../plan/safeguards.js');
    const forecast = await forecaster.forecast(edits, impact);
    if (admitted && this.hasBegun && isRestOf(admitted, forecast)) return;
    const objection = objectionTo(forecast, settings);
    if (objection) {
      const { id } = forecast.identity.planId();
      admit({ diff: forecaster.diff(edits), verdict, warnings: [], impact, id, objection });
    }
    this.admitted = forecast;
  }

  private isNew(texts: readonly string[]): boolean {
    const before = this.seen.size;
    for (const text of texts) this.seen.add(text);
    return this.seen.size > before;
  }
}
