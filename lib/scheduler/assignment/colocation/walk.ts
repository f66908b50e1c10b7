/**
 * Bounds the walk that adds up the scores of a colocated resource and its dependants. Pacemaker follows every path,
 * and a set of 30 resources has 500 million. Below the bound so do we. Above it, paths with a finite score end, and each
 * resource on a mandatory path counts once more, so its bans are never missed.
 */

import type { Colocation } from '../../../../cib/cluster/model/constraint.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { colocationsWithThis } from './lists.js';

/** Most walks end within these steps, and so need no bookkeeping. */
const FREE_STEPS = 64;
/** The steps to resources that were reached before. The colocations of the placed resource share them equally. */
const MAX_REPEATED_STEPS = 5000;

export class Walk {
  private steps = 0;
  private repeatsLeft = Infinity;
  private reached: Set<Resource> | undefined;
  /** What mandatory paths have reached above the bound: those that keep together, and those that keep apart. */
  private counted: readonly [Set<object>, Set<object>] | undefined;

  constructor(private readonly placed: Resource) {}

  /** @param factor the product of a path's scores, as fractions of INFINITY */
  cuts(factor: number): boolean {
    return this.repeatsLeft <= 0 && Math.abs(factor) !== 1;
  }

  /** Counts the step along a colocation, if it is to be taken. */
  takes(colocation: Colocation, to: Resource, factor: number): boolean {
    if (++this.steps <= FREE_STEPS) return true;
    if (this.repeatsLeft <= 0) return !this.cuts(factor) && this.isFirst(colocation, to, factor);
    if (!this.reached) {
      this.reached = new Set();
      this.repeatsLeft = MAX_REPEATED_STEPS / Math.max(1, colocationsWithThis(this.placed).length);
    }
    if (this.reached.has(to)) this.repeatsLeft--;
    else this.reached.add(to);
    return true;
  }

  private isFirst(colocation: Colocation, to: Resource, factor: number): boolean {
    this.counted ??= [new Set(), new Set()];
    const counted = this.counted[factor > 0 ? 0 : 1];
    // By another attribute, the same bans exclude other nodes.
    const key = colocation.attribute === '#uname' ? to : colocation;
    return !counted.has(key) && Boolean(counted.add(key));
  }
}
