/** Checks an expectation against a cluster as it is now, instead of a predicted one. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { type Instance, instancesWithin } from '../../cib/cluster/placement/instances.js';
import { placementOf } from '../../cib/cluster/placement/services.js';
import { CibError, throwAll } from '../../cib/result/error.js';
import { checkPlacement } from './expectations.js';
import { nameProblems } from './names.js';
import type { PlacementExpectation } from './scenario.js';
import { StepFailure } from './step-failure.js';

/**
 * An instance that is starting, stopping, failed or on a lost node counts neither as started nor as stopped.
 * @returns undefined if the expectation holds
 * @throws CibError `ENXIO` for an unknown name
 */
export function presentFailure(cluster: Cluster, expectation: PlacementExpectation): StepFailure | undefined {
  throwAll([...nameProblems({ expectation }, cluster)].map((text) => new CibError('ENXIO', text)));
  const placementWith = (isIncluded: (instance: Instance) => boolean) =>
    placementOf(cluster, (primitive) => instancesWithin(primitive).filter(isIncluded));
  const placement = placementWith(({ state }) => state === 'active');
  const doubtful = placementWith(({ state }) => state !== 'active');
  const current = { cluster, placement, doubtful: () => doubtful };
  try {
    checkPlacement({ current, each: undefined, that: [] }, expectation);
    return undefined;
  } catch (error) {
    if (error instanceof StepFailure) return error;
    throw error;
  }
}
