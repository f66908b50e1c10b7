/** Predicts how long resources are down after a node fails, from the critical path of the recovery transition. */

import type { Action } from '../../cib/cluster/model/action.js';
import type { Graph, Synapse } from '../../cib/cluster/model/graph.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { primitivesOf, printableId } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { Role } from '../../cib/cluster/model/role.js';
import { configuredIdOf, promotedOf, servesClients } from '../../cib/cluster/placement/services.js';
import { groupBy } from '../../cib/order/lists.js';
import type { ActionTimes } from '../simulation/execute.js';
import type { Prediction } from './engine/predict.js';

export interface FencingTime {
  readonly ms: number;
  /** False if `ms` lacks the time that the device needs to switch the power. */
  readonly isKnown: boolean;
}

/** Durations in the real cluster; undefined where there is no record. */
export interface Timing {
  readonly detectionMs: number | undefined;
  /**
   * Undefined if the target cannot be fenced.
   * @param lost the target, if it is no longer a member
   */
  fencing(target: string, requestedDelayMs: number, lost?: Node): FencingTime | undefined;
  operationMs(resource: string, action: string): number | undefined;
}

/** Seconds from the failure until the resource is started or promoted again, and their parts. */
export interface Downtime {
  readonly resource: string;
  readonly seconds: number;
  readonly detection: number;
  readonly fencing: number;
  readonly recovery: number;
  /** Steps without a recorded duration, which make `seconds` a lower bound. */
  readonly unrecorded: readonly string[];
}

/** The slowest chain of actions that ends with a given action. */
interface CriticalPath {
  readonly ms: number;
  readonly fencingMs: number;
  /** The prerequisite actions without a recorded duration: any of them could be the slowest. */
  readonly unrecorded: readonly string[];
}

const INSTANT: CriticalPath = { ms: 0, fencingMs: 0, unrecorded: [] };
const ROLE_CHANGES: ReadonlySet<string> = new Set(['start', 'stop', 'promote', 'demote']);
const MAX_UNRECORDED = 8;

/**
 * A service is down from the failure until its first instance is back in service, unless one stays in service.
 * @param prediction of the failure, predicted without durations
 * @param replay predicts it again with the real durations, which decide what an abort defers
 */
export function predictDowntime(
  prediction: Prediction,
  timing: Timing,
  replay: (times: ActionTimes) => Prediction,
): Downtime[] {
  // No action may end before the others that are ready have begun.
  const times = { durationOf: (action: Action): number => durationOf(action, timing)?.ms || 1 };
  const isAborted = prediction.transitions.length > 1;
  const { before, placement, transitions } = isAborted ? replay(times) : prediction;
  const interrupted = new Set<string>();
  const downtimes = new Map<string, Downtime>();
  let elapsed = INSTANT;
  let migrations = new Map<string, CriticalPath>();
  for (const { cluster, operations, performed, resumed = [], callsHeld } of transitions) {
    if (callsHeld)
      elapsed = { ...elapsed, unrecorded: ['the start of a node that is held out', ...elapsed.unrecorded] };
    const graph = cluster.graph ?? { synapses: [] };
    const paths = criticalPaths(
      graph,
      (action) => durationOf(action, timing),
      ({ key }) => migrations.get(key) ?? elapsed,
    );
    const instances = groupBy(primitivesOf(cluster).filter(servesClients), configuredIdOf);
    const succeeded = new Set(
      operations.flatMap(({ primitive, task, fault }) => (fault ? [] : `${primitive.id} ${task}`)),
    );
    for (const [service, earlier] of before) {
      const all = instances.get(service) ?? [];
      const task = promotedOf(earlier).length > 0 ? 'promote' : 'start';
      const serving = all.filter((each) =>
        task === 'promote' ? each.role === Role.promoted : each.activeNodes.length > 0,
      );
      if (earlier.length > 0 && placement.get(service)?.length && serving.every(isInterrupted))
        interrupted.add(service);
      const [first] = all
        .filter(({ id }) => succeeded.has(`${id} ${task}`))
        .flatMap(({ actions }) => actions.filter((action) => action.task === task && !action.pseudo))
        .flatMap((action) => paths.get(action) ?? [])
        .sort((a, b) => a.ms - b.ms);
      if (first && interrupted.has(service) && !downtimes.has(service))
        downtimes.set(service, downtimeOf(service, first, timing));
    }
    const ended = performed.flatMap((action) => (!resumed.includes(action) && paths.get(action)) || []);
    elapsed = [...migrations.values(), ...ended].reduce((a, b) => (b.ms >= a.ms ? b : a), elapsed);
    migrations = waitsFor(resumed, graph, timing, elapsed);
  }
  return [...downtimes.values()];
}

