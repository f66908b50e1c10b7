/** Past revisions of the configuration, how to undo or redo them, and what they say about a file. */

export { type Authorship, authorshipIn } from './files/authorship.js';
export { baseOfFile, type FileBase, idOfRevision, isOutdatedMark } from './files/base.js';
export { type Claim, checkedClaims, claimOf, onlyRestores } from './files/claims.js';
export { type History, journalFor } from './files/history.js';
export { type Mark, markFor, markIn, withMark, withoutMark } from './files/mark.js';
export { placeIn } from './files/origin-note.js';
export { noteOf } from './files/origins.js';
export { placeOfFile } from './files/place.js';
export { type Push, type PushedFile, pushOf } from './files/push.js';
export { authorOfFile, type Reload, reloadOf } from './files/reload.js';
export { type Reverts, revertsOf, undoAdvice } from './files/reverts.js';
export { unlessChanged } from './files/unchanged.js';
export { type Blamed, blame } from './journal/blame.js';
export { changedIds } from './journal/changed-ids.js';
export { dismissNotices, droppedChanges, droppedConfiguration, failedRollbacks } from './journal/dropped.js';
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
