/** Adds what crm_mon's text omits, and leads from the status to the command that explains a failure. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { isMaskedProbe } from '../../../cib/cluster/history/operation.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import { isLasting, type Wait } from '../../../cib/cluster/waits/wait.js';
import { noticeTime } from '../../../cib/document/notices.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import { queryCib, requireVisibleRoot } from '../../../lib/clients/cib/find.js';
import { withClient } from '../../../lib/clients/with-client.js';
import { type EventContext, openEventAccess } from '../../../lib/history/live/access.js';
import { fencingHistory, fencingOutputs, unresolvedFailures } from '../../../lib/history/live/failed-fencing.js';
import { failedStops } from '../../../lib/history/live/failed-stops.js';
import { outputLines } from '../../../lib/services/explain/output-text.js';
import { statusNotices } from '../../../lib/status/notices.js';

const MAX_NAMED = 3;

/** @throws CibError */
export async function statusHints(
  context: EventContext,
  waits: readonly Wait[],
  now: number,
  secretNames?: RegExp,
): Promise<string[]> {
  return (await Promise.all([fencingHints(context, secretNames), clusterHints(context, waits, now)])).flat();
}

async function fencingHints(context: EventContext, secretNames: RegExp | undefined): Promise<string[]> {
  const history = (await fencingHistory(context).catch(ignoreCibError)) ?? [];
  return outputLines(await fencingOutputs(context, unresolvedFailures(history).slice(0, MAX_NAMED), secretNames));
}

async function clusterHints(context: EventContext, waits: readonly Wait[], now: number): Promise<string[]> {
  const { root } = await upgradeConfigured(requireVisibleRoot(await queryCib(await context.cib())));
  const cluster = unpack(root, { now, noCounts: true });
  return [...statusNotices(cluster), ...maintenanceHints(cluster), ...(await resourceHints(context, cluster, waits))];
}

/** As in Pacemaker, the list of nodes shows only the standby of a node that is in both modes. */
const maintenanceHints = ({ nodes }: Cluster): string[] =>
  nodes
    .filter(({ online, standby, maintenance }) => online && standby && maintenance)
    .map(({ name }) => `${name} is also in maintenance mode, so standby does not move its resources.`);

async function resourceHints(context: EventContext, cluster: Cluster, waits: readonly Wait[]): Promise<string[]> {
  const primitives = primitivesOf(cluster);
  const idsOf = (some: typeof primitives): Set<string> => new Set(some.map(({ id }) => withoutInstance(id)));
  const active = idsOf(primitives.filter(({ activeNodes }) => activeNodes.length > 0));
  const failed = cluster.failedOperations.flatMap((entry) => {
    const id = withoutInstance(entry.get('rsc-id') ?? '');
    return isMaskedProbe(entry) && active.has(id) ? [] : [id];
  });
  const stops = await withClient(openEventAccess(context), (access) =>
    failedStops(context, access, cluster, idsOf(primitives)),
  ).catch(ignoreCibError);
  const erased = (stops ?? [])
    .map(({ stop }) => stop)
    .filter(({ resource }) => !failed.includes(withoutInstance(resource)));
  const slow = waits.filter(isLasting).flatMap(({ resource }) => resource ?? []);
  const [first, ...others] = new Set([...slow, ...failed, ...erased.map(({ resource }) => withoutInstance(resource))]);
  if (first === undefined) return [];
  const names = [...others.slice(0, MAX_NAMED), ...(others.length > MAX_NAMED ? ['...'] : [])].join(', ');
  return [
    ...erased
      .slice(0, MAX_NAMED)
      .map(
        ({ resource, target, time }) =>
          `The stop of ${resource} on ${target} failed at ${noticeTime(Date.parse(time))}.`,
      ),
    `For the cause, run \`crm resource why ${first}\`${names && ` (also for ${names})`}.`,
  ];
}
