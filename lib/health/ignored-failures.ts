/** Monitor failures within `max-fail-ignore` are not in the CIB, only in the event log of the resource's node. */
import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { toleranceText, toleratingMonitors } from '../../cib/cluster/operations/tolerance.js';
import { CibError } from '../../cib/result/error.js';
import type { SetupContext } from '../hosts/context.js';
import { describeIgnored, EVENTS_FILE } from '../os/logging/events.js';
import type { Explanation } from '../scheduler/explain/explanation.js';
import { parseEvent } from './collect/events.js';

const SHOWN_FAILURES = 3;
/** The node's own environment decides where its log is. */
const READ_EVENTS = `directory=/var/log/pacemaker
[ -z "$METRONOME_DIR" ] || directory=\${METRONOME_DIR%%:*}/log
grep -aF '"kind":"ignored"' "$directory/${EVENTS_FILE}" || [ $? = 1 ]`;

/** Adds lines on the tolerance of each primitive of an explanation, and on its latest ignored failures. */
export async function withIgnoredFailures(
  context: SetupContext,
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

async function failuresOn(context: SetupContext, node: string, resource: string): Promise<string[]> {
  try {
    const { status, stdout, stderr } = await (await context.runner()).run(node, ['sh', '-c', READ_EVENTS]);
    if (status !== 0) throw new CibError('EIO', stderr.trim());
    return stdout
      .split('\n')
      .flatMap(parseEvent)
      .flatMap((event) =>
        event.kind === 'ignored' && withoutInstance(event.resource) === resource
          ? [`${event.time} ${node}: ${describeIgnored(event)}`]
          : [],
      )
      .slice(-SHOWN_FAILURES);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return [`cannot read the ignored failures on ${node}: ${error.message}`];
  }
}
