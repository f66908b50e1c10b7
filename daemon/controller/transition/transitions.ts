import { invariant } from '../../../lib/os/invariant.js';
import { type LoadLimits, TransitionExecution } from './execution.js';
import type { GraphAction, TransitionGraph } from './graph.js';
import { type RunningAction, RunningActions } from './running.js';

/** A calculation waits for the actions that have run for less than this. Most end sooner. */
const QUICK_ACTION_MS = 1000;
/** For how long a transition that is outdated, but not aborted, goes on to begin actions. */
const MAX_OUTDATED_MS = 5000;

export type ActionInFlight = Pick<RunningAction, 'action' | 'transition'>;

/**
 * A DC's transitions. At most one is current, and begins actions. The others were carried over: they only await their
 * running actions, and send the post-notifications.
 */
export class Transitions {
  /** The current transition, or else the last one. */
  latest: TransitionExecution | undefined;
  readonly running = new RunningActions();
  /** Each with the number of its actions that had ended at the last `takeInFlight`. */
  private readonly carried = new Map<TransitionExecution, number>();
  private isCarriedComplete = false;
  /** Since when a calculation has waited for the current transition. */
  private outdatedSince: number | undefined;

  get current(): TransitionExecution | undefined {
    const { latest } = this;
    return latest && !latest.isComplete && !this.carried.has(latest) ? latest : undefined;
  }

  /** The transitions that are not complete, the oldest first. */
  get open(): TransitionExecution[] {
    const { current } = this;
    return [...this.carried.keys(), ...(current ? [current] : [])];
  }

  find(id: number): TransitionExecution | undefined {
    return this.open.find(({ graph }) => graph.id === id);
  }

  /** The transitions whose actions can explain a change of the CIB, the newest first. */
  get recent(): TransitionExecution[] {
    return [...new Set([...(this.latest ? [this.latest] : []), ...[...this.carried.keys()].reverse()])];
  }

  /** From when on all running actions are slow ones, around which the DC plans. */
  get quietAt(): number {
    return this.running.all.reduce((at, { beganAt }) => Math.max(at, beganAt + QUICK_ACTION_MS), 0);
  }

  /** When the current transition must be aborted, and carried over. Infinite unless it is outdated. */
  private get limits(): readonly [abortAt: number, carryAt: number] {
    const { current, outdatedSince: since } = this;
    if (!current || since === undefined) return [Infinity, Infinity];
    // A valid transition gets a second too, because the result of its slow action may be about to arrive.
    const carryAt = Math.max(this.quietAt, current.abortReason === undefined ? since + QUICK_ACTION_MS : 0);
    return [Math.min(carryAt, since + MAX_OUTDATED_MS), carryAt];
  }

  /** Called after every event. */
  mustAbort(now: number): boolean {
    if (this.current?.isOutdated) this.outdatedSince ??= now;
    return now >= this.limits[0];
  }

  mustCarryOver(now: number): boolean {
    return now >= this.limits[1];
  }

  /** When to ask those again. */
  checkAfter(now: number): number | undefined {
    return this.limits.find((at) => at > now && at < Infinity);
  }

  /** Whether a carried action has ended that the latest calculation takes for running. */
  get hasNewResults(): boolean {
    return this.isCarriedComplete || [...this.carried].some(([execution, ended]) => execution.ended !== ended);
  }

  /** The actions that a calculation must plan around, including post-notifications that wait for a slot. */
  takeInFlight(): ActionInFlight[] {
    invariant(!this.current, 'no transition begins actions during a calculation');
    this.isCarriedComplete = false;
    for (const execution of this.carried.keys()) this.carried.set(execution, execution.ended);
    const queued = this.open.flatMap(({ graph, queued }) => queued.map((action) => ({ action, transition: graph.id })));
    return [...this.running.all, ...queued];
  }

  begin(graph: TransitionGraph, limits: LoadLimits): TransitionExecution {
    invariant(!this.current, 'one transition begins actions at a time');
    this.outdatedSince = undefined;
    this.latest = new TransitionExecution(graph, limits, this.running);
    for (const { action } of this.running.all) this.latest.interlock.carry(action);
    return this.latest;
  }

  /** The node was fenced, or has shut down. A transition that fences it has planned for that, and may restart it. */
  nodeWentDown(name: string): void {
    const fences = ({ action: { task, node, parameters } }: TransitionGraph['synapses'][number]): boolean =>
      task === 'stonith' && node?.name === name && parameters['CRM_meta_stonith_action'] !== 'on';
    for (const { graph, downNodes } of this.open) if (!graph.synapses.some(fences)) downNodes.add(name);
  }

  /** Ends the current transition, which was aborted, although it is not complete. */
  carryOver(execution: TransitionExecution): void {
    invariant(execution.abortReason !== undefined, 'a carried transition begins no further action');
    this.carried.set(execution, execution.ended);
    execution.cancelShutdown();
  }

  /** Begins all actions that can begin now. */
  advance(now: number, begin: (action: GraphAction, execution: TransitionExecution) => void): void {
    for (const execution of this.open) {
      for (let begun = execution.advance(now); begun.length > 0; begun = execution.advance(now))
        for (const action of begun) begin(action, execution);
      if (!execution.isComplete || !this.carried.delete(execution)) continue;
      this.isCarriedComplete = true;
      execution.release();
    }
  }
}
