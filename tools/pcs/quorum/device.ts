import type { Section } from '../../../lib/corosync/document.js';
import { ifReachable } from '../../../lib/hosts/fanout.js';
import { deviceSteps, hasDeviceAnywhere, missingDeviceVote } from '../../../lib/hosts/steps/device.js';
import type { PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { argsAfter, byKeyword, pairs } from '../cli/words.js';
import { addDevice, type DeviceOptions, removeDevice, removeHeuristics, updateDevice } from '../corosync/edit.js';
import { deviceModel, deviceOf, membersOf, optionOf } from '../corosync/facts.js';
import { layout, readCorosync } from '../corosync/file.js';
import { checkCharacters, checkGroup, checkText, DEVICE, deviceNet, HEURISTICS } from '../corosync/options.js';
import { knownNodes, readyNodes, saveCorosync } from '../corosync/save.js';
import { emptyValue, wrongValue } from '../output/messages.js';
import { changeHosts, pcsdEngine } from '../pcsd/engine.js';
import { checkKnown } from '../pcsd/known.js';
import { runTool } from '../system/tool.js';
import { deletionStep, exchangeStep, hasOwnCertificates } from './certificates.js';
import { breakTies } from './tie-breaker.js';

const KEYWORDS = ['model', 'heuristics'];

/**
 * Groups words by keyword, with leading words under `''`.
 * @throws CommandLineError for a repeated or empty group
 */
function groupArguments(words: readonly string[]): (keyword: string) => readonly string[] {
  const found = byKeyword(words, KEYWORDS);
  for (const keyword of KEYWORDS) {
    const groups = found.get(keyword);
    if (groups && groups.length > 1) throw new CommandLineError(`'${keyword}' cannot be used more than once`);
    if (groups?.[0]?.length === 0) throw new CommandLineError(`No ${keyword} options specified`);
  }
  return (keyword) => argsAfter(found, keyword);
}

function parseDeviceOptions(
  generic: readonly string[],
  model: readonly string[],
  heuristics: readonly string[],
): DeviceOptions {
  const options = { generic: pairs(generic), model: pairs(model), heuristics: pairs(heuristics) };
  if (options.generic.has('model')) throw new CommandLineError('Model cannot be specified in generic options');
  return options;
}

/** @throws Refused if the cluster has no quorum device */
function requireModel(root: Section): string {
  const model = deviceModel(root);
  if (model === undefined) throw new Refused('no quorum device is defined in this cluster');
  return model;
}

/** `pcs quorum device add` */
export async function addDeviceCommand(words: readonly string[], context: PcsContext): Promise<void> {
  const group = groupArguments(words);
  const [model, ...rest] = group('model');
  if (model === undefined || model.includes('=')) throw new CommandLineError();
  const options = parseDeviceOptions(group(''), rest, group('heuristics'));
  const root = readCorosync(context);
  if (deviceModel(root) !== undefined) {
    if (!(await isUnfinished(context, model, options))) throw new Refused('quorum device is already defined');
    removeDevice(root);
  }
  if (model !== 'net') {
    context.reports.forceableError(wrongValue('model', model, ['net']));
    checkText(context.reports, 'model', model);
  }
  checkDevice(context, root, model, options, false);
  context.reports.check();
  const stopped = addDevice(root, model, options);
  warnIfNoHeuristicCommands(context, root);
  if (context.has('corosync_conf')) return saveCorosync(context, root);
  const nodes = await readyNodes(context, root, stopped);
  const servers = model === 'net' ? [options.model.get('host') ?? ''] : [];
  checkKnown(context, servers);
  const cluster = optionOf(root, 'totem', 'cluster_name') ?? '';
  await changeHosts(context, 'qdevice', { nodes }, async (engine) => {
    const preparation = await Promise.all(servers.map((server) => exchangeStep(engine, nodes, server, cluster)));
    return deviceSteps(engine, { nodes, configuration: layout(root), preparation, isIdle: true });
  });
}

/** Whether the same device is already configured, but does not vote because its addition was interrupted. */
async function isUnfinished(context: PcsContext, model: string, options: DeviceOptions): Promise<boolean> {
  const current = readCorosync(context);
  const wanted = readCorosync(context);
  removeDevice(wanted);
  addDevice(wanted, model, options);
  if (layout(wanted) !== layout(current)) return false;
  return (await missingDeviceVote(pcsdEngine(context), knownNodes(context, current))) !== undefined;
}

/** `pcs quorum device update` */
export async function updateDeviceCommand(words: readonly string[], context: PcsContext): Promise<void> {
  if (words.length === 0) throw new CommandLineError();
  const group = groupArguments(words);
  const options = parseDeviceOptions(group(''), group('model'), group('heuristics'));
  const root = readCorosync(context);
  checkDevice(context, root, requireModel(root), options, true);
  context.reports.check();
  updateDevice(root, options);
  warnIfNoHeuristicCommands(context, root);
  await saveCorosync(context, root, { device: true });
}

/** `pcs quorum device remove` */
export async function removeDeviceCommand(context: PcsContext): Promise<void> {
  const root = readCorosync(context);
  const isResumed =
    deviceModel(root) === undefined &&
    ((await ifReachable(hasDeviceAnywhere(pcsdEngine(context), knownNodes(context, root)))) ||
      (await hasOwnCertificates(context)));
  const model = isResumed ? 'net' : requireModel(root);
  removeDevice(root);
  if (context.has('corosync_conf')) return saveCorosync(context, root);
  const nodes = await readyNodes(context, root);
  await changeHosts(context, 'qdevice', { nodes }, async (engine) => {
    await breakTies(engine, root, nodes);
    return [
      ...(await deviceSteps(engine, { nodes, configuration: layout(root), isIdle: true })),
      ...(model === 'net' ? [deletionStep(engine, nodes)] : []),
    ];
  });
}

/** `pcs quorum device heuristics remove` */
export async function removeHeuristicsCommand(context: PcsContext): Promise<void> {
  const root = readCorosync(context);
  requireModel(root);
  removeHeuristics(root);
  await saveCorosync(context, root, { device: true });
}

/** `pcs quorum device status` */
export async function deviceStatus(context: PcsContext): Promise<PcsResult> {
  const args = ['-s', ...(context.has('full') ? ['-v'] : [])];
  const { status, output, errorOutput } = await runTool(context, 'corosync-qdevice-tool', args);
  if (status !== 0) throw new Refused(`Unable to get quorum status: ${`${errorOutput}\n${output}`.trim()}`);
  return { text: () => [output] };
}

function checkDevice(
  { reports }: PcsContext,
  root: Section,
  model: string,
  { generic, model: modelOptions, heuristics }: DeviceOptions,
  removable: boolean,
): void {
  const policy = { forceable: true, removable };
  if (model === 'net') {
    const nodes = membersOf(root).flatMap(({ id }) => id ?? []);
    checkGroup(reports, modelOptions, deviceNet(nodes), { ...policy, required: ['algorithm', 'host'], lenient: true });
  }
  checkCharacters(reports, modelOptions, 'quorum device model');
  checkGroup(reports, generic, DEVICE, policy);
  checkCharacters(reports, heuristics, 'heuristics');
  const isProgram = ([name]: readonly [string, string]): boolean => name.startsWith('exec_');
  checkGroup(reports, new Map([...heuristics].filter((each) => !isProgram(each))), HEURISTICS, {
    ...policy,
    lenient: true,
  });
  if (removable) return;
  for (const [name, value] of [...heuristics].filter(isProgram)) {
    if (value === '') reports.error(emptyValue(name, 'a command to be run'));
  }
}

function warnIfNoHeuristicCommands({ reports }: PcsContext, root: Section): void {
  const heuristics = deviceOf(root)?.heuristics ?? new Map<string, string>();
  const hasProgram = [...heuristics].some(([name, value]) => value !== '' && /^exec_[-_/a-zA-Z0-9]+$/.test(name));
  if (!hasProgram && ['on', 'sync'].includes(heuristics.get('mode') ?? '')) {
    reports.warning('No exec_NAME options are specified, so heuristics are effectively disabled');
  }
}
