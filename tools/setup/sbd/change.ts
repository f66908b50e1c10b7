/** Changes SBD on a running cluster. sbd reads its settings only when the cluster starts. */

import { readSettings, type Settings, settingOf, withSettings } from '../../../daemon/clients/sbd/sysconfig.js';
import { parseLeniently } from '../../../daemon/corosync/document.js';
import { hasDevice } from '../../../daemon/corosync/stack.js';
import { nodeFile } from '../../../daemon/host/lab.js';
import { clusterOptions } from '../../configuration/make.js';
import { configure } from '../../configuration/workspace/configure.js';
import { runOperation, type Step } from '../../hosts/driver.js';
import { everywhere } from '../../hosts/fanout.js';
import { must, mustRunTool, type Setup } from '../../hosts/setup.js';
import { SETUP_DIRECTORY } from '../../hosts/ssh-hosts.js';
import { missingDeviceVote } from '../../hosts/steps/device.js';
import { startStep, stopSteps } from '../../hosts/steps/stack.js';
import { initialise, type Timeouts } from './disk.js';

/** Plain data, so that a second run can finish it although the local settings have changed or the cluster is down. */
export interface SbdChange {
  /** An empty value removes a setting. */
  readonly settings?: Readonly<Record<string, string>>;
  readonly disks?: { readonly devices: readonly string[]; readonly timeouts: Timeouts } | undefined;
  readonly properties?: Readonly<Record<string, string>>;
  /** A shorter wait for self-fencing is unsafe while sbd runs with its former timeout. */
  readonly propertiesAfterRestart?: Readonly<Record<string, string>> | undefined;
  /** Sets or removes the parameter `crashdump` of the fence_sbd devices. */
  readonly fencesWithCrashdump?: boolean;
  readonly disables?: boolean;
  /** Reports the result. */
  readonly summary: string;
}

export interface SbdOperation {
  /** Identifies the command and its arguments. */
  readonly command: string;
  readonly nodes: readonly string[];
  readonly restarts: boolean;
  /** Runs the checks. @returns undefined if there is nothing to change */
  plan(): Promise<SbdChange | undefined>;
  /** Removes the cluster's reliance on SBD, before the service is disabled. */
  unconfigure?(): Promise<void>;
}

const RECORD = `${SETUP_DIRECTORY}/sbd.json`;

async function unfinishedChange({ runner }: Setup, command: string): Promise<SbdChange | undefined> {
  const [recorded, change] = (await runner.read(undefined, RECORD))?.toString('utf8').split('\n') ?? [];
  return recorded === command && change ? (JSON.parse(change) as SbdChange) : undefined;
}

/** @returns the summary; undefined if there was nothing to change */
export async function changeSbd(setup: Setup, operation: SbdOperation): Promise<string | undefined> {
  const { command, nodes, restarts } = operation;
  const save = (change: SbdChange): Promise<void> =>
    setup.runner.write(undefined, RECORD, `${command}\n${JSON.stringify(change)}\n`, 0o600);
  const clear = (): Promise<unknown> => must(setup, undefined, ['rm', '-f', nodeFile(setup.context.env, RECORD)]);
  let summary: string | undefined;
  const plan = async (): Promise<Step[]> => {
    await everywhere(nodes, (node) => setup.runner.run(node, ['true']));
    const unfinished = await unfinishedChange(setup, command);
    if (unfinished) setup.note('Resuming an interrupted change');
    const change = unfinished ?? (await operation.plan());
    if (!change) return [];
    summary = change.summary;
    const { propertiesAfterRestart } = change;
    for (const [name, value] of Object.entries(restarts ? {} : (propertiesAfterRestart ?? {})))
      setup.warn(`After the restart, run 'crm configure property ${name}=${value}'`);
    return [
      ...(unfinished ? [] : [{ name: 'record', run: () => save(change), undo: clear }]),
      ...changeSteps(setup, operation, change),
      { name: 'record', isIrreversible: true, run: () => save({ summary: change.summary, propertiesAfterRestart }) },
      ...(restarts ? await restartSteps(setup, nodes) : []),
      ...(restarts && propertiesAfterRestart
        ? [electionStep(setup), propertiesStep(setup, propertiesAfterRestart)]
        : []),
      { name: 'record', run: clear },
    ];
  };
  await runOperation(setup, { name: 'sbd', nodes, plan });
  return summary;
}

