/** Moves, bans and clears resources. */
export { constraintFor, locationsIn, type Preference, removedConstraints } from './locations/constrain.js';
export { endOf, InvalidLifetime } from './locations/lifetime.js';
export { type CheckedMove, checkMove, clearMove, type MoveObstacle, MoveRefused } from './locations/move-and-clear.js';
export { NodeRequired, planBan, planClear, planMove, type RelocationPlan, type State } from './locations/plan.js';
export {
  type Relocated,
  type Relocation,
  type Relocations,
  relocateAll,
  relocatedRelatives,
} from './locations/relocate.js';
export { banLines, lifetimeLines } from './locations/text.js';
