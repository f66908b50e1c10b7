/** Stops resources for a while, in order to restart or remove them. */

export { heldCopy } from './holds/held.js';
export { checkHold, type HoldMethod } from './holds/hold.js';
export { idleStateOf } from './holds/idle-state.js';
export { resourcesToStop } from './holds/removed.js';
export { restartResources } from './holds/restart.js';
export type { RestartRequest } from './holds/restart-plan.js';
