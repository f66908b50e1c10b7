import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { NodesByRole } from '../../../lib/services/presence.js';
import type { Goal } from '../../../lib/waiting/waiting.js';
import { WAIT_DEPRECATED } from '../output/messages.js';
import { listed, plural } from '../output/text.js';
import { secondsIn } from '../validation/values.js';
import type { PcsContext } from './context.js';
import { CommandLineError, Refused } from './errors.js';

/** `--wait`: waits until the cluster has applied a command's change. */
export interface Wait {
  /** @throws Refused if there is no cluster to wait for, or the timeout is invalid */
  check(): void;
  /**
   * With --wait, wait and report where the resources run.
   * @param running the expected state, if any
   * @throws Refused on a timeout or an unexpected state
   */
  done(resources?: readonly string[], running?: boolean): Promise<void>;
  /** Like `done`, but checks goals. */
  reached(goals: readonly Goal[]): Promise<void>;
}

/** @param isDeprecated whether --wait is deprecated for this command */
export function prepareWait(context: PcsContext, isDeprecated = true): Wait {
  const { reports } = context;
  if (!context.has('wait')) return { check: () => {}, done: async () => {}, reached: async () => {} };
  if (isDeprecated) reports.deprecation(WAIT_DEPRECATED);
  return {
    check() {
      if (!context.isLive) throw new Refused("Cannot use '-f' together with '--wait'");
      waitSeconds(context);
    },
    async done(resources = [], running) {
      if (running === false) return this.reached(resources.map((id) => ({ kind: 'stop', id })));
      const cluster = await judgedWait(context, []);
      const { isRunning, nodesByRole } = await import('../../../lib/services/presence.js');
      for (const id of resources) {
        const placement = nodesByRole(cluster, id);
        const isMissing = !isRunning(placement) && (running || (await hasFailed(cluster, id)));
        reports[isMissing ? 'error' : 'info'](placementText(id, placement));
      }
      reports.check();
    },
    reached: async (goals) => reportGoals(context, await judgedWait(context, goals), goals),
  };
}

async function judgedWait(context: PcsContext, goals: readonly Goal[]): Promise<Cluster> {
  const seconds = waitSeconds(context);
  const cluster = await waitUntilIdle(context, seconds);
  await context.awaited?.judge(cluster, goals, seconds * 1000);
  return cluster;
}

/** Whether a part of the resource is meant to run, and has a recorded failure. */
async function hasFailed(cluster: Cluster, id: string): Promise<boolean> {
  const { partsOf } = await import('../../../lib/waiting/state.js');
  const { isDisabled } = await import('../../../cib/cluster/target-role.js');
  const parts = new Set(partsOf(cluster, [id]).flatMap((part) => (isDisabled(part) ? [] : part.id)));
  return cluster.failedOperations.some((entry) => parts.has(entry.get('rsc-id') ?? ''));
}

/** `prepareWait` with its check, for a command that has nothing to validate in between. */
export function checkedWait(context: PcsContext, isDeprecated = true): Wait {
  const checked = prepareWait(context, isDeprecated);
  checked.check();
  return checked;
}

/**
 * The timeout of `--wait=n`; 0 without one.
 * @throws Refused if it is invalid
 */
export const waitSeconds = (context: PcsContext): number => parseTimeout(context.value('wait'));

function parseTimeout(text = ''): number {
  const seconds = text === '' ? 0 : secondsIn(text);
  if (seconds === undefined) throw new Refused(`'${text}' is not a valid number of seconds to wait`);
  return seconds;
}

/**
 * Report where the resources are.
 * @throws Refused if a goal was missed
 */
export async function reportGoals({ reports }: PcsContext, cluster: Cluster, goals: readonly Goal[]): Promise<void> {
  const { missedGoal } = await import('../../../lib/waiting/waiting.js');
  const { isRunning, nodesByRole } = await import('../../../lib/services/presence.js');
  for (const goal of goals) {
    const problem = missedGoal(cluster, goal);
    if (goal.kind === 'standby') {
      if (problem !== undefined) reports.error(problem);
      continue;
    }
    const placement = nodesByRole(cluster, goal.id);
    if (problem === undefined) reports.info(placementText(goal.id, placement));
    // A resource whose stop has failed has no placement.
    else reports.error(goal.kind === 'stop' && !isRunning(placement) ? problem : placementText(goal.id, placement));
  }
  reports.check();
}

/**
 * Wait until the cluster is idle.
 * @param orUntil ends the wait earlier
 * @throws Refused on a timeout
 */
export async function waitUntilIdle(
  context: PcsContext,
  seconds = 0,
  orUntil = (_: Cluster) => false,
): Promise<Cluster> {
  const limit = seconds === 0 ? '' : ` (timeout: ${seconds} ${plural(seconds, 'second')})`;
  context.reports.info(`Waiting for the cluster to apply configuration changes${limit}...`);
  const { WaitTimeout, waitForIdle } = await import('../../../lib/waiting/waiting.js');
  try {
    return await waitForIdle(await context.cib(), { ...context.world, timeoutMs: seconds * 1000 }, { orUntil });
  } catch (error) {
    if (!(error instanceof WaitTimeout)) throw error;
    throw new Refused(['waiting timeout', '', ...error.details].join('\n'));
  }
}

/** `pcs status wait` */
export async function waitNow([time, ...others]: readonly string[], context: PcsContext): Promise<void> {
  if (others.length > 0) throw new CommandLineError();
  await waitUntilIdle(context, parseTimeout(time));
}

function placementText(id: string, { promoted, started, unpromoted }: NodesByRole): string {
  const roles = Object.entries({ promoted, running: started, unpromoted })
    .filter(([, nodes]) => nodes.length > 0)
    .map(([role, nodes]) => `${role} on ${plural(nodes, 'node')} ${listed(nodes)}`);
  return `resource '${id}' is ${roles.join('; ') || 'not running on any node'}`;
}
