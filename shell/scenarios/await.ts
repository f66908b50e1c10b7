/** Waits until an expectation of `expect` holds in the cluster. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { CibError, type ErrorCode } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { Configuration } from '../../lib/editing/workspace.js';
import { clusterNode } from '../../lib/os/cluster-node.js';
import { waitingText } from '../../lib/os/progress.js';
import { joinFailure, liveFailure } from '../../lib/scenarios/live-status.js';
import { presentFailure } from '../../lib/scenarios/present.js';
import type { StateExpectation } from '../../lib/scenarios/scenario.js';
import type { StepFailure } from '../../lib/scenarios/step-failure.js';
import { currentState, type Waiter, WaitTimeout, waitUntil } from '../../lib/waiting/waiting.js';
import { secretNames } from '../levels/secrets.js';
import { resourceIds } from '../levels/selector.js';
import type { Session } from '../session.js';
import { waiterOf } from '../wait.js';

const RECONNECT_INTERVAL_MS = 500;
/** The errors of daemons that are starting or have exited. */
const TRANSIENT: readonly ErrorCode[] = ['ENOTCONN', 'ETIME'];

const isTransient = (error: unknown): boolean => error instanceof CibError && TRANSIENT.includes(error.code);

/** Pacemaker starts with an empty status, which the CIB shows, and each request to its controller runs three tools. */
const needsJoinCheck = async (client: CibClient): Promise<boolean> =>
  client.backend === 'live' && (await client.installedScheduler?.()) === undefined;

export interface Unmet {
  readonly problem: string;
  readonly why: string | undefined;
  readonly hasWaited: boolean;
}

/**
 * @returns undefined once it holds
 * @throws CibError for an unknown name, or if the cluster is unreachable at the timeout
 */
export async function awaitExpectation(
  session: Session,
  expectation: StateExpectation,
  timeoutMs: number,
): Promise<Unmet | undefined> {
  const waiter = await waiterOf(session);
  const start = waiter.now().getTime();
  const remainingMs = (): number => (timeoutMs > 0 ? start + timeoutMs - waiter.now().getTime() : 0);
  for (;;) {
    try {
      const unmet = await whileConnected(session, waiter, expectation, remainingMs);
      return unmet && { ...unmet, hasWaited: timeoutMs > 0 && (await session.cib()).backend === 'live' };
    } catch (error) {
      if (!isTransient(error) || remainingMs() <= 0) throw error;
      // With --host, a line has only one connection.
      if (clusterNode.remote && (await import('../remote/line.js')).isUnreachable()) throw error;
    }
    waiter.progress?.(waitingText(timeoutMs - remainingMs(), 'the cluster is not running on this node'));
    await session.sleep(Math.min(RECONNECT_INTERVAL_MS, remainingMs())).finally(() => waiter.progress?.(''));
  }
}

async function whileConnected(
  session: Session,
  waiter: Waiter,
  expectation: StateExpectation,
  remainingMs: () => number,
): Promise<Omit<Unmet, 'hasWaited'> | undefined> {
  const client = await session.cib();
  const isLive = client.backend === 'live';
  const asksController = await needsJoinCheck(client);
  let cluster: Cluster | undefined;
  let failure: StepFailure | undefined;
  const check = async (read: () => Promise<Cluster>): Promise<boolean | 'poll'> => {
    // The controller comes first: a CIB that was read before the join is stale.
    const unjoined = asksController ? await joinFailure(waiter) : undefined;
    cluster = await read();
    failure = unjoined;
    for (const each of perResource(cluster, expectation))
      failure ??= (isLive ? liveFailure : presentFailure)(cluster, each);
    return unjoined ? 'poll' : failure === undefined;
  };
  await check(async () => (await currentState(client, session.now())).cluster);
  const timeoutMs = remainingMs();
  if (failure && isLive && timeoutMs > 0)
    await waitUntil(client, { ...waiter, timeoutMs, subject: () => failure?.message }, check).catch(
      (error: unknown) => {
        if (!(error instanceof WaitTimeout)) throw error;
      },
    );
  return failure && { problem: failure.message, why: cluster && (await whyOf(session, cluster, failure)) };
}

/** Every resource of a tag or pattern must comply. */
function perResource({ cib }: Cluster, expectation: StateExpectation): StateExpectation[] {
  if (!('resource' in expectation) || !expectation.resource) return [expectation];
  const { resource } = expectation;
  return resourceIds(new Configuration(cib), [resource.id]).map((id) => ({
    ...expectation,
    resource: { ...resource, id },
  }));
}

async function whyOf(
  session: Session,
  { cib, run }: Cluster,
  { resource, node }: StepFailure,
): Promise<string | undefined> {
  if (resource === undefined) return undefined;
  const [{ schedule }, { answerWhy }, { briefText }] = await Promise.all([
    import('../../lib/scheduler/schedule.js'),
    import('../../lib/why/answer.js'),
    import('../../lib/why/brief.js'),
  ]);
  const cluster = schedule(cib, { now: run.now, explain: true });
  const [answer] = await answerWhy(session, cluster, {
    resources: [resource],
    node,
    secret: await secretNames(session),
  });
  return answer && briefText(answer, run.now);
}
