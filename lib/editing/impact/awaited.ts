/** What a change must wait for: running actions, by the scheduler's rule, and fencing that has failed. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { SENT_ACTION } from '../../../cib/cluster/history/in-flight.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import { delaysOf, type RunningOperation, runningOperations } from '../../../cib/cluster/waits/operations.js';
import { Element } from '../../../cib/xml/element.js';
import { type Course, courseOf, rescheduled } from './course.js';
import { rebalancedStarts } from './due.js';
import type { AwaitedAction, Effect } from './impact.js';
import { isRoleChange } from './net.js';

interface Running extends Pick<RunningOperation, 'sent'> {
  readonly action: AwaitedAction;
}

function runningIn(cluster: Cluster): Running[] {
  const operations = runningOperations(cluster).map(({ sent, wait: { resource = '', timeoutSeconds } }): Running => {
    const timeout = timeoutSeconds !== undefined && { timeoutSeconds };
    return { sent, action: { action: sent.operation, resource, node: sent.node, ...timeout } };
  });
  const fencing = delaysOf(cluster)
    .filter(({ failures, maxFailures }) => failures < maxFailures)
    // The DC waits for no fencing that an operator has requested for a healthy node.
    .filter(
      ({ kind, nodes: [node] }) => kind === 'unfencing' || (kind === 'fencing' && findNode(cluster, node)?.unclean),
    )
    .map(
      ({ kind, nodes: [node = ''] }): Running => ({
        sent: { id: `${kind} ${node}`, operation: kind, node, host: node },
        action: { action: kind, node },
      }),
    );
  return [...operations, ...fencing];
}

/** The keys of the running actions that hold up one of the subjects, if they are in flight as in the DC's input. */
function keysAwaited(
  cluster: Cluster,
  running: readonly Running[],
  subjects: ReadonlySet<string>,
  status = cluster.cib.child('status')?.clone(),
): string[] {
  for (const { sent } of running) status?.append(new Element(SENT_ACTION, { ...sent }));
  const waiting = [...(rescheduled(cluster, status).graph?.waiting ?? [])];
  return waiting
    .filter(([{ task, intervalMs }]) => !intervalMs && task !== 'notify')
    .filter(([{ resource, node }]) => subjects.has(resource ? withoutInstance(resource.id) : (node?.name ?? '')))
    .map(([, { key }]) => key);
}

/**
 * Whether a running action of another resource would hold up a restart.
 * @param names the primitives that restart
 */
export function delaysRestart(cluster: Cluster, names: ReadonlySet<string>): boolean {
  const running = runningIn(cluster).filter(({ action }) => !names.has(action.resource ?? ''));
  if (running.length === 0) return false;
  const status = cluster.cib.child('status')?.clone();
  // The scheduler restarts a resource whose parameters have changed.
  for (const entry of status?.walk() ?? [])
    if (entry.name === 'lrm_rsc_op' && names.has(withoutInstance(entry.parent?.id ?? '')))
      entry.set('op-digest', '0').set('op-restart-digest', '0');
  return keysAwaited(cluster, running, names, status).length > 0;
}

/** The fencings and unfencings of the transition that the DC reports as failed. */
const failedFencings = (cluster: Cluster): AwaitedAction[] =>
  delaysOf(cluster).flatMap(({ kind, nodes: [node = ''], failures }) =>
    failures > 0 && cluster.changes.some((change) => change.kind === 'node' && change.node === node)
      ? { action: kind, node, failures }
      : [],
  );

const operationsIn = ({ transitions }: Course): Set<string> =>
  new Set(
    transitions
      .flatMap(({ operations }) => operations)
      .map(({ task, primitive, node }) =>
        [task.replace('migrate_from', 'start'), withoutInstance(primitive.id), node.name].join(),
      ),
  );

/** Plays the commit again with the failed fencings still failing, and marks the operations that then do not run. */
export function withDelays(effects: readonly Effect[], course: Course): readonly Effect[] {
  const nodes = failedFencings(course.commit.after).map(({ node }) => node);
  if (nodes.length === 0) return effects;
  const planned = operationsIn(course);
  const possible = operationsIn(courseOf(course.commit, course.agents, { unfenceable: nodes }));
  return effects.map((effect) => {
    const { what, subject, from, to } = effect;
    const steps = isRoleChange(effect) ? [what === 'Demote' ? 'demote' : 'promote'] : ['stop', 'start'];
    const delayed = steps.filter((task) => {
      const key = [task, withoutInstance(subject), task === 'stop' ? from : to].join();
      return planned.has(key) && !possible.has(key);
    });
    return delayed.length > 0 ? { ...effect, delayed } : effect;
  });
}

interface Runs {
  readonly before: () => Cluster;
  /** The scheduler's result for the stop that precedes the change. */
  readonly hold: Cluster | undefined;
  readonly after: Cluster;
}

/** @param isPacemaker its DC waits for every running action */
export function awaitedBy(
  effects: readonly Effect[],
  { before, hold, after }: Runs,
  isPacemaker: boolean,
): AwaitedAction[] {
  const failed = effects.some(({ delayed }) => delayed) ? failedFencings(after) : [];
  const running = (effects.length > 0 ? runningIn(hold ?? after) : []).filter(
    ({ action }) => action.resource !== undefined || !failed.some(({ node }) => node === action.node),
  );
  if (running.length === 0) return failed;
  const subjects = new Set(effects.map(({ subject }) => withoutInstance(subject)));
  for (const name of rebalancedStarts(before(), after)) subjects.delete(name);
  const keys = new Set((hold ? [hold, after] : [after]).flatMap((cluster) => keysAwaited(cluster, running, subjects)));
  return [...failed, ...running.filter(({ sent }) => isPacemaker || keys.has(sent.id)).map(({ action }) => action)];
}
