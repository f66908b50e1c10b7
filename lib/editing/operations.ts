/** The operations on resources and nodes. */
export { checksOf, checksRemark } from './operations/cleanup/checks.js';
export { type Cleanup, cleanup } from './operations/cleanup/cleanup.js';
export { historyName, routeTo, unreachable } from './operations/cleanup/route.js';
export { nodeNamedIn, resourceNamed } from './operations/named.js';
export { endMaintenance, removeNode, setStandby } from './operations/nodes.js';
export { type AttributeEdit, type AttributeTarget, editAttributes } from './operations/resource-attributes.js';
export { setTransient } from './operations/transient.js';
