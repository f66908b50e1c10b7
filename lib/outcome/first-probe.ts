/**
 * Probes a trial's new primitives on this node, before the write. If a probe reports an invalid configuration, the
 * cluster stops the resource everywhere. That stop often fails alike, and every node is fenced before any rollback.
 */

import { Exit } from '../../cib/cluster/history/operation.js';
import { isPrimitive } from '../../cib/cluster/model/relations.js';
import { isProbe } from '../../cib/cluster/operations/key.js';
import { CibError, ignoreCode } from '../../cib/result/error.js';
import { configuredPrimitives } from '../../cib/view/view.js';
import { agentCall } from '../agents/call.js';
import { runAgent } from '../agents/run.js';
import type { CibClient } from '../clients/cib/client.js';
import { controllerNodeName, type Daemons } from '../command/daemons.js';
import { scheduleConfigured, withStatus } from '../editing/impact.js';
import { type Edits, writeOver } from '../editing/workspace.js';
import { clusterNode } from '../os/cluster-node.js';
import type { Environment } from '../os/environment.js';
import { isLab } from '../os/lab.js';
import { actionAttributes } from '../scheduler/graph/attributes.js';

interface Host {
  readonly env: Environment;
  now(): Date;
  daemons(program: string): Daemons;
}

/** @throws CibError `EINVAL` if an agent rejects its configuration */
export async function probeNewPrimitives(client: CibClient, { base, cib }: Edits, host: Host): Promise<void> {
  // Without root, agents would fail on files that the cluster can read.
  if (!clusterNode.isRoot() && !isLab(host.env)) return;
  const added = new Set(configuredPrimitives(cib).map(({ id }) => id));
  for (const { id } of configuredPrimitives(base)) added.delete(id);
  if (added.size === 0) return;
  // The agents run with the rights of this process, which may exceed those of `CIB_user`.
  const { version } = await client.call({ operation: 'query', options: { noChildren: true } });
  await writeOver(client, { cib: base, version }, { cib, renames: [] }, { call: { dryRun: true } }).catch(
    ignoreCode('old_data', 'diff_failed'),
  );
  const here = await controllerNodeName(host.daemons('crm'));
  const status = await client.call({ operation: 'query', section: 'status' }).catch(ignoreCode('EACCES', 'ENXIO'));
  if (here === undefined || !status) return;
  const { graph } = await scheduleConfigured(withStatus(cib, status.output), host.now().getTime());
  for (const { action, inputs } of graph?.synapses ?? []) {
    const { task, intervalMs, node, resource } = action;
    if (!isProbe(task, intervalMs) || node?.name !== here || !resource || !isPrimitive(resource)) continue;
    // A probe that waits, as for unfencing, may not work yet. The controller itself probes a connection.
    if (inputs.some(({ pseudo }) => !pseudo) || resource.agent.class !== 'ocf' || resource.isRemoteConnection) continue;
    const { id = '' } = resource.xml;
    // One instance stands for its clone.
    if (!added.delete(id)) continue;
    const call = { ...agentCall(resource, here, task), parameters: actionAttributes(action, true) };
    const { exit, reason, stderr } = await runAgent(call, host.env, { CIB_shadow: undefined });
    if (exit !== Exit.notConfigured) continue;
    const cause = reason ?? (stderr?.trim().split('\n').at(-1) || 'the agent gave no reason');
    const problem = `the probe of ${id} on ${here} reports an invalid configuration: ${cause}`;
    throw new CibError('EINVAL', `${problem}; nothing was changed`, { object: id });
  }
}
