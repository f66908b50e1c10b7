import type { Cluster } from '../cib/cluster/model/cluster.js';
import { CibError } from '../cib/result/error.js';
import type { CibClient } from '../lib/clients/cib/client.js';
import type { Goal, Waiter } from '../lib/waiting/waiting.js';
import { onCancel, throwIfInterrupted } from './interruption.js';
import { report } from './report.js';
import type { Session } from './session.js';

export async function waiterOf(session: Session): Promise<Waiter> {
  return {
    now() {
      throwIfInterrupted();
      return session.now();
    },
    sleep: (milliseconds, signal) => session.sleep(milliseconds, signal),
    controller: session.daemons('crm').controller,
    progress: session.console.progress,
    warn: (text) => session.say('warning', text.trimEnd()),
    timeoutMs: Number((await session.preferences()).get('core.idle_timeout')) * 1000,
    onInterrupt: (cleanUp) =>
      onCancel(() =>
        cleanUp().catch((error: Error) => {
          session.say('error', error.message);
          throw error;
        }),
      ),
  };
}

/**
 * @param orUntil ends the wait before the cluster is idle
 * @throws WaitTimeout, NoDc
 */
export async function idleCluster(session: Session, orUntil = (_: Cluster): boolean => false): Promise<Cluster> {
  const { waitForIdle } = await import('../lib/waiting/waiting.js');
  if (session.change.has('changed')) session.change.add({ kind: 'awaited' });
  const wait = async (client: CibClient) => waitForIdle(client, await waiterOf(session), { needsDc: true, orUntil });
  if (!session.env['CIB_shadow']) return wait(await session.cib());
  return (await import('./levels/cib/shadow.js')).withCluster(session, wait);
}

/**
 * `--wait`.
 * @param onEnd gets the state in which the wait has ended
 * @returns whether the cluster became idle with all goals reached; if not, the reason was shown
 */
export async function awaitGoals(
  session: Session,
  goals: readonly Goal[] = [],
  onEnd?: (cluster: Cluster, isTimeout: boolean) => Promise<void>,
): Promise<boolean> {
  const { NoDc, WaitTimeout } = await import('../lib/waiting/waiting.js');
  const { missOf } = await import('../lib/outcome/missed-goals.js');
  try {
    const cluster = await idleCluster(session);
    await onEnd?.(cluster, false);
    const problems = goals.flatMap((goal) => {
      const miss = missOf(cluster, goal);
      if (miss?.isDeferred) session.say('warning', miss.text);
      return miss && !miss.isDeferred ? `${miss.text}; ${adviceOn(goal)}` : [];
    });
    for (const problem of problems) session.say('error', problem);
    return problems.length === 0;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    if (error instanceof WaitTimeout) await onEnd?.(error.cluster, true);
    session.answer?.failWith(error);
    if (error instanceof NoDc) session.say('warning', error.message);
    else report(session, error);
    return false;
  }
}

function adviceOn(goal: Goal): string {
  if (goal.kind === 'standby') return 'the node stays in standby: see `crm status`';
  const left =
    'before' in goal ? `the constraint stays until \`crm resource clear ${goal.id}\`` : 'target-role stays set';
  return `${left}: see \`crm resource why ${goal.id}\``;
}
