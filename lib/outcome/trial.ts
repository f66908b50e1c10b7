/** Ends a trial commit by its outcome: confirms it, or rolls it back. */

import { withoutEndedHolds } from '../../cib/merge/holds.js';
import { invertRenames } from '../../cib/merge/recorded.js';
import type { Version } from '../../cib/operations/request.js';
import { booleanValue, isTrue } from '../../cib/options/boolean.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { clusterOptions, configuredPrimitives, nodeAttributes, sectionEntries } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { confirmTrial, pendingTrial, rollbackComment } from '../clients/cib/trial.js';
import { type Impact, withStatus } from '../editing/impact.js';
import { revisionOf } from '../editing/journal.js';
import { wasRolledBack } from '../editing/shadow.js';
import { Transaction } from '../editing/transaction.js';
import type { Edits } from '../editing/workspace.js';
import type { Follower } from './follower.js';
import { hasWorked, type Outcome, operationsText, type TrialEnd } from './outcome.js';
import { followRecovery } from './recovery.js';

/** The share of a trial's time that is left for the client's rollback, which precedes the cluster's. */
const ROLLBACK_SHARE = 0.1;

/** @returns why a change's outcome cannot decide its trial, if so */
export function whyNoTrial({ base, cib }: Edits, impact: Impact | undefined): string | undefined {
  if (impact?.deferred) return 'its actions wait until the resources are managed again, so a trial would not test it';
  const earlier = suspensionsIn(base);
  const isResumed = [...suspensionsIn(cib)].some(([subject, isSuspended]) => !isSuspended && earlier.get(subject));
  return isResumed ? 'it lets the cluster manage resources again, so its rollback could leave them stopped' : undefined;
}

/** For the cluster, each node and each primitive, whether a setting keeps the cluster from acting. */
function suspensionsIn(cib: Element): Map<string, boolean> {
  const suspended = new Map([['cluster', isTrue(clusterOptions(cib).usual('maintenance-mode'))]]);
  for (const node of sectionEntries(cib, 'nodes', 'node'))
    suspended.set(`node ${node.id}`, isTrue(nodeAttributes(node).usual('maintenance')));
  for (const { id, meta } of configuredPrimitives(cib))
    suspended.set(
      `primitive ${id}`,
      isTrue(meta.usual('maintenance')) || booleanValue(meta.usual('is-managed')) === false,
    );
  return suspended;
}

/** @param onVerdict gets the outcome before the trial ends */
export async function followTrial(follower: Follower, onVerdict?: (outcome: Outcome) => void): Promise<Outcome> {
  const { log, context, written } = follower;
  const { edits, version } = written;
  const trial = await pendingTrial(log.client).catch(ignoreCibError);
  const leftMs = trial && version && (trial.deadline - context.now().getTime()) * (1 - ROLLBACK_SHARE);
  const timeoutMs = leftMs === undefined ? undefined : Math.max(1, Math.min(leftMs, context.timeoutMs || leftMs));
  const { undo, ...outcome } = await follower.follow(timeoutMs, true);
  onVerdict?.(outcome);
  if (!edits || !version) return outcome;
  const end = await endTrial(follower, edits, version, outcome).catch((error: unknown): TrialEnd => {
    if (!(error instanceof CibError)) throw error;
    const step = hasWorked(outcome) ? 'confirm' : 'roll back';
    return { state: 'pending', problems: [`cannot ${step}: ${error.message}`, ...error.details] };
  });
  return { ...outcome, ...(undo && end.state !== 'rolled-back' && { undo }), trial: end };
}

async function endTrial(follower: Follower, edits: Edits, version: Version, outcome: Outcome): Promise<TrialEnd> {
  const [{ client }, revision] = [follower.log, revisionOf(version)];
  if ((await pendingTrial(client))?.revision !== revision) {
    if (await wasRolledBack(client, edits.cib, { revision, previous: edits.base }))
      return followRecovery(follower, outcome, []);
    const remedy = hasWorked(outcome) ? '' : `; to undo it: crm cib undo ${revision}`;
    return { state: 'confirmed', problems: [`another command has confirmed it${remedy}`] };
  }
  if (hasWorked(outcome)) {
    await confirmTrial(client, revision);
    return { state: 'confirmed', problems: [] };
  }
  const kept = await revert(follower, edits, version, outcome);
  // If this fails, the timer finds nothing left to roll back.
  await confirmTrial(client, revision).catch(ignoreCibError);
  return followRecovery(follower, outcome, kept);
}

/** Commits the inverse, as `cib undo REVISION theirs` does. @returns what later changes have kept in place */
async function revert({ log, context }: Follower, edits: Edits, version: Version, outcome: Outcome): Promise<string[]> {
  // The merge asks the journal for the renames since the version of its base.
  const base = withStatus(edits.cib, undefined).set('epoch', String(version.epoch)).set('num_updates', '0');
  const cib = withoutEndedHolds(edits.base, edits.cib);
  const inverse: Edits = { base, cib, renames: invertRenames(edits.renames ?? []), purpose: 'undo' };
  const reason =
    outcome.failures.length > 0 ? `${operationsText(outcome.failures.slice(0, 1))} failed` : outcome.verdict;
  const note = { comment: `${rollbackComment(revisionOf(version))}${reason}` };
  const kept = new Set<string>();
  await new Transaction(log.client, inverse, {
    ...{ now: context.now, checks: 'none', prefer: 'theirs', note },
    removal: { waiter: context },
  }).commit({
    merged(_, discarded) {
      for (const { subject } of discarded) kept.add(subject);
    },
  });
  return [...kept];
}
