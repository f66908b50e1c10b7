import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import { CibError } from '../../../cib/result/error.js';
import { formatInterval } from '../../../cib/time/interval.js';
import { stampText } from '../../../cib/time/text.js';
import { Configuration } from '../../../lib/editing/workspace.js';
import type { LoggedFailure, ResourceLogs } from '../../../lib/history/live/resource-logs.js';
import { list, maybe, number, object, text } from '../../../lib/shape/shape.js';
import type { Grammar } from '../../grammar/argument.js';
import { withRange, wordsBeforeRange } from '../../grammar/time-range.js';
import { type CommandResult, command } from '../../level.js';
import { linesText } from '../../result.js';
import { NODE, RESOURCE } from '../arguments.js';
import { currentCib } from '../schedule.js';
import { secretNames } from '../secrets.js';
import { resourceIds } from '../selector.js';

const DEFAULT_COUNT = 5;
const MAX_COUNT = 100;

function readCount(given: string): number {
  if (/^[1-9]\d*$/.test(given) && Number(given) <= MAX_COUNT) return Number(given);
  throw new CibError('EINVAL', `Invalid count '${given}': expected 1 to ${MAX_COUNT}`);
}

const WORDS: Grammar<string[]> = {
  usage: '[<rsc> ...] [<node>] [<count>]',
  read(reader, session) {
    const words = wordsBeforeRange({ ...RESOURCE, unlisted: /./ }).read(reader, session);
    if (words.length > 0) reader.expect(NODE);
    return words;
  },
};

/** The first word is a resource even if a remote node has its name. */
function splitWords(cluster: Cluster, words: readonly string[]) {
  const names = [...words];
  const isNode = (text: string | undefined): boolean => findNode(cluster, text) !== undefined;
  const last = names.at(-1) ?? '';
  const followsNode = names.length > 2 && isNode(names.at(-2));
  const isCount = /^\d+$/.test(last)
    ? followsNode || !cluster.nodesByName.has(last)
    : followsNode && !isNode(last) && !cluster.resourcesById.has(last);
  const count = isCount ? readCount(names.pop() as string) : undefined;
  const node = names.length > 1 && isNode(names.at(-1)) ? names.pop() : undefined;
  return { names, node, count };
}

function failureLines({
  resource,
  node,
  operation,
  interval_ms,
  time,
  result,
  reason,
  output,
}: LoggedFailure): string[] {
  const seconds = Date.parse(time) / 1000;
  const once = operation === 'monitor' ? 'probe' : operation;
  const what = interval_ms > 0 ? `${operation} (every ${formatInterval(interval_ms)})` : once;
  const lines = output?.length === 0 ? ['(no output)'] : (output ?? ['(output not available)']);
  return [
    `${stampText(seconds)} ${what} of ${resource} on ${node} failed: ${result}${reason ? ` (${reason})` : ''}`,
    ...lines.map((line) => `  ${line}`),
  ];
}

const noFailuresText = (resource: string, unavailable: readonly string[]): string =>
  `No failed operations of ${resource} found in the CIB${unavailable.length === 0 ? ' or the event logs' : '; the event logs that could not be read may have some'}`;

const logsText = ({ resource, failures, journals, unavailable }: ResourceLogs): string =>
  linesText([
    ...(failures.length === 0 ? [noFailuresText(resource, unavailable)] : failures.flatMap(failureLines)),
    ...journals.map(({ node, command }) => `Journal on ${node}: ${command}`),
  ]);

export const LOGS = command({
  name: 'logs',
  later: true,
  readsStatus: true,
  summary: 'Show the output of recent failed operations',
  help: `Shows the last ${DEFAULT_COUNT} failures, or <count>, from all nodes or one, even after a cleanup. With --since, it shows up to ${MAX_COUNT}. A group, clone, bundle or tag includes its members; the default is all resources. For a systemd unit, also shows the journalctl command to run.\n\nThe output comes from the event logs, which only root and hacluster may read. Without them, as on Pacemaker, the failures in the CIB are shown without output.`,
  examples: ['logs web', 'logs web 20', 'logs web beta 1', 'logs --since 1h'],
  effect: 'inspects',
  grammar: withRange(WORDS, {}),
  async run({ input: words, range }, session): Promise<CommandResult<ResourceLogs>> {
    const { resourceLogs } = await import('../../../lib/history/live/resource-logs.js');
    const { unpack } = await import('../../../cib/cluster/unpack.js');
    const cluster = unpack(await currentCib(session), { now: session.now().getTime() });
    const { names, node, count = range.since === undefined ? DEFAULT_COUNT : MAX_COUNT } = splitWords(cluster, words);
    const ids =
      names.length > 0 ? resourceIds(new Configuration(cluster.cib), names) : cluster.resources.map(({ id }) => id);
    const context = {
      ...session.daemons('crm'),
      env: session.env,
      cib: () => session.cib(),
      runner: () => session.runner(),
    };
    const value = await resourceLogs(context, cluster, {
      resource: names.join(', ') || 'any resource',
      ids,
      node,
      count,
      range,
      secretNames: await secretNames(session),
    });
    return { value, messages: value.unavailable.map((text) => ({ level: 'warning', text })) };
  },
  output: object({
    resource: text(),
    failures: list(
      'failure',
      object({
        resource: text(),
        node: text(),
        operation: text(),
        interval_ms: number(),
        time: text('ISO 8601'),
        result: text(),
        reason: maybe(text('Exit reason')),
        output: maybe(list('line', text(), 'Absent if only the CIB records the failure')),
      }),
      'Oldest first',
    ),
    journals: list(
      'journal',
      object({ node: text(), command: text() }),
      'Commands that show the journals of systemd units',
    ),
    unavailable: list('reason', text(), 'Why event logs could not be read'),
  }),
  render: { text: logsText },
});
