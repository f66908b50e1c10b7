/** Runs the readiness commands and the built-in queries on the replicas' hosts. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { bundleOf } from '../../../cib/cluster/model/relations.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import type { Setup } from '../../hosts/setup.js';
import { isLabCopy } from '../../os/lab.js';
import { addressOf } from '../nodes.js';
import { type PatchRecord, readRecord } from '../record.js';
import { type Instance, servicesOf } from '../services.js';
import { replicaCheckOf } from './agents.js';
import {
  checkReadyNames,
  isPrimaryOn,
  type Readiness,
  type ReadyCommands,
  type Replicated,
  readinessPlan,
  replicaKey,
  replicatedServices,
  unready,
} from './readiness.js';

const PROBE_TIMEOUT_SECONDS = 30;

function programFor({ service, primaries }: Replicated, replica: Instance, commands: ReadyCommands) {
  const command = commands.get(service);
  // A bundle's server is not reachable from its host.
  if (command === undefined) return bundleOf(replica.resource) ? undefined : replicaCheckOf(replica)?.query?.(replica);
  return { argv: ['env', `PRIMARY=${primaries[0].node}`, 'sh', '-c', command], input: '' };
}

/** Probes the replicas on the given nodes, and all replicas of services whose primary is on one of those nodes. */
export async function probeReplicas(
  setup: Setup,
  cluster: Cluster,
  nodes: readonly string[],
  commands: ReadyCommands,
): Promise<Readiness> {
  const results = new Map<string, { status: number; output: string }>();
  const probe = async (service: Replicated, replica: Instance): Promise<void> => {
    if (!nodes.some((node) => node === replica.node || isPrimaryOn(service, node))) return;
    // Skip built-in queries in a lab copy: they would run the real client against the configured server.
    if (isLabCopy(setup.context.env) && !commands.has(service.service)) return;
    const program = programFor(service, replica, commands);
    const host = findNode(cluster, replica.node);
    if (!program || !host) return;
    const argv = ['timeout', '--kill-after=5', String(PROBE_TIMEOUT_SECONDS), ...program.argv];
    const ran = await setup.runner.run(addressOf(host), argv, program.input).catch(ignoreCibError);
    if (ran) results.set(replicaKey(service.service, replica), { status: ran.status, output: ran.stdout + ran.stderr });
  };
  await Promise.all(
    replicatedServices(cluster).flatMap((each) => each.replicas.map((replica) => probe(each, replica))),
  );
  return { commands, results };
}

/**
 * Prints the readiness criteria and checks the replicas, before a run starts or resumes.
 * @throws CibError if a readiness command is misnamed or missing, or a replica is not ready before a turn has begun
 */
export async function checkReplicas(
  setup: Setup,
  cluster: Cluster,
  record: PatchRecord,
  commands: ReadyCommands,
): Promise<void> {
  const services = replicatedServices(cluster);
  const required = (readRecord(cluster.cib)?.ready ?? []).filter((name) => servicesOf(cluster).has(name));
  checkReadyNames(services, commands, required);
  const missing = required.find((name) => !commands.has(name));
  if (missing !== undefined)
    throw new CibError('EINVAL', `The unfinished run has a readiness command: add --ready '${missing}=COMMAND' again`);
  for (const line of readinessPlan(services, commands)) setup.note(line);
  if (record.former) return;
  const due = services.filter((each) => record.pending.some((node) => isPrimaryOn(each, node)));
  const problem = unready(due, await probeReplicas(setup, cluster, record.pending, commands));
  if (problem) throw new CibError('EBUSY', `Cannot patch, because a switchover could lose data: ${problem}`);
}
