import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { OperationEffect } from './effects.js';

type ExecutorEffect = Extract<OperationEffect, { kind: 'execute' | 'cancel' | 'forget' }>;

const ACTIVATING = new Set(['start', 'promote', 'migrate_to', 'migrate_from']);

/** Whether an action can leave a resource active where the history shows none. */
export const activates = ({ action, interval }: ResourceAction): boolean => interval === 0 && ACTIVATING.has(action);

/**
 * Holds back the executor's work until the CIB has the pending entries that precede it. Fencing this node stops nothing
 * on a remote node, so an unrecorded start there would be repeated elsewhere.
 */
export class WriteAhead {
  /** Held effects, in order. A number is the id of a CIB write that blocks the effects after it. */
  private queue: (ExecutorEffect | number)[] = [];

  awaitWrite(id: number): void {
    this.queue.push(id);
  }

  /** @returns the effects that may be performed now */
  add(effect: ExecutorEffect): readonly ExecutorEffect[] {
    if (this.queue.length === 0) return [effect];
    this.queue.push(effect);
    return [];
  }

  /** @returns the effects that may be performed now */
  written(id: number): readonly ExecutorEffect[] {
    this.queue = this.queue.filter((entry) => entry !== id);
    const next = this.queue.findIndex((entry) => typeof entry === 'number');
    return this.queue.splice(0, next < 0 ? this.queue.length : next) as ExecutorEffect[];
  }

  /**
   * Stop waiting.
   * @returns all effects that were held
   */
  clear(): readonly ExecutorEffect[] {
    return this.queue.splice(0).filter((entry) => typeof entry !== 'number');
  }
}
