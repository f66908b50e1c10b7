/** Controls the services of the node being patched, and reboots it. */
import type { Node } from '../../cib/cluster/model/node.js';
import { ignoreCode } from '../../cib/result/error.js';
import { parseLeniently } from '../corosync/document.js';
import { unitsToStart } from '../corosync/stack.js';
import type { SetupContext } from '../hosts/context.js';
import { runOrThrow, type Setup } from '../hosts/setup.js';
import { isLab } from '../os/lab.js';
import { HostError } from '../os/processes/host-error.js';
import { isStopped } from '../os/processes/services.js';
import type { HostState } from './machine.js';
import { addressOf } from './nodes.js';

const REMOTE = 'pacemaker_remote';
/** The nodes of a lab share the kernel of their host, which must never be rebooted. */
const REBOOT = '[ -z "$METRONOME_DIR$METRONOME_NODE" ] && [ -d /run/systemd/system ] && systemctl reboot';
const IDENTIFY = 'id -u; uname -n; [ -d /run/systemd/system ]; echo $?; command -v flock && command -v setsid';

/** True for both loopback labs and labs with separate machines. */
export const runsInLab = ({ env }: SetupContext): boolean =>
  isLab(env) || Boolean(env['METRONOME_LAB'] && env['METRONOME_FENCE_AGENTS']);

/**
 * Checks that a node can be patched with the caller's own rights.
 * @returns its host name
 * @throws CibError
 */
export async function checkHost({ context, runner }: Setup, node: Node, isReboot: boolean): Promise<string> {
  const { status, stdout } = await runner.run(addressOf(node), ['sh', '-c', IDENTIFY]);
  const [uid, hostname = '', lacksSystemd] = stdout.split('\n');
  if (uid !== '0' && !isLab(context.env))
    throw new HostError('EPERM', node.name, `patching requires root, but commands run there as user ${uid}`);
  if (status !== 0) throw new HostError('ENOENT', node.name, 'flock or setsid not found: install util-linux');
  if (isReboot && lacksSystemd !== '0' && !runsInLab(context))
    throw new HostError('ENOTSUP', node.name, '--reboot requires systemd');
  return hostname;
}

export async function stackState({ services, hosts }: Setup, node: Node): Promise<HostState['stack']> {
  const host = addressOf(node);
  const units = node.remote ? [REMOTE] : unitsToStart(parseLeniently(await hosts.readConfiguration(host)));
  const states = await Promise.all(units.map((unit) => services.state(host, unit)));
  if (states.every(({ active }) => active === 'active')) return 'running';
  return states.every(isStopped) ? 'stopped' : 'partial';
}

/**
 * @param findObstacle asked before Corosync stops, since another node may have been lost while Pacemaker did
 * @returns the obstacle, if Corosync keeps running
 */
export async function stopStack(
  { services, hosts }: Setup,
  node: Node,
  findObstacle: () => Promise<string | undefined>,
): Promise<string | undefined> {
  if (node.remote) {
    await services.stop(addressOf(node), REMOTE);
    return undefined;
  }
  await hosts.stop(node.name, 'pacemaker');
  const obstacle = await findObstacle();
  if (!obstacle) await hosts.stop(node.name, 'corosync');
  return obstacle;
}

export const startStack = ({ services, hosts }: Setup, node: Node): Promise<void> =>
  node.remote ? services.start(addressOf(node), REMOTE) : hosts.start(node.name);

/** Returns once the reboot is requested. */
export async function reboot(setup: Setup, node: Node): Promise<void> {
  const ran = runsInLab(setup.context)
    ? runOrThrow(setup, undefined, ['fence_lab', '--action=reboot', `--plug=${node.name}`])
    : runOrThrow(setup, addressOf(node), ['sh', '-c', REBOOT]);
  // The node may close the connection before it answers.
  await ran.catch(ignoreCode('ENOTCONN'));
}
