/** Steps that start and stop the cluster services. */

import { COMPONENTS, type Component, type Unit } from '../../corosync/stack.js';
import { type Step, waitUntil } from '../driver.js';
import { everywhere } from '../fanout.js';
import type { HostEngine } from '../hosts.js';
import { startsNodes, stopsNodes } from '../protection/effects.js';
import { lossByStopping, refuseLoss } from '../quorum.js';
import { nodesRunning } from '../running.js';

/** Runs a task on the nodes of a step. A front end can supply one that records a failure and goes on. */
export type Fanout = typeof everywhere;

const SERVICE_TIMEOUT_MS = 10_000;

/** Init scripts report success although the daemon has exited at once. */
function waitForUnit(engine: HostEngine, node: string, unit: Unit, shouldRun: boolean): Promise<void> {
  const problem = shouldRun ? `${unit} exited after starting: see its log` : `${unit} is still running`;
  const check = async (): Promise<string | undefined> =>
    (await engine.hosts.state(node, unit)).running === shouldRun ? undefined : problem;
  return waitUntil(engine, check, SERVICE_TIMEOUT_MS);
}

export const startStep = (engine: HostEngine, nodes: readonly string[], fanout: Fanout = everywhere): Step => ({
  name: 'start',
  title: `Starting the cluster services on ${nodes.join(', ')}`,
  effect: startsNodes(nodes),
  run: () =>
    fanout(nodes, async (node) => {
      await engine.hosts.start(node);
      for (const unit of COMPONENTS.toReversed()) await waitForUnit(engine, node, unit, true);
    }),
});

export const stopStep = (
  engine: HostEngine,
  nodes: readonly string[],
  component: Component,
  fanout: Fanout = everywhere,
): Step => ({
  name: 'stop',
  title: `Stopping ${component} on ${nodes.join(', ')}`,
  effect: component === 'corosync' ? stopsNodes(nodes) : 'none',
  run: () =>
    fanout(nodes, async (node) => {
      await engine.hosts.stop(node, component);
      await waitForUnit(engine, node, component, false);
    }),
});

export const stopSteps = (engine: HostEngine, nodes: readonly string[], fanout?: Fanout): Step[] =>
  COMPONENTS.map((component) => stopStep(engine, nodes, component, fanout));

/** Stops nodes while the rest of the cluster keeps running. Quorum is checked again after the resources have moved. */
export const leaveSteps = (engine: HostEngine, nodes: readonly string[]): Step[] =>
  COMPONENTS.map((component) => {
    const step = stopStep(engine, nodes, component);
    let running: readonly string[] = [];
    return {
      ...step,
      async run() {
        const found = await nodesRunning(engine, nodes, component);
        refuseLoss(engine, await lossByStopping(engine, nodes));
        running = found;
        await step.run?.();
      },
      undo: () => everywhere(running, (node) => engine.hosts.start(node)),
    };
  });
