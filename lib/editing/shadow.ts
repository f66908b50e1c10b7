/** Shadow copies. */
export { Branch, createShadow, wasRolledBack } from './shadow/branch.js';
export { formatExport, isExport, otherCluster, parseExport } from './shadow/export.js';
export { type Shadow, ShadowStore } from './shadow/store.js';
export { mergeOf, overwrittenBy, rebaseShadow, replacementBy } from './shadow/transfer.js';
