import { isAbsolute } from 'node:path';
import { errorMessageOf, type Form } from '../../../lib/clients/pcsd/request.js';
import { DEFAULTS, type SbdReport } from '../../../lib/clients/sbd/node.js';
import {
  devicesOf,
  effectiveLines,
  readSettings,
  settingOf,
  withSbdSettings,
} from '../../../lib/clients/sbd/sysconfig.js';
import type { Section } from '../../../lib/corosync/document.js';
import { reportStep, type Step } from '../../../lib/hosts/driver.js';
import { nodesRunning } from '../../../lib/hosts/running.js';
import { type SbdChange, sbdSteps } from '../../../lib/hosts/sbd/change.js';
import { MAX_DISKS } from '../../../lib/hosts/sbd/disks.js';
import { WATCHDOG } from '../../../lib/hosts/sbd/nodes.js';
import { configurationStep } from '../../../lib/hosts/steps/configuration.js';
import { type Noun, type PcsResult, withoutArguments } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { pair, pairs } from '../cli/words.js';
import { setQuorumOptions } from '../corosync/edit.js';
import { layout, readCorosync } from '../corosync/file.js';
import { checkText } from '../corosync/options.js';
import { isAnyNodeBehind, nodeNames, readyNodes } from '../corosync/save.js';
import { listed } from '../output/text.js';
import { liveCib } from '../pcsd/cib.js';
import { onlineNodes, requestHosts } from '../pcsd/client.js';
import { changeHosts, type PcsdEngine } from '../pcsd/engine.js';
import type { SbdCheck } from '../pcsd/sbd.js';
import { reporting } from '../pcsd/steps.js';
import { allowsTie, lacksTieBreaker } from '../quorum/tie-breaker.js';
import { localRunner } from '../system/services.js';
import { COUNT, checkNames, checkValue, type Options, oneOf } from '../validation/checks.js';

/** SBD on all nodes of the cluster, through their pcsd. */

/** SBD_TIMEOUT_ACTION is a flush mode, a reset action, or both in either order. */
const FLUSHES = ['flush', 'noflush'] as const;
const RESETS = ['crashdump', 'off', 'reboot'] as const;
const ACTIONS = [
  ...FLUSHES,
  ...RESETS,
  ...FLUSHES.flatMap((flush) => RESETS.flatMap((end) => [`${flush},${end}`, `${end},${flush}`])),
].sort();
const DERIVED_SETTINGS = ['SBD_DEVICE', 'SBD_OPTS', 'SBD_PACEMAKER', 'SBD_WATCHDOG_DEV'];
const OPTIONS = ['SBD_DELAY_START', 'SBD_STARTMODE', 'SBD_TIMEOUT_ACTION', 'SBD_WATCHDOG_TIMEOUT'];
const DEFAULT_SETTINGS = {
  SBD_DELAY_START: 'no',
  SBD_PACEMAKER: 'yes',
  SBD_STARTMODE: 'always',
  SBD_WATCHDOG_TIMEOUT: String(DEFAULTS.watchdog),
};
const RESTART = 'Cluster restart is required in order to apply these changes.';

/** The values of a repeatable argument such as `device=/dev/sdb@node1`: the defaults, and those for specific nodes. */
interface PerNode {
  readonly all: readonly string[];
  readonly of: ReadonlyMap<string, readonly string[]>;
}

function parsePerNode(words: readonly string[], name: string): PerNode {
  const all: string[] = [];
  const of = new Map<string, string[]>();
  for (const word of words) {
    const [key, value] = pair(word);
    if (key !== name) continue;
    const at = value.lastIndexOf('@');
    if (at < 0) all.push(value);
    else of.set(value.slice(at + 1), [...(of.get(value.slice(at + 1)) ?? []), value.slice(0, at)]);
  }
  return { all, of };
}

const valuesFor = ({ all, of }: PerNode, node: string): readonly string[] => of.get(node) ?? all;

interface SbdRequest {
  readonly watchdogs: PerNode;
  readonly devices: PerNode;
  /** Names are in upper case, as in sbd's configuration file. */
  readonly options: Options;
}

