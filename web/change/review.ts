/** Reviews and commits changes from the web UI. */

import { createHash } from 'node:crypto';
import { CibError } from '../../cib/result/error.js';
import { serialize } from '../../cib/xml/serialize.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { localDaemons } from '../../lib/command/daemons.js';
import { withOverrides } from '../../lib/command/override.js';
import { commandChecks, defaultChecks, isHarm, type Verification } from '../../lib/editing/checks.js';
import { type Impact, impactWarnings, sectionsOf } from '../../lib/editing/impact.js';
import { errorOf, PlanRefused, Transaction, type TransactionSettings } from '../../lib/editing/transaction.js';
import { type ConflictPolicy, type Edits, withAuthor } from '../../lib/editing/workspace.js';
import type { Written } from '../../lib/outcome/expectation.js';
import type { Waiter } from '../../lib/waiting/waiting.js';
import { changesIn, type PlannedChange, planText } from '../../shell/plan/plan.js';
import { SET_MARKER } from '../../shell/syntax/resource_set.js';
import type { PreviewedEdits } from './previews.js';
import type { PlanView } from './request.js';

export interface Reviewed {
  readonly plan: PlanView;
  /** The user approves the findings together with the plan. */
  readonly verdict: Verification;
}

/** For whom and when a change is reviewed. */
export interface Requester {
  /** The user whose ACLs apply, if any do. */
  readonly user?: string | undefined;
  now(): number;
  /** By default, it asks the daemons of this host. */
  readonly waiter?: Waiter | undefined;
}

/** The cluster changed after the review, and with it the findings or the plan. */
export class PlanChanged extends CibError {
  constructor() {
    super('ECANCELED');
  }
}

export const digestOf = (value: unknown): string => createHash('sha256').update(JSON.stringify(value)).digest('hex');

/** The configurations before and after edits, for a digest. */
export const contentsOf = ({ base, cib }: Edits): string[] =>
  [...new Set([base, cib])].flatMap((each) => each.elements('configuration').map((part) => serialize(part)));

export const waiterOf = ({ now, waiter }: Requester): Waiter =>
  waiter ?? { ...localDaemons(process.env, 'pcsd'), now: () => new Date(now()) };

/** `applyChange` demands the user's consent to errors. */
const settingsFor = ({ user, now, waiter }: Requester, overrides?: readonly string[]): TransactionSettings => ({
  acceptsErrors: true,
  checks: defaultChecks(withOverrides({ ...process.env, CIB_user: user }, overrides)),
  env: { ...process.env, CIB_user: user },
  now: () => new Date(now()),
  removal: { waiter: waiterOf({ now, waiter }) },
});

export const operationSettings = (requester: Requester): TransactionSettings => ({
  ...settingsFor(requester),
  acceptsErrors: false,
  checks: commandChecks(defaultChecks(process.env), undefined),
});

/** A diff is not parsed again, so it needs no marker that tells a short resource set from a plain constraint. */
export const diffLinesOf = (changes: readonly PlannedChange[]): string[] =>
  planText(changes).replaceAll(` ${SET_MARKER} `, ' ').split('\n').slice(0, -1);

/** The sides of a merge mean nothing to a user who undoes a change. */
const UNDO_CONFLICTS: ConflictPolicy = {
  problem: 'Cannot undo this change, because a later one has changed the same. Undo that one first.',
  describe: async ({ conflict, author }) => [withAuthor(conflict.subject || conflict.path, author)],
};

const NO_IMPACT: Impact = { effects: [], interrupts: false };

/** @throws CibError on a conflict, an invalid result, or if the daemon would refuse the change to this user */
export async function review(client: CibClient, draft: PreviewedEdits, requester: Requester): Promise<Reviewed> {
  const { commands, edits, objections = [] } = draft;
  const planned = await new Transaction(client, edits, {
    ...settingsFor(requester),
    ...(edits.purpose === 'undo' && UNDO_CONFLICTS),
  }).plan();
  const { diff, verdict, warnings, impact = NO_IMPACT, id, refusal } = planned;
  const violations = verdict.violations.map(({ text }) => text);
  if (violations.length > 0) throw new CibError('schema_validation', undefined, {}, violations);
  if (refusal && !refusal.isByFindings) throw errorOf(refusal);
  const textsOf = (isError: boolean): string[] =>
    verdict.findings
      .filter(({ level, serious = false }) => (serious || level === 'error') === isError)
      .map(({ text }) => text);
  const harms = [...new Set(verdict.refusals.filter(isHarm).map(({ code }) => code))];
  const plan: PlanView = {
    commands,
    remarks: draft.remarks,
    errors: [...objections, ...textsOf(true)],
    warnings: [...textsOf(false), ...warnings, ...impactWarnings(impact)],
    needsForce: !verdict.refusals.every(isHarm) || objections.length > 0,
    ...(harms.length > 0 && { harms }),
    changes: diff ? diffLinesOf(await changesIn(diff)) : [],
    ...impact,
    sections: sectionsOf(impact),
    plan_id: id,
    version: draft.version,
    digest: digestOf([commands, [...new Set(contentsOf(edits))], verdict, objections, id]),
  };
  return { plan, verdict };
}

const findingTexts = ({ violations, findings }: Verification): string[] =>
  [...violations, ...findings].map(({ text }) => text);

/** @throws PlanChanged with nothing changed */
export async function commitApproved(
  client: CibClient,
  edits: Edits,
  approved: Reviewed,
  requester: Requester,
  comment?: string,
): Promise<Written> {
  let written: Written = {};
  const note = { ...(edits.shadow !== undefined && { shadow: edits.shadow }), ...(comment && { comment }) };
  const settings = { ...settingsFor(requester, approved.plan.harms), note, ifPlan: approved.plan.plan_id };
  const { version } = await new Transaction(client, edits, settings)
    .commit({
      verified(verdict) {
        if (digestOf(findingTexts(verdict)) !== digestOf(findingTexts(approved.verdict))) throw new PlanChanged();
      },
      approved(merged, impact) {
        written = { edits: merged, impact };
      },
    })
    .catch((error: unknown) => Promise.reject(error instanceof PlanRefused ? new PlanChanged() : error));
  return { ...written, version };
}
