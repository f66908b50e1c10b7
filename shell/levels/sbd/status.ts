import { nodeError, onEach } from '../../../lib/hosts/fanout.js';
import { list, maybe, object, oneOf, text, type ValueOf } from '../../../lib/shape/shape.js';
import { nothing } from '../../grammar/argument.js';
import { type CommandResult, command } from '../../level.js';
import { linesText } from '../../result.js';
import { type SbdState, sbdState } from './state.js';

/** SBD on a node. */
type NodeSbd = Status['nodes'][number];

const STATUS_OUTPUT = object({
  type: oneOf(['disk', 'watchdog']),
  devices: list('device', text()),
  nodes: list(
    'node',
    object({
      node: text(),
      active: text(),
      enabled: text(),
      since: maybe(text()),
      watchdog: maybe(
        object({ device: text(), driver: text(), threshold: text('Kernel watchdog timeout in seconds') }),
      ),
    }),
  ),
});
type Status = ValueOf<typeof STATUS_OUTPUT>;

const BUSY = /\[\d+\] (\/dev\/\S+)\nIdentity: Busy: .*sbd.*\nDriver: (.*)/;

async function nodeStatus(state: SbdState, node: string): Promise<NodeSbd> {
  const { services, runner } = state;
  const { active, enabled } = await services.state(node, 'sbd');
  const property = active === 'active' ? 'ActiveEnterTimestamp' : 'ActiveExitTimestamp';
  const since = await runner.run(node, ['systemctl', 'show', 'sbd.service', `--property=${property}`, '--value']);
  const [, device, driver] = BUSY.exec((await runner.run(node, ['sbd', 'query-watchdog'])).stdout) ?? [];
  const threshold = (await runner.read(node, '/proc/sys/kernel/watchdog_thresh'))?.toString().trim() ?? 'N/A';
  return {
    node,
    active,
    enabled,
    ...(since.status === 0 && since.stdout.trim() !== '' ? { since: since.stdout.trim() } : {}),
    ...(device !== undefined && driver !== undefined ? { watchdog: { device, driver, threshold } } : {}),
  };
}

export const STATUS = command({
  name: 'status',
  summary: 'Show the state of SBD on the nodes',
  effect: 'inspects',
  grammar: nothing,
  output: STATUS_OUTPUT,
  async run(_, session): Promise<CommandResult<Status>> {
    const state = await sbdState(session);
    const results = await onEach(state.nodes, (node) => nodeStatus(state, node));
    return {
      value: {
        type: state.devices.length > 0 ? 'disk' : 'watchdog',
        devices: state.devices,
        nodes: results.flatMap((result) => (result.ok ? [result.value] : [])),
      },
      messages: results.flatMap((result) =>
        result.ok ? [] : [{ level: 'error' as const, text: nodeError(result.node, result.error) }],
      ),
      failed: results.some(({ ok }) => !ok),
    };
  },
  render: {
    text({ type, nodes }: Status) {
      const services = nodes.map(({ node, active, enabled, since = 'N/A' }) => [
        node,
        active === 'active' ? 'YES' : 'NO',
        enabled === 'enabled' ? 'YES' : 'NO',
        `${active === 'active' ? 'active' : 'disactive'} since: ${since}`,
      ]);
      const watchdogs = nodes.map(({ node, watchdog }) =>
        watchdog ? [node, watchdog.device, watchdog.driver, watchdog.threshold] : [node, 'N/A', 'N/A', 'N/A'],
      );
      return linesText([
        `# Type of SBD:\n${type === 'disk' ? 'Disk-based' : 'Diskless'} SBD configured\n`,
        `# Status of sbd.service:\n${rows([['Node', 'Active', 'Enabled', 'Since'], ...services])}`,
        `# Watchdog info:\n${rows([['Node', 'Device', 'Driver', 'Kernel Timeout'], ...watchdogs])}`,
      ]);
    },
  },
});

/** Pads each column but the last to its widest cell plus two spaces. */
function rows(cells: readonly (readonly string[])[]): string {
  const widths = (cells[0] ?? []).map((_, at) => Math.max(...cells.map((row) => (row[at] ?? '').length)) + 2);
  return cells
    .map((row) => `${row.map((cell, at) => (at === row.length - 1 ? cell : cell.padEnd(widths[at] ?? 0))).join('|')}\n`)
    .join('');
}
