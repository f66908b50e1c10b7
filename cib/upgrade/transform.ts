import type { Element } from '../xml/element.js';
import type { ReportChange } from './step.js';

export interface Transform {
  /** The name of Pacemaker's stylesheet for the same step, for log lines. */
  readonly name: string;
  /** Returns a new tree. It may modify its input only if an earlier step created that. */
  readonly apply: (root: Element, report: ReportChange) => Element;
}

/** A transform cannot convert the document. The rest of its pipeline is skipped. */
export class TransformError extends Error {
  override readonly name = 'TransformError';
}

/** Limits the expansion of references. A few kilobytes of nested references could otherwise exhaust memory. */
const MAX_COPIES = 1_000_000;

/** Counts copies, and fails the transform above the limit. */
export class CopyBudget {
  #left = MAX_COPIES;

  /** @throws TransformError */
  spend(copies: number): void {
    this.#left -= copies;
    if (this.#left < 0) throw new TransformError(`references expand to more than ${MAX_COPIES} elements`);
  }
}
