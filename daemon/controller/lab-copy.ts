import { setTimeout as sleep } from 'node:timers/promises';
import type { CopyStore } from '../../lib/agents/stand-ins/store.js';
import type { Scheduler } from '../../lib/clients/scheduler/scheduler.js';

const PAUSE_POLL_INTERVAL_MS = 25;

/** Wraps the scheduler of a lab copy, so that a scenario can pause it and freeze its clock. */
export const labCopyScheduler = (store: CopyStore, scheduler: Scheduler): Scheduler => ({
  ...scheduler,
  async schedule(request) {
    while (store.conditions.isPaused) await sleep(PAUSE_POLL_INTERVAL_MS);
    const { schedulerTime: now } = store.conditions;
    if (now === undefined) return scheduler.schedule(request);
    const reply = await scheduler.schedule({ ...request, now });
    return { ...reply, graph: reply.graph.replace(/ recheck-by="\d+"/, '') };
  },
});
