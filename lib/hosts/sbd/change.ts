/**
 * Plans a change of SBD, for crm and pcs. sbd reads its settings only when Corosync starts, so the CIB and the disks
 * first get values that are safe with both the old and the new settings, and their final values after the restart.
 */

import { isIP } from 'node:net';
import { booleanValue } from '../../../cib/options/boolean.js';
import { msgwaitFor } from '../../../cib/options/watchdog.js';
import { CibError } from '../../../cib/result/error.js';
import type { SbdDisk } from '../../clients/sbd/description.js';
import { type SbdReport, setupIn, type Timeouts } from '../../clients/sbd/node.js';
import { crashdumpSeconds, effectiveSetting, settingOf, withSbdSettings } from '../../clients/sbd/sysconfig.js';
import { reportStep, type Step } from '../driver.js';
import { everywhere } from '../fanout.js';
import type { HostEngine } from '../hosts.js';
import { changesSbd, editsCib } from '../protection/effects.js';
import { refuseUnlessForced } from '../refusal.js';
import { currentCib } from '../running.js';
import { applyEdit, type CibEdit, editCib } from '../steps/cib.js';
import type { Fanout } from '../steps/stack.js';
import { updateSbdFencing } from './cib.js';
import {
  checkDiskList,
  checkNewDisks,
  checkSameDisks,
  createStep,
  headersOf,
  identityOf,
  sameTimeouts,
  slotsStep,
  usesDisk,
  writesHeaders,
} from './disks.js';
import { withNodeName } from './nodes.js';

/** Plain data, which crm records to resume a change. */
export interface SbdChange {
  /** For all nodes, which keep their other settings and their names. An empty value removes a setting. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Whole settings files, by node. */
  readonly files?: Readonly<Record<string, string>>;
  /** The disks to initialize. */
  readonly disks?: { readonly devices: readonly string[]; readonly timeouts: Timeouts } | undefined;
  readonly service?: 'enable' | 'disable';
  /** Adds SBD fencing to the CIB, or removes it. */
  readonly fences?: boolean;
  readonly fencesWithCrashdump?: boolean;
  /** Recalculates `stonith-watchdog-timeout`, which otherwise only grows. */
  readonly setsWait?: boolean;
  /** Offline nodes are skipped. They keep their old disks, so the fence device's disk list must not change. */
  readonly skipsNodes?: boolean;
}

export interface SbdPlanOptions {
  /** Steps that restart the cluster at once. */
  readonly restart?: { readonly stop: readonly Step[]; readonly start: readonly Step[] } | undefined;
  /** Replaces the edits of the CIB, for a client that cannot reach it. */
  readonly cibStep?: Step | undefined;
  readonly writing?: Fanout;
  readonly switching?: Fanout;
}

interface NodePlan {
  readonly node: string;
  readonly before: SbdReport;
  readonly text: string;
  /** The disks that the node is not configured for yet. */
  readonly added: readonly string[];
}

const REPEAT = 'Run this command again after every node has restarted, to finish the change';

async function planNode(engine: HostEngine, node: string, change: SbdChange): Promise<NodePlan> {
  const { hosts } = engine;
  const { text: former, configured, hostName } = await hosts.readSbd(node);
  const settings = { ...change.settings };
  const enables = change.service === 'enable';
  const { name } = setupIn(former);
  // Fencing addresses a slot by node name, but sbd defaults to the host name.
  const needsName = enables && !name && hostName && hostName !== node.toLowerCase() && !isIP(node);
  if ('SBD_OPTS' in settings) settings['SBD_OPTS'] = withNodeName(settings['SBD_OPTS'], name);
  else if (needsName) settings['SBD_OPTS'] = withNodeName(settingOf({ text: former }, 'SBD_OPTS'), node);
  const text = change.files?.[node] ?? withSbdSettings(former, settings);
  const { disks } = setupIn(text);
  const added = change.files || change.settings ? disks.filter((disk) => !configured?.disks.includes(disk)) : [];
  const before = await hosts.readSbd(node, [...added, ...(change.disks?.devices ?? [])]);
  if (added.length > 0) checkDiskList(disks.map((disk) => identityOf(before, disk)));
  checkNewDisks(engine, node, before, added);
  const watchdog = (enables ? effectiveSetting({ text }, 'SBD_WATCHDOG_DEV') : settings['SBD_WATCHDOG_DEV']) ?? '';
  if (watchdog || added.length > 0)
    await hosts.checkSbd(node, { watchdog, disks: added, isDiskless: enables && disks.length === 0 });
  return { node, before, text, added };
}

/** Fencing needs a majority of the disks, so a failed one must be removed before a working one. */
function checkKeptDisks(engine: HostEngine, { node, before, text, added }: NodePlan): void {
  const { disks } = setupIn(text);
  const works = (disk: string): boolean => added.includes(disk) || before.headers.some(({ path }) => path === disk);
  const failed = disks.filter((disk) => !works(disk));
  const removed = before.configured?.disks.find((disk) => works(disk) && !disks.includes(disk));
  if (removed === undefined || failed.length === 0 || 2 * failed.length < disks.length) return;
  const problem = `${node} cannot read ${failed.join(', ')}, so fencing would fail without ${removed}`;
  refuseUnlessForced(engine, problem, 'remove the failed disk first');
}

