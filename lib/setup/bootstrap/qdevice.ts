import { isAbsolute } from 'node:path';
import { unpack } from '../../../cib/cluster/unpack.js';
import { CibError } from '../../../cib/result/error.js';
import { parseDocument, type Section, sectionsAt, valuesAt, valuesIn, writeDocument } from '../../corosync/document.js';
import { hasDevice, QDEVICE } from '../../corosync/stack.js';
import { votersIn } from '../../corosync/votes.js';
import { type Device, removeDevice, setDevice } from '../../hosts/corosync/device.js';
import { readConfiguration } from '../../hosts/corosync/file.js';
import { runOperation, type Step, waitUntil } from '../../hosts/driver.js';
import { everywhere } from '../../hosts/fanout.js';
import { namesIn, namesInConfiguration } from '../../hosts/members.js';
import { parseAddress } from '../../hosts/runner.js';
import { hasProgram, runOrThrow, runToolOrThrow, type Setup } from '../../hosts/setup.js';
import { accessTo } from '../../hosts/ssh-access.js';
import { SETUP_DIRECTORY } from '../../hosts/ssh-hosts.js';
import { certificateStep } from '../../hosts/steps/certificates.js';
import { type DeviceChange, deviceSteps, hasDeviceAnywhere, missingDeviceVote } from '../../hosts/steps/device.js';
import { HostError } from '../../os/processes/host-error.js';
import { isStopped } from '../../os/processes/services.js';
import { requireCib } from './cluster.js';
import { arrangeLoginTo, useAddress } from './logins.js';
import { localAddresses } from './network.js';
import { planServer, uniqueNameStep } from './qnetd.js';

/** Adds and removes the quorum device. */

/** `host` may be `user@host`. The port defaults to the one that qnetd is configured with. */
export type DeviceRequest = Omit<Device, 'port'> & { readonly port: string | undefined };

const programOf = (line: string): string => line.split(' ')[0] ?? '';

/** @throws CibError `EINVAL` */
export async function checkDevice(
  setup: Setup,
  { port, tieBreaker, heuristics, host: address }: DeviceRequest,
): Promise<void> {
  const reject = (text: string): never => {
    throw new CibError('EINVAL', text);
  };
  const { host } = parseAddress(address);
  const own = (await localAddresses(setup, host.includes(':'))).map((each) => each.address);
  if ([setup.context.host, ...own].includes(host)) reject('host for qnetd must be a remote one');
  if (port !== undefined && !(Number(port) >= 1024 && Number(port) < 65536))
    reject('invalid qdevice port range(1024 - 65535)');
  if (!/^(lowest|highest|\d+)$/.test(tieBreaker)) reject('invalid qdevice tie_breaker(lowest/highest/valid_node_id)');
  if (!(heuristics?.commands ?? []).map(programOf).every(isAbsolute))
    reject('commands for heuristics should be absolute path');
}

/** @throws CibError `ENOENT` if a node lacks corosync-qdevice, or a program of the heuristics */
export async function checkDeviceClient(setup: Setup, node: string, root: Section): Promise<void> {
  const heuristics = sectionsAt(root, ['quorum', 'device', 'heuristics']).flatMap((section) => [...valuesIn(section)]);
  const programs = heuristics.flatMap(([name, line]) => (name.startsWith('exec_') ? programOf(line) : []));
  for (const program of [QDEVICE, ...programs.filter(isAbsolute)])
    if (!(await hasProgram(setup, node, program))) throw new HostError('ENOENT', node, `${program} is not installed`);
}

/** Whether a short loss of quorum would stop no resource. */
async function isIdle(setup: Setup): Promise<boolean> {
  if (isStopped(await setup.services.state(undefined, 'pacemaker'))) return true;
  const { options, nodes } = unpack(await requireCib(setup), { now: setup.context.now().getTime() });
  return options.maintenanceMode || nodes.every(({ running }) => running.length === 0);
}

/** Marker file: maintenance mode was enabled only to change the quorum device. */
const MAINTENANCE_RECORD = `${SETUP_DIRECTORY}/qdevice-maintenance`;

const ownsMaintenance = async ({ runner, isForced }: Setup): Promise<boolean> =>
  isForced && (await runner.read(undefined, MAINTENANCE_RECORD)) !== undefined;