function parseRequest(words: readonly string[]): SbdRequest {
  const watchdogs = parsePerNode(words, 'watchdog');
  const devices = parsePerNode(words, 'device');
  if (watchdogs.all.length > 1) throw new CommandLineError('Multiple watchdog definitions.');
  for (const [node, paths] of watchdogs.of) {
    if (paths.length > 1) throw new CommandLineError(`Multiple watchdog definitions for node '${node}'`);
  }
  const others = pairs(words.filter((word) => !['device', 'watchdog'].includes(pair(word)[0])));
  return { watchdogs, devices, options: new Map([...others].map(([name, value]) => [name.toUpperCase(), value])) };
}

function checkRequest(
  { reports }: PcsContext,
  names: readonly string[],
  { watchdogs, devices, options }: SbdRequest,
): void {
  for (const name of new Set([...watchdogs.of.keys(), ...devices.of.keys()])) {
    if (!names.includes(name)) reports.error(`Node '${name}' does not appear to exist in configuration`);
  }
  for (const path of [...watchdogs.all, ...[...watchdogs.of.values()].flat()]) {
    if (!isAbsolute(path)) reports.error(`Watchdog path '${path}' is invalid.`);
  }
  for (const name of usesDisks(devices) ? names : []) {
    const paths = valuesFor(devices, name);
    if (paths.length === 0) reports.error(`No SBD device specified for node '${name}'`);
    if (paths.length > MAX_DISKS) {
      reports.error(
        `At most ${MAX_DISKS} SBD devices can be specified for a node, ${listed(paths)} specified for node '${name}'`,
      );
    }
    for (const path of paths.filter((each) => !isAbsolute(each))) {
      reports.error(`Device path '${path}' on node '${name}' is not absolute`);
    }
  }
  const derived = DERIVED_SETTINGS.filter((name) => options.has(name));
  if (derived.length > 0) reports.error(`Cannot set ${listed(derived)}: derived from the other options`);
  checkNames(reports, new Map([...options].filter(([name]) => !DERIVED_SETTINGS.includes(name))), OPTIONS, {
    forceable: true,
  });
  for (const [name, value] of options) checkText(reports, name, value);
  checkValue(reports, options, 'SBD_WATCHDOG_TIMEOUT', COUNT);
  checkValue(reports, options, 'SBD_TIMEOUT_ACTION', oneOf(ACTIONS), { forceable: true });
  reports.check();
}

export const isSbdWord = (word: string): boolean => /^(watchdog|device)=/.test(word);

/**
 * Parses and validates the SBD arguments of `pcs cluster node add`.
 * @throws Refused
 */
export function newNodeDevices(context: PcsContext, name: string, words: readonly string[]) {
  const wanted = parseRequest(words);
  checkRequest(context, [name], wanted);
  return { watchdog: valuesFor(wanted.watchdogs, name)[0], disks: valuesFor(wanted.devices, name) };
}

const usesDisks = ({ all, of }: PerNode): boolean => all.length > 0 || of.size > 0;

