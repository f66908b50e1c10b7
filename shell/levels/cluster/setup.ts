import { CibError } from '../../../cib/result/error.js';
import type { Device } from '../../../lib/hosts/corosync/device.js';
import { parseAddress } from '../../../lib/hosts/runner.js';
import { checkRunning } from '../../../lib/setup/bootstrap/cluster.js';
import { INIT_STAGES, type InitRequest, type InitStage, init } from '../../../lib/setup/bootstrap/init.js';
import { JOIN_STAGES, join } from '../../../lib/setup/bootstrap/join.js';
import { type DeviceRequest, dropDevice } from '../../../lib/setup/bootstrap/qdevice.js';
import { removeFromCluster } from '../../../lib/setup/bootstrap/remove.js';
import { mapGrammar } from '../../grammar/argument.js';
import { oneOf } from '../../grammar/expectation.js';
import { type GivenOptions, type OptionTable, withOptions } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import type { Session } from '../../session.js';
import { NODE } from '../arguments.js';
import { actsUnlessDry, DRY_RUN } from '../shared-options.js';
import { setupFor } from './host-engine.js';

/** The commands that create a cluster, and add and remove nodes. */

export const COMMON_OPTIONS = {
  quiet: { flags: ['-q', '--quiet'], summary: 'report only problems' },
  yes: { flags: ['-y', '--yes'], summary: 'answer yes to all prompts' },
} as const satisfies OptionTable;

/** For a command that writes a node's first configuration. */
export const SETUP_OPTIONS = {
  ...COMMON_OPTIONS,
  yes: { ...COMMON_OPTIONS.yes, summary: 'answer yes to all prompts; overwrites existing configuration' },
} as const satisfies OptionTable;

const INTERFACE = {
  flags: ['-i', '--interface'],
  value: 'IF',
  many: true,
  summary: 'interface or address to bind to; one for each link',
} as const;
export const AGENT = {
  agent: { flags: ['--use-ssh-agent'], summary: 'use the keys of the ssh agent', old: true },
  noAgent: { flags: ['--no-use-ssh-agent'], summary: 'generate SSH keys even if an agent has one' },
} as const satisfies OptionTable;

const INIT = {
  ...SETUP_OPTIONS,
  dryRun: DRY_RUN,
  name: { flags: ['-n', '--name'], value: 'NAME', summary: 'name of the cluster (hacluster)' },
  nodes: {
    flags: ['-N', '--node'],
    value: 'NODE',
    nonEmpty: true,
    many: true,
    summary: 'additional node to join, as [USER@]HOST',
  },
  interfaces: INTERFACE,
  transport: {
    flags: ['-t', '--transport'],
    value: 'TRANSPORT',
    choices: ['knet', 'udpu', 'udp'],
    summary: 'Corosync transport (knet)',
  },
  unicast: { flags: ['-u', '--unicast'], summary: 'use unicast (the default)' },
  multicast: { flags: ['-U', '--multicast'], summary: 'use multicast (transport udp)' },
  second: { flags: ['-M', '--multi-heartbeats'], summary: 'use a second link' },
  ipv6: { flags: ['-I', '--ipv6'], summary: 'use IPv6' },
  adminAddress: { flags: ['-A', '--admin-ip'], value: 'IP', summary: 'virtual IP address for administration' },
  diskless: { flags: ['-S', '--enable-sbd'], summary: 'enable diskless SBD' },
  sbdDevices: {
    flags: ['-s', '--sbd-device'],
    nonEmpty: true,
    value: 'DEV',
    many: true,
    summary: 'shared device for disk-based SBD; up to 3',
  },
  watchdog: { flags: ['-w', '--watchdog'], value: 'DEV', summary: 'watchdog device (/dev/watchdog)' },
  noFencing: { flags: ['--no-fencing'], summary: 'disable fencing; resources can then run twice' },
  qnetd: {
    flags: ['--qnetd-hostname'],
    value: 'HOST',
    nonEmpty: true,
    summary: 'qnetd server for the quorum device (qdevice)',
  },
  qdevicePort: {
    flags: ['--qdevice-port', '--qnetd-port'],
    value: 'PORT',
    number: true,
    summary: 'qnetd port (as configured there, or 5403)',
  },
  qdeviceAlgorithm: {
    flags: ['--qdevice-algo'],
    value: 'ALGORITHM',
    choices: ['ffsplit', 'lms'],
    summary: 'qdevice algorithm (ffsplit)',
  },
  qdeviceTieBreaker: {
    flags: ['--qdevice-tie-breaker'],
    value: 'WHO',
    summary: 'qdevice tie breaker: lowest, highest or a node id (lowest)',
  },
  qdeviceTls: {
    flags: ['--qdevice-tls'],
    value: 'TLS',
    choices: ['on', 'off', 'required'],
    summary: 'use TLS between qdevice and qnetd (on)',
  },
  heuristics: {
    flags: ['--qdevice-heuristics'],
    value: 'COMMAND',
    summary: 'qdevice heuristics commands, separated by ;',
  },
  heuristicsMode: {
    flags: ['--qdevice-heuristics-mode'],
    value: 'MODE',
    choices: ['on', 'sync', 'off'],
    summary: 'qdevice heuristics mode (sync)',
  },
  ocfs2: { flags: ['-o', '--ocfs2-device'], value: 'DEV', many: true, summary: 'device for OCFS2: not supported' },
  gfs2: { flags: ['-g', '--gfs2-device'], value: 'DEV', many: true, summary: 'device for GFS2: not supported' },
  lvm: { flags: ['-C', '--cluster-lvm2'], summary: 'use cluster LVM: not supported' },
  mountPoint: { flags: ['-m', '--mount-point'], value: 'DIR', summary: 'mount point: not supported' },
  force: { flags: ['-F', '--force'], summary: 'the same as --yes', old: true },
  keepKeys: { flags: ['--no-overwrite-sshkey'], summary: 'ignored: keys are never overwritten', old: true },
  noCsync2: { flags: ['-x', '--skip-csync2-sync'], summary: 'ignored: csync2 is not used', old: true },
  ...AGENT,
} as const satisfies OptionTable;

