/** How every command waits for the cluster: with a deadline, and with progress. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { hasJoined } from '../../cib/cluster/placement/instances.js';
import { CibError, ignoreCode } from '../../cib/result/error.js';
import { parseInterval } from '../../cib/time/interval.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import { Changes, POLL_INTERVAL_MS, realSleep, type Sleep } from '../clients/cib/changes.js';
import { type CibClient, runsPacemaker } from '../clients/cib/client.js';
import { queryCib } from '../clients/cib/find.js';
import type { ControllerClient } from '../clients/controller/controller.js';
import { requestWithTimeout } from '../command/daemon-request.js';
import { schedule } from '../scheduler/schedule.js';
import { isSettled, pendingLines, progressText, resourcesInFlight } from './pending.js';

export const DEFAULT_TIMEOUT_MS = 3_600_000;
const PROGRESS_INTERVAL_MS = 1000;
const DC_REPLY_TIMEOUT_MS = 10_000;
const ELECTION_TIMEOUT_MS = 20_000;
/** Time for an idle DC to notice a change. */
const REACTION_MS = 2000;
/** Polling is frequent at first, and then slows down. */
const POLL_MS = { least: 50, most: 1000 };

/** The front end's clock, connection and callbacks for a wait. A tool's `Context` implements it. */
export interface Waiter {
  now(): Date;
  readonly sleep?: Sleep | undefined;
  controller(): Promise<ControllerClient>;
  /** Replaces the line of progress; an empty text erases it. */
  readonly progress?: ((text: string) => void) | undefined;
  /** Writes to standard error at once. The text ends with a newline. */
  readonly warn?: ((text: string) => void) | undefined;
  /** What the line of progress reports, instead of the pending actions. */
  readonly subject?: () => string | undefined;
  /** An hour if absent or 0. */
  readonly timeoutMs?: number | undefined;
  /** Registers a clean-up to run if the command is cancelled without the process exiting. */
  readonly onInterrupt?: ((cleanUp: () => Promise<void>) => void) | undefined;
}

/** The details list the pending actions. */
export class WaitTimeout extends CibError {
  constructor(
    timeoutMs: number,
    readonly cluster: Cluster,
  ) {
    super('ETIME', `the cluster did not finish within ${Math.round(timeoutMs / 1000)} s`, {}, pendingLines(cluster));
  }
}

export class NoDc extends CibError {
  constructor() {
    super('ENOTCONN', "can't find DC");
  }
}

/** Reads and schedules the CIB, at most once for each check of a condition. */
type Read = () => Promise<Cluster>;

async function readScheduled(client: CibClient, now: number): Promise<Cluster> {
  const { root } = await upgradeConfigured(await queryCib(client));
  return schedule(root, { now, noCounts: true });
}

/** Undefined if the CIB has to be polled: on Pacemaker, and for a user under ACLs, who may not see every change. */
async function subscribeToChanges(client: CibClient, sleep: Sleep): Promise<Changes | undefined> {
  const subscribe = async () => ((await runsPacemaker(client)) ? undefined : Changes.of(client, sleep));
  return subscribe().catch(ignoreCode('EACCES'));
}

/**
 * @param condition returns `poll` if it may become true without a CIB change
 * @returns the cluster once the condition holds
 * @throws WaitTimeout
 */
export async function waitUntil(
  client: CibClient,
  waiter: Waiter,
  condition: (read: Read) => Promise<boolean | 'poll'>,
): Promise<Cluster> {
  const { sleep = realSleep, progress } = waiter;
  const timeoutMs = waiter.timeoutMs || DEFAULT_TIMEOUT_MS;
  const start = waiter.now().getTime();
  const changes = await subscribeToChanges(client, sleep);
  let shownAt = 0;
  try {
    for (;;) {
      let cluster: Promise<Cluster> | undefined;
      const read: Read = () => (cluster ??= readScheduled(client, waiter.now().getTime()));
      const result = await condition(read);
      if (result === true) return await read();
      const elapsed = waiter.now().getTime() - start;
      if (elapsed >= timeoutMs) throw new WaitTimeout(timeoutMs, await read());
      if (progress && elapsed - shownAt >= PROGRESS_INTERVAL_MS) {
        shownAt = elapsed;
        progress(progressText(await read(), elapsed, waiter.subject?.()));
      }
      const pollMs = Math.min(POLL_MS.most, POLL_MS.least + elapsed / 10);
      const pauseMs = Math.min(changes && result !== 'poll' ? POLL_INTERVAL_MS : pollMs, timeoutMs - elapsed);
      await (changes?.next(pauseMs) ?? sleep(pauseMs));
    }
  } finally {
    changes?.end();
    progress?.('');
  }
}

