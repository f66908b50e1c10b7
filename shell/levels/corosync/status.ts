import { isTrue } from '../../../cib/options/boolean.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { valuesAt } from '../../../lib/corosync/document.js';
import { hasDevice } from '../../../lib/corosync/stack.js';
import { nodesOf } from '../../../lib/editing/edits.js';
import { readConfiguration } from '../../../lib/hosts/corosync/file.js';
import type { Host } from '../../../lib/hosts/runner.js';
import { isActive, servicesBy } from '../../../lib/os/processes/services.js';
import { text } from '../../../lib/shape/shape.js';
import { choice, optional } from '../../grammar/argument.js';
import { type CommandResult, command } from '../../level.js';
import { linesText } from '../../result.js';
import type { Session } from '../../session.js';
import { wholeCib } from '../schedule.js';

/** A status command, its host, and the exit statuses that count as success. */
interface StatusQuery {
  readonly argv: readonly string[];
  readonly host?: Host;
  readonly okStatuses?: readonly number[];
  /** The nodes and their ids are shown first. */
  readonly nodes?: boolean;
}

function requireQdeviceConfig(session: Session): ReturnType<typeof readConfiguration> {
  const root = readConfiguration(session.env);
  if (!hasDevice(root)) throw new CibError('ENXIO', 'QDevice/QNetd not configured!');
  return root;
}

const QUERIES = {
  ring: () => ({ argv: ['corosync-cfgtool', '-s'] }),
  // corosync-quorumtool exits with 2 if there is no quorum.
  quorum: () => ({ argv: ['corosync-quorumtool', '-s'], okStatuses: [0, 2], nodes: true }),
  qdevice: (session) => {
    requireQdeviceConfig(session);
    return { argv: ['corosync-qdevice-tool', '-sv'], nodes: true };
  },
  qnetd: (session) => {
    const root = requireQdeviceConfig(session);
    const [name] = valuesAt(root, 'totem.cluster_name');
    if (name === undefined) throw new CibError('ENXIO', 'cluster_name not configured!');
    const [host] = valuesAt(root, 'quorum.device.net.host');
    if (host === undefined) throw new CibError('ENXIO', 'host for qnetd not configured!');
    return { argv: ['corosync-qnetd-tool', '-lv', '-c', name], host, nodes: true };
  },
  cpg: () => ({ argv: ['corosync-cpgtool', '-e'] }),
} satisfies Record<string, (session: Session) => StatusQuery>;

async function runQuery(session: Session, { argv, host, okStatuses = [0], nodes }: StatusQuery): Promise<string> {
  const { status, stdout, stderr } = await (await session.runner()).run(host, argv);
  if (!okStatuses.includes(status)) {
    throw new CibError('EIO', stderr.trim() || stdout.trim() || `${argv[0]} exited with status ${status}`);
  }
  return `${nodes ? await nodeLines(session) : ''}${stdout}\n`;
}

async function nodeLines(session: Session): Promise<string> {
  const cib = await wholeCib(session).catch(ignoreCibError);
  const stateOf = (node: Element): string => {
    if (node.get('type') === 'remote') return 'remote';
    const since = cib?.child('status')?.child('node_state', node.id)?.get('in_ccm');
    return isTrue(since) || Number(since) > 0 ? 'member' : 'lost';
  };
  const lines = cib && nodesOf(cib).map((node) => `${node.id} ${node.get('uname')} ${stateOf(node)}`);
  return lines ? linesText([...lines, '']) : '';
}

export const STATUS = command({
  name: 'status',
  summary: 'Show the state of Corosync',
  help: 'Shows the status of the links (`ring`), quorum, the quorum device (qdevice), its server (qnetd) or the CPG groups.',
  examples: ['status', 'status quorum'],
  effect: 'inspects',
  grammar: optional(choice('ring', 'quorum', 'qdevice', 'qnetd', 'cpg')),
  async run(which = 'ring', session): Promise<CommandResult<string>> {
    const services = servicesBy(await session.runner());
    if (!(await isActive(services, undefined, 'corosync'))) {
      throw new CibError('ENOTCONN', 'corosync.service is not running!');
    }
    return { value: await runQuery(session, QUERIES[which](session)) };
  },
  output: text('Output of the Corosync tool'),
});
