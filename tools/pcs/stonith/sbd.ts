import { isSampleConfiguration } from '../../../lib/clients/node/wipe.js';
import { DEFAULTS, readSbd, settingsOn, TIMEOUT_NAMES } from '../../../lib/clients/sbd/node.js';
import { effectiveLines } from '../../../lib/clients/sbd/sysconfig.js';
import { sbdSteps } from '../../../lib/hosts/sbd/change.js';
import { checkNewDisks, identityOf, usesDisk } from '../../../lib/hosts/sbd/disks.js';
import { fencingDisks } from '../../../lib/hosts/steps/cib.js';
import { accessTo } from '../../../lib/pcsd/host.js';
import { type Noun, type PcsCommand, type PcsResult, withoutArguments } from '../cli/command.js';
import { requireLiveCib, requireYes } from '../cli/confirm.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { pair, pairs } from '../cli/words.js';
import { hasConfiguration, readCorosync, textOf } from '../corosync/file.js';
import { nodeNames } from '../corosync/save.js';
import { jsonText } from '../output/json.js';
import { missingOptions, wrongValue } from '../output/messages.js';
import { indented, listed, plural } from '../output/text.js';
import { localCib } from '../pcsd/cib.js';
import { changeHosts, pcsdEngine } from '../pcsd/engine.js';
import { localHost } from '../pcsd/local.js';
import { localRunner } from '../system/services.js';
import { COUNT, checkNames, checkValue, oneOf } from '../validation/checks.js';
import { SBD_CLUSTER } from './sbd-cluster.js';

/** Commands for the local SBD devices and watchdogs. */

const TIMEOUTS = TIMEOUT_NAMES.map((name) => `${name}-timeout`);

/**
 * Whether the cluster uses any of these devices. A disk that was removed from the SBD configuration may still be in
 * use, to fence the nodes that have not restarted since.
 */
async function isUsedByCluster(context: PcsContext, devices: readonly string[]): Promise<boolean> {
  if (!hasConfiguration(context) || isSampleConfiguration(textOf(context))) return false;
  const host = accessTo(await localHost(context));
  const local = await readSbd(host, devices);
  if (devices.some((device) => usesDisk(local, device))) return true;
  if (!local.configured && !local.running) return false;
  const written = fencingDisks(await localCib(context));
  const report = await readSbd(host, written);
  return devices.some((device) => written.some((disk) => identityOf(report, disk) === identityOf(local, device)));
}

const setup: PcsCommand = {
  syntax:
    'device=<path> [device=<path>]... [watchdog-timeout=<integer>] [allocate-timeout=<integer>] [loop-timeout=<integer>] [msgwait-timeout=<integer>] --yes',
  help:
    'Initialize SBD devices, destroying their contents. Timeouts are in seconds; watchdog-timeout defaults to ' +
    `${DEFAULTS.watchdog}.`,
  options: ['yes', 'force'],
  async run(words, context) {
    const { reports } = context;
    const isDevice = (word: string): boolean => pair(word)[0] === 'device';
    const devices = words.filter(isDevice).map((word) => pair(word)[1]);
    if (devices.length === 0) throw new CommandLineError('No device defined');
    const options = pairs(words.filter((word) => !isDevice(word)));
    requireYes(context, `All current content on device(s) ${listed(devices)} will be overwritten`);
    checkNames(reports, options, TIMEOUTS);
    for (const name of TIMEOUTS) checkValue(reports, options, name, COUNT);
    reports.check();
    const subject = `${plural(devices, 'device')} ${listed(devices)}`;
    reports.info(`Initializing ${subject}...`);
    const host = await localHost(context);
    if (await isUsedByCluster(context, devices)) {
      const given = [...options].map(([name, value]) => [name.replace('-timeout', ''), Number(value)]);
      const disks = { devices, timeouts: { ...DEFAULTS, ...Object.fromEntries(given) } };
      const nodes = nodeNames(readCorosync(context));
      await changeHosts(context, 'sbd', { nodes }, (engine) => sbdSteps(engine, nodes, { disks }));
    } else {
      const engine = pcsdEngine(context);
      checkNewDisks(engine, engine.context.host, await readSbd(accessTo(host), devices), devices);
      const times = [...options].sort().flatMap(([name, value]) => [`-${TIMEOUTS.indexOf(name) + 1}`, value]);
      const args = [...devices.flatMap((device) => ['-d', device]), ...times, 'create'];
      const { status, output } = await host.run('sbd', args);
      if (status !== 0) throw new Refused(`Initialization of ${subject} failed: ${output}`);
    }
    reports.info(`${devices.length === 1 ? 'Device' : 'Devices'} initialized successfully`);
  },
};

const MESSAGES = ['test', 'reset', 'off', 'crashdump', 'exit', 'clear'];

