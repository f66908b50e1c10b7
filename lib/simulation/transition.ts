/** Executes a transition graph for `crm_simulate`: reports each step, and records its result in the CIB. */

import { findResource } from '../../cib/cluster/find.js';
import type { Action } from '../../cib/cluster/model/action.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Graph, Synapse } from '../../cib/cluster/model/graph.js';
import { type Reprobe, setReprobes, withoutReprobes } from '../../cib/document/reprobes.js';
import { int } from '../../cib/number/int.js';
import { reprobeOf } from '../scheduler/actions/reprobes.js';
import { actionAttributes } from '../scheduler/graph/attributes.js';
import { eventKind, isLocated, resourceXml, routerOf } from '../scheduler/graph/graph-xml.js';
import { graphKey } from '../scheduler/graph/key.js';
import { type ActionResult, execute } from './execute.js';
import { countFailure, historyFor, recordResult } from './result.js';
import type { SimulatedCluster } from './simulated-cluster.js';
import type { StepReport } from './step.js';

/**
 * Simulate the execution of a transition: results go into the history, fenced nodes go down.
 * @param failures the injected failures: RESOURCE_TASK_INTERVAL@NODE=EXIT
 * @returns false if the transition got stuck, which is a bug of the scheduler
 */
export function simulateTransition(
  cluster: Cluster,
  graph: Graph,
  simulated: SimulatedCluster,
  failures: readonly string[],
  report: StepReport,
): boolean {
  const ended: Reprobe[] = [];
  const isComplete = execute(graph, (synapse) => {
    const reprobe = reprobeOf(synapse.action);
    if (reprobe) ended.push(reprobe);
    return perform({ cluster, simulated, failures, report }, synapse);
  });
  if (graph.reprobes) setReprobes(simulated.cib.child('status'), withoutReprobes(graph.reprobes, ended));
  return isComplete;
}

interface Execution {
  readonly cluster: Cluster;
  readonly simulated: SimulatedCluster;
  readonly failures: readonly string[];
  readonly report: StepReport;
}

function perform(execution: Execution, { action }: Synapse): ActionResult {
  const { task, node } = action;
  switch (eventKind(action)) {
    case 'pseudo_event':
      execution.report({ kind: 'pseudo', key: graphKey(action), node: isLocated(action) ? node?.name : undefined });
      return 'done';
    case 'rsc_op':
      return performResourceAction(execution, action);
    default:
      if (task === 'stonith') fence(execution, action);
      else {
        const resource = action.resource && !action.pseudo ? resourceXml(action.resource).id : undefined;
        execution.report({ kind: 'cluster', task, node: node?.name ?? '', resource });
      }
      return 'done';
  }
}

function fence({ simulated, report }: Execution, { node, meta }: Action): void {
  const name = node?.name ?? '';
  const fenceAction = meta.get('stonith_action') ?? '';
  report({ kind: 'fence', node: name, action: fenceAction });
  if (fenceAction.toLowerCase() === 'on') return;
  const state = simulated.nodeState(name);
  simulated.setOnline(state, false, { origin: 'simulate_fencing_action', replace: true });
  simulated.forget(state);
}

function performResourceAction(execution: Execution, action: Action): ActionResult {
  const { cluster, simulated, report } = execution;
  const { resource, task, node, meta } = action;
  if (!resource || !node) return 'refused';
  const xml = resourceXml(resource);
  if (xml.name !== 'primitive') return 'refused';
  const preferred = xml.id ?? '';
  const long = xml.get('long-id');
  const isKnown = (name: string): boolean => findResource(cluster, name) !== undefined;
  const name = !isKnown(preferred) && long !== undefined && isKnown(long) ? long : preferred;
  if (/^(?:delete|meta-data)$/i.test(task)) {
    report({ kind: 'resource', resource: name, operation: task, node: node.name, intervalMs: 0 });
    return 'done';
  }
  const original = simulated.nodeState(node.name, routerOf(action) ? node.name : node.id);
  const state = simulated.draft(original);
  const agent = { class: xml.get('class'), provider: xml.get('provider'), type: xml.get('type') };
  const history = historyFor(simulated, state, { name, preferred, agent }, report);
  if (!history) return 'refused';

  const attributes = actionAttributes(action, true);
  const intervalMs = int(attributes.get('CRM_meta_interval'), 0);
  report({ kind: 'resource', resource: name, operation: task, node: node.name, intervalMs });
  const expected = Math.max(0, int(meta.get('op_target_rc'), 0));
  const failure = failureOf(execution, [name, preferred], `_${task}_${intervalMs}@${node.name}=`);
  if (failure) {
    report({ kind: 'remark', text: `Pretending action ${action.id} failed with rc=${failure.exit}` });
    const fatal = task === 'stop' || (task === 'start' && cluster.options.startFailureIsFatal);
    countFailure(simulated, state, { ...failure, task, intervalMs, fatal }, report);
  }
  const { recorded, mustReplace } = reprobeOf(action) ?? {};
  if (recorded !== undefined) {
    // As in a prediction, the probe finds the recorded state, and a failure persists.
    if (!failure && (!mustReplace || resource.failed)) return 'done';
    for (const entry of history.elements()) entry.remove();
  }
  const exit = failure?.exit ?? recorded ?? expected;
  const result = { resource: preferred, task, intervalMs, exit, expected, node: node.name, attributes };
  recordResult(history, { ...result, reason: 'User-injected result' }, simulated.now);
  simulated.commit(original, state);
  return failure ? 'failed' : 'done';
}

/** The injected failure of an operation, if any. It may name the resource with or without the instance number. */
function failureOf(
  { failures, report }: Execution,
  names: readonly string[],
  rest: string,
): { resource: string; exit: number } | undefined {
  for (const spec of failures) {
    const resource = names.find((name) => spec.toLowerCase().startsWith(`${name}${rest}`.toLowerCase()));
    if (resource === undefined) continue;
    const exit = /^[^=]+=\s*([+-]?\d+)/.exec(spec)?.[1];
    if (exit !== undefined) return { resource, exit: Number(exit) };
    report({ kind: 'problem', text: `Invalid failed operation '${spec}' (result code must be integer)` });
  }
  return undefined;
}