/** `pcs stonith sbd enable`: changes nothing unless all nodes pass the checks. A node that uses SBD keeps its other settings. */
async function enable(words: readonly string[], context: PcsContext): Promise<void> {
  const wanted = parseRequest(words);
  const { reports } = context;
  const root = readCorosync(context);
  const names = nodeNames(root);
  checkRequest(context, names, wanted);
  const { devices, options } = wanted;
  const disksOf = (name: string): readonly string[] => valuesFor(devices, name);
  const online = await onlineNodes(context, names);
  if (context.has('no-watchdog-validation')) reports.warning('Not validating the watchdog');
  const needsTieBreaker = !usesDisks(devices) && allowsTie(root);
  const fileOf = (name: string, former: SbdReport): string => {
    const [watchdog] = valuesFor(wanted.watchdogs, name);
    const given = { ...Object.fromEntries(options), ...(watchdog !== undefined && { SBD_WATCHDOG_DEV: watchdog }) };
    const disks = disksOf(name).join(';');
    if (former.configured) return withSbdSettings(former.text, { ...given, SBD_DEVICE: disks });
    const settings = {
      ...DEFAULT_SETTINGS,
      SBD_WATCHDOG_DEV: WATCHDOG,
      ...given,
      SBD_OPTS: `"-n ${name}"`,
      ...(disks && { SBD_DEVICE: `"${disks}"` }),
    };
    const lines = Object.entries(settings)
      .sort()
      .map(([key, value]) => `${key}=${value}\n`);
    return `# This file has been generated by pcs.\n${lines.join('')}`;
  };
  await changeHosts(context, 'sbd', { nodes: online }, async (engine) => {
    reports.info('Running SBD pre-enabling checks...');
    const files: Record<string, string> = {};
    for (const name of online) files[name] = fileOf(name, await engine.hosts.readSbd(name));
    const steps = await switchSteps(engine, online, {
      files,
      service: 'enable',
      skipsNodes: online.length < names.length,
    });
    for (const name of online) reports.info(`${name}: SBD pre-enabling checks done`);
    return [...(needsTieBreaker ? await tieBreakerSteps(engine, root) : []), ...steps];
  });
}

/** Unlike `breakTies`, this refuses a running cluster, as pcs does. */
async function tieBreakerSteps(engine: PcsdEngine, root: Section): Promise<Step[]> {
  if (!lacksTieBreaker(root) && !(await isAnyNodeBehind(engine.pcs, root, lacksTieBreaker))) return [];
  engine.warn(
    'auto_tie_breaker quorum option will be enabled to make SBD fencing effective. Cluster has to be offline to be able to make this change.',
  );
  setQuorumOptions(root, new Map([['auto_tie_breaker', '1']]));
  const nodes = await readyNodes(engine.pcs, root, true);
  return [configurationStep(engine, nodes, layout(root), false)];
}

/** `pcs stonith sbd disable` */
async function disable(context: PcsContext): Promise<void> {
  const names = nodeNames(readCorosync(context));
  const online = await onlineNodes(context, names);
  const change: SbdChange = { service: 'disable', skipsNodes: online.length < names.length };
  await changeHosts(context, 'sbd', { nodes: online }, (engine) => switchSteps(engine, online, change));
}

/**
 * If Pacemaker runs on peers but not locally, the local CIB may be stale. The CIB is then updated through a peer's
 * pcsd, which supports only resetting the watchdog timeout.
 */
async function peerCibStep(engine: PcsdEngine, nodes: readonly string[]): Promise<Step | undefined> {
  const { pcs, request } = engine;
  const live = await nodesRunning(engine, nodes, 'pacemaker');
  const [peer] = live;
  if (peer === undefined || (await liveCib(pcs))) return undefined;
  if ((await nodesRunning(engine, live, 'sbd')).length > 0)
    pcs.reports.forceableError(`Cannot check or update SBD fencing from a stopped node: run this command on ${peer}`);
  pcs.reports.check();
  return {
    name: 'sbd',
    title: `Resetting stonith-watchdog-timeout through ${peer}`,
    isIrreversible: true,
    // The guard has only this host's stored CIB, which the request does not change.
    effect: 'none',
    run: () => request(peer, 'set_stonith_watchdog_timeout_to_zero'),
  };
}

async function switchSteps(engine: PcsdEngine, nodes: readonly string[], change: SbdChange): Promise<Step[]> {
  const heading = `${change.service === 'enable' ? 'Enabling' : 'Disabling'} sbd...`;
  const steps = await sbdSteps(engine, nodes, change, {
    cibStep: await peerCibStep(engine, nodes),
    writing: reporting(engine.pcs, { heading: 'Distributing SBD config...', success: 'SBD config saved' }),
    switching: reporting(engine.pcs, { heading, success: `sbd ${change.service}d` }),
  });
  return [...steps, reportStep(() => engine.warn(RESTART))];
}

