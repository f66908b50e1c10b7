/**
 * The steps around a restart of the daemons: enter maintenance mode, then leave it only if no resource would be
 * interrupted.
 */
import { CibError } from '../../../cib/result/error.js';
import type { Step } from '../../hosts/driver.js';
import { everywhere, onEach } from '../../hosts/fanout.js';
import type { Setup } from '../../hosts/setup.js';
import type { Fanout } from '../../hosts/steps/stack.js';
import { isActive } from '../../os/processes/services.js';
import {
  begin,
  checkMaintenanceSettable,
  end,
  MAINTENANCE,
  type MigrationRecord,
  optionIn,
} from '../migration/record.js';
import { restartPcsd } from '../migration/service.js';
import type { ClusterState, StackTools } from '../migration/stack.js';
import {
  checkNoInterruption,
  checkServices,
  isMarked,
  MARK,
  restoreAttributes,
  withCurrentState,
  withoutRebooted,
} from './resources.js';
import { REJOIN_TIMEOUT_MS, SERVICE, stillJoining } from './restart.js';

/** The state shared by the steps of one period of maintenance mode. */
export interface Maintenance {
  readonly setup: Setup;
  readonly nodes: readonly string[];
  /** The commands that match this node's daemons at the current step. */
  tools: StackTools;
  record: MigrationRecord;
  /** An earlier run has written the record. */
  readonly isResumed: boolean;
  /** The nodes that left Corosync during a migration. `fanout` adds them here and skips them. */
  readonly lost?: readonly string[];
  readonly fanout?: Fanout;
}

export const EMPTY_RECORD: MigrationRecord = { maintenance: null, services: [], attributes: [] };

/** @throws CibError unless every cluster node is online */
export async function healthyState(tools: StackTools): Promise<ClusterState> {
  const state = await tools.state();
  if (!state) throw new CibError('ENOTCONN', 'The cluster is not running on this node');
  const offline = state.nodes.filter(({ online, remote }) => !online && !remote).map(({ name }) => name);
  if (offline.length > 0)
    throw new CibError('EHOSTDOWN', `All nodes must be online; these are not: ${offline.join(', ')}`);
  return state;
}

async function offlineNodes({ tools, nodes }: Maintenance): Promise<string[]> {
  const seen = (await tools.state().catch(() => undefined))?.nodes ?? [];
  return nodes.filter((node) => !seen.some(({ name, online }) => name === node && online));
}

/** A node that is stopping is still online. */
async function runsEverywhere(maintenance: Maintenance): Promise<boolean> {
  if ((await offlineNodes(maintenance)).length > 0) return false;
  const results = await onEach(maintenance.nodes, (node) => isActive(maintenance.setup.services, node, SERVICE));
  return results.every((result) => result.ok && result.value);
}

/**
 * Enters maintenance mode and records the active resources. A resumed run rewrites the record if no daemon has stopped
 * yet, because it may be incomplete.
 */
export function enterStep(maintenance: Maintenance): Step {
  const { setup, nodes, isResumed } = maintenance;
  let hasBegun = false;
  return {
    name: 'maintenance',
    effect: 'none',
    isDone: async () => isResumed && !(await runsEverywhere(maintenance)),
    async run() {
      const { tools } = maintenance;
      const before = isResumed
        ? await withoutRebooted(setup, maintenance.record, [])
        : { ...maintenance.record, maintenance: optionIn(await tools.cib(), MAINTENANCE) ?? null };
      const save = async (state: ClusterState): Promise<void> => {
        const cib = await tools.cib();
        if (!isResumed) checkMaintenanceSettable(cib);
        maintenance.record = withCurrentState(before, state, cib);
        hasBegun = true;
        await begin(tools, maintenance.record);
      };
      const state = await healthyState(tools);
      await save(state);
      await tools.waitForIdle();
      await save((await tools.state()) ?? state);
      await everywhere(nodes, (node) => setup.runner.write(node, MARK, ''));
    },
    // No daemon has stopped, so nothing needs checking. If a node was lost, the cluster must recover at once.
    async undo() {
      if (!hasBegun) return;
      await end(maintenance.tools, maintenance.record);
      await finishNodes(setup, nodes, []);
    },
    isIrreversible: isResumed,
  };
}

/** A node without daemons still runs its resources, so maintenance mode must not end before every node is back. */
export function leaveSteps(maintenance: Maintenance): Step[] {
  const { setup, lost = [], fanout = everywhere } = maintenance;
  const missingNode = async (): Promise<string | undefined> => {
    const problems: string[] = [];
    const offline = await offlineNodes(maintenance);
    await fanout(offline, async (node) => problems.push(`${node}: ${await stillJoining(setup, node)}`));
    return problems[0];
  };
  const restore = async (): Promise<void> => {
    if (lost.length > 0) setup.note(`Nodes lost during the restart: ${lost.join(', ')}`);
    maintenance.record = await withoutRebooted(setup, maintenance.record, lost);
    await restoreAttributes(maintenance.tools, maintenance.record);
  };
  const name = 'services';
  const check: Step = { name, effect: 'none', run: () => checkServices(maintenance.tools, maintenance.record) };
  return [
    { name, effect: 'none', verify: missingNode, timeoutMs: REJOIN_TIMEOUT_MS },
    { name, effect: 'none', run: restore },
    check,
    { name, effect: 'none', run: () => checkNoInterruption(setup, maintenance.tools, maintenance.record) },
    { name, effect: 'none', run: () => end(maintenance.tools, maintenance.record) },
    check,
  ];
}

/**
 * Restarts pcsd, and then removes the marker files.
 * @param restarted by default the marked nodes, for a run that was interrupted after maintenance mode had ended
 */
export async function finishNodes(
  setup: Setup,
  nodes: readonly string[],
  restarted?: readonly string[],
): Promise<void> {
  await onEach(nodes, async (node) => {
    if (restarted?.includes(node) ?? (await isMarked(setup, node))) await restartPcsd(setup, node);
    await setup.runner.run(node, ['rm', '-f', MARK]);
  });
}
