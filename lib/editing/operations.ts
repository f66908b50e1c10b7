/** The operations on resources and nodes. */

export { constraintFor, locationsIn, type Preference, removedConstraints } from './locations/constrain.js';
export { endOf, InvalidLifetime } from './locations/lifetime.js';
export {
  type CheckedMove,
  checkMove,
  clearMove,
  type MoveObstacle,
  MoveRefused,
  type Placing,
} from './locations/move-and-clear.js';
export { NodeRequired, planBan, planClear, planMove, type RelocationPlan, type State } from './locations/plan.js';
export {
  checkRelocation,
  constraintsFor,
  isAt,
  leadersOf,
  type PreferredPlace,
  placeText,
  placingConstraints,
  preferredPlaces,
  withoutPlacing,
  withoutStickiness,
} from './locations/preferred.js';
export {
  type Relocated,
  type Relocation,
  type Relocations,
  relocateAll,
  relocatedRelatives,
} from './locations/relocate.js';
export { TemporaryConstraints, withoutLocations } from './locations/temporary.js';
export { banLines, lifetimeLines } from './locations/text.js';
export { checksOf, checksRemark } from './operations/cleanup/checks.js';
export { type Cleanup, cleanup } from './operations/cleanup/cleanup.js';
export { historyName, routeTo, unreachable } from './operations/cleanup/route.js';
export { nodeNamedIn, resourceNamed } from './operations/named.js';
export { endMaintenance, removeNode, setStandby } from './operations/nodes.js';
export {
  type Operation,
  OperationFailed,
  type Remark,
  type RemarkOutput,
  remarkOutput,
} from './operations/operation.js';
export { editAttributes } from './operations/resource-attributes.js';
export { changeTicket, cleanUpTicket, revokeAdvice, statesOf } from './operations/tickets.js';
export { setTransient } from './operations/transient.js';
