/** Monitor failures within `max-fail-ignore` are not in the CIB, only in the event log of the resource's node. */
import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { toleranceText, toleratingMonitors } from '../../cib/cluster/operations/tolerance.js';
import { ignoreCibError } from '../../cib/result/error.js';
import { withClient } from '../clients/with-client.js';
import { type EventContext, openEventAccess } from '../history/live/access.js';
import { searchByLogin, searchNode } from '../history/live/search.js';
import type { SetupContext } from '../hosts/context.js';
import type { FailureSearch } from '../os/logging/event-search.js';
import { describeIgnored } from '../os/logging/events.js';
import type { Explanation } from '../services/explain/explanation.js';

const SHOWN_FAILURES = 3;

/** With a runner, it logs in to a node whose log the daemons cannot supply. */
export type LogContext = EventContext & Partial<Pick<SetupContext, 'runner'>>;

/** Adds lines on the tolerance of each primitive of an explanation, and on its latest ignored failures. */
export async function withIgnoredFailures(
  context: LogContext,
  cluster: Cluster,
  explanation: Explanation,
): Promise<Explanation> {
  const ids = new Set(explanation.standings.map(({ resource }) => withoutInstance(resource)));
  const lines: string[] = [];
  for (const primitive of primitivesOf(cluster)) {
    const id = withoutInstance(primitive.id);
    const monitors = ids.has(id) ? toleratingMonitors(primitive) : [];
    lines.push(...monitors.map((each) => toleranceText(id, each)));
    if (monitors.length === 0 || (await context.cib()).backend !== 'live') continue;
    for (const { name } of primitive.activeNodes) lines.push(...(await failuresOn(context, name, id)));
  }
  return lines.length > 0 ? { ...explanation, tolerance: [...new Set(lines)] } : explanation;
}

async function failuresOn(context: LogContext, node: string, resource: string): Promise<string[]> {
  const search: FailureSearch = { of: 'ignored', selectors: [{ resource }], count: SHOWN_FAILURES };
  const relayed = await withClient(openEventAccess(context), (access) =>
    searchNode(access, { node, state: 'ready' }, search),
  ).catch(ignoreCibError);
  const runner = context.runner?.bind(context);
  const isRelayed = relayed && relayed.problem === undefined;
  const { events = [], problem } =
    (isRelayed || !runner ? relayed : await searchByLogin({ runner }, node, search)) ?? {};
  if (problem !== undefined) return [`cannot read the ignored failures on ${node}: ${problem}`];
  return events
    .flatMap((event) => (event.kind === 'ignored' ? [`${event.time} ${node}: ${describeIgnored(event)}`] : []))
    .reverse();
}
