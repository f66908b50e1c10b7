/** What a stop, a restart or a fencing of nodes would cause. */
export { type NodePlan, type NodePlanContext, planOnNodes } from './impact/live-nodes.js';
export type { NodeCommand } from './impact/nodes.js';
