import { continuesCibFile } from '../cib/store/stored.js';
import { skipStartDelay } from '../clients/sbd/node.js';
import { logFolders, parseLeniently, type Section } from '../corosync/document.js';
import { COMPONENTS, UNITS, unitsToStart, unitsToStop } from '../corosync/stack.js';
import { PATHS, type PcsdHost, type Ran, type ServiceName } from './host.js';
import { sbdHost } from './routes/sbd.js';

/** The cluster's services on this host, as a whole. */

const configurationOf = (host: PcsdHost): Section => parseLeniently(host.read(PATHS.corosync)?.toString('utf8'));

const failed = (service: string, verb: string, { output }: Ran): Ran => ({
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

export async function startCluster(host: PcsdHost): Promise<Ran> {
  if (!host.read(PATHS.corosync)?.length) {
    return { status: 1, output: 'Error: cluster is not currently configured on this node\n' };
  }
  for (const folder of logFolders(configurationOf(host))) await host.run('mkdir', ['-p', folder]);
  await skipStartDelay(sbdHost(host));
  const done = await controlAll(host, unitsToStart(configurationOf(host)), 'start');
  return done.status === 0 ? { status: 0, output: 'Starting Cluster...\n' } : done;
}

/** Pacemaker has to end while there is quorum, and before Corosync. @param component only that part */
export async function stopCluster(host: PcsdHost, component?: string): Promise<Ran> {
  const only = COMPONENTS.find((each) => each === component);
  const running = await unitsToStop(async (unit) => (await host.state(unit)).running, only);
  const done = await controlAll(host, running, 'stop');
  const part = component === undefined ? '' : ` (${component})`;
  return done.status === 0 ? { status: 0, output: `Stopping Cluster${part}...\n` } : done;
}

const switching =
  (verb: 'enable' | 'disable', output: string) =>
  async (host: PcsdHost): Promise<Ran> => {
    const done = await controlAll(host, unitsToStart(configurationOf(host)), verb);
    return done.status === 0 ? { status: 0, output } : done;
  };

export const enableCluster = switching('enable', 'Cluster Enabled');
export const disableCluster = switching('disable', 'Cluster Disabled');

/** What a cluster leaves of its CIB; logs and inputs of the scheduler stay. */
const isState = (name: string): boolean => /^cib[-.]/.test(name) || continuesCibFile(name);

/** Make this host one that belongs to no cluster: what runs is stopped, what can't be is no reason to go on with it. */
export async function destroyCluster(host: PcsdHost): Promise<Ran> {
  const stopped = await stopCluster(host);
  // Debian enables sbd when it is installed, and Pacemaker then fails to start unless sbd is configured
  for (const unit of UNITS.toReversed())
    if ((unit !== 'sbd' || stopped.status === 0) && (await host.state(unit)).enabled)
      await host.control(unit, 'disable');
  if (stopped.status !== 0) return stopped;
  const state = host.list(PATHS.state).filter(isState);
  const files = [PATHS.corosync, PATHS.corosyncKey, PATHS.pacemakerKey, PATHS.recovery];
  for (const path of [...files, ...state.map((name) => `${PATHS.state}/${name}`)]) host.remove(path);
  forgetCertificates(host);
  return { status: 0, output: 'Successfully destroyed cluster' };
}

/** Remove those by which a quorum device takes this host for a node of the cluster. */
export function forgetCertificates(host: PcsdHost): void {
  for (const name of host.list(PATHS.qdevice)) host.remove(`${PATHS.qdevice}/${name}`);
}