type InitOptions = GivenOptions<typeof INIT>['options'];

const invalid = (text: string): CibError => new CibError('EINVAL', text);

/** Flatten a repeated option whose values may be lists separated by `;` or spaces. */
const splitValues = (values: readonly string[]): string[] =>
  values.flatMap((value) => value.split(/[;\s]+/)).filter((value) => value !== '');

function initOptions(options: InitOptions, stage: InitStage | undefined): InitRequest {
  const devices = splitValues(options.sbdDevices);
  if (devices.length > 0 && options.diskless) throw invalid("Can't use -s and -S options together");
  if (options.noFencing && (devices.length > 0 || options.diskless))
    throw invalid("Can't use --no-fencing together with -s or -S");
  const storage = options.ocfs2.length > 0 || options.gfs2.length > 0;
  if (!storage && (options.lvm || options.mountPoint !== undefined)) {
    throw invalid(`${options.lvm ? '-C' : '-m'} is valid only together with -o or -g option`);
  }
  if (storage) {
    throw new CibError('ENOTSUP', 'cluster file system setup is not supported: configure dlm and Filesystem resources');
  }
  return {
    name: options.name ?? 'hacluster',
    nodes: splitValues(options.nodes),
    interfaces: options.interfaces,
    transport: (options.transport ?? (options.multicast ? 'udp' : 'knet')) as InitRequest['transport'],
    second: options.second || options.interfaces.length > 1,
    ipv6: options.ipv6,
    adminAddress: options.adminAddress,
    sbd:
      devices.length > 0 || options.diskless
        ? { devices, diskless: options.diskless, watchdog: options.watchdog }
        : undefined,
    device: parseDeviceRequest(options, stage),
    hasFencing: !options.noFencing,
  };
}

function parseDeviceRequest(options: InitOptions, stage: InitStage | undefined): DeviceRequest | undefined {
  const { qnetd, qdevicePort, qdeviceAlgorithm, qdeviceTieBreaker, qdeviceTls, heuristics, heuristicsMode } = options;
  if (qnetd === undefined) {
    const given = [qdevicePort, qdeviceAlgorithm, qdeviceTieBreaker, qdeviceTls, heuristics, heuristicsMode];
    if (stage !== 'qdevice' && given.every((value) => value === undefined)) return undefined;
    throw invalid('Option --qnetd-hostname is required if want to configure qdevice');
  }
  if (heuristicsMode !== undefined && heuristics === undefined) {
    throw invalid('Option --qdevice-heuristics is required if want to configure heuristics mode');
  }
  const commands = heuristics
    ?.split(';')
    .map((line) => line.trim())
    .filter(Boolean);
  return {
    host: qnetd,
    port: qdevicePort,
    algorithm: (qdeviceAlgorithm ?? 'ffsplit') as Device['algorithm'],
    tieBreaker: qdeviceTieBreaker ?? 'lowest',
    tls: (qdeviceTls ?? 'on') as Device['tls'],
    ...(commands ? { heuristics: { commands, mode: heuristicsMode ?? 'sync' } } : {}),
  };
}

/** Options, and an optional stage. */
const withStage = <const Table extends OptionTable, Stage extends string>(table: Table, stages: readonly Stage[]) =>
  mapGrammar(withOptions(table, oneOf('<stage>', stages)), ({ options, words }) => {
    const stage = stages.find((each) => each === words[0]);
    if (words.length > 1 || (words.length > 0 && stage === undefined)) {
      throw invalid(`Invalid stage (${words.join(' ')}): expected one of ${stages.join(', ')}`);
    }
    return { options, stage };
  });