const message: PcsCommand = {
  syntax: '<device-path> <node> <message-type> [--force]',
  options: ['force'],
  help: `Write a message to a node's slot on an SBD device: ${MESSAGES.join(', ')}.`,
  async run([device = '', node = '', type, ...more], context) {
    if (type === undefined || more.length > 0) throw new CommandLineError();
    const { reports } = context;
    const missing = [...(device === '' ? ['device'] : []), ...(node === '' ? ['node'] : [])];
    if (missing.length > 0) reports.error(missingOptions(missing));
    if (!oneOf(MESSAGES).fits(type)) reports.error(wrongValue('message', type, MESSAGES));
    reports.check();
    if (type !== 'test' && type !== 'clear') await requireLiveCib(context, `act on the live node ${node}`);
    const { status, stderr } = await localRunner(context).run(undefined, ['sbd', '-d', device, 'message', node, type]);
    if (status !== 0) {
      throw new Refused(`Unable to set message '${type}' for node '${node}' on device '${device}': ${stderr}`);
    }
  },
};

interface Watchdog {
  readonly path: string;
  readonly identity: string;
  readonly driver: string;
}

/**
 * The local watchdogs that `sbd` detects.
 * @throws Refused
 */
async function watchdogsOf(words: readonly string[], context: PcsContext): Promise<Watchdog[]> {
  if (words.length > 0) throw new CommandLineError();
  const { status, stdout, stderr } = await localRunner(context).run(undefined, ['sbd', 'query-watchdog']);
  if (status !== 0) throw new Refused(`Unable to query available watchdogs from sbd: ${stderr}`);
  return [...stdout.matchAll(/^\[\d+\] (.+)\nIdentity: (.+)\nDriver: (.+)$/gm)]
    .map(([, path = '', identity = '', driver = '']) => ({ path, identity, driver }))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

const watchdogs: PcsCommand = {
  help: 'Show watchdogs of this host that SBD can use.',
  async run(words, context): Promise<PcsResult | undefined> {
    const found = await watchdogsOf(words, context);
    if (found.length === 0) {
      context.reports.info('No available watchdog');
      return undefined;
    }
    const lines = found.flatMap(({ path, identity, driver }) => [
      path,
      ...indented([`Identity: ${identity}`, `Driver: ${driver}`]),
    ]);
    return { text: () => ['Available watchdog(s):', ...indented(lines)] };
  },
};

const watchdogsAsJson: PcsCommand = {
  help: 'Show watchdogs of this host as JSON.',
  hidden: true,
  async run(words, context): Promise<PcsResult> {
    const found = await watchdogsOf(words, context);
    const entries = found.map(({ path, ...rest }) => [path, { ...rest, caution: null }] as const);
    return { text: () => [jsonText(Object.fromEntries(entries))] };
  },
};

const testWatchdog: PcsCommand = {
  actsLive: true,
  syntax: '[<watchdog-path>] --yes',
  help: 'Test a watchdog. This resets the host immediately.',
  options: ['yes', 'force'],
  async run([path, ...more], context) {
    if (more.length > 0) throw new CommandLineError();
    const { reports } = context;
    requireYes(
      context,
      'This operation is expected to force-reboot this system without following any shutdown procedures',
    );
    await requireLiveCib(context, 'reset this host', true);
    reports.info('System will reset shortly');
    const argv = ['sbd', 'test-watchdog', ...(path === undefined ? [] : ['-w', path])];
    const { status, stdout, stderr } = await localRunner(context).run(undefined, argv);
    if (status === 0) throw new Refused('System should have been reset already');
    const isAmbiguous = stdout.includes('Multiple watchdog devices discovered');
    throw new Refused(
      isAmbiguous
        ? 'Multiple watchdog devices available, therefore, watchdog which should be tested has to be specified.'
        : `Unable to initialize test of the watchdog: ${stdout || stderr}`,
    );
  },
};

const localConfig: PcsCommand = {
  help: 'Show the settings of SBD on this host as JSON.',
  hidden: true,
  run: withoutArguments(async (context): Promise<PcsResult> => {
    const settings = effectiveLines(await settingsOn(accessTo(await localHost(context)))).flatMap((line) => {
      const at = line.indexOf('=');
      return at < 0 ? [] : [[line.slice(0, at), line.slice(at + 1).replace(/^(["'])(.*)\1$/, '$2')] as const];
    });
    return { text: () => [jsonText(Object.fromEntries(settings))] };
  }),
};

export const SBD: Noun = {
  commands: {
    device: { actsLive: true, commands: { setup, message } },
    watchdog: { commands: { list: watchdogs, list_json: watchdogsAsJson, test: testWatchdog } },
    ...SBD_CLUSTER,
    local_config_in_json: localConfig,
  },
};
