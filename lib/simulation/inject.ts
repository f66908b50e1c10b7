import { findResource } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { int } from '../../cib/number/int.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { countFailure, historyFor, recordResult } from './result.js';
import type { SimulatedCluster } from './simulated-cluster.js';
import type { StepReport } from './step.js';

/** Synthetic events that are applied before the scheduler runs. */
export interface Injections {
  readonly quorum?: string | undefined;
  readonly watchdog?: string | undefined;
  readonly nodesUp: readonly string[];
  readonly nodesDown: readonly string[];
  readonly nodesFailed: readonly string[];
  readonly ticketsGranted: readonly string[];
  readonly ticketsRevoked: readonly string[];
  readonly ticketsStandby: readonly string[];
  readonly ticketsActive: readonly string[];
  /** Results of operations: RESOURCE_TASK_INTERVAL@NODE=EXIT. */
  readonly operations: readonly string[];
}

/** An injected event, as `crm_simulate` reports it. */
export type Modification =
  | { readonly kind: 'quorum' | 'watchdog'; readonly value: string }
  | { readonly kind: 'node'; readonly action: 'Online' | 'Offline' | 'Failing'; readonly node: string }
  | {
      readonly kind: 'ticket';
      readonly action: 'Granting' | 'Revoking' | 'Standby' | 'Activating';
      readonly ticket: string;
    }
  | { readonly kind: 'operation'; readonly spec: string };

/** @param cluster unpacked from the CIB before the injections */
export function inject(
  cluster: Cluster,
  simulated: SimulatedCluster,
  injections: Injections,
  report: (step: Modification | Parameters<StepReport>[0]) => void,
): void {
  if (injections.quorum !== undefined) {
    report({ kind: 'quorum', value: injections.quorum });
    simulated.setQuorum(injections.quorum);
  }
  if (injections.watchdog !== undefined) {
    report({ kind: 'watchdog', value: injections.watchdog });
    simulated.setOption('have-watchdog', injections.watchdog);
  }
  for (const node of injections.nodesUp) {
    report({ kind: 'node', action: 'Online', node });
    simulated.setOnline(simulated.nodeState(node), true);
  }
  for (const node of injections.nodesDown) {
    report({ kind: 'node', action: 'Offline', node });
    const state = knownNodeState(cluster, simulated, node);
    simulated.setOnline(state, false);
    simulated.forget(state);
  }
  for (const node of injections.nodesFailed) {
    report({ kind: 'node', action: 'Failing', node });
    simulated.setOnline(knownNodeState(cluster, simulated, node), true, { member: false });
  }
  const tickets = [
    ['Granting', injections.ticketsGranted, 'granted', true],
    ['Revoking', injections.ticketsRevoked, 'granted', false],
    ['Standby', injections.ticketsStandby, 'standby', true],
    ['Activating', injections.ticketsActive, 'standby', false],
  ] as const;
  for (const [action, ids, name, value] of tickets) {
    for (const ticket of ids) {
      report({ kind: 'ticket', action, ticket });
      simulated.setTicket(ticket, name, value);
    }
  }
  for (const spec of injections.operations) {
    report({ kind: 'operation', spec });
    injectOperation(cluster, simulated, spec, report);
  }
}

/** @throws CibError `ENXIO`, since an event on a misspelt node would seem to be harmless */
function knownNodeState(cluster: Cluster, simulated: SimulatedCluster, name: string): Element {
  const state = simulated.nodeState(name);
  if (state.id === undefined && !findNode(cluster, name))
    throw new CibError('ENXIO', `Cannot inject an event: unknown node '${name}'`);
  return state;
}

function injectOperation(cluster: Cluster, simulated: SimulatedCluster, spec: string, report: StepReport): void {
  const problem = (text: string): void => report({ kind: 'problem', text });
  const fields = /^([^@]+)(?:@([^=]+)(?:=\s*([+-]?\d+))?)?/.exec(spec)?.slice(1) ?? [];
  const [key, node, exit] = fields;
  if (key === undefined || node === undefined || exit === undefined) {
    const count = fields.filter((field) => field !== undefined).length;
    // Like sscanf(3), which returns -1 for empty input.
    const found = spec === '' ? -1 : count;
    problem(`Invalid operation spec: ${spec}.  Only found ${found} fields`);
    return;
  }
  const parts = /^(.+?)_((?:(?:confirmed-)?(?:pre|post)_notify_)?(?:migrate_to|migrate_from|[^_]+))_(\d+)$/.exec(key);
  const resource = parts?.[1] === undefined ? undefined : findResource(cluster, parts[1]);
  if (!parts || !resource) {
    problem(
      parts
        ? `Invalid resource name: ${parts[1]}`
        : `Invalid operation '${key}': expected RESOURCE_TASK_INTERVAL, with the interval in milliseconds`,
    );
    return;
  }
  const [, name = '', task = '', interval] = parts;
  const intervalMs = int(interval, 0);
  const original = knownNodeState(cluster, simulated, node);
  const state = simulated.draft(original);
  const fatal = task === 'stop' || (task === 'start' && cluster.options.startFailureIsFatal);
  countFailure(simulated, state, { resource: name, task, intervalMs, exit: Number(exit), fatal }, report);
  const { xml } = resource;
  const agent = { class: xml.get('class'), provider: xml.get('provider'), type: xml.get('type') };
  const history = historyFor(simulated, state, { name, preferred: name, agent }, report);
  if (!history) return;
  const result = { resource: history.id ?? name, task, intervalMs, exit: Number(exit), expected: 0, node };
  recordResult(history, { ...result, reason: 'Simulated action result' }, simulated.now);
  simulated.commit(original, state);
}
