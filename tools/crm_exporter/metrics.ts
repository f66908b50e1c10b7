/** The cluster in Prometheus's text format. Labels hold only names and codes, never a parameter's value. */

import { blocksOf } from '../../cib/cluster/blocks.js';
import { databasePrimitives } from '../../cib/cluster/databases.js';
import { failureIndex } from '../../cib/cluster/failcounts.js';
import { recordedId, withoutInstance } from '../../cib/cluster/find.js';
import { Execution, isFailureEntry } from '../../cib/cluster/history/operation.js';
import { readEntry } from '../../cib/cluster/history/record.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { roleName } from '../../cib/cluster/model/role.js';
import { operationTimeoutMs } from '../../cib/cluster/operations/timeout.js';
import { operationsOn } from '../../cib/cluster/placement/instances.js';
import { parseLag } from '../../cib/cluster/replica-attributes.js';
import { failedRollbacksIn } from '../../cib/document/trial.js';
import type { FencingAction } from '../../lib/clients/fencer/fencer.js';
import type { HealthFinding } from '../../lib/health/codes.js';
import { publishedOn, writeProblems } from '../../lib/services/replicas.js';
import { displayRole } from '../../lib/status/primitive.js';
import type { ClusterReading } from './reader.js';

/** All are gauges, with the prefix `metronome_`. */
const HELP = {
  up: 'Whether the CIB manager and the controller of this node answer.',
  fencer_up: 'Whether the fencer of this node answers.',
  quorate: 'Whether this node is in a partition with quorum.',
  node_state: 'Whether a node is in a state.',
  resource_active_instances: 'Active instances of a resource.',
  resource_role: 'Instances of a resource that have a role on a node.',
  resource_failed: 'Failed instances of a resource.',
  resource_blocked: 'Instances of a resource that the cluster cannot recover.',
  resource_failures: 'Fail count of a resource on a node; 1000000 stands for INFINITY.',
  operation_duration_seconds: 'Duration of the recorded run of an operation.',
  operation_timeout_seconds: 'Configured timeout of that operation.',
  database_writable: 'Whether a PostgreSQL database that should have a primary has one that commits.',
  replica_lag_bytes: 'Upper bound of the WAL that a PostgreSQL standby has not replayed.',
  replica_archive_failing: 'Whether a node fails to archive the WAL of a PostgreSQL database.',
  fencing_actions: 'Actions in the fencing history.',
  blocks: 'Actions that a safeguard of the cluster is blocking.',
  rollback_deadline_timestamp_seconds: 'When an unconfirmed commit will be rolled back.',
  rollbacks_failed: 'Failed rollbacks that have not been dismissed.',
  health_findings: 'Findings of the health check on the CIB.',
} as const;

type Labels = Readonly<Record<string, string>>;

