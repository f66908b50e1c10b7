/** Adds to an explanation the output of the failed and slow operations behind it. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { Exit, intervalOf, isMaskedProbe } from '../../../cib/cluster/history/operation.js';
import { exitOf } from '../../../cib/cluster/history/record.js';
import { timeOf } from '../../../cib/cluster/history/running.js';
import { topResource } from '../../../cib/cluster/model/relations.js';
import { Role } from '../../../cib/cluster/model/role.js';
import type { PresentCluster } from '../../../cib/cluster/model/tense.js';
import { operationName } from '../../../cib/cluster/operations/key.js';
import type { Wait } from '../../../cib/cluster/waits/wait.js';
import { noticeTime } from '../../../cib/document/notices.js';
import { groupBy } from '../../../cib/order/lists.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { isSameName } from '../../clients/membership/registry.js';
import { withClient } from '../../clients/with-client.js';
import { type ActionRecord, isSelected } from '../../os/logging/event-search.js';
import type { Explanation, OperationOutput } from '../../services/explain/explanation.js';
import { destinationOf, subjectNamed } from '../../services/explain/subject.js';
import { type EventAccess, type EventContext, openEventAccess } from './access.js';
import { fencingHistory, fencingOutputs, unresolvedFailures } from './failed-fencing.js';
import { failedStops } from './failed-stops.js';
import { type FailedOperation, failureOutputs } from './outputs.js';
import { QUOTED_LINES, type Quote, quoting } from './quote.js';
import { QUOTE_TIMEOUT_MS, searchNode } from './search.js';

/** More would push the cause off the first screen. */
const MAX_OUTPUTS = 2;
const MAX_LOOKUPS = 16;

/** Adds nothing if there is no event log, or the user may not read it. */
export async function withOutputs(
  context: EventContext,
  cluster: PresentCluster,
  explanation: Explanation,
  secretNames?: RegExp,
): Promise<Explanation> {
  if ((await context.cib()).backend !== 'live') return explanation;
  const quote = quoting(cluster.cib.child('configuration'), secretNames);
  const outputs = await withClient(openEventAccess(context), async (access) => {
    const waits = (explanation.waits ?? []).slice(0, MAX_LOOKUPS);
    const found = await Promise.all([
      outputsOfFencing(context, waits, secretNames),
      ...waits.map((wait) => outputSoFar(access, wait, quote)),
      outputsOfFailures(context, access, cluster, explanation, secretNames),
    ]);
    return mostRelevant(found.flat());
  }).catch(ignoreCibError);
  return outputs?.length ? { ...explanation, outputs } : explanation;
}

/** Equal output from several nodes is quoted once. */
function mostRelevant(outputs: readonly OperationOutput[]): OperationOutput[] {
  // The name of a fence device is news even without lines.
  const shown = [
    ...outputs.filter(({ lines, target }) => lines.length > 0 || target),
    ...outputs.filter((each) => each.unavailable),
  ];
  const groups = groupBy(shown, ({ resource, operation, target, state, lines, unavailable }) =>
    JSON.stringify([resource, operation, target, state, lines, unavailable]),
  );
  return [...groups.values()].slice(0, MAX_OUTPUTS).map((same) => ({
    ...(same[0] as OperationOutput),
    nodes: [...new Set(same.flatMap(({ nodes }) => nodes))].sort(),
  }));
}

async function outputsOfFencing(
  context: EventContext,
  waits: readonly Wait[],
  secretNames: RegExp | undefined,
): Promise<OperationOutput[]> {
  const awaited = waits.filter(({ kind }) => kind === 'fencing' || kind === 'unfencing');
  if (awaited.length === 0) return [];
  const failures = unresolvedFailures((await fencingHistory(context).catch(ignoreCibError)) ?? []).filter(
    ({ target, action }) =>
      awaited.some(({ node = '', kind }) => isSameName(node, target) && (kind === 'unfencing') === (action === 'on')),
  );
  return fencingOutputs(context, failures, secretNames);
}

