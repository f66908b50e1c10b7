import { CibError } from '../../cib/result/error.js';
import { releaseNode } from '../clients/node/release.js';
import { wipe } from '../clients/node/wipe.js';
import { skipStartDelay } from '../clients/sbd/node.js';
import { logDirectories, parseLeniently, type Section } from '../corosync/document.js';
import { COMPONENTS, unitsToStart, unitsToStop } from '../corosync/stack.js';
import { hasQuorum, parseQuorumStatus, withoutNodes } from '../corosync/tally.js';
import { votersIn } from '../corosync/votes.js';
import { accessTo, PATHS, type PcsdHost, type ProgramResult, type ServiceName } from './host.js';
import { USE_FORCE } from './report-text.js';

/** Controls the cluster services on this host. */

export const configurationOf = (host: PcsdHost): Section => parseLeniently(host.read(PATHS.corosync)?.toString('utf8'));

export const nodeNamesOf = (host: PcsdHost): string[] => votersIn(configurationOf(host)).map(({ name }) => name);

const failed = (service: string, verb: string, { output }: ProgramResult): ProgramResult => ({
  status: 1,
  output: `Unable to ${verb} ${service}: ${output.trim()}\n`,
});

async function controlAll(
  host: PcsdHost,
  services: readonly ServiceName[],
  verb: 'start' | 'stop' | 'enable' | 'disable',
) {
  for (const service of services) {
    const done = await host.control(service, verb);
    if (done.status !== 0) return failed(service, verb, done);
  }
  return { status: 0, output: '' };
}

export async function startCluster(host: PcsdHost): Promise<ProgramResult> {
  if (!host.read(PATHS.corosync)?.length) {
    return { status: 1, output: 'Error: cluster is not currently configured on this node\n' };
  }
  for (const directory of logDirectories(configurationOf(host))) await host.run('mkdir', ['-p', directory]);
  await skipStartDelay(accessTo(host));
  await releaseNode(accessTo(host));
  const done = await controlAll(host, unitsToStart(configurationOf(host)), 'start');
  return done.status === 0 ? { status: 0, output: 'Starting Cluster...\n' } : done;
}

/** @throws CibError `EBUSY` if stopping this node may leave the others without quorum */
export async function refuseQuorumLoss(host: PcsdHost): Promise<void> {
  if (!(await host.state('corosync')).running) return;
  const { output } = await host.run('corosync-quorumtool', ['-p', '-s']);
  const view = parseQuorumStatus(output, configurationOf(host));
  if (view && (!view.isQuorate || view.members.length === 1 || hasQuorum(withoutNodes(view, [view.self])))) return;
  const subject = view ? 'Stopping' : 'Unable to determine whether stopping';
  throw new CibError('EBUSY', `${subject} the node will cause a loss of the quorum, ${USE_FORCE}`);
}

/**
 * Pacemaker must stop before Corosync, while there is quorum.
 * @param component stop only this one
 */
export async function stopCluster(host: PcsdHost, component?: string): Promise<ProgramResult> {
  const only = COMPONENTS.find((each) => each === component);
  const running = await unitsToStop(async (unit) => host.needsStop?.(unit) ?? (await host.state(unit)).running, only);
  const done = await controlAll(host, running, 'stop');
  const part = component === undefined ? '' : ` (${component})`;
  return done.status === 0 ? { status: 0, output: `Stopping Cluster${part}...\n` } : done;
}

const setAtBoot =
  (verb: 'enable' | 'disable', output: string) =>
  async (host: PcsdHost): Promise<ProgramResult> => {
    const done = await controlAll(host, unitsToStart(configurationOf(host)), verb);
    return done.status === 0 ? { status: 0, output } : done;
  };

export const enableCluster = setAtBoot('enable', 'Cluster Enabled');
export const disableCluster = setAtBoot('disable', 'Cluster Disabled');

export async function destroyCluster(host: PcsdHost, reason: string | undefined): Promise<ProgramResult> {
  const stopped = await stopCluster(host);
  if (stopped.status !== 0) return stopped;
  const copy = await wipe(accessTo(host), reason === 'join' ? reason : 'leave', host.now());
  return { status: 0, output: `Successfully destroyed cluster${copy ? `\nCopy: ${copy}` : ''}` };
}