const NEEDS_ESCAPE = /[\\"\n]/;
const escaped = (value: string): string =>
  NEEDS_ESCAPE.test(value) ? value.replace(/[\\"]/g, '\\$&').replaceAll('\n', '\\n') : value;

/** A large cluster has thousands of series, so this allocates no arrays. */
function labelsText(labels: Labels): string {
  let text = '';
  for (const label in labels) text += `${text === '' ? '{' : ','}${label}="${escaped(labels[label] as string)}"`;
  return text && `${text}}`;
}

class Metrics {
  private readonly series = new Map<keyof typeof HELP, Map<string, number>>();

  /** Values with equal labels, such as those of a clone's instances, are combined. */
  add(name: keyof typeof HELP, labels: Labels, value: number | boolean, combine = (a: number, b: number) => a + b) {
    const key = labelsText(labels);
    const values = this.series.get(name) ?? new Map<string, number>();
    this.series.set(name, values.set(key, combine(values.get(key) ?? 0, Number(value))));
  }

  get text(): string {
    let text = '';
    for (const [name, values] of this.series) {
      text += `# HELP metronome_${name} ${HELP[name]}\n# TYPE metronome_${name} gauge\n`;
      for (const [labels, value] of values) text += `metronome_${name}${labels} ${value}\n`;
    }
    return text;
  }
}

/** Each argument is undefined if its daemon does not answer. */
export function metricsText(
  snapshot: ClusterReading | undefined,
  fencing: readonly FencingAction[] | undefined,
  findings: readonly HealthFinding[] = [],
): string {
  const metrics = new Metrics();
  metrics.add('up', {}, snapshot !== undefined);
  metrics.add('fencer_up', {}, fencing !== undefined);
  for (const { target, action, state } of fencing ?? []) metrics.add('fencing_actions', { target, action, state }, 1);
  if (!snapshot) return metrics.text;
  const { cluster, isQuorate, trial } = snapshot;
  metrics.add('quorate', {}, isQuorate);
  addNodes(metrics, cluster);
  for (const primitive of primitivesOf(cluster)) addResource(metrics, primitive);
  if (isQuorate) addDatabases(metrics, cluster);
  for (const { kind, resource = '' } of blocksOf(cluster)) metrics.add('blocks', { kind, resource }, 1);
  if (trial) metrics.add('rollback_deadline_timestamp_seconds', {}, trial.deadline / 1000);
  metrics.add('rollbacks_failed', {}, failedRollbacksIn(cluster.cib).length);
  for (const { code, state } of findings)
    if (code && state !== 'ok') metrics.add('health_findings', { code, severity: state }, 1);
  return metrics.text;
}

function addNodes(metrics: Metrics, cluster: Cluster): void {
  for (const each of cluster.nodes) {
    const { name: node, online, unclean, standby, maintenance, isDc: dc } = each;
    for (const [state, value] of Object.entries({ online, unclean, standby, maintenance, dc }))
      metrics.add('node_state', { node, state }, value);
    for (const [resource, { failCount }] of failureIndex(cluster, each).stripped)
      metrics.add('resource_failures', { resource, node }, failCount);
  }
}

function addDatabases(metrics: Metrics, { resources, nodes }: Cluster): void {
  for (const [resource, problem] of writeProblems(resources)) metrics.add('database_writable', { resource }, !problem);
  for (const resource of new Set(databasePrimitives(resources).map(recordedId)))
    for (const node of nodes.filter(({ online }) => online)) {
      const labels = { resource, node: node.name };
      const lag = parseLag(publishedOn(node, resource, 'lag') ?? '');
      if (lag !== undefined) metrics.add('replica_lag_bytes', labels, lag);
      metrics.add('replica_archive_failing', labels, publishedOn(node, resource, 'archive') === 'failing');
    }
}

function addResource(metrics: Metrics, primitive: Primitive): void {
  const { activeNodes, failed, blocked, removed } = primitive;
  if (removed && activeNodes.length === 0) return;
  const resource = withoutInstance(primitive.id);
  // The CIB keeps the resources of a lost node active until it is fenced.
  const nodes = activeNodes.filter(({ online }) => online);
  metrics.add('resource_active_instances', { resource }, nodes.length);
  metrics.add('resource_failed', { resource }, failed);
  metrics.add('resource_blocked', { resource }, blocked && primitive.failed);
  const role = roleName(displayRole(primitive)).toLowerCase();
  for (const node of nodes) {
    metrics.add('resource_role', { resource, node: node.name, role }, 1);
    addOperations(metrics, primitive, node);
  }
}

function addOperations(metrics: Metrics, primitive: Primitive, node: Node): void {
  const resource = withoutInstance(primitive.id);
  for (const entry of operationsOn(primitive, node)) {
    const { task: operation, interval: intervalMs, took, status } = readEntry(entry);
    if (!entry.has('exec-time') || took < 0 || status === Execution.pending || isFailureEntry(entry)) continue;
    const timeoutMs = operationTimeoutMs(primitive, node, operation, intervalMs);
    const labels = { resource, node: node.name, operation, interval: `${intervalMs / 1000}s` };
    metrics.add('operation_duration_seconds', labels, took / 1000, Math.max);
    metrics.add('operation_timeout_seconds', labels, timeoutMs / 1000, Math.max);
  }
}
