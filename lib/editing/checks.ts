/** The findings of verification, and single checks. A `Transaction` runs them all. */
export { adviceOn, isIgnored } from './checks/advice.js';
export { agentOf, nearestAgent } from './checks/agents.js';
export { otherNameOf } from './checks/aliases.js';
export { intendedMeta } from './checks/attributes.js';
export { CODES as FINDING_CODES, type FindingCode } from './checks/codes.js';
export { areLastFenceDevices } from './checks/fencing.js';
export { type CheckFinding, type Culprit, finding, withHint } from './checks/finding.js';
export { heuristicsWarnings, mayFenceNothing } from './checks/heuristics.js';
export { withoutRepeats } from './checks/repeated.js';
export { retiredOptions } from './checks/retired.js';
export { FAILED_VALIDATION, verifyCib } from './checks/scheduler.js';
export { validate, validateMerge } from './checks/schema.js';
export { advisoryChecks } from './checks/settings.js';
export { checkObjects } from './checks/table.js';
export { checkTypos } from './checks/typos.js';
export { schemaFaults } from './checks/values.js';
export { blocks, type CheckSettings, defaultChecks, type Verification } from './checks/verify.js';
export { watchdogProblems } from './checks/watchdog.js';
