/** Checks an expectation against a cluster as it is now, instead of a predicted one. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { CibError, throwAll } from '../../cib/result/error.js';
import { checkState } from './expectations.js';
import { nameProblems } from './names.js';
import type { StateExpectation } from './scenario.js';
import { StepFailure } from './step-failure.js';

/**
 * An instance that is starting, stopping, failed or on a lost node counts neither as started nor as stopped.
 * @returns undefined if the expectation holds
 * @throws CibError `ENXIO` for an unknown name
 */
export function presentFailure(cluster: Cluster, expectation: StateExpectation): StepFailure | undefined {
  throwAll([...nameProblems({ expectation }, cluster)].map((text) => new CibError('ENXIO', text)));
  try {
    checkState({ current: { cluster } }, expectation);
    return undefined;
  } catch (error) {
    if (error instanceof StepFailure) return error;
    throw error;
  }
}
