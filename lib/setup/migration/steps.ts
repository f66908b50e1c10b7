/** The steps of a migration. They can be rolled back until the first daemon of the next stack starts. */

import { join } from 'node:path';
import { isNewerFeatureSet } from '../../../cib/document/empty.js';
import { CibError } from '../../../cib/result/error.js';
import { CIB_DIRECTORY, CIB_FILE } from '../../../cib/store/disk.js';
import { runSteps, type Step, waitUntil } from '../../hosts/driver.js';
import { everywhere, ifReachable, nodeError, nodesWhere, onEach } from '../../hosts/fanout.js';
import { runOrThrow, type Setup } from '../../hosts/setup.js';
import type { Fanout } from '../../hosts/steps/stack.js';
import { enterStep, finishNodes, leaveSteps, type Maintenance } from '../rolling/maintenance.js';
import { type DaemonRestart, REJOIN_TIMEOUT_MS, stillJoining } from '../rolling/restart.js';
import { cibOnDisk, isInProgress, MAINTENANCE } from './record.js';
import { importSecretsStep } from './secrets.js';
import { selectStack } from './service.js';
import type { StackTools } from './stack.js';

export interface Migration extends Required<Maintenance> {
  readonly old: StackTools;
  readonly next: StackTools;
  readonly restart: DaemonRestart;
  /** The old stack ran on all nodes when this run began, so a rollback has a state to return to. */
  readonly isIntact: boolean;
}

export function migrationSteps(migration: Migration): Step[] {
  const { setup, nodes, lost, next, isIntact } = migration;
  const report = async (): Promise<void> => {
    const { name } = next.stack;
    setup.note(`${name} runs the cluster; ${migration.record.services.length} resources kept running`);
    if (lost.length > 0) throw new CibError('EHOSTDOWN', `${name} runs the cluster without ${lost.join(', ')}`);
  };
  return [
    ...(isIntact ? [maintenanceStep(migration)] : []),
    ...daemonSteps(migration),
    { isIrreversible: true, effect: 'none', run: async () => (migration.tools = next) },
    ...leaveSteps(migration),
    { name: 'pcsd', effect: 'none', run: () => finishNodes(setup, survivors(migration), nodes) },
    { name: 'services', effect: 'none', run: report },
    ...(next.stack.name === 'metronome' ? [importSecretsStep(next)] : []),
  ];
}

const survivors = ({ nodes, lost }: Migration): string[] => nodes.filter((node) => !lost.includes(node));

function maintenanceStep(migration: Migration): Step {
  const { setup, nodes, restart } = migration;
  const enter = enterStep(migration);
  return {
    ...enter,
    title: `Entering maintenance mode (${MAINTENANCE}). If interrupted, run the command again`,
    // A node that loses power boots with the CIB on its disk, and must not start resources that run elsewhere.
    async verify() {
      const behind = await nodesWhere(nodes, async (node) => !(await hasRecordOnDisk(setup, node)));
      return behind.length > 0 ? `${behind.join(', ')}: the CIB has not been written to disk` : undefined;
    },
    timeoutMs: REJOIN_TIMEOUT_MS,
    async undo() {
      if (restart.stopped.length === 0) return enter.undo?.();
      await runSteps(setup, leaveSteps(migration));
      return finishNodes(setup, survivors(migration), []);
    },
  };
}

function daemonSteps(migration: Migration): Step[] {
  const { setup, nodes, fanout, old, next, restart, isIntact } = migration;
  const name = 'daemons';
  let pending: readonly string[] = [];
  const select: Step = {
    name,
    effect: 'none',
    // From here on, a node that reboots starts the new stack.
    run: () => fanout(nodes, (node) => selectStack(setup, node, next.stack)),
    ...(isIntact && { undo: () => revert(migration) }),
  };
  const stop: Step = {
    name,
    effect: 'none',
    // Restart every node that has not joined: a node that started alone, with a CIB written by newer daemons, may never
    // join.
    async isDone() {
      const joined = (await next.state())?.nodes.filter(({ online }) => online) ?? [];
      pending = survivors(migration).filter((node) => !joined.some((each) => each.name === node));
      return pending.length === 0;
    },
    run() {
      setup.note(`Stopping ${old.stack.name} on ${pending.join(', ')}`);
      return restart.stop(pending, fanout);
    },
  };
  const start: Step = {
    name,
    title: `Starting ${next.stack.name}`,
    isIrreversible: true,
    effect: 'none',
    isDone: async () => pending.length === 0,
    run: () => restart.start(next, (node) => lowerFeatureSet(setup, node, next), fanout),
  };
  return [select, stop, start];
}

/** Reverts to the old stack. Skips nodes that fail again, so that the other nodes are still reverted. */
async function revert(migration: Migration): Promise<void> {
  const { setup, old, restart } = migration;
  let remaining = survivors(migration);
  const skippingFailures: Fanout = async (nodes, task) => {
    for (const result of await onEach(
      nodes.filter((node) => remaining.includes(node)),
      task,
    )) {
      if (result.ok) continue;
      setup.warn(`Could not revert ${nodeError(result.node, result.error)}`);
      remaining = remaining.filter((node) => node !== result.node);
    }
  };
  setup.note(`Reverting to ${old.stack.name}`);
  await skippingFailures(remaining, (node) => selectStack(setup, node, old.stack));
  // After Ctrl-C, a stop may still be in progress.
  await onEach(
    restart.stopped.filter((node) => remaining.includes(node)),
    restart.stopNode,
  );
  await restart.start(old, (node) => lowerFeatureSet(setup, node, old), skippingFailures);
}

/** A node that was lost before it had selected the next stack boots the old one, still in maintenance mode. */
export async function restartStragglers(
  setup: Setup,
  nodes: readonly string[],
  old: StackTools,
  next: StackTools,
  restart: DaemonRestart,
): Promise<void> {
  const pending = await nodesWhere(
    nodes,
    async (node) => (await ifReachable(old.runsOn(node))) && hasRecordOnDisk(setup, node),
  );
  if (pending.length > 0) setup.note(`Replacing ${old.stack.name} on ${pending.join(', ')}`);
  await restart.stop(pending);
  await restart.start(next, (node) => lowerFeatureSet(setup, node, next));
  await everywhere(pending, (node) =>
    waitUntil(setup, async () => ((await next.runsOn(node)) ? undefined : stillJoining(setup, node))),
  );
}

async function hasRecordOnDisk(setup: Setup, node: string): Promise<boolean> {
  const cib = await cibOnDisk(setup, node);
  return cib !== undefined && isInProgress(cib);
}

/** An older Pacemaker rejects every change to a CIB with a newer feature set. */
async function lowerFeatureSet(setup: Setup, node: string, tools: StackTools): Promise<void> {
  const written = (await cibOnDisk(setup, node))?.get('crm_feature_set');
  const own = await tools.featureSet(node);
  if (written === undefined || !isNewerFeatureSet(written, own)) return;
  const change = tools.command('cibadmin', '--modify', '--xml-text', `<cib crm_feature_set="${own}"/>`);
  await runOrThrow(setup, node, ['env', `CIB_file=${join(CIB_DIRECTORY, CIB_FILE)}`, ...change]);
}
