/** Implements `expect`: waits until an expectation holds in the cluster. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { currentState, WaitTimeout, waitUntil } from '../../lib/editing/live.js';
import { presentFailure } from '../../lib/scenarios/present.js';
import type { PlacementExpectation } from '../../lib/scenarios/scenario.js';
import type { StepFailure } from '../../lib/scenarios/step-failure.js';
import type { Session } from '../session.js';
import { waiterOf } from '../wait.js';

export interface Unmet {
  readonly problem: string;
  readonly why: string | undefined;
  readonly hasWaited: boolean;
}

/** @returns undefined once it holds @throws CibError for an unknown name */
export async function awaitExpectation(
  session: Session,
  expectation: PlacementExpectation,
  timeoutMs: number,
): Promise<Unmet | undefined> {
  const client = await session.cib();
  let { cluster } = await currentState(client, session.now());
  let failure = presentFailure(cluster, expectation);
  const waits = failure !== undefined && timeoutMs > 0 && client.backend === 'live';
  if (waits) {
    const waiter = { ...(await waiterOf(session)), timeoutMs, subject: () => failure?.message };
    await waitUntil(client, waiter, async (read) => {
      cluster = await read();
      failure = presentFailure(cluster, expectation);
      return failure === undefined;
    }).catch((error: unknown) => {
      if (!(error instanceof WaitTimeout)) throw error;
    });
  }
  return failure && { problem: failure.message, why: await whyOf(cluster, failure), hasWaited: waits };
}

async function whyOf({ cib, run }: Cluster, { resource, node }: StepFailure): Promise<string | undefined> {
  if (resource === undefined) return undefined;
  const [{ schedule }, { explain }, { explanationText }] = await Promise.all([
    import('../../lib/scheduler/schedule.js'),
    import('../../lib/scheduler/explain/explain.js'),
    import('../../lib/scheduler/explain/text.js'),
  ]);
  return explanationText(explain(schedule(cib, { now: run.now, explain: true }), resource, node));
}