/** sbd reads its slot once per loop timeout. */
function checkLoopTimeout(engine: HostEngine, { loop, watchdog }: Timeouts): void {
  if (loop <= watchdog) return;
  const problem = `The loop timeout (${loop}s) exceeds the watchdog timeout (${watchdog}s), so a node could read a fencing message too late`;
  refuseUnlessForced(engine, problem, 'choose a shorter one');
}

/** A new header makes fencing succeed again, so its `msgwait` must suit the daemons that still read that path. */
function checkWatchdogKnown(engine: HostEngine, plans: readonly NodePlan[], devices: readonly string[]): void {
  const readable = plans.flatMap(({ before }) => before.headers.map(({ path }) => path));
  const unknown = plans.filter(({ before: { isWatchdogAssumed, running } }) => {
    const reads = (disk: string): boolean => running?.disks.includes(disk) === true;
    return isWatchdogAssumed && devices.some(reads) && !readable.some(reads);
  });
  if (unknown.length === 0) return;
  const problem = `Cannot check msgwait, because neither a disk nor the kernel reports the watchdog timeout of the running sbd on ${unknown.map(({ node }) => node).join(', ')}`;
  refuseUnlessForced(engine, problem, 'stop the cluster first, or add the disk under a new path');
}

/** Runs the checks and changes nothing. */
export async function sbdSteps(
  engine: HostEngine,
  nodes: readonly string[],
  change: SbdChange,
  options: SbdPlanOptions = {},
): Promise<Step[]> {
  const { restart } = options;
  const plans = await Promise.all(nodes.map((node) => planNode(engine, node, change)));
  const local = plans.find(({ node }) => node === engine.context.host) ?? plans[0];
  if (!local) return [];
  for (const plan of plans) checkKeptDisks(engine, plan);
  if (change.disks) checkLoopTimeout(engine, change.disks.timeouts);
  if (change.disks && !restart) checkWatchdogKnown(engine, plans, change.disks.devices);
  const disks = diskSteps(engine, plans, local, change, restart !== undefined);
  const [first, last]: [Step[], Step[]] = options.cibStep
    ? [[options.cibStep], []]
    : await cibSteps(engine, plans, change);
  const isUnfinished = !restart && (disks.isDeferred || last.length > 0);
  return [
    ...disks.fresh,
    ...first,
    ...nodeSteps(engine, plans, change, options),
    ...(restart ? [...restart.stop, ...disks.used, ...restart.start, ...last] : disks.used),
    ...(isUnfinished ? [reportStep(() => engine.warn(REPEAT))] : []),
  ];
}

function diskSteps(
  engine: HostEngine,
  plans: readonly NodePlan[],
  local: NodePlan,
  { disks }: SbdChange,
  restarts: boolean,
) {
  const { hosts } = engine;
  const { before, added } = local;
  const nodes = plans.map(({ node }) => node);
  // Allocate slots only for nodes with disk-based SBD: fencing would falsely succeed on a slot that no daemon reads.
  const slots = plans.flatMap(({ node, before: { configured, hostName } }) =>
    configured?.disks.length ? (configured.name ?? hostName ?? node) : [],
  );
  const allocate = (disk: string): Step[] => (slots.length > 0 ? [slotsStep(engine, slots, disk)] : []);
  // A sender takes msgwait from the header, but a running sbd keeps the watchdog timeout that it started with.
  const running = Math.max(...plans.map(({ before: { running } }) => (running?.disks.length ? running.watchdog : 0)));
  const fresh: Step[] = [];
  const used: Step[] = [];
  const rewritten: SbdDisk[] = [];
  let isDeferred = false;
  for (const disk of disks?.devices ?? []) {
    const wanted = disks?.timeouts as Timeouts;
    const isUsed = plans.some((plan) => usesDisk(plan.before, disk));
    const defers = isUsed && !restarts && running > wanted.watchdog && msgwaitFor(running) > wanted.msgwait;
    const timeouts = defers ? { ...wanted, msgwait: msgwaitFor(running) } : wanted;
    isDeferred ||= defers;
    const header = before.headers.find(({ path }) => path === disk);
    if (isUsed && running > 0 && header && sameTimeouts(header, timeouts)) continue;
    const written = { ...timeouts, path: disk, uuid: header?.uuid };
    // sbd may still run with the path of a failed disk that this blank one replaces.
    const isBlank = plans.every((plan) => !plan.before.headers.some(({ path }) => path === disk));
    if (isUsed && !(isBlank && added.includes(disk))) {
      // A disk that may have failed comes first, so that its failure leaves all timeouts as they were.
      used[header ? 'push' : 'unshift'](createStep(engine, disk, timeouts), ...allocate(disk));
      rewritten.push(written);
    } else {
      fresh.push({ ...createStep(engine, disk, timeouts), effect: writesHeaders(nodes, [written]) });
      // Fencing may still write to a disk that no node reads.
      if (!added.includes(disk)) fresh.push(...allocate(disk));
    }
  }
  // With `SBD_DELAY_START=yes`, a write derives systemd's start timeout from the new headers.
  const updateStartTimeouts = async (): Promise<void> => {
    for (const { node, text } of plans)
      if (booleanValue(settingOf({ text }, 'SBD_DELAY_START'))) await hosts.writeSbd(node, text);
  };
  if (used.length > 0) used.push({ name: 'sbd', run: updateStartTimeouts, effect: writesHeaders(nodes, rewritten) });
  const unwatched = plans.find((plan) => booleanValue(settingOf(plan.before, 'SBD_PACEMAKER')) === false);
  if (used.length > 0 && running > 0 && !restarts && unwatched)
    throw new CibError(
      'EBUSY',
      `SBD_PACEMAKER is off on ${unwatched.node}, so a new header could reset it: stop the cluster first`,
    );
  const read = async ({ node, text }: NodePlan) => {
    const paths = setupIn(text).disks;
    return headersOf(await hosts.readSbd(node, paths), paths);
  };
  const checkShared = async (): Promise<void> => {
    const wanted = (await read(local))?.filter(({ path }) => plans.some((plan) => plan.added.includes(path)));
    for (const plan of plans) checkSameDisks(plan.node, await read(plan), wanted);
  };
  // A node that an earlier change has skipped may gain a disk that this one already has.
  // Slots are allocated on this host, where the paths of other nodes are not valid.
  const gained = setupIn(local.text).disks.filter((disk) => plans.some((plan) => plan.added.includes(disk)));
  if (plans.some((plan) => plan.added.length > 0))
    fresh.push({ name: 'sbd', effect: 'none', run: checkShared }, ...gained.flatMap(allocate));
  return { fresh, used, isDeferred };
}

