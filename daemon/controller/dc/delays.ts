import type { DelayNotice } from '../../../cib/document/blocks.js';
import { reportedBy } from '../transition/notifications.js';
import type { RunningAction } from '../transition/running.js';
import { operationOf } from './in-flight.js';

/** A current wait of the DC. */
export interface Delay
  extends Pick<DelayNotice, 'kind' | 'nodes'>,
    Partial<Pick<DelayNotice, 'failures' | 'maxFailures' | 'action' | 'race'>> {
  /** On the controller's clock. By default, when it was first reported. */
  readonly startedAt?: number;
}

/** @param key the action's transition key */
export function actionDelay({ action, beganAt, extension = 0 }: RunningAction, key: string): Delay[] {
  const { node, resource, timeout } = action;
  if (!node || !resource) return [];
  const reports = reportedBy(action);
  const notice = { key, task: operationOf(action), resource: resource.id, timeoutMs: timeout + extension, reports };
  return [{ kind: 'action', nodes: [node.name], startedAt: beganAt, action: notice }];
}

/** Tracks for how long each of the DC's delays has lasted. */
export class DelayTimes {
  /** When the next delay will have lasted long enough. */
  deadline: number | undefined;
  private known = new Map<string, { readonly dueAt: number; readonly since: number; readonly failures: number }>();

  constructor(private readonly minimumMs: number) {}

  /**
   * Called after every event.
   * @returns the races, and the delays that have lasted for the minimum or whose action has failed since they began
   */
  update(
    delays: readonly Delay[],
    { now, time }: { readonly now: number; readonly time: () => number },
  ): DelayNotice[] {
    const { known } = this;
    if (known.size + delays.length === 0) return [];
    this.known = new Map();
    this.deadline = undefined;
    return delays.flatMap(({ kind, nodes, startedAt, failures = 0, maxFailures = 0, action, race }) => {
      const key = `${kind} ${startedAt ?? (kind === 'load' ? '' : nodes)}`;
      const start = startedAt ?? now;
      const times = known.get(key) ?? {
        dueAt: start + this.minimumMs,
        since: time() - Math.round((now - start) / 1000),
        failures,
      };
      this.known.set(key, times);
      if (race || now >= times.dueAt || failures > times.failures)
        return [{ kind, since: times.since, failures, maxFailures, nodes, action, ...(race && { race }) }];
      this.deadline = Math.min(this.deadline ?? Infinity, times.dueAt);
      return [];
    });
  }
}
