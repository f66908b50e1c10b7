/** Stages edits of a configuration, merges them and writes them. */
export { changeCib, deleteNode } from './workspace/change.js';
export { Configuration, ConfigurationEditor } from './workspace/configuration.js';
export { readCurrent } from './workspace/current.js';
export { existingOf } from './workspace/drafts.js';
export type { Edits } from './workspace/merge.js';
export {
  type AttributedConflict,
  Conflicting,
  conflictHeadline,
  valueText,
  withAuthor,
} from './workspace/merge-conflict.js';
export { removedIds } from './workspace/removed-ids.js';
export { Workspace } from './workspace/workspace.js';
export { commit, editable, reapplyEdits, writeOver } from './workspace/write.js';
