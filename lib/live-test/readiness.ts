/** Decides whether the real cluster is fit for a deliberate failure. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { instancesWithin } from '../../cib/cluster/placement/instances.js';
import { isTrue } from '../../cib/options/boolean.js';
import { isSettled } from '../editing/live.js';
import type { HealthCode, HealthFinding } from '../health/codes.js';
import type { Setup } from '../hosts/setup.js';
import { attributeOf } from '../patching/nodes.js';
import { probeReplicas } from '../patching/replicas/probe.js';
import { type ReadyCommands, replicatedServices, unready } from '../patching/replicas/readiness.js';
import { servicesOf } from '../patching/services.js';

/** The warnings that count as errors here. */
const BLOCKING: ReadonlySet<HealthCode | undefined> = new Set<HealthCode>([
  'node-offline',
  'node-unhealthy',
  'resource-down',
  'fail-count',
  'fencing-device-failed',
  'qdevice-no-vote',
  'commit-unconfirmed',
]);

export const isBlocking = ({ state, code }: HealthFinding): boolean => state === 'error' || BLOCKING.has(code);

export const findingText = ({ node, text }: HealthFinding): string => `${node ?? 'cluster'}: ${text}`;

/** @param cluster a scheduled cluster @returns the obstacles that its status alone shows */
export function statusProblems(cluster: Cluster): string[] {
  const { nodes, options, quorate, cib } = cluster;
  const failed = primitivesOf(cluster)
    .flatMap(instancesWithin)
    .filter(({ state }) => state === 'failed');
  return [
    ...(quorate ? [] : ['the cluster has no quorum']),
    ...(isSettled(cluster) ? [] : ['the cluster is not idle']),
    ...(options.maintenanceMode ? ['the cluster is in maintenance mode'] : []),
    ...failed.map(({ primitive, node }) => `${primitive.id} has failed on ${node}`),
    ...nodes.flatMap(({ name, kind, maintenance }) => {
      if (maintenance && kind !== 'guest' && !options.maintenanceMode) return `${name} is in maintenance mode`;
      const isTransient = isTrue(attributeOf(cib, name, 'standby', 'reboot'));
      return isTransient ? `${name} is in standby until its next restart, which the test could not restore` : [];
    }),
  ];
}

/** @returns why a switchover could lose data; undefined if all replicas are ready */
export async function replicaProblem(
  setup: Setup,
  cluster: Cluster,
  commands: ReadyCommands,
): Promise<string | undefined> {
  const services = replicatedServices(cluster);
  const instances = servicesOf(cluster);
  // Several agents report a lag only by withdrawing the score.
  const unscored = services
    .filter(({ service, primaries }) => primaries[0].score > 0 && !commands.has(service))
    .flatMap(({ service }) =>
      (instances.get(service) ?? [])
        .filter(({ isPromoted, score }) => !isPromoted && score <= 0)
        .map(({ node, score }) => `${service} on ${node} is not ready: its promotion score is ${score}`),
    );
  if (unscored.length > 0) return unscored.join('; ');
  const nodes = cluster.nodes.map(({ name }) => name);
  return unready(services, await probeReplicas(setup, cluster, nodes, commands));
}
