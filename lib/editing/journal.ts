/** Past revisions of the configuration, and how to undo or redo them. */
export { type Blamed, blame } from './journal/blame.js';
export { changedIds } from './journal/changed-ids.js';
export { dismissNotices, droppedChanges, droppedConfiguration, failedRollbacks } from './journal/dropped.js';
export { baseOfExport, recordedRootIn, withRecordedBase, withRecordedRoot } from './journal/exported.js';
export { changeCount, gapAt, gapNotes, gapsIn, gapText } from './journal/gaps.js';
export { type ChangeSubject, type PastChange, pastChanges } from './journal/objects.js';
export { overwrittenSince } from './journal/overwritten.js';
export {
  changesSince,
  configurationAt,
  entriesAfter,
  entryOf,
  type Journal,
  noHistory,
  readJournal,
  renamesAcross,
  revisionIn,
  revisionOf,
} from './journal/past.js';
export { redoChange } from './journal/redo.js';
export { changeAsOf, isRevision, knownRevision } from './journal/revision.js';
export { lastUndoable, undoable, undoChange, undoEdits } from './journal/undo.js';
export { unheldVersionsAround } from './journal/unheld.js';