/** With --force, a single node keeps its resources in maintenance mode while it has no quorum. */
async function changeSteps(
  setup: Setup,
  change: Omit<DeviceChange, 'isIdle'>,
  checks: readonly Step[] = [],
): Promise<Step[]> {
  const isSafe = await isIdle(setup);
  const needsMaintenance = (setup.isForced && change.nodes.length === 1 && !isSafe) || (await ownsMaintenance(setup));
  const steps = [...(await deviceSteps(setup, { ...change, isIdle: isSafe || needsMaintenance })), ...checks];
  if (!needsMaintenance) return steps;
  const setMode = (action: string): Promise<void> =>
    runToolOrThrow(setup, 'crm_attribute', ['--type=crm_config', '--name=maintenance-mode', action]);
  const enter = async (): Promise<void> => {
    await setup.runner.write(undefined, MAINTENANCE_RECORD, '');
    await setMode('--update=true');
  };
  const leave = async (): Promise<void> => {
    await waitUntil(setup, async () =>
      (await requireCib(setup)).get('have-quorum') === '0' ? 'No quorum, so maintenance-mode stays on' : undefined,
    );
    await setMode('--delete');
    await runOrThrow(setup, undefined, ['rm', '-f', MAINTENANCE_RECORD]);
  };
  return [
    { name: 'maintenance', title: 'Turning maintenance mode on', effect: 'none', run: enter, undo: leave },
    ...steps,
    { name: 'maintenance', title: 'Turning maintenance mode off', isIrreversible: true, effect: 'none', run: leave },
  ];
}

/**
 * Apart from the SSH key for the server, planning changes nothing.
 * @param before the text of corosync.conf
 * @param joining the number of nodes that this command adds afterwards
 * @param isResumed an earlier run of this `init` has started the cluster
 */
export async function addDeviceSteps(
  setup: Setup,
  request: DeviceRequest,
  before: string,
  joining = 0,
  isResumed = false,
): Promise<Step[]> {
  const root = parseDocument(before);
  const nodes = namesIn(root);
  const id = Number(request.tieBreaker);
  const isOfJoiningNode = id > nodes.length && id <= nodes.length + joining;
  if (!Number.isNaN(id) && !isOfJoiningNode && !votersIn(root).some((node) => node.id === id))
    throw new CibError('EINVAL', `invalid qdevice tie_breaker: no node has the id ${id}`);
  const [cluster = 'hacluster'] = valuesAt(root, 'totem.cluster_name');
  if (hasDevice(root) && !(await setup.confirm('Qdevice is already configured - overwrite?'))) return [];
  const host = useAddress(setup, request.host);
  if (!setup.isDryRun) await arrangeLoginTo(setup, request.host);
  const { port, step: server } = await planServer(setup, host, request.port);
  setDevice(root, { ...request, host, port });
  await everywhere(nodes, (node) => checkDeviceClient(setup, node, root));
  const certificates =
    request.tls === 'off' ? [] : [certificateStep(setup.hosts, accessTo(setup), nodes, host, cluster)];
  const preparation = [uniqueNameStep(setup, host, cluster, 0), ...certificates];
  // Another cluster of this name may connect at the same time.
  const checks = [uniqueNameStep(setup, host, cluster, nodes.length)];
  // Replacing a device that works would cost a single node its quorum.
  const isUnchanged = isResumed && writeDocument(root) === before && !(await ownsMaintenance(setup));
  if (isUnchanged && (await missingDeviceVote(setup, nodes)) === undefined) return checks;
  return [server, ...(await changeSteps(setup, { nodes, configuration: writeDocument(root), preparation }, checks))];
}

/** @throws CibError `ENXIO` if no quorum device is configured */
export async function dropDevice(setup: Setup): Promise<void> {
  const { context } = setup;
  const nodes = namesInConfiguration(context);
  const plan = async (): Promise<Step[]> => {
    const root = readConfiguration(context.env);
    if (!(await hasDeviceAnywhere(setup, nodes)) && !(await ownsMaintenance(setup)))
      throw new CibError('ENXIO', 'No QDevice configuration in this cluster');
    if (!(await setup.confirm('Removing QDevice service and configuration from cluster: Are you sure?'))) return [];
    removeDevice(root);
    return changeSteps(setup, { nodes, configuration: writeDocument(root) });
  };
  await runOperation(setup, { name: 'qdevice', nodes, plan });
}
