/** The commands that show the journals of a resource's systemd units. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { groupBy } from '../../../cib/order/lists.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import { unitName } from '../../agents/list.js';
import type { SetupContext } from '../../hosts/context.js';
import { shellLine } from '../../os/processes/shell-line.js';

export interface JournalCommand {
  readonly node: string;
  readonly command: string;
}

export interface FailurePeriod {
  readonly resource: string;
  readonly node: string;
  /** When the resource was last known to work, in milliseconds since 1970. */
  readonly since: number;
}

type JournalContext = Pick<SetupContext, 'runner'>;

/** The lines just before a failure often explain it. */
const LEAD_MS = 60_000;

/**
 * One command for each unit and each node where it runs or has failed.
 * @param failures oldest first
 * @param only a node's name
 */
export async function journalCommands(
  context: JournalContext,
  primitives: readonly Primitive[],
  failures: readonly FailurePeriod[],
  only: string | undefined,
): Promise<JournalCommand[]> {
  const units = primitives.filter(({ agent }) => ['systemd', 'service'].includes(agent.class.toLowerCase()));
  const commands: JournalCommand[] = [];
  for (const [unit, instances] of groupBy(units, ({ agent }) => unitName(agent.type))) {
    const ids = new Set(instances.map(({ id }) => withoutInstance(id)));
    const failed = failures.filter(({ resource }) => ids.has(withoutInstance(resource)));
    const active = instances.flatMap(({ activeNodes }) => activeNodes.map(({ name }) => name));
    const selection = await selectionOf(context, unit);
    for (const node of only === undefined ? new Set([...failed.map((each) => each.node), ...active]) : [only]) {
      const last = failed.findLast((each) => each.node === node);
      // `-e` shows only the present boot, and a failure may have got the node fenced.
      const period = last ? ['--since', timeText(last.since - LEAD_MS)] : ['-e'];
      commands.push({ node, command: shellLine(['journalctl', ...period, ...selection]) });
    }
  }
  return commands;
}

const timeText = (time: number): string =>
  `${new Date(Math.max(0, time)).toISOString().slice(0, 19).replace('T', ' ')} UTC`;

/** journalctl knows neither a unit's aliases nor its namespace. This host's systemd stands in for that of any node. */
async function selectionOf(context: JournalContext, unit: string): Promise<string[]> {
  const show = ['systemctl', 'show', '--property=Id,LogNamespace', '--', unit];
  const shown = await context
    .runner()
    .then((runner) => runner.run(undefined, show))
    .catch(ignoreCibError);
  const property = (name: string): string | undefined =>
    new RegExp(`^${name}=(.+)$`, 'm').exec(shown?.stdout ?? '')?.[1];
  const namespace = property('LogNamespace');
  return ['-u', property('Id') ?? unit, ...(namespace === undefined ? [] : [`--namespace=+${namespace}`])];
}
