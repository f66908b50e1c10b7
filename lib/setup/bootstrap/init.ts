import { createHash, randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { unpack } from '../../../cib/cluster/unpack.js';
import { FENCING_CHOICES, WITHOUT_FENCING } from '../../../cib/options/fencing-advice.js';
import { CibError } from '../../../cib/result/error.js';
import { NODE_PATHS } from '../../clients/node/access.js';
import { backUp, eraseCib } from '../../clients/node/wipe.js';
import { setAt, valuesAt, writeDocument } from '../../corosync/document.js';
import {
  type DraftObject,
  defaultsOf,
  OP_DEFAULTS,
  primitive,
  properties,
  RSC_DEFAULTS,
} from '../../editing/objects.js';
import { newConfiguration, transportWarning } from '../../hosts/corosync/create.js';
import { configurationFile, configurationText, readConfiguration } from '../../hosts/corosync/file.js';
import { reportStep, runOperation, runSteps, type Step } from '../../hosts/driver.js';
import { everywhere } from '../../hosts/fanout.js';
import { openFirewall } from '../../hosts/firewall.js';
import { namesInConfiguration } from '../../hosts/members.js';
import { UNFENCED, writesConfiguration } from '../../hosts/protection/effects.js';
import { viewOf } from '../../hosts/quorum.js';
import { parseAddress, type Runner } from '../../hosts/runner.js';
import { runOrThrow, type Setup } from '../../hosts/setup.js';
import { accessTo } from '../../hosts/ssh-access.js';
import { reportBackup } from '../../hosts/steps/join.js';
import { shellLine } from '../../os/processes/shell-line.js';
import { configure } from '../configure.js';
import { checkRunning, firstStartSteps, requireCib } from './cluster.js';
import { arrangeLogins, findKey, loginUser, ownUser } from './logins.js';
import { checkFreeAddress, linkAddresses, multicastGroups } from './network.js';
import { checkPrerequisites, hasSampleCluster, isClusterActive, removeSampleCluster } from './prerequisites.js';
import { readProfile } from './profile.js';
import { addDeviceSteps, checkDevice, type DeviceRequest } from './qdevice.js';
import { finishStep, isUnfinished, saveHostStep } from './rollback.js';
import { addSbdSteps, checkSbd, enableFencingSteps, prepareSbdSteps, type SbdOptions } from './sbd.js';

/** The options of `crm cluster init`. */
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
  readonly device: DeviceRequest | undefined;
  /** False with `--no-fencing`. */
  readonly hasFencing: boolean;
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

/** These stages need a running cluster. Stages in neither list need a stopped one. */
const RUNNING_STAGES: readonly InitStage[] = ['admin', 'qdevice'];
const ANY_STATE_STAGES: readonly InitStage[] = ['ssh', 'firewalld', 'csync2', 'sbd'];

/**
 * Creates a cluster on this node, or runs one stage of that.
 * @throws CibError with the failed step and node
 */
export async function init(setup: Setup, request: InitRequest, stage: InitStage | undefined): Promise<void> {
  const { context } = setup;
  const isResumed = (stage === undefined || stage === 'cluster') && (await isUnfinished(setup, 'init'));
  const isActive = await isClusterActive(setup);
  await checkOptions(setup, request, stage, isActive && isResumed);
  if (stage === undefined) await checkPrerequisites(setup);
  if (stage === undefined || stage === 'corosync') await linkAddresses(setup, request.interfaces, request);
  setup.requireConfirmation();
  if (isResumed) setup.note('Resuming an interrupted init');
  const { sbd, device } = request;
  // SBD must be the same on all nodes, even if the cluster is stopped.
  const isMember = isActive || (stage === 'sbd' && namesInConfiguration(context).length > 1);
  const members = isMember ? namesInConfiguration(context) : [context.host];
  const joining = request.nodes.filter((address) => parseAddress(address).host !== context.host);
  const plan = async (): Promise<Step[]> => {
    if (stage === 'sbd' && sbd && isMember) return addSbdSteps(setup, members, sbd);
    if (stage === 'qdevice' && device) return addDeviceSteps(setup, device, configurationText(context.env));
    const text = stage === undefined || stage === 'corosync' ? await corosyncText(setup, request) : '';
    const all = [
      ...accessSteps(setup, members, joining),
      backupStep(setup, stage === 'cluster' ? stage : 'corosync'),
      ...fileSteps(setup, request, text),
      ...clusterSteps(setup, request),
    ];
    const steps = all.filter(({ name }) => name === (stage ?? name));
    if (stage === 'cluster') return [saveHostStep(setup, 'init'), ...steps, finishStep(setup, 'init')];
    if (stage !== undefined) return steps;
    const qdeviceSteps = device ? await addDeviceSteps(setup, device, text, joining.length, isActive) : [];
    return [saveHostStep(setup, 'init'), ...steps, ...qdeviceSteps];
  };
  const fresh = !isActive && stage !== 'sbd' && { origin: 'empty' as const, tolerated: UNFENCED };
  await runOperation(setup, { name: 'init', nodes: stage === 'ssh' ? [] : members, plan, ...fresh });
  if (stage !== undefined) return;
  // Each join takes the lock itself.
  const joins = [
    ...joining.map((address, at) => joinStep(setup, request, address, at < joining.length - 1)),
    finishStep(setup, 'init'),
  ];
  await runOperation(setup, { name: 'init', nodes: [], plan: () => joins });
  if (!request.hasFencing) setup.warn(`Fencing is disabled: ${WITHOUT_FENCING}`);
  else if (!sbd)
    setup.note(`Fencing is enabled, so resources are refused until the cluster can fence. Next, ${FENCING_CHOICES}`);
}

/** A resumed run must not make the cluster rely on an sbd that the first run has not set up. */
const isSameRequest = async ({ context, hosts }: Setup, { name, sbd }: InitRequest): Promise<boolean> =>
  valuesAt(readConfiguration(context.env), 'totem.cluster_name')[0] === name &&
  (!sbd || (await hosts.state(context.host, 'sbd')).running === true);

async function checkOptions(
  setup: Setup,
  request: InitRequest,
  stage: InitStage | undefined,
  isResumed: boolean,
): Promise<void> {
  const { adminAddress, device, nodes, interfaces, sbd, transport, name } = request;
  const stageSuffix = stage === undefined ? '' : ` ${stage} stage`;
  const continues = isResumed && (await isSameRequest(setup, request));
  if (stage !== undefined && RUNNING_STAGES.includes(stage)) {
    await checkRunning(setup, `Cluster is inactive - can't run${stageSuffix}`);
  } else if (
    !continues &&
    (await isClusterActive(setup)) &&
    !(stage !== undefined && ANY_STATE_STAGES.includes(stage))
  ) {
    throw new CibError('EBUSY', `Cluster is currently active - can't run${stageSuffix}`);
  }
  if (name.trim() === '') throw new CibError('EINVAL', 'Empty value not allowed for -n/--name');
  if (transport !== 'knet' && request.second)
    throw new CibError('EINVAL', `Only one link is allowed for the '${transport}' transport type`);
  if (stage === 'cluster' && (!existsSync(configurationFile(setup.context.env)) || (await hasSampleCluster(setup))))
    throw new CibError('ENOENT', "Please run 'corosync' stage first");
  const duplicate = nodes.find((node, at) => nodes.indexOf(node) !== at);
  if (duplicate !== undefined) throw new CibError('EINVAL', 'Duplicated input for -N/--nodes option');
  if (nodes.length > 0 && stage !== undefined) {
    throw new CibError('EINVAL', `Can't use -N/--nodes option and stage(${stage}) together`);
  }
  if (interfaces.length > 8) throw new CibError('EINVAL', 'Maximum number of interfaces is 8');
  if (new Set(interfaces).size < interfaces.length) {
    throw new CibError('EINVAL', 'Duplicated input for -i/--interface option');
  }
  if (adminAddress !== undefined && !(await mayRunResources(setup, request, stage)))
    throw new CibError(
      'EINVAL',
      `The address of -A/--admin-ip cannot start without fencing: add -s, -S or --no-fencing, or run the stage 'admin' once the cluster has a fence device`,
    );
  if (adminAddress !== undefined && !isResumed) await checkFreeAddress(setup, adminAddress);
  else if (stage === 'admin') throw new CibError('EINVAL', 'the address is missing: specify --admin-ip');
  const others = nodes.filter((address) => parseAddress(address).host !== setup.context.host);
  if (sbd?.diskless && others.length === 1 && !device && !setup.isForced)
    throw new CibError(
      'EINVAL',
      'With diskless SBD on two nodes, the loss or stop of either resets the other: add --qnetd-hostname or a third node, or use a disk (-s)',
    );
  if (device) await checkDevice(setup, device);
  if (sbd) await checkSbd(setup, sbd);
  else if (stage === 'sbd') {
    throw new CibError('EINVAL', 'Stage sbd should specify sbd device by -s or diskless sbd by -S option');
  }
}

async function mayRunResources(setup: Setup, request: InitRequest, stage: InitStage | undefined): Promise<boolean> {
  if (stage !== 'admin') return stage !== undefined || request.sbd !== undefined || !request.hasFencing;
  const { options, haveFencing } = unpack(await requireCib(setup), { now: setup.context.now().getTime() });
  return haveFencing || !options.fencingEnabled;
}

const NO_CSYNC2 = 'Files are copied to the other nodes over ssh: csync2 is not needed';

const accessSteps = (setup: Setup, members: readonly string[], joining: readonly string[]): Step[] => [
  { name: 'ssh', title: 'Setting up SSH keys', effect: 'none', run: () => arrangeLogins(setup, joining) },
  {
    name: 'firewalld',
    title: 'Opening the firewall, if there is one',
    effect: 'none',
    run: () => everywhere(members, (node) => openFirewall(setup, node)),
  },
  { name: 'csync2', ...reportStep(() => setup.note(NO_CSYNC2)) },
];

const backupStep = (setup: Setup, name: InitStage): Step => ({
  name,
  effect: 'none',
  isDone: () => isClusterActive(setup),
  run: async () =>
    reportBackup(setup, setup.context.host, await backUp(accessTo(setup), setup.context.now().getTime())),
});

async function makeKey({ context, hosts, runner, confirm }: Setup, path: string, bytes: number): Promise<void> {
  if ((await runner.read(undefined, path)) && !(await confirm(`${path} already exists - overwrite?`))) return;
  await hosts.installFiles([context.host], [{ path, content: randomBytes(bytes) }]);
}

/**
 * A resumed run must not replace the files of a running node.
 * @param text of corosync.conf
 */
function fileSteps(setup: Setup, { sbd, device, transport }: InitRequest, text: string): Step[] {
  const steps: Step[] = [
    {
      name: 'corosync',
      title: `Configuring corosync (${transport})`,
      effect: writesConfiguration([setup.context.host], text),
      async run() {
        await removeSampleCluster(setup);
        await makeKey(setup, NODE_PATHS.corosyncKey, 256);
        await setup.runner.write(undefined, configurationFile(setup.context.env), text);
      },
    },
    { name: 'remote_auth', effect: 'none', run: () => makeKey(setup, NODE_PATHS.pacemakerKey, 4096) },
    // Debian enables sbd when it is installed, and Pacemaker then fails to start unless sbd is configured.
    sbd
      ? {
          name: 'sbd',
          title: 'Configuring SBD',
          effect: 'none',
          run: async () =>
            runSteps(setup, await prepareSbdSteps(setup, [setup.context.host], sbd, device !== undefined)),
        }
      : { name: 'sbd', effect: 'none', run: () => accessTo(setup).disable('sbd') },
    { name: 'cluster', effect: 'none', run: () => eraseCib(accessTo(setup)) },
  ];
  return steps.map((step) => ({ ...step, isDone: () => isClusterActive(setup) }));
}

function clusterSteps(setup: Setup, { sbd, adminAddress, hasFencing }: InitRequest): Step[] {
  const { context } = setup;
  const steps = firstStartSteps(setup);
  steps.push({
    name: 'cluster',
    title: 'Loading initial cluster configuration',
    effect: 'none',
    // Loading it again would revert the settings that were changed since.
    async isDone() {
      const configuration = (await requireCib(setup)).child('configuration');
      return ['op_defaults', 'resources'].some((name) => configuration?.child(name)?.elements().length);
    },
    run: async () => configure(context, initialConfiguration(hasFencing)),
  });
  if (sbd)
    steps.push({
      name: 'cluster',
      effect: 'none',
      run: async () => runSteps(setup, await enableFencingSteps(setup, [context.host])),
    });
  if (adminAddress === undefined) return steps;
  const monitor = { interval: '10', timeout: '20' };
  const address = primitive('admin-ip', 'ocf:heartbeat:IPaddr2', { parameters: { ip: adminAddress }, monitor });
  const title = `Configuring virtual IP (${adminAddress})`;
  return [...steps, { name: 'admin', title, effect: 'none', run: async () => configure(context, [address]) }];
}

const initialConfiguration = (hasFencing: boolean): DraftObject[] => [
  properties({ 'stonith-enabled': String(hasFencing) }),
  defaultsOf(OP_DEFAULTS, { timeout: '600', 'record-pending': 'true' }),
  defaultsOf(RSC_DEFAULTS, { 'migration-threshold': '3', 'resource-stickiness': '1' }),
];

/** The new corosync.conf, or the existing one if it is kept. */
async function corosyncText(setup: Setup, { name, transport, interfaces, second, ipv6 }: InitRequest): Promise<string> {
  const { context, confirm } = setup;
  const file = configurationFile(context.env);
  const exists = existsSync(file) && !(await hasSampleCluster(setup));
  if (exists && ((await isClusterActive(setup)) || !(await confirm(`${file} already exists - overwrite?`))))
    return writeDocument(readConfiguration(context.env));
  const addresses = await linkAddresses(setup, interfaces, { ipv6, second });
  const digest = createHash('sha256')
    .update(`${name} ${addresses.join(' ')}`)
    .digest();
  const multicast = multicastGroups(digest, addresses.length, ipv6);
  const root = newConfiguration({ name, transport, addresses, node: context.host, ipv6, multicast });
  for (const [key, value] of await readProfile(setup, transport === 'knet')) {
    if (transport !== 'knet' && key.startsWith('corosync.totem.crypto_')) continue;
    if (key.startsWith('corosync.')) setAt(root, key.slice('corosync.'.length), value);
  }
  const deprecation = transportWarning(root);
  if (deprecation) setup.warn(deprecation);
  return writeDocument(root);
}

function joinStep(setup: Setup, { interfaces, sbd }: InitRequest, address: string, hasNext: boolean): Step {
  const { context } = setup;
  const { host } = parseAddress(address);
  return {
    name: 'nodes',
    title: `Adding node ${host} to cluster`,
    effect: 'none',
    async isDone() {
      const members = (setup.isDryRun ? undefined : await viewOf(setup, host))?.members ?? [];
      // The single node of Debian's sample cluster is named node1, which may also be the local node's name.
      const hasJoined = members.length > 1 && members.some(({ name }) => name === context.host);
      return hasJoined && !(await isUnfinished(setup, 'join', host));
    },
    async run() {
      const user = ownUser(setup, await loginUser(setup, host));
      const seed = user === 'root' ? context.host : `${user}@${context.host}`;
      // The other node has no terminal for prompts.
      const line = ['crm', 'cluster', 'join', '-y', '-c', seed, ...interfaces.flatMap((name) => ['-i', name])];
      if (hasNext && sbd?.diskless) line.push('--more-nodes');
      setup.note(`Running command on ${host}: ${shellLine(line)}`);
      const forwardsAgent = setup.usesAgent && (await findKey(setup, host)) === undefined;
      const runner = await context.runner({ forwardsAgent });
      const run: Runner['run'] = async (...command) => {
        const done = await runner.run(...command);
        for (const [, text] of done.stderr.matchAll(/^WARNING: (.*)$/gm)) setup.warn(`${host}: ${text}`);
        return done;
      };
      await runOrThrow({ runner: { ...runner, run } }, host, line);
    },
  };
}
