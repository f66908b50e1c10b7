import type { ClusterView, NodeView, ResourceView, WaitView } from './view.js';

/** A condition that needs the operator's attention. */
export interface Problem {
  readonly level: 'critical' | 'warning' | 'notice';
  readonly text: string;
  readonly advice?: string;
  /** The affected node or resource. */
  readonly node?: string;
  readonly resource?: string;
}

const LEVELS = ['critical', 'warning', 'notice'] as const;

/** The cluster's problems, the most severe first. */
export function problemsOf(view: ClusterView): Problem[] {
  const waits = view.summary[0]?.waits ?? [];
  const nodes = view.nodes.filter(({ id, state }) => state !== 'pending' || !waits.some(({ node }) => node === id));
  const found = [
    ...clusterProblems(view),
    ...nodes.flatMap(nodeProblems),
    ...resourceProblems(view),
    ...waits.map(waitProblem),
  ];
  return LEVELS.flatMap((level) => found.filter((problem) => problem.level === level));
}

/** Another problem already reports each of these states. */
const REPORTED_WAITS = ['election', 'quorum', 'fencing'];

const waitProblem = ({ kind, ...wait }: WaitView): Problem => ({
  level: REPORTED_WAITS.includes(kind) ? 'notice' : 'warning',
  ...wait,
});

function* clusterProblems({ summary, fencing }: ClusterView): IterableIterator<Problem> {
  const [cluster] = summary;
  if (!cluster) return;
  if (!cluster.quorum) yield { level: 'critical', text: 'No quorum: resources are not started in this partition' };
  for (const { target, state, settled } of fencing) {
    if (state === 'pending') yield { level: 'warning', text: `${target} is being fenced`, node: target };
    else if (state === 'failed' && !settled)
      yield { level: 'critical', text: `${target} could not be fenced`, node: target };
  }
  if (cluster.dc === undefined) yield { level: 'warning', text: 'No DC is elected' };
  if (cluster.stopAll) yield { level: 'warning', text: 'All resources are disabled (stop-all-resources)' };
  if (cluster.maintenance) yield { level: 'notice', text: 'Maintenance mode: all resources are unmanaged' };
  if (cluster.fencing === 'no device') {
    yield {
      level: 'critical',
      text: 'Fencing is enabled, but no fence device is configured: resources will not start',
    };
  }
  if (cluster.fencing === 'disabled')
    yield { level: 'notice', text: 'Fencing is disabled: data is at risk if a node hangs' };
}

function nodeProblems({ id, state, health, kind }: NodeView): Problem[] {
  if (state === 'unclean') return [{ level: 'critical', text: `${id} is unclean (not yet fenced)`, node: id }];
  if (state === 'offline')
    return [{ level: kind === 'cluster' ? 'warning' : 'notice', text: `${id} is offline`, node: id }];
  if (state === 'pending') return [{ level: 'notice', text: `${id} is joining`, node: id }];
  if (state === 'standby') return [{ level: 'notice', text: `${id} is in standby`, node: id }];
  if (state === 'maintenance') return [{ level: 'notice', text: `${id} is in maintenance`, node: id }];
  if (health !== 'green') {
    return [{ level: health === 'red' ? 'critical' : 'warning', text: `The health of ${id} is ${health}`, node: id }];
  }
  return [];
}

function* resourceProblems({ resources, failures }: ClusterView): IterableIterator<Problem> {
  // A group or clone is reported through its members.
  const parents = new Set(resources.map(({ parent }) => parent));
  for (const resource of resources) {
    if (resource.lacksPrimary)
      yield { level: 'critical', text: `${resource.id} has no promoted instance`, resource: resource.id };
    if (parents.has(resource.id)) continue;
    const problem = resourceProblem(resource);
    if (problem) yield { ...problem, resource: resource.id };
  }
  const reported = new Set(resources.filter(({ state }) => state === 'failed').map(({ id }) => id));
  const clones = new Map(resources.map(({ id, child }) => [child, id]));
  const older = new Set(
    failures.map(({ resource }) => clones.get(resource) ?? resource).filter((id) => !reported.has(id)),
  );
  for (const id of older) yield { level: 'notice', text: `${id} has past failures`, resource: id };
}

function resourceProblem({ id, state, flags }: ResourceView): Omit<Problem, 'resource'> | undefined {
  if (state === 'failed') {
    return {
      level: 'critical',
      text: flags.includes('blocked') ? `${id} has failed and is blocked` : `${id} has failed`,
    };
  }
  if (state === 'stopped') return { level: 'critical', text: `${id} is not running` };
  return undefined;
}
