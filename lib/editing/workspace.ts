/** Stages edits of a configuration and merges them. */

export { replacing } from './transaction/change.js';
export {
  type Chooser,
  type ConflictPolicy,
  discardWarnings,
  type Question,
  Reconciler,
} from './transaction/conflicts.js';
export { changeCib, deleteNode, withoutNode } from './workspace/change.js';
export { Configuration, ConfigurationEditor } from './workspace/configuration.js';
export { readCurrent } from './workspace/current.js';
export { existingOf } from './workspace/drafts.js';
export { type CommitEdits, type Edits, mergeConfigurations, type Resolution, theirsFor } from './workspace/merge.js';
export {
  type AttributedConflict,
  attributeConflicts,
  authorText,
  Conflicting,
  conflictHeadline,
  conflictText,
  MergeConflict,
  valueText,
  withAuthor,
} from './workspace/merge-conflict.js';
export { removedIds } from './workspace/removed-ids.js';
export { restoreObjects } from './workspace/restore.js';
export { Workspace } from './workspace/workspace.js';
export { editable, reapplyEdits, writeOver } from './workspace/write.js';
