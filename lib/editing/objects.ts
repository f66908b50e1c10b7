/** The objects of a configuration: their kinds, ids, differences and secrets. */
export * from './objects/changes.js';
export { areCompeting, isOptions, OPTION_KINDS } from './objects/competing-sets.js';
export * from './objects/configured.js';
export { assignIds, isValidId, makeId, resolveReferences, withIds } from './objects/identity.js';
export { isInterval, sameInterval } from './objects/interval.js';
export * from './objects/kinds.js';
export { defaultsOf, group, pairsOf, primitive, properties } from './objects/make.js';
export * from './objects/paths.js';
export { keepMasks, maskedCib } from './secrets/masked-cib.js';
export { maskedLine, maskedPatch } from './secrets/objects.js';