function changeSteps(
  setup: Setup,
  { nodes, unconfigure }: SbdOperation,
  { settings = {}, disks, properties = {}, fencesWithCrashdump, disables }: SbdChange,
): Step[] {
  const steps = Object.keys(settings).length > 0 ? [settingsStep(setup, nodes, settings)] : [];
  const add = (title: string, run: () => Promise<unknown>): number =>
    steps.push({ name: 'sbd', title, run, isIrreversible: true });
  if (disks?.devices.length) {
    const { devices, timeouts } = disks;
    const title = `Initializing ${devices.join(';')}: watchdog ${timeouts.watchdog}s, msgwait ${timeouts.msgwait}s`;
    // Before the settings name a new disk.
    steps.unshift({ name: 'sbd', title, isIrreversible: true, run: () => initialise(setup.runner, devices, timeouts) });
  }
  if (Object.keys(properties).length > 0) steps.push(propertiesStep(setup, properties));
  if (fencesWithCrashdump !== undefined)
    add('Updating the fence_sbd devices', () => setDumpFencing(setup, fencesWithCrashdump));
  if (disables && unconfigure) add('Removing SBD fencing from the CIB', unconfigure);
  if (disables) add('Disabling sbd', () => everywhere(nodes, (node) => setup.services.disable(node, 'sbd')));
  return steps;
}

const propertiesStep = ({ context }: Setup, properties: Readonly<Record<string, string>>): Step => ({
  name: 'sbd',
  title: `Setting ${Object.keys(properties).join(', ')}`,
  isIrreversible: true,
  run: async () => configure(await context.cib(), [clusterOptions(properties)]),
});

const electionStep = ({ context }: Setup): Step => ({
  name: 'restart',
  verify: async () => ((await context.coordinator()) === undefined ? 'No DC elected: see pacemaker.log' : undefined),
});

async function setDumpFencing({ context }: Setup, isOn: boolean): Promise<void> {
  const { output: cib } = await (await context.cib()).call({ operation: 'query' });
  const resources = [...(cib?.child('configuration')?.child('resources')?.walk() ?? [])];
  const change = isOn ? ['--set-parameter=crashdump', '--parameter-value=1'] : ['--delete-parameter=crashdump'];
  for (const device of resources.filter((each) => each.name === 'primitive' && each.get('type') === 'fence_sbd')) {
    if (!isOn && ![...device.walk()].some((pair) => pair.get('name') === 'crashdump')) continue;
    await mustRunTool({ context }, 'crm_resource', [`--resource=${device.id}`, ...change]);
  }
}

/** Each node keeps its other settings, such as its own watchdog device. */
function settingsStep({ runner }: Setup, nodes: readonly string[], settings: Readonly<Record<string, string>>): Step {
  const before = new Map<string, Settings>();
  const write = (edit: (former: Settings) => string): Promise<void> =>
    everywhere([...before.keys()], (node) => {
      const former = before.get(node) as Settings;
      return runner.write(node, former.path, edit(former));
    });
  return {
    name: 'sbd',
    title: `Writing the SBD settings on ${nodes.join(', ')}`,
    async run() {
      const local = await readSettings(runner, undefined);
      await everywhere(nodes, async (node) => {
        const own = await readSettings(runner, node);
        before.set(node, own.exists ? own : local);
      });
      await write((former) => withSettings(former.text, changesFor(former, settings)));
    },
    undo: () => write(({ text }) => text),
  };
}

const NODE_NAME = /(?:^|\s)-n\s+\S+/;

/** SBD_OPTS can hold the name of its node. */
function changesFor(own: Settings, settings: Readonly<Record<string, string>>): Record<string, string | undefined> {
  const name = NODE_NAME.exec(settingOf(own, 'SBD_OPTS') ?? '')?.[0] ?? '';
  const valueOn = (key: string, value: string): string =>
    key === 'SBD_OPTS' ? `${name} ${value.replace(NODE_NAME, '').trim()}`.trim() : value;
  return Object.fromEntries(Object.entries(settings).map(([key, value]) => [key, valueOn(key, value) || undefined]));
}

async function restartSteps(setup: Setup, nodes: readonly string[]): Promise<Step[]> {
  const root = parseLeniently(await setup.hosts.readConfiguration(setup.context.host));
  // An interrupted restart must not leave the cluster down.
  const undo = (): Promise<void> => everywhere(nodes, (node) => setup.hosts.start(node));
  return [
    { name: 'restart', title: 'Restarting cluster service', undo },
    ...stopSteps(setup, nodes),
    startStep(setup, nodes),
    ...(hasDevice(root) ? [{ name: 'qdevice', verify: () => missingDeviceVote(setup, nodes) }] : []),
  ];
}
