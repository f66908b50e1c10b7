import type { Violation } from '../oracles/violation.js';
import { DIFFERENCES } from './differences.js';
import { OPEN_FAULTS } from './open-faults.js';

/** The documented difference or the open fault that covers a violation. */
export const explanationOf = (violation: Violation): string | undefined =>
  [...DIFFERENCES, ...OPEN_FAULTS].find(({ kinds, covers }) => kinds.includes(violation.kind) && covers(violation))
    ?.name;