async function outputSoFar(access: EventAccess, wait: Wait, quote: Quote): Promise<OperationOutput[]> {
  const { resource, node, task, since } = wait;
  if (!resource || !node || !task || !since) return [];
  const search = { of: 'slow', count: 1, selectors: [{ resource }] } as const;
  const [event] = (await searchNode(access, { node, state: 'ready' }, search, QUOTE_TIMEOUT_MS)).events;
  if (event?.kind !== 'slow' || operationName(event.action, 0) !== task) return [];
  // Both times are by that node's clock.
  if (Date.parse(event.time) - event.took < Date.parse(since) - 1000) return [];
  const lines = quote(event.output, QUOTED_LINES);
  return [{ resource, operation: task, nodes: [node], state: 'running', time: since, lines }];
}

/** Its own primitives and, if it does not run, those of its dependencies that do not either. */
function suspectsOf(cluster: PresentCluster, { standings, chain, runs, node }: Explanation): Set<string> {
  const others = runs ? [] : chain.flatMap(({ other }) => subjectNamed(cluster, other)?.primitives ?? []);
  const down = [...groupBy(others, ({ id }) => withoutInstance(id))].filter(([, instances]) =>
    instances.every((instance) => {
      const next = destinationOf(instance);
      if (!next || next.node.name !== (node ?? next.node.name)) return true;
      return topResource(instance).promotable && next.role !== Role.promoted;
    }),
  );
  return new Set([...standings.map(({ resource }) => withoutInstance(resource)), ...down.map(([id]) => id)]);
}

/** Those on the requested node first, then fatal errors, which explain every node, then the latest. */
function failuresInCib(
  cluster: PresentCluster,
  ids: ReadonlySet<string>,
  { node, runs }: Explanation,
): FailedOperation[] {
  const rank = (entry: Element): number =>
    2 * Number(entry.get('uname') === node) + Number(exitOf(entry) === Exit.notConfigured);
  return cluster.failedOperations
    .filter((entry) => !runs || !isMaskedProbe(entry))
    .sort((a, b) => rank(b) - rank(a) || timeOf(b) - timeOf(a))
    .map((entry) => ({
      resource: withoutInstance(entry.get('rsc-id') ?? ''),
      node: entry.get('uname') ?? '',
      action: entry.get('operation') ?? '',
      intervalMs: intervalOf(entry),
      time: 1000 * timeOf(entry),
    }))
    .filter(({ resource }) => ids.has(resource))
    .slice(0, MAX_LOOKUPS);
}

async function outputsOfFailures(
  context: EventContext,
  access: EventAccess,
  cluster: PresentCluster,
  explanation: Explanation,
  secretNames: RegExp | undefined,
): Promise<OperationOutput[]> {
  const quote = quoting(cluster.cib.child('configuration'), secretNames);
  const ids = suspectsOf(cluster, explanation);
  const recorded = failuresInCib(cluster, ids, explanation);
  const [outputs, stops] = await Promise.all([
    failureOutputs(context, recorded, QUOTED_LINES, secretNames),
    failedStops(context, access, cluster, ids),
  ]);
  const erased = stops
    .flatMap(({ trigger, stop }) => (trigger ? [trigger, stop] : [stop]))
    .filter((event) => !recorded.some((failure) => isSelected(event, failure)));
  return [
    ...outputs.map(({ lines, ...problem }, at) => ({
      ...headingOf(recorded[at] as FailedOperation),
      ...problem,
      lines: quote(lines.join('\n'), QUOTED_LINES),
    })),
    ...erased.map((event) => erasedOutput(event, quote)),
  ];
}

const headingOf = ({
  resource,
  node,
  action,
  intervalMs,
  time = 0,
}: FailedOperation): Omit<OperationOutput, 'lines'> => ({
  resource: withoutInstance(resource),
  operation: operationName(action, intervalMs),
  nodes: [node],
  state: 'failed',
  time: noticeTime(time),
});

/** No other part of the explanation has its result. */
const erasedOutput = (event: ActionRecord, quote: Quote): OperationOutput => ({
  ...headingOf({ ...event, node: event.target, intervalMs: event.interval, time: Date.parse(event.time) }),
  result: event.result,
  lines: quote(event.output ?? event.reason ?? event.result, QUOTED_LINES),
});
