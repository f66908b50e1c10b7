import { CibError } from '../../../cib/result/error.js';
import { requireCapability } from '../../../daemon/clients/cib/capabilities.js';
import { isActive } from '../../../daemon/host/processes/services.js';
import { deleteNode } from '../../configuration/workspace/change.js';
import { forgetMember } from '../../hosts/controller.js';
import { readConfiguration, writeConfiguration } from '../../hosts/corosync/file.js';
import { nodeNamed, removeNode } from '../../hosts/corosync/nodes.js';
import { reload } from '../../hosts/corosync/reload.js';
import { clusterNodes } from '../../hosts/members.js';
import { must, type Setup, takeSteps } from '../../hosts/setup.js';
import { checkRunning, forgetCib, TRACES } from './cluster.js';
import { pushToOthers } from './spread.js';

const SERVICES = ['corosync-qdevice', 'pacemaker', 'corosync', 'sbd'];

/**
 * Remove a node from the cluster: it is stopped, and forgets that it was one of it.
 * @param force this node itself may be removed
 * @throws CibError with the step and the node
 */
export async function remove(setup: Setup, node: string, force: boolean): Promise<void> {
  const { context, confirm } = setup;
  await checkRunning(setup, undefined, true, "Cluster is not active - can't execute removing action");
  const known = await clusterNodes(context);
  if (!known.includes(node)) {
    throw new CibError('ENXIO', `Specified node ${node} is not configured in cluster! Unable to remove.`);
  }
  // The last node can leave while no CIB manager runs.
  const client = await context.cib().catch(() => undefined);
  if (client) requireCapability(client, 'nodeRemoval');
  if (!force && !(await confirm(`Removing node "${node}" from the cluster: Are you sure?`))) return;
  if (node !== context.host) return removeOther(setup, node, force);
  if (!force) throw new CibError('EPERM', 'Removing self requires --force');
  const other = known.find((each) => each !== node);
  // Another node has to tell the others, and what is left of the cluster.
  if (other !== undefined) await must(setup, other, ['crm', 'cluster', 'remove', '-y', '-c', node]);
  else await clear(setup, undefined);
}

async function removeOther(setup: Setup, node: string, force: boolean): Promise<void> {
  const { context, note } = setup;
  await takeSteps([
    { name: 'stop', run: () => clear(setup, node) },
    {
      name: 'delete',
      async run() {
        note(`Removing the node ${node}`);
        for (const line of await forgetMember(context, node, force)) note(line);
        await deleteNode(await context.cib(), node);
      },
    },
    {
      name: 'corosync',
      async run() {
        const root = readConfiguration(context.env);
        if (!nodeNamed(root, node)) return;
        removeNode(root, node);
        writeConfiguration(root, context.env);
        note('Propagating configuration changes across the remaining nodes');
        await pushToOthers(setup);
        await reload(context, undefined);
      },
    },
  ]);
}

/** Stop the cluster on a node, and remove what makes it one of it. */
async function clear(setup: Setup, host: string | undefined): Promise<void> {
  const { services, note } = setup;
  for (const service of SERVICES) {
    if (await isActive(services, host, service)) {
      note(`Stopping the ${service}.service${host === undefined ? '' : ` on ${host}`}`);
      await services.stop(host, service);
    }
    if ((await services.state(host, service)).enabled === 'enabled') await services.disable(host, service);
  }
  await must(setup, host, ['rm', '-f', ...TRACES]);
  await forgetCib(setup, host);
}
