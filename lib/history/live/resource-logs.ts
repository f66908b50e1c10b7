/** A resource's recent failed operations with their output, from the event logs and the CIB. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import { CibError } from '../../../cib/result/error.js';
import { withClient } from '../../clients/with-client.js';
import type { SetupContext } from '../../hosts/context.js';
import { type ActionRecord, type FailureSearch, isSelected, MAX_FOUND_LENGTH } from '../../os/logging/event-search.js';
import { subjectNamed } from '../../services/explain/subject.js';
import { failureRows } from '../../status/rows/rows.js';
import { isWithin, type TimeRange } from '../range.js';
import { type EventContext, openEventAccess, reasonOf, requireLive } from './access.js';
import { type JournalCommand, journalCommands } from './journals.js';
import { MAX_LINES, type Quote, quoting } from './quote.js';
import { inTime, type NodeFailures, problemText, searchByLogin, searchNode } from './search.js';

export interface LoggedFailure {
  readonly resource: string;
  readonly node: string;
  readonly operation: string;
  readonly interval_ms: number;
  /** ISO 8601. */
  readonly time: string;
  readonly result: string;
  readonly reason?: string | undefined;
  /** Absent if only the CIB records the failure. */
  readonly output?: readonly string[];
}

export interface ResourceLogs {
  readonly resource: string;
  /** Oldest first. */
  readonly failures: readonly LoggedFailure[];
  /** For systemd units, on the nodes where they run or have failed. */
  readonly journals: readonly JournalCommand[];
  /** Why event logs could not be read. */
  readonly unavailable: readonly string[];
}

export interface LogsRequest {
  /** As the user has named the resources. */
  readonly resource: string;
  /** Their ids, unless `resource` is one. */
  readonly ids?: readonly string[];
  readonly range?: TimeRange;
  readonly node?: string | undefined;
  readonly count: number;
  readonly secretNames?: RegExp | undefined;
}

type LogsContext = EventContext & Pick<SetupContext, 'runner'>;

/** @throws CibError `ENXIO` for an unknown resource or node */
export async function resourceLogs(
  context: LogsContext,
  cluster: Cluster,
  request: LogsRequest,
): Promise<ResourceLogs> {
  const { resource, count, range = {} } = request;
  const node = findNode(cluster, request.node)?.name;
  if (request.node !== undefined && node === undefined) throw new CibError('ENXIO', `node ${request.node} not found`);
  const subjects = (request.ids ?? [resource]).map((id) => ({ id, primitives: subjectNamed(cluster, id)?.primitives }));
  const primitives = [...new Set(subjects.flatMap((each) => each.primitives ?? []))];
  const ids = new Set(subjects.flatMap((each) => each.primitives?.map(({ id }) => withoutInstance(id)) ?? each.id));
  const selectors = [...ids].map((id) => ({ resource: id, node }));
  // Nodes search from the newest event, and know no range. Their limit of size ends a long search.
  const searched = range.until === undefined ? count : Number.MAX_SAFE_INTEGER;
  const search = { of: 'action', selectors, count: searched, maxLines: MAX_LINES } as const;
  const { events, unavailable } = await searchCluster(context, search);
  // The logs outlast a resource, such as one that a rollback has removed.
  const missing = subjects.find(
    ({ id, primitives }) => !primitives && !events.some((event) => isSelected(event, { resource: id })),
  );
  if (missing)
    throw new CibError('ENXIO', `resource ${missing === subjects[0] ? '' : 'or node '}${missing.id} not found`);
  const quote = quoting(cluster.cib.child('configuration'), request.secretNames);
  const onlyInCib = failuresInCib(cluster, quote).filter(
    (failure) =>
      ids.has(withoutInstance(failure.resource)) &&
      (node ?? failure.node) === failure.node &&
      !isLogged(failure, events),
  );
  const failures = [...events.map((event) => failureOf(event, quote)), ...onlyInCib]
    .filter(({ time }) => isWithin(Date.parse(time), range))
    .sort((a, b) => Date.parse(a.time) - Date.parse(b.time))
    .slice(-count);
  const periods = failures.map(({ resource, node, time, interval_ms }) => {
    // An event has the time of the operation's end, and the CIB that of its start.
    const took = events.find((event) => event.time === time && event.resource === resource)?.took ?? 0;
    return { resource, node, since: Date.parse(time) - took - interval_ms };
  });
  return { resource, failures, journals: await journalCommands(context, primitives, periods, node), unavailable };
}

async function searchCluster(
  context: LogsContext,
  search: FailureSearch,
): Promise<{ events: ActionRecord[]; unavailable: string[] }> {
  try {
    await requireLive(context);
    const results = await withClient(openEventAccess(context), async (access) => {
      const { sources } = await inTime(access.request({ kind: 'events-sources' }));
      return Promise.all(
        sources.map((source) =>
          source.state === 'unsupported'
            ? searchByLogin(context, source.node, search)
            : searchNode(access, source, search).then((found) => ({ ...found, isCut: isCut(found, search) })),
        ),
      );
    });
    const events = results.flatMap((result) => result.events).filter((event) => event.kind === 'action');
    return {
      events: distinct(events),
      unavailable: results.flatMap((result) => {
        if (result.problem !== undefined) return problemText(result);
        return 'isCut' in result && result.isCut ? cutText(result) : [];
      }),
    };
  } catch (error) {
    return { events: [], unavailable: [reasonOf(error)] };
  }
}

/** Whether the node's size limit may have left out requested failures. Those from its own log come first. */
function isCut({ events }: NodeFailures, { count }: FailureSearch): boolean {
  let length = 0;
  for (const event of events.slice(0, count - 1)) length += JSON.stringify(event).length;
  return length >= MAX_FOUND_LENGTH;
}

const cutText = ({ node }: NodeFailures): string =>
  `older failures in the event log of ${node} may be missing: a search returns about ${MAX_FOUND_LENGTH / 1024} KiB; see \`crm history resource\``;

/** Every controller has a copy of a recent failure, with less output and a slightly different time. */
function distinct(events: ActionRecord[]): ActionRecord[] {
  const keyOf = ({
    resource,
    target,
    action,
    interval,
    transition,
    result,
    took,
    changedAt,
    time,
  }: ActionRecord): string =>
    JSON.stringify([resource, target, action, interval, transition, result, took, changedAt ?? time]);
  const longestLast = events.sort((a, b) => (a.output?.length ?? 0) - (b.output?.length ?? 0));
  return [...new Map(longestLast.map((event) => [keyOf(event), event])).values()];
}

const failureOf = (
  { resource, target, action, interval, time, result, reason, output }: ActionRecord,
  quote: Quote,
): LoggedFailure => ({
  resource,
  node: target,
  operation: action,
  interval_ms: interval,
  time,
  result,
  reason: quote(reason, 1)[0],
  output: quote(output, MAX_LINES),
});

const failuresInCib = (cluster: Cluster, quote: Quote): LoggedFailure[] =>
  failureRows(cluster, {}).map(({ resource, node, operation, interval_ms, time, result, reason }) => ({
    resource,
    node,
    operation,
    interval_ms,
    time: new Date(time ?? 0).toISOString(),
    result,
    reason: quote(reason ?? '', 1)[0],
  }));

const isLogged = (
  { resource, node, operation, interval_ms, time }: LoggedFailure,
  events: readonly ActionRecord[],
): boolean =>
  events.some((event) =>
    isSelected(event, { resource, node, action: operation, intervalMs: interval_ms, time: Date.parse(time) }),
  );