export async function waitForJoin(client: CibClient, waiter: Waiter, nodes: readonly string[]): Promise<void> {
  await waitUntil(client, waiter, async (read) => {
    const cluster = await read();
    return nodes.every((name) => hasJoined(findNode(cluster, name)));
  });
}

export interface IdleOptions {
  /** Fail if no DC is elected in the usual time. Otherwise a cluster that is still starting is waited for. */
  readonly needsDc?: boolean;
  /** Ends the wait before the cluster is idle. */
  readonly orUntil?: (cluster: Cluster) => boolean;
  /** Prolongs the wait in an idle cluster. */
  readonly andUntil?: (cluster: Cluster) => boolean;
}

/**
 * Wait until the cluster is idle. This needs both the DC's state and the scheduler: the DC is still idle just after a
 * change, and the scheduler can show actions for which no transition starts.
 * @throws WaitTimeout, NoDc
 */
export async function waitForIdle(client: CibClient, waiter: Waiter, options: IdleOptions = {}): Promise<Cluster> {
  const isPacemaker = await runsPacemaker(client);
  const leaderless = new Stopwatch(waiter);
  const quiet = new Stopwatch(waiter);
  let dc: string | undefined;
  const { andUntil = () => true } = options;
  return waitUntil(client, waiter, async (read) => {
    // Query Pacemaker's DC first: it may plan actions that we do not, and the query is cheaper than reading the CIB.
    if (isPacemaker && dc === undefined) dc = (await read()).dc?.name;
    if (isPacemaker && BUSY.includes(await dcActivity(waiter, dc))) {
      quiet.since(undefined);
      return options.orUntil?.(await read()) ?? false;
    }
    const cluster = await read();
    if (options.orUntil?.(cluster)) return true;
    if (client.backend !== 'live') return isSettled(cluster);
    dc = cluster.dc?.name;
    // An action that has just begun is not in the CIB yet.
    if (isSettled(cluster))
      return andUntil(cluster) && (isPacemaker || (await dcActivity(waiter, dc)) !== 'executing' || 'poll');
    const version = ['admin_epoch', 'epoch', 'num_updates'].map((name) => cluster.cib.get(name)).join('.');
    const delay = parseInterval(cluster.options.text.get('transition-delay') ?? '0');
    if (quiet.since(version) < REACTION_MS + delay) return false;
    const activity = await dcActivity(waiter, dc);
    if (options.needsDc && leaderless.since(activity === 'absent' ? version : undefined) >= ELECTION_TIMEOUT_MS) {
      throw new NoDc();
    }
    return activity === 'idle' && resourcesInFlight(cluster).length === 0 && andUntil(cluster);
  });
}

type DcActivity = 'idle' | 'preparing' | 'executing' | 'absent' | 'unknown';

const BUSY: readonly DcActivity[] = ['preparing', 'executing'];
const ACTIVITY_BY_STATE: Readonly<Record<string, DcActivity>> = {
  S_IDLE: 'idle',
  S_TRANSITION_ENGINE: 'executing',
  S_NOT_DC: 'absent',
};

async function dcActivity(waiter: Waiter, dc: string | undefined): Promise<DcActivity> {
  if (dc === undefined) return 'absent';
  try {
    const { state } = await requestWithTimeout(DC_REPLY_TIMEOUT_MS, waiter.controller(), (client) => client.status(dc));
    return ACTIVITY_BY_STATE[state] ?? 'preparing';
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    // An unresponsive DC may have actions in flight.
    if (error.code === 'ETIME') return 'executing';
    return error.code === 'EACCES' ? 'unknown' : 'absent';
  }
}

/** Measures for how long a value has stayed the same. */
export class Stopwatch {
  private value: string | undefined;
  private start = 0;

  constructor(private readonly clock: Pick<Waiter, 'now'>) {}

  /** @returns milliseconds; 0 for undefined */
  since(value: string | undefined): number {
    const now = this.clock.now().getTime();
    if (value === undefined || value !== this.value) {
      this.value = value;
      this.start = now;
    }
    return now - this.start;
  }
}
