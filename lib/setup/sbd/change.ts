/** Runs a change of `crm sbd`. Its record lets a second run finish it although the settings have already changed. */

import type { SbdReport } from '../../clients/sbd/node.js';
import { settingOf } from '../../clients/sbd/sysconfig.js';
import { parseLeniently } from '../../corosync/document.js';
import { hasDevice } from '../../corosync/stack.js';
import { type HostOperation, runOperation, type Step } from '../../hosts/driver.js';
import { everywhere } from '../../hosts/fanout.js';
import { viewOf } from '../../hosts/quorum.js';
import { type SbdChange, type SbdPlanOptions, sbdSteps } from '../../hosts/sbd/change.js';
import { runOrThrow, type Setup } from '../../hosts/setup.js';
import { SETUP_DIRECTORY } from '../../hosts/ssh-hosts.js';
import { missingDeviceVote } from '../../hosts/steps/device.js';
import { startStep, stopSteps } from '../../hosts/steps/stack.js';
import { nodeFile } from '../../os/lab.js';

export type SbdRecord = SbdChange & { readonly summary: string };

export interface SbdOperation extends Pick<HostOperation, 'nodes' | 'tolerated'> {
  /** Identifies the command and its arguments. */
  readonly command: string;
  readonly restarts: boolean;
  /**
   * Runs under the lock.
   * @returns undefined if there is nothing to change
   */
  plan(local: SbdReport, setup: Setup): Promise<SbdRecord | undefined>;
}

/** Three lines: the command, its plan, and the local settings file before the change. Older builds omit the third. */
const RECORD = `${SETUP_DIRECTORY}/sbd.json`;

async function unfinishedChange({ runner }: Setup, command: string, text: string): Promise<SbdRecord | undefined> {
  const [recorded, json, originalText] = (await runner.read(undefined, RECORD))?.toString('utf8').split('\n') ?? [];
  if (recorded !== command || !json) return undefined;
  // Older builds recorded these three fields.
  const { properties, propertiesAfterRestart, disables, ...change } = JSON.parse(json);
  // The recorded plan would revert what another node or client has changed since.
  const isOutdated = Object.keys(change.settings ?? {}).some((name) => {
    const known = originalText && [settingOf({ text: JSON.parse(originalText) }, name) ?? '', change.settings[name]];
    // The node's name moves within SBD_OPTS when the setting is written.
    return known && name !== 'SBD_OPTS' && !known.includes(settingOf({ text }, name) ?? '');
  });
  if (isOutdated) return undefined;
  const setsWait = Boolean(properties ?? propertiesAfterRestart);
  return { setsWait, ...(disables && { service: 'disable', fences: false }), ...change };
}

/** @returns the summary; undefined if there was nothing to change */
export async function changeSbd(setup: Setup, operation: SbdOperation): Promise<string | undefined> {
  const { command, nodes, restarts } = operation;
  let change: SbdRecord | undefined;
  const save = (originalText: string): Promise<void> =>
    setup.runner.write(
      undefined,
      RECORD,
      `${command}\n${JSON.stringify(change)}\n${JSON.stringify(originalText)}\n`,
      0o600,
    );
  const clear = (): Promise<unknown> => runOrThrow(setup, undefined, ['rm', '-f', nodeFile(setup.context.env, RECORD)]);
  const plan = async (): Promise<Step[]> => {
    const local = await setup.hosts.readSbd(setup.context.host);
    const unfinished = await unfinishedChange(setup, command, local.text);
    if (unfinished) setup.note('Resuming an interrupted change');
    change = unfinished ?? (await operation.plan(local, setup));
    if (!change) return [];
    return [
      ...(unfinished ? [] : [{ name: 'record', effect: 'none' as const, run: () => save(local.text), undo: clear }]),
      ...(await sbdSteps(setup, nodes, change, { restart: restarts ? await restartSteps(setup, nodes) : undefined })),
      { name: 'record', isIrreversible: true, effect: 'none', run: clear },
    ];
  };
  await runOperation(setup, { ...operation, name: 'sbd', plan });
  return change?.summary;
}

async function restartSteps(setup: Setup, nodes: readonly string[]): Promise<SbdPlanOptions['restart']> {
  const { hosts, context } = setup;
  const root = parseLeniently(await hosts.readConfiguration(context.host));
  // An interrupted restart must not leave the cluster down.
  const undo = (): Promise<void> => everywhere(nodes, (node) => hosts.start(node));
  const verify = async (): Promise<string | undefined> => {
    if (!(await viewOf(setup, context.host))?.isQuorate) return 'The restarted cluster has no quorum';
    if ((await context.currentDc()) === undefined) return 'No DC elected: see pacemaker.log';
    return hasDevice(root) ? missingDeviceVote(setup, nodes) : undefined;
  };
  return {
    stop: [
      { title: 'Restarting cluster service', isIrreversible: true, effect: 'none' },
      { undo, effect: 'none' },
      ...stopSteps(setup, nodes),
    ],
    start: [startStep(setup, nodes), { name: 'restart', verify, effect: 'none' }],
  };
}