/** @returns the steps before the settings change, and those after the restart */
async function cibSteps(engine: HostEngine, plans: readonly NodePlan[], change: SbdChange): Promise<[Step[], Step[]]> {
  const { context } = engine;
  const nodes = plans.map(({ node }) => node);
  const { cib: current, isLive } = await currentCib(engine, nodes);
  const cib = current?.clone();
  const kept = change.service === 'disable' ? [] : plans;
  const waits = kept.flatMap(({ before }) => before.headers.map(({ msgwait }) => msgwait));
  const fit = {
    nodes,
    target: kept.map(({ text }) => setupIn(text)),
    readable: plans.flatMap(({ before }) => before.headers.map(({ path }) => path)),
    msgwait: Math.max(change.disks?.timeouts.msgwait ?? 0, ...waits),
    dumpSeconds: Math.max(...plans.map(crashdumpSeconds)),
    now: context.now().getTime(),
  };
  const stepsFor = (reports: readonly SbdReport[]): Step[] => {
    const former = reports.flatMap(({ running, configured }) => [running ?? [], configured ?? []].flat());
    const edit: CibEdit = (each) => updateSbdFencing(each, change, { ...fit, former });
    if (cib ? !applyEdit(cib, edit) : !change.setsWait) return [];
    const title = 'Updating SBD fencing in the CIB';
    return [{ name: 'sbd', title, isIrreversible: true, run: () => editCib(engine, edit), effect: editsCib(edit) }];
  };
  return [isLive ? stepsFor(plans.map(({ before }) => before)) : [], stepsFor([])];
}

function nodeSteps(
  { hosts }: HostEngine,
  plans: readonly NodePlan[],
  { settings, files, disks, service }: SbdChange,
  { writing = everywhere, switching = everywhere }: SbdPlanOptions,
): Step[] {
  const nodes = plans.map(({ node }) => node);
  const planOf = (node: string): NodePlan => plans[nodes.indexOf(node)] as NodePlan;
  const configures = (isEnabled?: boolean) =>
    changesSbd(nodes, (sbd, node) => {
      const { text, before } = planOf(node);
      const headers = [...new Map([...before.headers, ...sbd.headers].map((each) => [each.path, each])).values()];
      return { ...sbd, headers, configured: (isEnabled ?? sbd.configured) ? setupIn(text, headers) : undefined };
    });
  const steps: Step[] = [];
  // Write the settings even if only disk headers change: the write records each running sbd's timeout.
  if (settings || files || disks)
    steps.push({
      name: 'sbd',
      title: `Writing the SBD settings on ${nodes.join(', ')}`,
      run: () => writing(nodes, (node) => hosts.writeSbd(node, planOf(node).text)),
      undo: () => everywhere(nodes, (node) => hosts.writeSbd(node, planOf(node).before.text)),
      effect: configures(),
    });
  if (service)
    steps.push({
      name: 'sbd',
      title: `${service === 'enable' ? 'Enabling' : 'Disabling'} sbd on ${nodes.join(', ')}`,
      isIrreversible: true,
      run: () => switching(nodes, (node) => hosts.controlSbd(node, service)),
      effect: configures(service === 'enable'),
    });
  return steps;
}
