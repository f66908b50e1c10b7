/** Decides whether the real cluster is fit for a deliberate failure. */

import { failures } from '../../cib/cluster/failcounts.js';
import { recordedId } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import { hasJoined, instancesWithin } from '../../cib/cluster/placement/instances.js';
import { isTrue } from '../../cib/options/boolean.js';
import type { HealthCode, HealthFinding } from '../health/codes.js';
import type { Setup } from '../hosts/setup.js';
import { attributeOf } from '../patching/nodes.js';
import { probeReplicas } from '../patching/replicas/probe.js';
import { type ReadyCommands, replicatedServices, unready } from '../patching/replicas/readiness.js';
import { servicesOf } from '../patching/services.js';
import { isSettled } from '../waiting/waiting.js';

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

/**
 * What keeps the cluster from recovering as predicted.
 * @param away the nodes that the test has fenced
 */
export const recoveryObstacles = ({ nodes, options, quorate }: Cluster, away: ReadonlySet<string>): string[] => [
  ...(quorate ? [] : ['the cluster has no quorum']),
  ...(options.maintenanceMode ? ['the cluster is in maintenance mode'] : []),
  ...nodes.flatMap((node) => {
    const { name, kind, maintenance } = node;
    if (kind === 'cluster' && !hasJoined(node) && !away.has(name)) return `${name} is not online`;
    return maintenance && kind !== 'guest' && !options.maintenanceMode ? `${name} is in maintenance mode` : [];
  }),
];

/**
 * @param cluster a scheduled cluster
 * @returns the obstacles to a scenario that its status alone shows
 */
export function statusProblems(cluster: Cluster): string[] {
  const failed = primitivesOf(cluster)
    .flatMap(instancesWithin)
    .filter(({ state }) => state === 'failed');
  return [
    ...recoveryObstacles(cluster, new Set()),
    ...(isSettled(cluster) ? [] : ['the cluster is not idle']),
    ...failed.map(({ primitive, node }) => `${primitive.id} has failed on ${node}`),
    ...cluster.nodes
      .filter(({ name }) => isTrue(attributeOf(cluster.cib, name, 'standby', 'reboot')))
      .map(({ name }) => `${name} is in standby until its next restart, which the test could not restore`),
  ];
}

function failCounts(cluster: Cluster): Map<string, { readonly count: number; readonly bans: boolean }> {
  const entries = primitivesOf(cluster).flatMap((primitive) =>
    cluster.nodes.map((node) => {
      const count = failures(primitive, node).failCount;
      const threshold = primitive.migrationThreshold;
      return [
        `${recordedId(primitive)} failed on ${node.name}`,
        { count, bans: threshold > 0 && count >= threshold },
      ] as const;
    }),
  );
  return new Map(entries);
}

/** The fail counts that have risen. `bans` if the node can no longer run the resource. */
export function newFailures(before: Cluster, after: Cluster): { readonly text: string; readonly bans: boolean }[] {
  const old = failCounts(before);
  return [...failCounts(after)].flatMap(([text, { count, bans }]) =>
    count > (old.get(text)?.count ?? 0) ? { text, bans } : [],
  );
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
