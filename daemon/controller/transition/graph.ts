import { type Destination, destinationsIn } from '../../../cib/document/destinations.js';
import { DOUBLE_RUN, type DoubleRun, readDoubleRun } from '../../../cib/document/double-runs.js';
import { type ReprobeRecord, reprobesIn } from '../../../cib/document/reprobes.js';
import { int } from '../../../cib/number/int.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { CibError } from '../../../cib/result/error.js';
import { parseInterval } from '../../../cib/time/interval.js';
import type { Element } from '../../../cib/xml/element.js';
import type { AgentReference } from '../../../lib/clients/executor/executor.js';

/** The scheduler's `transition_graph`, parsed. */
export interface TransitionGraph {
  readonly id: number;
  /** Milliseconds that an answer may take beyond the action itself (`cluster-delay`). */
  readonly networkDelay: number;
  /** Milliseconds. */
  readonly fencingTimeout: number;
  /** Maximum of concurrent actions: 0 as the load allows, -1 for no limit. */
  readonly batchLimit: number;
  /** Maximum of concurrent migrations per node; 0 or less for no limit. */
  readonly migrationLimit: number;
  /** What a failed start and a failed stop add to the fail count: `INFINITY` or `1`. */
  readonly failedStartOffset: string;
  readonly failedStopOffset: string;
  /** When a time-based rule or timeout next takes effect, in seconds since 1970-01-01 UTC; 0 for never. */
  readonly recheckBy: number;
  /** The names of the nodes that are still executing an action of a former DC. */
  readonly busyNodes: readonly string[];
  /** The running actions of former DCs. The end of one aborts the transition. */
  readonly inherited: readonly InheritedAction[];
  /** The names of the nodes whose shutdown is planned, even if it waits for an operation in flight. */
  readonly shutdowns?: readonly string[] | undefined;
  readonly doubleRuns: readonly DoubleRun[];
  /** What the status section is to record. Undefined if it needs no change. */
  readonly destinations?: readonly Destination[] | undefined;
  /** What is unmanaged, and the probes that are due. The status section has the same, unless `changesReprobes`. */
  readonly reprobes?: ReprobeRecord | undefined;
  readonly changesReprobes?: boolean;
  readonly synapses: readonly Synapse[];
  /** The resources that were active when the transition was calculated. Empty unless an action has a limit. */
  readonly holdings: readonly Holding[];
}

export interface InheritedAction {
  /** The names of the nodes against whose limits it counts. */
  readonly nodes: readonly string[];
  readonly isMigration: boolean;
}

/** A resource, by its name in the history, that is active on the node with this id. */
export interface Holding {
  readonly node: string;
  readonly resource: string;
  readonly isPromoted: boolean;
}

/** An action and its prerequisites. */
export interface Synapse {
  /** The action runs even after a failed input or in an aborted transition, as post-notifications do. */
  readonly isUnconditional: boolean;
  readonly action: GraphAction;
  /** Ids of actions. */
  readonly inputs: readonly number[];
}

export interface GraphNode {
  readonly id: string;
  readonly name: string;
}

/** The resource of an action. Its history may be recorded under either id. */
export interface GraphResource {
  readonly id: string;
  readonly longId?: string | undefined;
  readonly agent: AgentReference;
}

export interface GraphAction {
  readonly id: number;
  /** Executed by an executor, a controller or the fencer. A pseudo-action is only an ordering point. */
  readonly kind: 'resource' | 'cluster' | 'fencing' | 'pseudo';
  readonly task: string;
  /** The operation key, usually RESOURCE_TASK_INTERVAL. */
  readonly key: string;
  readonly node?: GraphNode | undefined;
  /** For an action on a remote node, the name of its connection's host. */
  readonly router?: string | undefined;
  /** Milliseconds, including `start-delay`. */
  readonly timeout: number;
  /**
   * Present if the timeout is a default that the agent's advice raises. It is the recorded advice in milliseconds, or 0.
   * The node may know a longer one.
   */
  readonly advisedTimeout?: number | undefined;
  /** Milliseconds. */
  readonly interval: number;
  /** The transition does not wait for its result. */
  readonly noWait: boolean;
  /** The expected exit status. */
  readonly expected: number;
  readonly resource?: GraphResource | undefined;
  /** Parameters, and meta attributes with `CRM_meta_` before their names. */
  readonly parameters: Readonly<Record<string, string>>;
  /** Ids of the nodes that the action takes down. */
  readonly downed: readonly string[];
  /** Remote nodes that the action puts into or takes out of maintenance mode. */
  readonly maintenance?: readonly { readonly node: string; readonly isOn: boolean }[] | undefined;
  /** When the resource was locked to its node, in seconds since 1970-01-01 UTC. */
  readonly lockedAt: number;
  /** The DC deletes the history directly from the CIB, without the node's controller. */
  readonly inCib: boolean;
  /** The maximum number of nodes that may run the resource in the resulting role. The interlock enforces this. */
  readonly limit?: number | undefined;
  /** Why the node is fenced. The scheduler gives it only for `fencing-loop-limit`. */
  readonly reason?: string | undefined;
  /** No other node than the one to be fenced runs services. */
  readonly servesAlone?: boolean | undefined;
}

const KINDS = { rsc_op: 'resource', crm_event: 'cluster', pseudo_event: 'pseudo' } as const;