/** By key, the earliest time of each action if only the rest of the interrupted live migrations takes time. */
function waitsFor(
  resumed: readonly Action[],
  graph: Graph,
  timing: Timing,
  elapsed: CriticalPath,
): Map<string, CriticalPath> {
  if (resumed.length === 0) return new Map();
  const paths = criticalPaths(
    graph,
    (action) => (resumed.includes(action) ? durationOf(action, timing) : INSTANT),
    () => elapsed,
  );
  return new Map([...paths].map(([{ key }, path]) => [key, path]));
}

const isInterrupted = ({ actions }: Primitive): boolean =>
  actions.some(({ task, optional }) => !optional && (task === 'stop' || task === 'demote'));

/**
 * Actions that would never run, since they wait for impossible fencing, are left out.
 * @param earliest what the action waits for in the earlier transitions
 */
function criticalPaths(
  { synapses }: Graph,
  duration: (action: Action) => CriticalPath | undefined,
  earliest: (action: Action) => CriticalPath,
): Map<Action, CriticalPath> {
  const dependants = new Map<Action, Synapse[]>(synapses.map(({ action }) => [action, []]));
  for (const synapse of synapses) for (const input of synapse.inputs) dependants.get(input)?.push(synapse);
  const waiting = new Map(synapses.map((synapse) => [synapse, synapse.inputs.length]));
  const ready = synapses.filter(({ inputs }) => inputs.length === 0);
  const paths = new Map<Action, CriticalPath>();
  for (const { action, inputs } of ready) {
    const own = duration(action);
    if (!own) continue;
    const before = [earliest(action), ...inputs.flatMap((input) => paths.get(input) ?? [])];
    const longest = before.reduce((a, b) => (b.ms > a.ms ? b : a), INSTANT);
    const unrecorded = new Set([...before, own].flatMap((path) => path.unrecorded));
    paths.set(action, {
      ms: longest.ms + own.ms,
      fencingMs: longest.fencingMs + own.fencingMs,
      unrecorded: [...unrecorded].slice(0, MAX_UNRECORDED),
    });
    for (const next of dependants.get(action) ?? []) {
      waiting.set(next, (waiting.get(next) ?? 0) - 1);
      if (waiting.get(next) === 0) ready.push(next);
    }
  }
  return paths;
}

function durationOf({ pseudo, task, node, resource, meta }: Action, timing: Timing): CriticalPath | undefined {
  if (pseudo) return INSTANT;
  if (task === 'stonith' && node && meta.get('stonith_action') !== 'on') {
    const requestedMs = 1000 * Number(meta.get('priority-fencing-delay') ?? 0);
    const time = timing.fencing(node.name, requestedMs, node.online ? undefined : node);
    return time && { ms: time.ms, fencingMs: time.ms, unrecorded: time.isKnown ? [] : ['fencing'] };
  }
  if (!resource) return INSTANT;
  const ms = timing.operationMs(resource.id, task);
  const isMissing = ms === undefined && ROLE_CHANGES.has(task);
  return { ms: ms ?? 0, fencingMs: 0, unrecorded: isMissing ? [`${printableId(resource)} ${task}`] : [] };
}

const inSeconds = (ms: number): number => Math.round(ms / 100) / 10;

function downtimeOf(resource: string, path: CriticalPath, { detectionMs }: Timing): Downtime {
  const detection = inSeconds(detectionMs ?? 0);
  const fencing = inSeconds(path.fencingMs);
  const recovery = inSeconds(path.ms - path.fencingMs);
  return {
    resource,
    seconds: inSeconds(1000 * (detection + fencing + recovery)),
    detection,
    fencing,
    recovery,
    unrecorded: detectionMs === undefined ? ['detection', ...path.unrecorded] : path.unrecorded,
  };
}