async function finishSetup(session: Session, isDryRun: boolean): Promise<CommandResult<never>> {
  await session.disconnect();
  return { messages: [{ level: 'info', text: isDryRun ? 'Dry run: nothing was changed' : 'Done' }] };
}

export const INIT_COMMAND = command({
  name: 'init',
  summary: 'Initialize a new cluster on this node',
  help: `Configures Corosync, generates keys, starts the cluster on this node and joins any additional nodes. Fencing is enabled, so resources are refused until the cluster has a fence device or SBD. The stages are ${INIT_STAGES.join(', ')}; specify a stage to run only that one.`,
  examples: [
    'init -y',
    'init -y -n web -i eth1',
    'init -y -N beta -N gamma',
    'init -y qdevice --qnetd-hostname arbiter',
  ],
  effect: actsUnlessDry,
  grammar: withStage(INIT, INIT_STAGES),
  usageExitStatus: 2,
  skill: 'administrator',
  async run({ options, stage }, session): Promise<CommandResult<never>> {
    const request = initOptions(options, stage);
    const setupOptions = {
      ...options,
      yes: options.yes || options.force,
      validatesFirst: true,
      sharesConnection: true,
    };
    await init(await setupFor(session, setupOptions), request, stage);
    return finishSetup(session, options.dryRun);
  },
});

const JOIN = {
  ...SETUP_OPTIONS,
  dryRun: DRY_RUN,
  seed: { flags: ['-c', '--cluster-node'], value: 'HOST', summary: 'an existing cluster node, as [USER@]HOST' },
  interfaces: INTERFACE,
  expectsMore: { flags: ['--more-nodes'], summary: 'a third node will join next, so accept diskless SBD on two nodes' },
  watchdog: {
    flags: ['-w', '--watchdog'],
    value: 'DEV',
    summary: 'ignored: the setting of the cluster is used',
    old: true,
  },
  ...AGENT,
} as const satisfies OptionTable;

export const JOIN_COMMAND = command({
  name: 'join',
  summary: 'Join this node to a cluster',
  help: `Copies the configuration and keys from an existing node, adds this node to the node list and starts the cluster on it. The stages are ${JOIN_STAGES.join(', ')}; specify a stage to run only that one.`,
  examples: ['join -y -c alpha', 'join -y -c 192.168.1.1 -i eth1'],
  effect: actsUnlessDry,
  grammar: withStage(JOIN, JOIN_STAGES),
  usageExitStatus: 2,
  skill: 'administrator',
  async run({ options, stage }, session): Promise<CommandResult<never>> {
    const { seed, interfaces, expectsMore } = options;
    if (!seed?.trim()) throw invalid('No existing IP/hostname specified (use -c option)');
    if (parseAddress(seed).host === session.host) throw invalid('this node cannot join itself');
    await join(
      await setupFor(session, { ...options, sharesConnection: true }),
      { seed, interfaces, expectsMore },
      stage,
    );
    return finishSetup(session, options.dryRun);
  },
});

const REMOVE = {
  ...COMMON_OPTIONS,
  dryRun: DRY_RUN,
  node: { flags: ['-c', '--cluster-node'], value: 'HOST', summary: 'node to remove' },
  force: { flags: ['-F', '--force'], summary: 'remove the local node or one that is down' },
  qdevice: { flags: ['--qdevice'], summary: 'remove the quorum device instead of a node' },
  ...AGENT,
} as const satisfies OptionTable;

export const REMOVE_COMMAND = command({
  name: 'remove',
  aliases: ['delete'],
  summary: 'Remove nodes from the cluster',
  help: `Stops the cluster on the nodes and deletes their cluster configuration. Removing the last node requires --force.`,
  examples: ['remove beta', 'remove -y -c beta', 'remove --qdevice -y'],
  effect: actsUnlessDry,
  grammar: withOptions(REMOVE, NODE),
  usageExitStatus: 2,
  skill: 'administrator',
  async run({ options, words }, session): Promise<CommandResult<never>> {
    const nodes = [...new Set([...words, ...(options.node === undefined ? [] : [options.node])])];
    if (options.qdevice && nodes.length > 0) throw invalid('Either remove node or qdevice');
    if (!options.qdevice && nodes.length === 0) throw invalid('No existing IP/hostname specified (use -c option)');
    const setup = await setupFor(session, { ...options, sharesConnection: true });
    if (options.qdevice) {
      await checkRunning(setup, "Cluster is not active - can't execute removing action");
      await dropDevice(setup);
    } else await removeFromCluster(setup, nodes, options.force || session.options.force);
    return finishSetup(session, options.dryRun);
  },
});
