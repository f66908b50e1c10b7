import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { PACEMAKER_VERSION, PRODUCT_BUILD } from '../../../cib/document/product.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { Changes } from '../../../daemon/clients/cib/changes.js';
import { schedule } from '../../../daemon/scheduler/schedule.js';
import { type CibJob, readInput } from '../job.js';
import { toSeconds } from './active.js';

const DEFAULT_TIMEOUT_SECONDS = 60 * 60;
const MAX_AWAITED_START_DELAY_MS = 5 * 60 * 1000;

/** Wait until the cluster has nothing more to do. @throws CibError `ETIME` if it takes too long */
export async function waitUntilStable(job: CibJob): Promise<undefined> {
  const changes = await Changes.of(job.client, job.context.sleep);
  try {
    await untilStable(job, changes);
  } finally {
    changes.end();
  }
}

async function untilStable({ client, context, report, request }: CibJob, changes: Changes): Promise<void> {
  const seconds = (): number => Math.floor(context.now().getTime() / 1000);
  const end = seconds() + (request.timeoutMs === 0 ? DEFAULT_TIMEOUT_SECONDS : toSeconds(request.timeoutMs));
  // Ours may expect actions that the cluster's own scheduler never plans.
  const installed = client.backend === 'live' ? await client.installedScheduler?.() : undefined;
  let warned = report.quiet || installed !== undefined;
  for (;;) {
    const { root } = await readInput({ client, context, report });
    const cluster = schedule(root, { now: context.now().getTime(), noCounts: true });
    if (!warned && cluster.options.text.get('dc-version') !== `${PACEMAKER_VERSION}-${PRODUCT_BUILD}`) {
      report.note('warning: wait option may not work properly in mixed-version cluster');
      warned = true;
    }
    if (installed ? await installed.isIdle() : isSettled(cluster)) return;
    if (seconds() >= end) {
      report.note('Pending actions:');
      // The latest come first, as with Pacemaker
      for (const action of [...cluster.actions].reverse()) if (isPending(action)) report.note(actionText(action));
      throw new CibError('ETIME');
    }
    report.flush(context);
    await changes.next();
  }
}

/** Whether a cluster that was decided on has nothing more to do, and nothing is under way. */
export const isSettled = (cluster: Cluster): boolean => !cluster.actions.some(isPending) && !isUnderWay(cluster);

function isPending(action: Action): boolean {
  const { optional, pseudo, runnable, task } = action;
  return !optional && !pseudo && runnable && task.toLowerCase() !== 'notify' && !isPostponed(action);
}

/** Transitions do not wait for such a monitor either. */
const isPostponed = ({ meta }: Action): boolean =>
  Number(meta.get('interval')) > 0 && Number(meta.get('start-delay')) > MAX_AWAITED_START_DELAY_MS;

const actionText = ({ id, key, node }: Action): string => `\tAction ${id}: ${key}${node ? `\ton ${node.name}` : ''}`;

/**
 * Whether an operation is under way. A recurring monitor that has failed stays so in the history:
 * nobody waits for it.
 */
function isUnderWay({ cib, actions }: Cluster): boolean {
  // History names the instances of anonymous clones without their numbers.
  const postponed = new Set(actions.filter(isPostponed).flatMap(({ key }) => [key, key.replace(/:\d+/, '')]));
  const entries = [...(cib.child('status')?.walk() ?? [])].filter(({ name }) => name === 'lrm_rsc_op');
  const failed = new Set(entries.filter(({ id }) => id?.endsWith('_last_failure_0')).map(keyOf));
  return entries.some((entry) => {
    if (entry.get('rc-code') !== '193') return false;
    if (entry.get('operation') !== 'monitor' || (entry.get('interval') ?? '0') === '0') return true;
    const key = keyOf(entry);
    return key === undefined || !(failed.has(key) || postponed.has(key));
  });
}

const keyOf = (entry: Element): string | undefined => entry.get('operation_key');
