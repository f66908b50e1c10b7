import { digestedParameters, digestOf, entryIds } from '../../cib/cluster/history/entry.js';
import { FEATURE_SET } from '../../cib/document/empty.js';
import { int } from '../../cib/number/int.js';
import { Element } from '../../cib/xml/element.js';
import type { SimulatedCluster } from './simulated-cluster.js';
import type { StepReport } from './step.js';

export interface OperationResult {
  /** Name of the resource in the history. */
  readonly resource: string;
  readonly task: string;
  readonly intervalMs: number;
  readonly exit: number;
  /** Exit status that would not be a failure. */
  readonly expected: number;
  readonly node: string;
  readonly reason: string;
  /** Attributes of the action in the transition, if there is one: its parameters are digested. */
  readonly attributes?: ReadonlyMap<string, string>;
}

const FAKE_TRANSITION = 'xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx';

/** A call ID higher than all in the history. */
export function nextCallId(history: Element): number {
  let highest = 0;
  for (const entry of history.elements()) highest = Math.max(highest, int(entry.get('call-id'), 0));
  return highest + 1;
}

/** Record a result in the history of a resource, as the executor's results are recorded. */
export function recordResult(history: Element, result: OperationResult, now: number): void {
  const { resource, intervalMs, attributes } = result;
  // A reload is recorded as a start.
  const task = /^reload(?:-agent)?$/.test(result.task) ? 'start' : result.task;
  const notification = task === 'notify';
  const exit = notification ? 0 : result.exit;
  const failed = !notification && exit !== result.expected;
  const key = `${resource}_${task}_${intervalMs}`;
  const callId = nextCallId(history);
  const transition = `${callId}:-1:${result.expected}:${FAKE_TRANSITION}`;
  const migration = result.task === 'migrate_to' || result.task === 'migrate_from';

  const values: [string, string | undefined][] = [
    ['operation_key', key],
    ['operation', task],
    ['crm-debug-origin', 'crm_simulate'],
    ['crm_feature_set', FEATURE_SET],
    ['transition-key', transition],
    ['transition-magic', `0:${exit};${transition}`],
    ['exit-reason', failed && !migration ? result.reason : ''],
    ['on_node', result.node],
    ['call-id', String(callId)],
    ['rc-code', String(exit)],
    ['op-status', '0'],
    ['interval', String(intervalMs)],
    ['last-rc-change', String(now)],
    ['exec-time', '0'],
    ['queue-time', '0'],
  ];
  if (migration) {
    for (const name of ['migrate_source', 'migrate_target']) values.push([name, attributes?.get(`CRM_meta_${name}`)]);
  }
  if (attributes) values.push(['op-digest', digestOf(digestedParameters(attributes))]);
  for (const id of entryIds({ resource, task, interval: intervalMs, failed, attributes })) {
    const entry = history.child('lrm_rsc_op', id) ?? history.append(new Element('lrm_rsc_op', { id }));
    for (const [name, value] of values) if (value !== undefined) entry.set(name, value);
  }
}

/** The agent classes for which a history can be created. */
const CLASSES = new Set(['ocf', 'stonith', 'service', 'systemd', 'lsb']);

export interface AgentNames {
  readonly class: string | undefined;
  readonly provider: string | undefined;
  readonly type: string | undefined;
}

/**
 * Finds or creates the history of a resource on a node.
 * @param name the resource's ID
 * @param preferred its ID in a new history
 */
export function historyFor(
  simulated: SimulatedCluster,
  state: Element,
  { name, preferred, agent }: { readonly name: string; readonly preferred: string; readonly agent: AgentNames },
  report: StepReport,
): Element | undefined {
  const known = simulated.history(state, name) ?? simulated.history(state, preferred);
  if (known) return known;
  const problem = (text: string): undefined => report({ kind: 'problem', text }) as undefined;
  if (agent.class === undefined || agent.type === undefined) {
    const text = `Resource ${name} not found in the status section of ${state.id} (supply class and type to continue)`;
    return problem(text);
  }
  if (!CLASSES.has(agent.class.toLowerCase())) return problem(`Invalid class for ${name}: ${agent.class}`);
  if (agent.class.toLowerCase() === 'ocf' && agent.provider === undefined) {
    return problem(`Please specify the provider for resource ${name}`);
  }
  return simulated.addHistory(state, preferred, {
    class: agent.class,
    ...(agent.provider !== undefined && { provider: agent.provider }),
    type: agent.type,
  });
}

export interface OperationFailure {
  readonly resource: string;
  readonly task: string;
  readonly intervalMs: number;
  readonly exit: number;
  /** The fail count becomes INFINITY. */
  readonly fatal: boolean;
}

/** Count a failure, as the controller does. */
export function countFailure(
  simulated: SimulatedCluster,
  state: Element,
  failure: OperationFailure,
  report: StepReport,
): void {
  const { resource, task, intervalMs, exit, fatal } = failure;
  if (exit === 0 || (exit === 7 && intervalMs === 0)) return;
  const suffix = `${resource}#${task}_${intervalMs}`;
  const set = (name: string, value: string): void => {
    report({ kind: 'attribute', name, value, node: state.id ?? '' });
    simulated.setAttribute(state, name, value);
  };
  const count = int(simulated.attribute(state, `fail-count-${suffix}`), 0);
  set(`fail-count-${suffix}`, fatal ? 'INFINITY' : String(count + 1));
  set(`last-failure-${suffix}`, String(simulated.now));
}