/** Each node's reply. A failed request gives undefined and a warning. */
async function queryNodes(context: PcsContext, action: string, form: Form, what: string) {
  const replies = await requestHosts(context, nodeNames(readCorosync(context)), action, form);
  return [...replies].map(([name, reply]) => {
    const problem = errorMessageOf(name, reply);
    if (problem !== undefined) {
      context.reports.warning(problem);
      context.reports.warning(`Unable to get ${what} node '${name}'`);
    }
    return [name, problem === undefined && reply.kind === 'answered' ? reply.body : undefined] as const;
  });
}

/** `pcs stonith sbd status` */
async function status(context: PcsContext): Promise<PcsResult> {
  const form = { watchdog: '', device_list: '[]' };
  const found = await queryNodes(context, 'check_sbd', form, 'status of SBD from');
  const word = (value: boolean | undefined): string => (value === undefined ? 'N/A' : value ? 'YES' : ' NO');
  const rows = found.map(([name, body]) => {
    const { installed, enabled, running } = (body === undefined ? {} : JSON.parse(body).sbd) as Partial<
      SbdCheck['sbd']
    >;
    return `${name}: ${[installed, enabled, running].map(word).join(' | ')}`;
  });
  const settings = await readSettings(localRunner(context), undefined);
  const disks = await Promise.all(devicesOf(settings).map((disk) => describeDisk(context, disk)));
  return { text: () => ['SBD STATUS', '<node name>: <installed> | <enabled> | <running>', ...rows, ...disks.flat()] };
}

async function describeDisk(context: PcsContext, disk: string): Promise<string[]> {
  const runSbd = async (verb: string): Promise<string> => {
    const { status: code, stdout } = await localRunner(context).run(undefined, ['sbd', '-d', disk, verb]);
    return code === 0 ? stdout.trimEnd() : '<unknown>';
  };
  const header = context.has('full') ? ['', `SBD header on device '${disk}':`, await runSbd('dump')] : [];
  return ['', `Messages list on device '${disk}':`, await runSbd('list'), ...header];
}

/** `pcs stonith sbd config`: the shared settings, then each node's watchdog and devices. */
async function config(context: PcsContext): Promise<PcsResult> {
  const found = await queryNodes(context, 'get_sbd_config', {}, 'SBD configuration from');
  const first = found.find(([, body]) => body !== undefined)?.[1];
  if (first === undefined) throw new Refused('No config obtained.');
  const shared = effectiveLines({ text: first }).filter((line) => !DERIVED_SETTINGS.includes(line.split('=')[0] ?? ''));
  const each = (name: string): string[] =>
    found.map(([node, text]) => `  ${node}: ${(text !== undefined && settingOf({ text }, name)) || '<unknown>'}`);
  const disks = settingOf({ text: first }, 'SBD_DEVICE') === undefined ? [] : ['', 'Devices:', ...each('SBD_DEVICE')];
  return { text: () => [...shared, '', 'Watchdogs:', ...each('SBD_WATCHDOG_DEV'), ...disks] };
}

export const SBD_CLUSTER: Noun['commands'] = {
  enable: {
    actsLive: true,
    syntax:
      '[watchdog=<path>[@<node>]]... [device=<path>[@<node>]]... [<SBD option>=<value>]... [--no-watchdog-validation]',
    help:
      `Enable SBD: disk-based if devices are given, otherwise diskless. Options are ${OPTIONS.join(', ')}. ` +
      'Requires a cluster restart.',
    options: ['force', 'no-watchdog-validation', 'request-timeout', 'skip-offline', 'dry-run'],
    run: enable,
  },
  disable: {
    actsLive: true,
    help: 'Disable SBD. Requires a cluster restart.',
    options: ['force', 'request-timeout', 'skip-offline', 'dry-run'],
    run: withoutArguments(disable),
  },
  status: {
    syntax: '[--full]',
    help: 'Show on which nodes SBD is installed, enabled and running, and the messages on its disks; with --full their headers, too.',
    options: ['full', 'request-timeout'],
    run: withoutArguments(status),
  },
  config: {
    help: 'Show the SBD configuration of all nodes.',
    options: ['request-timeout'],
    run: withoutArguments(config),
  },
};
