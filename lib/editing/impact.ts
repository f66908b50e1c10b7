/** The actions that a change would cause. */
export { rebalancedStarts } from './impact/due.js';
export { impactOfEdits, predictEdits, withStatus } from './impact/edits.js';
export { foldedImpactText, isLongPlan } from './impact/fold.js';
export * from './impact/impact.js';
export { ChangeComparison, installedChanges } from './impact/installed.js';
export { type NodePlan, planOnLiveNodes, planOnNodes } from './impact/live-nodes.js';
export type { NodeCommand } from './impact/nodes.js';
export { predict, predictTransition, scheduleConfigured } from './impact/predict.js';
export { editedCopy } from './impact/preview.js';
export { type PlanLine, type PlanSection, sectionsOf } from './impact/sections.js';
export { ImpactSequence } from './impact/sequence.js';
export { effectOf } from './impact/summary.js';
export { objectionToInterruptions } from './plan/safeguards.js';
