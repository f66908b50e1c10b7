/** Ends a trial commit by its outcome: confirms it, or rolls it back. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { booleanValue, isTrue } from '../../cib/options/boolean.js';
import { firstOf } from '../../cib/order/lists.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { clusterOptions, configuredPrimitives, nodeAttributes, sectionEntries } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../clients/cib/client.js';
import { queryCib } from '../clients/cib/find.js';
import { confirmTrial, pendingTrial } from '../clients/cib/trial.js';
import { type Impact, scheduleConfigured, withStatus } from '../editing/impact.js';
import { failedRollbacks, revisionOf } from '../editing/journal.js';
import { wasRolledBack } from '../editing/shadow.js';
import type { Edits } from '../editing/workspace.js';
import { causeLines } from '../services/cause.js';
import { causesOf } from '../services/find-causes.js';
import { scheduledCount, toRun } from '../services/requirements.js';
import { MAX_NAMED } from '../services/unmet.js';
import { waitUntil } from '../waiting/waiting.js';
import { deadlinesOf } from './deadlines.js';
import type { Follower } from './follower.js';
import { hasWorked, type Outcome, operationsText, shortened, type TrialEnd } from './outcome.js';
import { followRecovery } from './recovery.js';
import { requiredAfter } from './required.js';
import { type Rollback, rollBack } from './rollback.js';
import type { Checks } from './soak.js';
import { verdictOf } from './verdict.js';

/** The trial has ended, or another process has claimed it. */
const ALREADY_ENDED: ReadonlySet<CibError['code']> = new Set(['ENXIO', 'ETIME', 'EALREADY'] as const);
const MAX_CONFIRMATIONS = 3;

/** @returns why a change's outcome cannot decide its trial, if so */
export function whyNoTrial({ base, cib, hasStatus }: Edits, impact: Impact | undefined): string | undefined {
  if (hasStatus) return 'it is not a single change of the configuration';
  if (impact?.deferred) return 'its actions wait until the resources are managed again, so a trial would not test it';
  const earlier = suspensionsIn(base);
  const isResumed = [...suspensionsIn(cib)].some(([subject, isSuspended]) => !isSuspended && earlier.get(subject));
  return isResumed ? 'it lets the cluster manage resources again, so its rollback could leave them stopped' : undefined;
}

/** @throws CibError `EINVAL` if the plan leaves an enabled resource down, so that the trial would only cause an outage */
export async function refusePlannedOutage(edits: Edits, impact: Impact, client: CibClient, now: number): Promise<void> {
  const { base, cib } = edits;
  const status = (await queryCib(client)).child('status');
  const before = await scheduleConfigured(withStatus(base, status), now);
  const after = await scheduleConfigured(withStatus(cib, status), now);
  const names = status ? [...(await requiredAfter({ before, after, edits, impact })).leftDown] : [];
  if (names.length === 0) return;
  const causes = shortened(causeLines(names.slice(0, MAX_NAMED).flatMap((name) => causesOf(after, name))));
  const countIn = (cluster: Cluster, name: string): number => scheduledCount(cluster, toRun(name));
  const thinned = names.filter((name) => countIn(after, name) > 0 && countIn(after, name) < countIn(before, name));
  const down = firstOf(
    names.map((name) => (thinned.includes(name) ? `instances of ${name}` : name)),
    MAX_NAMED,
  );
  const hint =
    thinned.length > 0 ? ['to run fewer instances on purpose, lower clone-max or replicas in the same change'] : [];
  const refusal = `--rollback-on-failure refuses a change that would leave ${down} down; nothing was changed`;
  throw new CibError('EINVAL', refusal, {}, [...causes, ...hint]);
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

export interface TrialOptions extends Checks {
  /** Gets the outcome before the trial ends. */
  onVerdict?(outcome: Outcome): void;
}

export async function followTrial(follower: Follower, options: TrialOptions): Promise<Outcome> {
  const { log, context, written, revision } = follower;
  const { edits, version } = written;
  const trial = await pendingTrial(log.client).catch(ignoreCibError);
  const isPending = trial !== undefined && trial.revision === revision;
  const deadlines = isPending ? deadlinesOf(context.now().getTime(), trial.deadline, options.soakMs) : undefined;
  const hasEnded = async (): Promise<boolean> => (await pendingTrial(log.client))?.revision !== revision;
  const { undo, ...outcome } = await verdictOf(follower, options, { deadlines, hasEnded });
  options.onVerdict?.(outcome);
  if (!edits || !version) return outcome;
  const { failures, verdict } = outcome;
  const cause = context.isInterrupted?.() ? 'interrupted' : verdict;
  const rollback: Rollback = {
    client: log.client,
    waiter: context,
    edits,
    version,
    reason: failures.length > 0 ? `${operationsText(failures.slice(0, 1))} failed` : cause,
    recover: (kept, onCleaned) => followRecovery(follower, outcome, kept, onCleaned),
  };
  const end = await endTrial(follower, rollback, outcome).catch((error: unknown): TrialEnd => {
    if (!(error instanceof CibError)) throw error;
    const step = hasWorked(outcome) ? 'confirm' : 'roll back';
    return { state: 'pending', problems: [`cannot ${step}: ${error.message}`, ...error.details] };
  });
  return { ...outcome, ...(undo && end.state === 'confirmed' && { undo }), trial: end };
}

async function endTrial(follower: Follower, rollback: Rollback, outcome: Outcome): Promise<TrialEnd> {
  const { client, version } = rollback;
  const revision = revisionOf(version);
  for (let attempt = 1; (await pendingTrial(client))?.revision === revision; attempt++) {
    try {
      if (!hasWorked(outcome)) return await rollBack(rollback);
      await confirmTrial(client, revision);
      return { state: 'confirmed', problems: [] };
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      // The members have changed, so the confirmation may or may not have arrived.
      if (error.code === 'ECOMM' && hasWorked(outcome) && attempt < MAX_CONFIRMATIONS) continue;
      const trial = ALREADY_ENDED.has(error.code) ? await pendingTrial(client) : undefined;
      if (!ALREADY_ENDED.has(error.code) || (trial?.revision === revision && trial.stage !== 'reverting')) throw error;
      await waitUntil(client, follower.context, async () => (await pendingTrial(client))?.revision !== revision);
    }
  }
  return endedElsewhere(follower, rollback, outcome);
}

async function endedElsewhere(
  follower: Follower,
  { client, edits, version }: Rollback,
  outcome: Outcome,
): Promise<TrialEnd> {
  const revision = revisionOf(version);
  if (await wasRolledBack(client, edits.cib, { revision, previous: edits.base })) {
    const end = await followRecovery(follower, outcome, []);
    return { ...end, problems: ['another command or the cluster has rolled it back', ...end.problems] };
  }
  const failure = (await failedRollbacks(client)).find((each) => each.revision === revision);
  if (failure) return { state: 'rollback-failed', problems: [failure.reason] };
  const remedy = hasWorked(outcome) ? '' : `; to undo it: crm cib undo ${revision}`;
  return { state: 'confirmed', problems: [`another command has confirmed it${remedy}`] };
}
