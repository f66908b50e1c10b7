import { CibError } from '../../../cib/result/error.js';
import { CIB_DIRECTORY } from '../../../cib/store/disk.js';
import { logFolders } from '../../../daemon/corosync/document.js';
import { isActive } from '../../../daemon/host/processes/services.js';
import { readConfiguration } from '../../hosts/corosync/file.js';
import { has, must, type Setup } from '../../hosts/setup.js';
import { COROSYNC_KEY, REMOTE_KEY } from './keys.js';

/** Starting the cluster on a node, and waiting for it. */

const MEMBERSHIP = 'corosync';
const MANAGER = 'pacemaker';
/** How they are run by hand. */
const DAEMONS = { [MEMBERSHIP]: 'corosync -f', [MANAGER]: 'pacemakerd' } as const;
const STEP = 2000;
const ELECTION_TIMEOUT_MS = 120_000;

/** Ports that have to be open: of remote nodes, of the tools of the cluster. */
const PORTS = ['2224/tcp', '3121/tcp', '5403/tcp', '9929/tcp', '9929/udp', '21064/tcp', '5404-5412/udp'];

/** Let the cluster through the firewall of this node, if it has one that we know. */
export async function openFirewall(setup: Setup): Promise<void> {
  if (await has(setup, undefined, 'firewall-cmd')) {
    const running = (await setup.runner.run(undefined, ['firewall-cmd', '--state'])).status === 0;
    const program = running ? 'firewall-cmd' : 'firewall-offline-cmd';
    const lasting = running ? ['--permanent'] : [];
    await must(setup, undefined, [program, ...lasting, '--add-service=high-availability']);
    if (running) await must(setup, undefined, ['firewall-cmd', '--reload']);
  } else if (await has(setup, undefined, 'ufw')) {
    for (const port of PORTS) await must(setup, undefined, ['ufw', 'allow', port.replace('-', ':')]);
  }
}

/**
 * Start the cluster here, now and with the system.
 * @throws CibError `EIO` with the service that does not start
 */
export async function startCluster(setup: Setup, afterCorosync?: () => Promise<void>): Promise<void> {
  const { services, note } = setup;
  note('Starting pacemaker');
  for (const folder of logFolders(readConfiguration(setup.context.env)))
    await must(setup, undefined, ['mkdir', '-p', folder]);
  for (const service of [MEMBERSHIP, MANAGER] as const) {
    await services.start(undefined, service);
    await awaitStart(setup, service);
    if (service === MEMBERSHIP) await afterCorosync?.();
    await services.enable(undefined, service);
  }
}

const TRIES = 10;

/** Scripts say that all went well, also if the daemon has ended at once. @throws CibError `EIO` */
async function awaitStart({ services, context }: Setup, service: keyof typeof DAEMONS): Promise<void> {
  for (let tries = 0; tries < TRIES; tries++) {
    if (await isActive(services, undefined, service)) return;
    await context.sleep(STEP / 4);
  }
  throw new CibError('EIO', `${service} exited after starting: see '${DAEMONS[service]}'`);
}

/** Wait until there is a coordinator. @throws CibError `ETIME` */
export async function waitForCluster({ context, note }: Setup): Promise<void> {
  note('Waiting for cluster');
  const end = context.now().getTime() + ELECTION_TIMEOUT_MS;
  while ((await context.coordinator()) === undefined) {
    if (context.now().getTime() >= end) {
      throw new CibError('ETIME', `No DC elected within ${ELECTION_TIMEOUT_MS / 1000} seconds; see pacemaker.log`);
    }
    await context.sleep(STEP);
  }
}

/** @throws CibError `EBUSY` if the cluster runs on a node, `ENOTCONN` if it should and does not */
export async function checkRunning({ services }: Setup, host: string | undefined, should: boolean, problem: string) {
  if ((await isActive(services, host, MEMBERSHIP)) === should) return;
  throw new CibError(should ? 'ENOTCONN' : 'EBUSY', problem);
}

/** Files that make a node one of a cluster. */
export const TRACES = [
  '/etc/corosync/corosync.conf',
  '/etc/corosync/authkey',
  '/etc/sysconfig/sbd',
  '/etc/pacemaker/authkey',
];

/** Forget the configuration that an earlier cluster has left. */
export const forgetCib = (setup: Setup, host?: string): Promise<string> =>
  must(setup, host, ['sh', '-c', `rm -f ${CIB_DIRECTORY}/*`]);

/** Files of the cluster that a new node needs, and who may read them. */
export const SHARED_FILES: readonly [path: string, mode: number, needed: boolean][] = [
  [COROSYNC_KEY, 0o400, true],
  [REMOTE_KEY, 0o640, false],
  ['/etc/sysconfig/sbd', 0o644, false],
  ['/etc/default/sbd', 0o644, false],
  ['/etc/booth/booth.conf', 0o644, false],
  ['/etc/booth/authkey', 0o600, false],
  ['/etc/crm/crm.conf', 0o644, false],
  ['/etc/crm/profiles.yml', 0o644, false],
];
