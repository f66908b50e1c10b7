import { CibError } from '../../../cib/result/error.js';
import { isActive } from '../../../daemon/host/processes/services.js';
import { RETAINED_BUILDS } from '../../../daemon/host/processes/subdaemon.js';
import { SYSTEM_RUN_DIRECTORY } from '../../../daemon/ipc/location.js';
import { everywhere } from '../../hosts/fanout.js';
import { must, type Setup } from '../../hosts/setup.js';
import { poll } from '../../hosts/turns.js';
import { REJOIN_TIMEOUT_MS } from '../migration/charge.js';
import { start, stop } from '../migration/daemons.js';
import { redirectCommands, restoreCommands } from '../migration/redirect.js';
import { selectStack } from '../migration/service.js';
import type { Stack, StackTools } from '../migration/stack.js';
import { FIRST_RELEASE, type NodeBuild } from './builds.js';

/** The build to run, and the one that the last upgrade has replaced. */
export interface Switch {
  readonly target: NodeBuild;
  readonly previous: NodeBuild | undefined;
}

export const stackOf = ({ id, commands }: NodeBuild): Stack => ({ name: id, folder: commands });

/** Release 0.1.0 under another prefix, such as /usr/local, hides the package's commands. */
const isInstalledBeside = (build: NodeBuild): boolean =>
  build.id === FIRST_RELEASE && !build.commands.includes(RETAINED_BUILDS);

/** Makes the node's services start the target, also after a reboot. */
async function select(setup: Setup, node: string, { target, previous }: Switch): Promise<void> {
  await selectStack(setup, node, stackOf(target));
  if (isInstalledBeside(target)) await restoreCommands(setup, node, target.commands);
  else if (previous && isInstalledBeside(previous))
    await redirectCommands(setup, node, previous.commands, target.commands);
  // Its tools refuse sockets in a directory of hacluster's
  if (target.id === FIRST_RELEASE) await must(setup, node, ['rm', '-rf', SYSTEM_RUN_DIRECTORY]);
}

/**
 * All nodes stop before any starts. The cluster must be in maintenance mode. Corosync keeps quorum, so the last CIB
 * manager to stop acknowledges changes alone. It starts first, or the others could continue with a CIB that lacks them.
 */
export async function restartNodes(setup: Setup, nodes: readonly string[], change: Switch): Promise<void> {
  const last = (await firstActive(setup, nodes)) ?? nodes[0];
  if (last === undefined) return;
  const others = nodes.filter((node) => node !== last);
  await everywhere(others, (node) => stop(setup, node));
  await everywhere([last], (node) => stop(setup, node));
  await everywhere(nodes, (node) => select(setup, node, change));
  await everywhere([last], (node) => start(setup, node));
  if (others.length > 0) await waitForCibManager(setup, last, change.target);
  await everywhere(others, (node) => start(setup, node));
}

async function firstActive({ services }: Setup, nodes: readonly string[]): Promise<string | undefined> {
  for (const node of nodes) if (await isActive(services, node, 'pacemaker')) return node;
  return undefined;
}

function waitForCibManager(setup: Setup, node: string, { commands }: NodeBuild): Promise<void> {
  return waitForNodes(setup, async () => {
    const { status } = await setup.runner.run(node, [`${commands}/cibadmin`, '--query']);
    return status === 0 ? undefined : node;
  });
}

/**
 * A node without daemons still runs its resources, so maintenance mode must not end before every node is back.
 * @throws CibError `EHOSTDOWN`
 */
export function waitUntilOnline(setup: Setup, tools: StackTools, nodes: readonly string[]): Promise<void> {
  return waitForNodes(setup, async () => {
    const seen = (await tools.state().catch(() => undefined))?.nodes ?? [];
    return nodes.find((node) => !seen.some(({ name, online }) => name === node && online));
  });
}

/** @throws CibError `EHOSTDOWN` on timeout, or if the service of a missing node has stopped */
async function waitForNodes(setup: Setup, findMissing: () => Promise<string | undefined>): Promise<void> {
  const { context, services } = setup;
  const deadline = context.now().getTime() + REJOIN_TIMEOUT_MS;
  await poll(setup, async () => {
    const missing = await findMissing();
    if (missing === undefined) return true;
    if (context.now().getTime() >= deadline || !(await isActive(services, missing, 'pacemaker')))
      throw new CibError('EHOSTDOWN', `${missing} did not rejoin the cluster; see its pacemaker.log`);
    return false;
  });
}
