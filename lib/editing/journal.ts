/** Past revisions of the configuration, and how to undo or redo them. */
export { type Blamed, blame } from './journal/blame.js';
export { changedIds } from './journal/changed-ids.js';
export { dismissNotices, droppedChanges, failedRollbacks } from './journal/dropped.js';
export { type PastChange, pastChanges } from './journal/objects.js';
export { changesSince, configurationAt, readJournal, revisionIn, revisionOf } from './journal/past.js';
export { redoChange } from './journal/redo.js';
export { undoable, undoChange, undoEdits } from './journal/undo.js';
