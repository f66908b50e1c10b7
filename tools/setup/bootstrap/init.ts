import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { CibError } from '../../../cib/result/error.js';
import { setAt } from '../../../daemon/corosync/document.js';
import { OP_DEFAULTS, RSC_DEFAULTS } from '../../configuration/kinds.js';
import { clusterOptions, defaultsOf, primitive } from '../../configuration/make.js';
import { configure } from '../../configuration/workspace/configure.js';
import { newConfiguration } from '../../hosts/corosync/create.js';
import type { Device } from '../../hosts/corosync/device.js';
import { configurationFile, readConfiguration, writeConfiguration } from '../../hosts/corosync/file.js';
import { shellLine } from '../../hosts/runner.js';
import { must, type Setup, type Step, takeSteps } from '../../hosts/setup.js';
import { checkRunning, forgetCib, openFirewall, startCluster, waitForCluster } from './cluster.js';
import { makeCorosyncKey, makeRemoteKey } from './keys.js';
import { arrangeLogins } from './logins.js';
import { checkFreeAddress, linkAddresses, multicastGroups } from './network.js';
import { checkPrerequisites, isClusterActive, removeSampleCluster } from './prerequisites.js';
import { addDevice, checkDevice, isDeviceConfigured } from './qdevice.js';
import { withRollback } from './rollback.js';
import { checkSbd, configureSbd, disableSbd, type SbdOptions, setUpSbd } from './sbd.js';
import { addSbd } from './sbd-running.js';

const FILE = '/etc/crm/profiles.yml';

/**
 * Settings that a site wants for every new cluster: `corosync.totem.token: 10000`, below `default:`
 * of a file of profiles.
 */
