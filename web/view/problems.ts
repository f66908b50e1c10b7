import { isFaulty } from '../../lib/services/states.js';
import { PARTLY_STOPPED, shownState } from '../../lib/status/rows/columns.js';
import type { ClusterView, NodeView, ServiceView, WaitView } from './view.js';

/** A condition that needs the operator's attention. */
export interface Problem {
  readonly level: 'critical' | 'warning' | 'notice';
  readonly text: string;
  readonly advice?: string;
  /** It explains why services do not run, or are not recovered. */
  readonly isCause?: boolean;
  /** What the cluster does meanwhile is a recovery. */
  readonly isFault?: boolean;
  /** The affected node or resource. */
  readonly node?: string;
  readonly resource?: string;
}

const LEVELS = ['critical', 'warning', 'notice'] as const;

/** The problems of the cluster and its nodes, the most severe first. */
export function problemsOf(view: ClusterView): Problem[] {
  const { waits = [], unseen = [] } = view.summary[0] ?? {};
  const nodes = view.nodes
    .filter(({ id }) => !unseen.includes(id))
    .filter(({ id, state }) => state !== 'pending' || !waits.some(({ node }) => node === id));
  const found = [
    ...clusterProblems(view),
    ...nodes.flatMap(nodeProblems),
    ...waits.map(waitProblem),
    ...view.services.filter(isPartlyStopped).map(partlyStopped),
  ];
  const distinct = [...new Map(found.map((problem) => [problem.text, problem])).values()];
  return LEVELS.flatMap((level) => distinct.filter((problem) => problem.level === level));
}

/** Another problem already reports each of these states. */
const REPORTED_WAITS = ['election', 'quorum', 'fencing'];

const partlyStopped = ({ id }: ServiceView): Problem => ({
  level: 'notice',
  text: `${id} is partly stopped`,
  resource: id,
});

const waitProblem = ({ kind, ...wait }: WaitView): Problem => ({
  level: kind === 'hold' ? 'critical' : REPORTED_WAITS.includes(kind) ? 'notice' : 'warning',
  ...wait,
});

function* clusterProblems({ summary, fencing, nodes }: ClusterView): IterableIterator<Problem> {
  const [cluster] = summary;
  if (!cluster) return;
  const partition = nodes.flatMap(({ id, kind }) => (kind === 'cluster' && !cluster.unseen?.includes(id) ? id : []));
  if (cluster.unseen) {
    const text = `No quorum: ${partition.join(', ') || 'this node'} cannot see ${cluster.unseen.join(', ')}`;
    yield { level: 'critical', text };
  } else if (!cluster.quorum)
    yield { level: 'critical', text: 'No quorum: resources are not started in this partition' };
  const unclean = new Set(nodes.flatMap(({ id, state }) => (state === 'unclean' ? id : [])));
  for (const { target, state, settled, action } of fencing) {
    const verb = action === 'on' ? 'unfenced' : 'fenced';
    if (state === 'pending') yield { level: 'notice', text: `${target} is being ${verb}`, node: target };
    else if (state === 'failed' && !settled)
      yield {
        level: unclean.has(target) ? 'critical' : 'warning',
        text: `${target} could not be ${verb}`,
        isFault: unclean.has(target),
        node: target,
      };
  }
  if (cluster.dc === undefined) yield { level: 'warning', text: 'No DC is elected' };
  if (cluster.stopAll)
    yield { level: 'warning', text: 'All resources are disabled (stop-all-resources)', isCause: true };
  if (cluster.maintenance)
    yield { level: 'warning', text: 'Maintenance mode: nothing is monitored or recovered', isCause: true };
  if (cluster.fencing === 'no device') {
    yield {
      level: 'critical',
      text: 'Fencing is enabled, but no fence device is configured: resources will not start',
    };
  }
  if (cluster.fencing === 'disabled')
    yield { level: 'notice', text: 'Fencing is disabled: data is at risk if a node hangs' };
}

function nodeProblems({ id, state, text, health, kind, held }: NodeView): Problem[] {
  // Only the text says that an unclean node still answers.
  if (state === 'unclean')
    return [
      {
        level: 'critical',
        text: `${id} ${text.includes('(online)') ? 'must be fenced' : 'was lost'}`,
        node: id,
        isFault: true,
      },
    ];
  if (state === 'offline')
    return [
      {
        level: kind === 'cluster' ? 'warning' : 'notice',
        text: `${id} is ${held ? 'held out by fencing-loop-limit' : 'offline'}`,
        node: id,
        isCause: kind === 'cluster',
      },
    ];
  if (state === 'pending') return [{ level: 'notice', text: `${id} is joining`, node: id }];
  if (state === 'standby') return [{ level: 'notice', text: `${id} is in standby`, node: id }];
  if (state === 'maintenance') return [{ level: 'notice', text: `${id} is in maintenance`, node: id }];
  if (health !== 'green') {
    return [{ level: health === 'red' ? 'critical' : 'warning', text: `The health of ${id} is ${health}`, node: id }];
  }
  return [];
}

/** It does not run as configured, and the cluster is not repairing it. */
export const isInTrouble = ({ state, activity }: ServiceView): boolean => activity === undefined && isFaulty(state);

export const isPartlyStopped = (service: ServiceView): boolean => shownState(service, service.holds) === PARTLY_STOPPED;
