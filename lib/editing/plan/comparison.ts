import type { Edits } from '../workspace/merge.js';
import { type ChangedObjects, objectDifference } from './facts.js';
import { type StatusChange, statusChanges } from './status.js';

/** Where edits differ from their base, without a mask. The diff and the id of a plan share it, so it is found once. */
export class Comparison {
  #objects: ChangedObjects | undefined;
  #status: readonly StatusChange[] | undefined;

  constructor(readonly edits: Edits) {}

  get objects(): ChangedObjects {
    this.#objects ??= objectDifference(this.edits);
    return this.#objects;
  }

  get status(): readonly StatusChange[] {
    this.#status ??= this.edits.hasStatus ? statusChanges(this.edits.base, this.edits.cib) : [];
    return this.#status;
  }
}
