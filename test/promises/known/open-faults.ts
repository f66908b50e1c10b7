/** The faults that the law finds, and that are not fixed yet. Delete an entry together with its fault. */
import type { Entry } from './entry.js';

export const OPEN_FAULTS: readonly Entry[] = [];