async function readProfile({ runner }: Setup): Promise<ReadonlyMap<string, string>> {
  const text = (await runner.read(undefined, FILE))?.toString('utf8') ?? '';
  const values = new Map<string, string>();
  let profile = '';
  for (const line of text.split('\n')) {
    const [, indent, name = '', value = ''] = /^(\s*)([\w.-]+):\s*(.*?)\s*(?:#.*)?$/.exec(line) ?? [];
    if (indent === undefined) continue;
    if (indent === '') profile = name;
    else if (profile === 'default' && value !== '') values.set(name, value.replace(/^(["'])(.*)\1$/, '$2'));
  }
  return values;
}

/** What the new cluster is to be. */
export interface InitRequest {
  readonly name: string;
  /** Further nodes, which join when this one is up. */
  readonly nodes: readonly string[];
  readonly interfaces: readonly string[];
  readonly transport: 'knet' | 'udpu' | 'udp';
  readonly second: boolean;
  readonly ipv6: boolean;
  readonly adminAddress: string | undefined;
  readonly sbd: SbdOptions | undefined;
  readonly device: Device | undefined;
  readonly yes: boolean;
}

export const INIT_STAGES = [
  'ssh',
  'firewalld',
  'csync2',
  'corosync',
  'remote_auth',
  'sbd',
  'cluster',
  'admin',
  'qdevice',
] as const;
export type InitStage = (typeof INIT_STAGES)[number];

/** These need a cluster that runs; all others but `ssh` one that does not. */
const RUNNING: readonly InitStage[] = ['admin', 'qdevice'];
const EITHER: readonly InitStage[] = ['ssh', 'firewalld', 'csync2', 'sbd'];

/**
 * Make a cluster of this node, or take one step of that.
 * @throws CibError with the step, and the node, that it stopped at
 */
export async function init(setup: Setup, request: InitRequest, stage: InitStage | undefined): Promise<void> {
  await checkOptions(setup, request, stage);
  const { sbd } = request;
  if (stage === 'sbd' && sbd && (await isClusterActive(setup)))
    return takeSteps([{ name: stage, run: () => addSbd(setup, sbd, isDeviceConfigured(setup)) }]);
  const steps = stepsFor(setup, request);
  if (stage !== undefined) return takeSteps(steps.filter(({ name }) => name === stage));
  await checkPrerequisites(setup);
  await linkAddresses(setup, request.interfaces, request);
  await withRollback(setup, () => takeSteps(steps));
  await takeSteps(request.nodes.map((node) => ({ name: 'nodes', run: () => addNode(setup, request, node) })));
}

async function checkOptions(
  setup: Setup,
  { adminAddress, device, nodes, interfaces, sbd }: InitRequest,
  stage?: InitStage,
) {
  const { context } = setup;
  const running = await isClusterActive(setup);
  const which = stage === undefined ? '' : ` ${stage} stage`;
  if (stage !== undefined && RUNNING.includes(stage)) {
    await checkRunning(setup, undefined, true, `Cluster is inactive - can't run${which}`);
  } else if (running && !(stage !== undefined && EITHER.includes(stage))) {
    throw new CibError('EBUSY', `Cluster is currently active - can't run${which}`);
  }
  const twice = nodes.find((node, at) => nodes.indexOf(node) !== at);
  if (twice !== undefined) throw new CibError('EINVAL', 'Duplicated input for -N/--nodes option');
  if (nodes.length > 0 && stage !== undefined) {
    throw new CibError('EINVAL', `Can't use -N/--nodes option and stage(${stage}) together`);
  }
  if (interfaces.length > 8) throw new CibError('EINVAL', 'Maximum number of interface is 8');
  if (new Set(interfaces).size < interfaces.length) {
    throw new CibError('EINVAL', 'Duplicated input for -i/--interface option');
  }
  if (adminAddress !== undefined) await checkFreeAddress(setup, adminAddress);
  else if (stage === 'admin') throw new CibError('EINVAL', 'the address is missing: specify --admin-ip');
  if (device) checkDevice(device, context.host);
  if (sbd) await checkSbd(setup, sbd);
  else if (stage === 'sbd') {
    throw new CibError('EINVAL', 'Stage sbd should specify sbd device by -s or diskless sbd by -S option');
  }
}

function stepsFor(setup: Setup, request: InitRequest): Step[] {
  const { context, note } = setup;
  const { nodes, sbd, device, adminAddress } = request;
  const hasQdevice = () => device !== undefined || isDeviceConfigured(setup);
  return [
    {
      name: 'ssh',
      run: () =>
        arrangeLogins(
          setup,
          nodes.filter((node) => node !== context.host),
        ),
    },
    { name: 'firewalld', run: () => openFirewall(setup) },
    { name: 'csync2', run: async () => note('Files are copied to the other nodes over ssh: csync2 is not needed') },
    {
      name: 'corosync',
      async run() {
        await removeSampleCluster(setup);
        await makeCorosyncKey(setup);
        await writeCorosync(setup, request);
      },
    },
    { name: 'remote_auth', run: () => makeRemoteKey(setup) },
    {
      name: 'sbd',
      async run() {
        if (sbd) await setUpSbd(setup, sbd, hasQdevice());
        else await disableSbd(setup);
      },
    },
    {
      name: 'cluster',
      async run() {
        await forgetCib(setup);
        await startCluster(setup);
        await waitForCluster(setup);
        note('Loading initial cluster configuration');
        await configure(await context.cib(), INITIAL);
        if (sbd) await configureSbd(setup, sbd, hasQdevice());
      },
    },
    {
      name: 'admin',
      async run() {
        if (adminAddress === undefined) return;
        note(`Configuring virtual IP (${adminAddress})`);
        const monitor = { interval: '10', timeout: '20' };
        const address = primitive('admin-ip', 'ocf:heartbeat:IPaddr2', { parameters: { ip: adminAddress }, monitor });
        await configure(await context.cib(), [address]);
      },
    },
    {
      name: 'qdevice',
      async run() {
        if (device) await addDevice(setup, device);
      },
    },
  ];
}

/** Until there are fence devices, nothing is fenced: everything else is what most people want. */
const INITIAL = [
  clusterOptions({ 'stonith-enabled': 'false' }),
  defaultsOf(OP_DEFAULTS, { timeout: '600', 'record-pending': 'true' }),
  defaultsOf(RSC_DEFAULTS, { 'migration-threshold': '3', 'resource-stickiness': '1' }),
];

async function writeCorosync(setup: Setup, { name, transport, interfaces, second, ipv6 }: InitRequest): Promise<void> {
  const { context, note, confirm } = setup;
  const file = configurationFile(context.env);
  if (existsSync(file) && !(await confirm(`${file} already exists - overwrite?`))) {
    readConfiguration(context.env);
    return;
  }
  note(`Configuring corosync (${transport})`);
  const addresses = await linkAddresses(setup, interfaces, { ipv6, second });
  const digest = createHash('sha256')
    .update(`${name} ${addresses.join(' ')}`)
    .digest();
  const multicast = multicastGroups(digest, addresses.length, ipv6);
  const root = newConfiguration({ name, transport, addresses, node: context.host, ipv6, multicast });
  for (const [key, value] of await readProfile(setup)) {
    if (key.startsWith('corosync.')) setAt(root, key.slice('corosync.'.length), value);
  }
  writeConfiguration(root, context.env);
}

async function addNode(setup: Setup, { interfaces }: InitRequest, node: string): Promise<void> {
  if (node === setup.context.host) return;
  // The other node has no terminal to ask on
  const options = ['-y', '-c', setup.context.host, ...interfaces.flatMap((name) => ['-i', name])];
  const line = ['crm', 'cluster', 'join', ...options];
  setup.note(`Adding node ${node} to cluster`);
  setup.note(`Running command on ${node}: ${shellLine(line)}`);
  await must(setup, node, line);
}
