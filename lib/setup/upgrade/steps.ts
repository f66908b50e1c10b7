/** The steps that restart one group of nodes on another build. */

import { reportStep, type Step } from '../../hosts/driver.js';
import type { Setup } from '../../hosts/setup.js';
import { selectStack } from '../migration/service.js';
import { type Stack, StackTools } from '../migration/stack.js';
import { enterStep, finishNodes, leaveSteps, type Maintenance } from '../rolling/maintenance.js';
import { DaemonRestart } from '../rolling/restart.js';
import { type NodeBuild, surveyNode } from './builds.js';

/** The build to run. */
export interface Switch {
  /** Where metronome is installed on every node. */
  readonly prefix: string;
  readonly target: NodeBuild;
}

export const stackOf = ({ id, commands }: NodeBuild): Stack => ({ name: id, directory: commands });

/** The commands that match this node's daemons. */
export async function localTools(setup: Setup, prefix: string): Promise<StackTools> {
  const { running, installed } = await surveyNode(setup, setup.context.host, prefix);
  return new StackTools(setup, stackOf(running[0] ?? installed));
}

/** @param position such as `[1/3]` */
export function batchSteps(
  maintenance: Maintenance,
  batch: readonly string[],
  change: Switch,
  position: string,
): Step[] {
  const { setup, isResumed } = maintenance;
  const label = `${position} ${batch.join(', ')}`;
  const restart = new DaemonRestart(setup);
  const target = new StackTools(setup, stackOf(change.target));
  const findTools: Step = {
    name: 'daemons',
    effect: 'none',
    run: async () => (maintenance.tools = await localTools(setup, change.prefix)),
  };
  const waitForIdle: Step = { name: 'maintenance', effect: 'none', run: () => maintenance.tools.waitForIdle() };
  return [
    ...(isResumed ? [] : [findTools, waitForIdle]),
    enterStep(maintenance),
    {
      name: 'daemons',
      title: `${label}: restarting the daemons in maintenance mode`,
      // A stopped service would start the installed build, not the one that ran.
      isIrreversible: true,
      effect: 'none',
      run: () => restart.stop(batch),
    },
    {
      name: 'daemons',
      effect: 'none',
      run: () => restart.start(target, (node) => selectStack(setup, node, stackOf(change.target))),
    },
    findTools,
    ...finishSteps(maintenance, batch),
    reportStep(() => setup.note(`${label}: done; ${maintenance.record.services.length} resources kept running`)),
  ];
}

export function finishSteps(maintenance: Maintenance, batch: readonly string[]): Step[] {
  const { setup, nodes, isResumed } = maintenance;
  // An interrupted run may have restarted the daemons of any node.
  return [
    ...leaveSteps(maintenance),
    { name: 'pcsd', effect: 'none', run: () => finishNodes(setup, nodes, isResumed ? nodes : batch) },
  ];
}
