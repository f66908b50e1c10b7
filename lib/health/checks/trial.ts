/** A `commit confirm` that awaits confirmation, and rollbacks that failed. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { failedRollbacksIn, failureText, type Trial, trialText } from '../../../cib/document/trial.js';
import { crm } from '../../protection/fixes.js';
import { finding, type HealthFinding } from '../codes.js';

export function* checkTrials({ cib, run }: Cluster, trial: Trial | undefined): Iterable<HealthFinding> {
  if (trial) yield finding('commit-unconfirmed', trialText(trial, run.now), { fix: crm('cib', 'confirm') });
  for (const failure of failedRollbacksIn(cib)) {
    yield finding('rollback-failed', failureText(failure), { inspect: crm('cib', 'log') });
  }
}