/** @throws CibError `bad_xml` if the element is not a valid transition graph */
export function readGraph(root: Element): TransitionGraph {
  if (root.name !== 'transition_graph') throw new CibError('bad_xml', `<${root.name}> is not a transition graph`);
  const networkDelay = duration(root.get('cluster-delay'), 60_000);
  return {
    id: int(root.get('transition_id'), 1),
    networkDelay,
    fencingTimeout: duration(root.get('fencing-timeout') ?? root.get('stonith-timeout'), networkDelay),
    batchLimit: Math.max(-1, int(root.get('batch-limit'), 0)),
    migrationLimit: int(root.get('migration-limit'), 0),
    failedStartOffset: root.get('failed-start-offset') ?? 'INFINITY',
    failedStopOffset: root.get('failed-stop-offset') ?? 'INFINITY',
    recheckBy: int(root.get('recheck-by'), 0),
    busyNodes: root.get('busy-nodes')?.split(' ') ?? [],
    inherited: root.elements('inherited').map(readInherited),
    shutdowns: root.get('shutdowns')?.split(' '),
    doubleRuns: root.elements(DOUBLE_RUN).map(readDoubleRun),
    destinations: destinationsIn(root),
    reprobes: reprobesIn(root),
    changesReprobes: root.has('changes-reprobes'),
    synapses: root.elements('synapse').map(readSynapse),
    holdings: root.child('interlock')?.elements('holding').map(readHolding) ?? [],
  };
}

const readInherited = (element: Element): InheritedAction => ({
  nodes: element.get('nodes')?.split(' ') ?? [],
  isMigration: element.get('operation')?.startsWith('migrate_') === true,
});

const readHolding = (element: Element): Holding => ({
  node: element.get('node') ?? '',
  resource: element.get('resource') ?? '',
  isPromoted: element.get('role') === 'promoted',
});

function duration(text: string | undefined, fallback: number): number {
  try {
    return text ? parseInterval(text) : fallback;
  } catch (error) {
    if (error instanceof CibError) return fallback;
    throw error;
  }
}

function readSynapse(element: Element): Synapse {
  const [xml] = element.child('action_set')?.elements() ?? [];
  if (!xml) throw new CibError('bad_xml', `synapse ${element.id} has no action`);
  const triggers = element.child('inputs')?.elements('trigger') ?? [];
  const action = readAction(xml);
  // A synapse also inherits its resource's `priority`, which is about placement and must not defeat an abort.
  const isHarmless = action.kind === 'pseudo' || action.task === 'notify';
  return {
    isUnconditional: isHarmless && int(element.get('priority'), 0) >= INFINITY_SCORE,
    action,
    inputs: triggers.flatMap((trigger) => trigger.elements().map(({ id }) => int(id, -1))),
  };
}

function readAction(element: Element): GraphAction {
  const kind = KINDS[element.name as keyof typeof KINDS];
  if (!kind) throw new CibError('bad_xml', `<${element.name}> is not a transition graph action`);
  const parameters = readParameters(element.child('attributes'));
  const meta = (name: string): number => Math.max(0, int(parameters[`CRM_meta_${name}`], 0));
  const task = element.get('operation') ?? '';
  const nodeId = element.get('on_node_uuid');
  const name = element.get('on_node');
  const primitive = element.child('primitive');
  // The scheduler cannot apply `pcmk_monitor_timeout`, because a recurring monitor's timeout is part of its digest.
  const isDeviceMonitor = task === 'monitor' && primitive?.get('class') === 'stonith';
  const deviceTimeout = isDeviceMonitor ? Math.max(0, duration(parameters['pcmk_monitor_timeout'], 0)) : 0;
  return {
    id: int(element.id, -1),
    kind: kind === 'cluster' && task === 'stonith' ? 'fencing' : kind,
    task,
    key: element.get('operation_key') ?? '',
    node: name === undefined ? undefined : { id: nodeId ?? name, name },
    router: element.get('router_node'),
    timeout: (deviceTimeout || meta('timeout')) + meta('start_delay'),
    ...(element.has('advised-timeout') && { advisedTimeout: int(element.get('advised-timeout'), 0) }),
    interval: meta('interval'),
    noWait: isTrue(parameters['CRM_meta_op_no_wait']),
    expected: meta('op_target_rc'),
    resource: primitive && readResource(primitive),
    parameters,
    downed:
      element
        .child('downed')
        ?.elements('node')
        .flatMap(({ id }) => id ?? []) ?? [],
    maintenance: element
      .child('maintenance')
      ?.elements('node')
      .map((node) => ({ node: node.id ?? '', isOn: isTrue(node.get('node_in_maintenance')) })),
    lockedAt: int(element.get('shutdown-lock'), 0),
    inCib: element.get('mode') === 'cib',
    limit: int(element.get('interlock-limit'), undefined),
    ...(element.has('serves-alone') && { servesAlone: true }),
    ...(element.has('reason') && { reason: element.get('reason') }),
  };
}

/** Parameters whose names are invalid as XML attributes are `param` elements. */
function readParameters(attributes: Element | undefined): Record<string, string> {
  const parameters = Object.fromEntries(attributes?.attributes() ?? []);
  for (const pair of attributes?.elements('param') ?? []) parameters[pair.get('name') ?? ''] = pair.get('value') ?? '';
  return parameters;
}

const readResource = (primitive: Element): GraphResource => ({
  id: primitive.id ?? '',
  longId: primitive.get('long-id'),
  agent: {
    standard: primitive.get('class') ?? '',
    provider: primitive.get('provider'),
    type: primitive.get('type') ?? '',
  },
});
