import type { Action } from '../../cib/cluster/model/action.js';
import type { Graph, Synapse } from '../../cib/cluster/model/graph.js';
import { INFINITY_SCORE } from '../../cib/number/score.js';
import { addTo } from '../../cib/order/lists.js';
import { Heap } from '../os/heap.js';

export type ActionResult =
  | 'done'
  /** The actions that depend on it must not run. */
  | 'failed'
  /** It could not even be started. */
  | 'refused';

const endsMigration = ({ action }: Synapse): boolean =>
  action.task === 'migrate_from' && !action.resource?.isRemoteConnection;

/**
 * Runs actions in the controller's order: in repeated passes over the graph. A failure aborts the transition.
 * @param isParallel as in a real cluster, actions that are ready when one fails have begun too, and a live migration
 * outlasts the actions that do not wait for it
 * @returns false if the transition stalls
 */
export function execute({ synapses }: Graph, perform: (synapse: Synapse) => ActionResult, isParallel = false): boolean {
  const waiting = Int32Array.from(synapses, ({ inputs }) => inputs.length);
  const dependents = dependentsOf(synapses);
  const done = new Uint8Array(synapses.length);
  let aborted = false;
  let begun: boolean[] = [];
  for (let fired = true, hasDeferred = false; fired || hasDeferred; ) {
    const defers: boolean = isParallel && fired;
    fired = false;
    hasDeferred = false;
    for (let i = 0; i < synapses.length; i++) {
      const synapse = synapses[i] as Synapse;
      if (done[i] || (waiting[i] as number) > 0) continue;
      if (aborted && !begun[i] && !synapse.action.pseudo && synapse.priority < INFINITY_SCORE) continue;
      if (defers && endsMigration(synapse)) {
        hasDeferred = true;
        continue;
      }
      done[i] = 1;
      const outcome = perform(synapse);
      if (outcome !== 'done' && isParallel && !aborted) begun = Array.from(waiting, (count) => count === 0);
      if (outcome !== 'done') aborted = true;
      // A refused action does not count as progress.
      if (outcome !== 'refused') fired = true;
      if (outcome === 'refused') continue;
      for (const next of dependents.get(synapse.action.id) ?? []) {
        const isReleased = outcome === 'done' || (synapses[next] as Synapse).priority === INFINITY_SCORE;
        if (isReleased) waiting[next] = (waiting[next] as number) - 1;
        // A pseudo-action takes no time.
        if (begun[i] && synapse.action.pseudo && waiting[next] === 0) begun[next] = true;
      }
    }
  }
  return aborted || done.every((is) => is === 1);
}

/** In any one unit. */
export interface ActionTimes {
  durationOf(action: Action): number;
  /** How long a ready action waits for its node's job limit. An abort in that time drops it. */
  delayOf?(action: Action): number;
}

interface TimedEvent {
  readonly time: number;
  readonly index: number;
  readonly isEnd: boolean;
}

/** Runs actions concurrently, and performs each when it ends. After an abort, those that have begun still end. */
export function executeTimed(
  { synapses }: Graph,
  perform: (synapse: Synapse) => ActionResult,
  times: ActionTimes,
): void {
  const waiting = Int32Array.from(synapses, ({ inputs }) => inputs.length);
  const dependents = dependentsOf(synapses);
  const events = new Heap<TimedEvent>(
    (a, b) => (a.time - b.time || Number(b.isEnd) - Number(a.isEnd) || a.index - b.index) < 0,
  );
  const release = (index: number, time: number): void => {
    const { action } = synapses[index] as Synapse;
    events.push({ time: time + ((!action.pseudo && times.delayOf?.(action)) || 0), index, isEnd: action.pseudo });
  };
  for (const [index, count] of waiting.entries()) if (count === 0) release(index, 0);
  let aborted = false;
  for (let event = events.first; event; event = events.first) {
    events.removeFirst();
    const { time, index, isEnd } = event;
    const synapse = synapses[index] as Synapse;
    if (!isEnd) {
      if (!aborted || synapse.priority >= INFINITY_SCORE)
        events.push({ time: time + times.durationOf(synapse.action), index, isEnd: true });
      continue;
    }
    if (perform(synapse) !== 'done') aborted = true;
    for (const next of dependents.get(synapse.action.id) ?? []) {
      waiting[next] = (waiting[next] as number) - 1;
      if (waiting[next] === 0) release(next, time);
    }
  }
}

/** The indexes of the synapses that depend on an action, by its ID. */
function dependentsOf(synapses: readonly Synapse[]): Map<number, number[]> {
  const dependents = new Map<number, number[]>();
  for (const [index, { inputs }] of synapses.entries()) for (const { id } of inputs) addTo(dependents, id, index);
  return dependents;
}
