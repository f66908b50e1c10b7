/** Reviews and commits changes from the web UI. */

import { createHash } from 'node:crypto';
import { configurationOf } from '../../cib/merge/configuration.js';
import { describePatchset } from '../../cib/patch/describe.js';
import { diff } from '../../cib/patch/diff.js';
import { BOOKKEEPING } from '../../cib/patch/rebase.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { serialize } from '../../cib/xml/serialize.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { localDaemons } from '../../lib/command/daemons.js';
import { defaultChecks, type Verdict } from '../../lib/editing/checks.js';
import type { Impact } from '../../lib/editing/impact.js';
import { maskedPatch } from '../../lib/editing/objects.js';
import { errorOf, Transaction, type TransactionSettings } from '../../lib/editing/transaction.js';
import type { Edits } from '../../lib/editing/workspace.js';
import type { Written } from '../../lib/outcome/expectation.js';
import type { Draft } from './previews.js';
import type { Plan } from './request.js';

/** The verification result and predicted impact, which the user approves together with the edits. */
interface Forecast {
  readonly verdict: Verdict;
  readonly impact: Impact;
}

export interface Reviewed extends Forecast {
  readonly plan: Plan;
}

/** The cluster changed after the review, and with it the findings or the impact. */
export class PlanChanged extends CibError {
  constructor() {
    super('ECANCELED');
  }
}

export const digestOf = (value: unknown): string => createHash('sha256').update(JSON.stringify(value)).digest('hex');

/** `applyChange` demands the user's consent to errors. */
const settingsAt = (now: () => number): TransactionSettings => ({
  acceptsErrors: true,
  checks: defaultChecks(process.env),
  now: () => new Date(now()),
  removal: { waiter: { ...localDaemons(process.env, 'pcsd'), now: () => new Date(now()) } },
});

/** @throws CibError on a conflict, an invalid result, or if the daemon would refuse the change to this user */
export async function review(client: CibClient, draft: Draft, now: () => number): Promise<Reviewed> {
  const { commands, edits } = draft;
  const planned = await Transaction.of(client, edits, settingsAt(now)).plan(changesOf);
  const { diff: changes = [], verdict, warnings, impact = { effects: [], interrupts: false }, refusal } = planned;
  const violations = verdict.violations.map(({ text }) => text);
  if (violations.length > 0) throw new CibError('schema_validation', undefined, {}, violations);
  if (refusal) throw errorOf(refusal);
  const textsOf = (isError: boolean): string[] =>
    verdict.findings
      .filter(({ level, serious = false }) => (serious || level === 'error') === isError)
      .map(({ text }) => text);
  const contents = [edits.base, edits.cib].map((cib) => cib.elements('configuration').map((each) => serialize(each)));
  const plan: Plan = {
    commands,
    // pcs has printed some of the findings already.
    remarks: draft.remarks.filter((remark) => !verdict.findings.some(({ text }) => text === remark)),
    errors: textsOf(true),
    warnings: [...textsOf(false), ...warnings],
    needsForce: !verdict.accepted,
    changes,
    ...impact,
    digest: digestOf([commands, contents, verdict, impact]),
  };
  return { plan, verdict, impact };
}

/** @throws PlanChanged with nothing changed */
export async function commitApproved(
  client: CibClient,
  edits: Edits,
  approved: Forecast,
  now: () => number,
): Promise<Written> {
  const expect =
    (wanted: unknown) =>
    (found: unknown): void => {
      if (digestOf(found) !== digestOf(wanted)) throw new PlanChanged();
    };
  let merged: Edits | undefined;
  const { version } = await Transaction.of(client, edits, settingsAt(now)).commit({
    merged(result) {
      merged = result;
    },
    verified: expect(approved.verdict),
    planned: expect(approved.impact),
  });
  return { edits: merged, impact: approved.impact, version };
}

function changesOf({ base, cib }: Edits): string[] {
  const comparable = (version: Element): Element => {
    const copy = configurationOf(version);
    for (const name of BOOKKEEPING) copy.unset(name);
    return copy;
  };
  const { changes } = diff(comparable(base), comparable(cib));
  return describePatchset(maskedPatch({ changes }, configuredSecrets()));
}
