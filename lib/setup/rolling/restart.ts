/** Restarts the daemons of some nodes, for an upgrade or a migration. Corosync and the resources keep running. */
import { CibError } from '../../../cib/result/error.js';
import { waitUntil } from '../../hosts/driver.js';
import { everywhere } from '../../hosts/fanout.js';
import type { Setup } from '../../hosts/setup.js';
import type { Fanout } from '../../hosts/steps/stack.js';
import { isActive } from '../../os/processes/services.js';
import type { StackTools } from '../migration/stack.js';

export const SERVICE = 'pacemaker';
export const REJOIN_TIMEOUT_MS = 300_000;

const NOT_REJOINED = 'did not rejoin the cluster; see its pacemaker.log';

/**
 * All nodes stop before any starts. The cluster must be in maintenance mode. Corosync keeps quorum, so the last CIB
 * manager to stop acknowledges changes alone. Its node must start first, or the other nodes could continue with a CIB
 * that lacks those changes.
 */
export class DaemonRestart {
  /** The nodes that were asked to stop, in the order in which they start. */
  readonly stopped: string[] = [];

  constructor(
    private readonly setup: Setup,
    readonly stopNode = (node: string): Promise<void> => setup.hosts.stop(node, SERVICE),
  ) {}

  async stop(nodes: readonly string[], fanout: Fanout = everywhere): Promise<void> {
    const { services } = this.setup;
    const active: string[] = [];
    await fanout(nodes, async (node) => (await isActive(services, node, SERVICE)) && active.push(node));
    // Sort by name, so that a second run chooses the same node.
    const last = (active.length > 0 ? active : nodes).toSorted().slice(0, 1);
    for (const group of [nodes.filter((node) => !last.includes(node)), last]) {
      this.stopped.unshift(...group);
      await fanout(group, this.stopNode);
    }
  }

  /** @param prepare runs on all nodes before the first one starts */
  async start(
    target: StackTools,
    prepare: (node: string) => Promise<void>,
    fanout: Fanout = everywhere,
  ): Promise<void> {
    const { setup } = this;
    const prepared = new Set<string>();
    await fanout(this.stopped, (node) => prepare(node).then(() => prepared.add(node)));
    const nodes = this.stopped.filter((node) => prepared.has(node));
    const first = nodes.slice(0, 1);
    const others = nodes.slice(1);
    const start = async (node: string): Promise<void> => {
      if (!(await isActive(setup.services, node, SERVICE))) await setup.services.start(node, SERVICE);
    };
    await fanout(first, async (node) => {
      await start(node);
      if (others.length > 0) await waitUntil(setup, () => missingCibManager(setup, node, target), REJOIN_TIMEOUT_MS);
    });
    await fanout(others, start);
  }
}

async function missingCibManager(setup: Setup, node: string, { command }: StackTools): Promise<string | undefined> {
  const { status } = await setup.runner.run(node, command('cibadmin', '--query'));
  return status === 0 ? undefined : stillJoining(setup, node);
}

/**
 * @returns the error to report if the wait times out
 * @throws CibError `EHOSTDOWN` if its service has stopped
 */
export async function stillJoining({ services }: Setup, node: string): Promise<string> {
  if (await isActive(services, node, SERVICE)) return NOT_REJOINED;
  throw new CibError('EHOSTDOWN', NOT_REJOINED);
}
