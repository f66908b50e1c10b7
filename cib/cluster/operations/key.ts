/** The key of an operation in history, graph and log. */
export const operationKey = (resource: string, task: string, intervalMs = 0): string =>
  `${resource}_${task}_${intervalMs}`;

/** The key of `Resource.actionsByTask`. */
export const taskKey = (task: string, intervalMs = 0): string => (intervalMs === 0 ? task : `${task}_${intervalMs}`);

export const isProbe = (task: string, intervalMs: number): boolean => task === 'monitor' && intervalMs === 0;

/** The name under which an operation is shown. */
export const operationName = (task: string, intervalMs: number): string => (isProbe(task, intervalMs) ? 'probe' : task);

/** The scheduler ignores an operation of these actions that has an interval. */
export const CANNOT_RECUR = /^(?:stop|start|demote|promote|reload-agent|migrate_to|migrate_from)$/;
