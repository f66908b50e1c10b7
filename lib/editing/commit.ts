/** Reviews and commits edits, also as a trial that needs a confirmation. */
export { type Chooser, type ConflictPolicy, discardWarnings, type Question, Reconciler } from './commit/conflicts.js';
export { type CommitPlan, planCommit } from './commit/plan.js';
export { needsStop, type RemovalPolicy } from './commit/removal.js';
export { Review, type Reviewer, replacing } from './commit/review.js';
export { type CommitRequest, commitInOrder, commitReviewed } from './commit/reviewed.js';
export { overlapWarning } from './trial/overlap.js';
export { watchingTrials } from './trial/watch.js';
