/** Checks the expectations about nodes, quorum and failures, in the terms of `crm get`. */
import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { firstOf } from '../../cib/order/lists.js';
import { actualId } from '../../cib/view/view.js';
import { rowsOf } from '../status/rows/rows.js';
import { primitivesNamed } from './names.js';
import type { ClusterExpectation, NodeReference } from './scenario.js';
import { StepFailure } from './step-failure.js';

const MAX_LISTED = 5;

/**
 * @param cluster undefined if no node runs
 * @returns undefined if the expectation holds
 */
export function clusterFailure(
  cluster: Cluster | undefined,
  expectation: ClusterExpectation,
  namesOf: (node: NodeReference) => readonly string[],
): StepFailure | undefined {
  if (expectation.kind === 'quorum')
    return (cluster?.quorate ?? false) === expectation.is
      ? undefined
      : new StepFailure(`the partition has ${expectation.is ? 'no ' : ''}quorum`);
  const nodes = expectation.node && namesOf(expectation.node);
  if (!cluster)
    return expectation.kind === 'node-state' && expectation.state === 'offline'
      ? undefined
      : new StepFailure('no cluster node is running');
  if (expectation.kind === 'node-state') {
    if (nodes?.length === 0) return new StepFailure('the CIB has no nodes');
    const others = rowsOf(cluster, 'nodes', nodes ?? [])
      .filter(({ state }) => state !== expectation.state)
      .map(({ name, state }) => `${name} is ${state === 'standby' || state === 'maintenance' ? 'in ' : ''}${state}`);
    return others.length > 0 ? new StepFailure(firstOf(others, MAX_LISTED)) : undefined;
  }
  const ids = expectation.resource ? [actualId(cluster.cib, expectation.resource.id)] : [];
  const failures = rowsOf(cluster, 'failures', ids).filter(({ node }) => nodes?.includes(node) ?? true);
  const texts = failures.map(
    ({ operation, resource, node, result }) => `${operation} of ${resource} failed on ${node} (${result})`,
  );
  const configured = failures
    .map(({ resource }) => withoutInstance(resource))
    .find((id) => primitivesNamed(cluster, id).length > 0);
  return texts.length > 0 ? new StepFailure(firstOf(texts, MAX_LISTED), configured) : undefined;
}
